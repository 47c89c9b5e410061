/** Starts the recording of `--calls`, and explains why it is empty. */
import { readdir } from 'node:fs/promises';
import { someOf } from '../../../core/base/text/index.ts';
import type { CallsSession, CallsSummary } from '../recorders/index.ts';
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { TestStatus } from '../../../core/trace/index.ts';
import { fileError, problem, reasonOf, warning, type Problem } from '../../../cli/files/files.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { statementsOf } from '../../../cli/trace-sources/package-scripts.ts';
import { removedOnKill } from '../../../processes/guard.ts';
import { unsupportedLanguage } from '../../spans/cli/recording/sdk-hints.ts';
import { taskRunnerAmong } from './task-runners.ts';
import { COMMAND_SOURCE, type OpenContext, type TraceOptions } from '../../../cli/trace-sources/types.ts';

const UNKNOWN_RUNNER = warning(
  'CLI454',
  COMMAND_SOURCE,
  'the command used no known test runner, so its tests cannot be distinguished from each other or from set-up code',
  'the lock cannot notice that one test stops earlier than it did; to name the tests, use Jest, Vitest, node:test, Mocha, AVA, Playwright, pytest, unittest or JUnit',
);

const OTHER_RUNTIMES = [
  ['Bun', /(?:^| )bunx? (?:test\b|.*--bun\b|(?:run )?\S+\.[cm]?[jt]sx?\b)/u],
  ['Deno', /(?:^| )deno /u],
] as const;

/** Starts to record calls, if the options ask for it. */
export async function openCalls({ io, options, own }: OpenContext): Promise<CallsSession | Problem | undefined> {
  const { calls, callsRequest: request = { functions: [] }, maxNestedCalls: callsMax } = options;
  if (calls !== true) return undefined;
  const { startCalls } = await import('../recorders/index.ts');
  try {
    const session = await startCalls({
      request,
      root: projectFolder(options),
      temporaryFolder: io.temporaryFolder,
      callsMax,
      isChecked: options.readOptions !== undefined,
      isSaved: options.saveTrace !== undefined,
      err: io.err,
    });
    if ('problem' in session) return session;
    own(removedOnKill(session.plan.folder));
    return own(session);
  } catch (error) {
    const hint = 'set TMPDIR to a writable local folder';
    return problem('CLI451', COMMAND_SOURCE, `cannot start to record calls: ${reasonOf(error)}`, hint);
  }
}

/** Whether it is no surprise that nothing was recorded: tests ran, but only some, and none that the lock has. */
export function isEmptyPart(
  { testCount, facts: { tests = [], gaps } }: CallsSummary,
  { mayBeEmpty }: TraceOptions,
): boolean {
  const has = (wanted: TestStatus['status']): boolean => tests.some(({ status }) => status === wanted);
  const isPart = mayBeEmpty === 'always' || (mayBeEmpty === 'if-partial' && has('not-run'));
  return isPart && testCount > 0 && !has('ran') && gaps.length === 0;
}

/** Names what could not be recorded. Recording no call at all is an error, unless the command sent spans. */
export async function callsDiagnostics(
  session: CallsSession,
  summary: CallsSummary,
  { hasSpans, command = [], commandFolder = '.' }: TraceOptions & { readonly hasSpans: boolean },
): Promise<readonly Diagnostic[]> {
  const gaps = [...new Set(summary.facts.gaps.map(({ reason }) => reason))].map((reason) =>
    warning('CLI453', COMMAND_SOURCE, `not recorded: ${reason}`, 'the arrows that depend on it are inconclusive'),
  );
  if (summary.callCount > 0) return summary.hasUnnamedTests ? [...gaps, UNKNOWN_RUNNER] : gaps;
  const statements = statementsOf(command, commandFolder);
  const [why, hint] =
    unsupportedLanguage(command, await readdir(commandFolder).catch(() => [])) ??
    unsupportedRuntime(statements) ??
    whyEmpty(session, summary, statements.flat());
  const message = `--calls recorded nothing, because ${why}`;
  return [...gaps, (hasSpans ? warning : fileError)('CLI450', COMMAND_SOURCE, message, hint)];
}

/** `bun run` alone is a package manager, whose scripts may start Node.js. */
function unsupportedRuntime(
  statements: readonly (readonly string[])[],
): readonly [why: string, hint: string] | undefined {
  const lines = statements.map((words) => words.join(' '));
  const [name] = OTHER_RUNTIMES.find(([, pattern]) => lines.some((line) => pattern.test(line))) ?? [];
  if (name === undefined) return undefined;
  return [
    `code that runs under ${name} is not recorded`,
    'run the tests with Node.js, or check their HTTP requests with --proxy VARIABLE=URL',
  ];
}

function whyEmpty(
  { participants, languages }: CallsSession,
  summary: CallsSummary,
  words: readonly string[],
): readonly [why: string, hint: string] {
  if (languages.size === 0)
    return ['this folder has no source files', "run asdrawn in the project's folder, above its source and tests"];
  if (participants.length === 0)
    return [
      "no class, file or module in the source has a participant's name",
      'name the code of each participant in a binding, as in "participants: { Billing: src/payments/ }"',
    ];
  if (summary.facts.failedTests !== undefined)
    return ["no test that passed called the participants' code", 'fix the failed tests'];
  const runner = summary.testCount === 0 ? taskRunnerAmong(words) : undefined;
  if (runner !== undefined)
    return [
      `no test was seen to run; ${runner.name} ${runner.cause}`,
      `the command must select some tests, which must run and get ASDRAWN_CALLS, NODE_OPTIONS, PYTHONPATH and JAVA_TOOL_OPTIONS: ${runner.fix}`,
    ];
  if (![...languages].some((language) => summary.languages.has(language)))
    return [
      "no recorded process ran the participants' code",
      'check that the tests ran; calls are recorded in Node.js, Python and Java, outside containers; a script or task runner must pass on ASDRAWN_CALLS, NODE_OPTIONS, PYTHONPATH and JAVA_TOOL_OPTIONS; other languages need OpenTelemetry spans or --proxy',
    ];
  return [
    `no recorded process called the participants' code (${someOf(participants, 3)})`,
    'check that the tests ran, and that they load the source in this folder rather than an installed or bundled copy; a process in a container or under opentelemetry-instrument is not recorded',
  ];
}
