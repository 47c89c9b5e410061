/** Makes a command run its tests exactly once: not from a cache, and not again on every change. */
import type { Environment } from '../../receiver/index.ts';
import { withRunnersPreload } from '../../../calls/runners/index.ts';
import { problem, type Problem } from '../../../../cli/files/files.ts';
import { statementsOf } from '../../../../cli/trace-sources/package-scripts.ts';
import { CONTAINER_WORD } from './sdk-hints.ts';
import { withTaskRunnerSettings } from '../../../calls/cli/task-runners.ts';
import { COMMAND_SOURCE, type TraceOptions } from '../../../../cli/trace-sources/types.ts';

const NODE_TOOL = /^(?:npm|npx|pnpm|yarn|turbo|nx|lerna|jest|vitest|mocha)(?:\.m?js)?$/u;
const WATCHING_RUNNER = /^(?:jest|vitest|mocha)(?:\.m?js)?$/u;

/** The watch modes that the preload cannot end, as patterns for a statement, and what to write instead. */
const ENDLESS = [
  [/^(?=(?:node|tsx) )(?=.* --test )(?=.* --watch )/u, 'remove --watch'],
  [/^(?:(?:bun|deno) test|(?:npx )?ava) (?:.* )?--watch /u, 'remove --watch'],
  [/^(?:npx )?turbo watch /u, 'use "turbo run" instead of "turbo watch"'],
  [/^gradlew? (?:.* )?(?:--continuous|-t) /u, 'remove --continuous or -t'],
  [/^(?:ptw|pytest-watch|pytest-watcher) /u, 'use pytest itself'],
  [/^pytest (?:.* )?--looponfail /u, 'remove --looponfail'],
] as const;

/** The error for a command that would wait for changes forever. */
export function watchProblem({ command = [], commandFolder = '.' }: TraceOptions): Problem | undefined {
  const lines = statementsOf(command, commandFolder).map((words) => `${fromProgram(words).join(' ')} `);
  const [, fix] = ENDLESS.find(([pattern]) => lines.some((line) => pattern.test(line))) ?? [];
  if (fix === undefined) return undefined;
  const message = 'the command runs the tests in watch mode, so it would never end';
  return problem('CLI419', COMMAND_SOURCE, message, `${fix}, in the command or in its package script`);
}

const fromProgram = (words: readonly string[]): readonly string[] =>
  words.slice(words.findIndex((word) => !/^(?:sh|bash|-c|env|cross-env|\w+=.*)$/u.test(word)));

/** Adds the settings that turn off task caches and watch modes. */
export function environmentToRunOnce(
  env: Environment,
  { command = [], commandFolder = '.' }: TraceOptions,
): Environment {
  const words = statementsOf(command, commandFolder).flat();
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  const prepared = withTaskRunnerSettings(env, words, commandFolder);
  // A container may be given NODE_OPTIONS, and would not find the file. So the preload is added only where it is needed.
  const hasOtherPreload = env['NODE_OPTIONS'] !== process.env['NODE_OPTIONS'];
  const needsPreload = hasOtherPreload || (has(NODE_TOOL) && !has(CONTAINER_WORD));
  if (!needsPreload) return prepared;
  return withRunnersPreload(prepared, { followsScripts: has(/^NODE_OPTIONS=/u) && has(WATCHING_RUNNER) });
}
