/** Task runners replay cached results and hide variables from their tasks, so that nothing is recorded. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Environment } from '../../spans/receiver/index.ts';
import { withCarriedVariables } from '../runners/index.ts';
import { foldersAbove } from '../../../cli/input/folders-above.ts';

interface TaskRunner {
  readonly name: string;
  readonly program: RegExp;
  /** The only language of its tasks, as the recorders name it. */
  readonly language?: string;
  /** Why nothing may have been recorded, as a predicate of `name`. */
  readonly cause: string;
  /** The setting that removes the cause. */
  readonly fix: string;
  /** The files that show its use, when a script hides the program. */
  readonly files?: readonly string[];
  /** Makes its tasks run with our variables. */
  readonly prepare?: (env: Environment) => Environment;
}

const FILTERS = 'filters the environment of its tasks, and may replay them from its cache';

const TASK_RUNNERS: readonly TaskRunner[] = [
  {
    name: 'Turborepo',
    program: /(?:^|[\\/])turbo(?:[.@][\w.]+)?$/,
    cause: FILTERS,
    fix: 'run it with --env-mode=loose --force',
    files: ['turbo.json', 'turbo.jsonc'],
    // TURBO_CACHE would also stop it from writing to the cache, but is an error beside --no-cache or --remote-only.
    prepare: (env) => ({ ...withCarriedVariables(env, process.env), TURBO_FORCE: 'true' }),
  },
  {
    name: 'Nx',
    program: /(?:^|[\\/])(?:nx|lerna)(?:[.@][\w.]+)?$/,
    cause: 'may replay its tasks from its cache',
    fix: 'run it with --skip-nx-cache',
    files: ['nx.json', 'lerna.json'],
    // A daemon would outlive the command, with a recorder that no longer exists.
    prepare: (env) => ({ ...env, NX_SKIP_NX_CACHE: 'true', NX_DAEMON: 'false' }),
  },
  {
    name: 'Maven',
    program: /(?:^|[\\/])mvnw?$/,
    language: 'java',
    cause: 'may skip its tests, or replay them from its build cache',
    fix: 'run it with -Dmaven.build.cache.enabled=false, and without -DskipTests',
    files: ['.mvn/extensions.xml'],
    prepare: (env) => ({ ...env, MAVEN_OPTS: `${env['MAVEN_OPTS'] ?? ''} -Dmaven.build.cache.enabled=false`.trim() }),
  },
  {
    name: 'Gradle',
    program: /(?:^|[\\/])gradlew?$/,
    language: 'java',
    cause: 'skips tests that are up to date or in its build cache',
    fix: 'add --rerun after the name of the test task',
  },
  {
    name: 'Bazel',
    program: /(?:^|[\\/])bazel(?:isk)?(?:\.\w+)?$/,
    cause: FILTERS,
    fix: 'use --test_env, --spawn_strategy=local and --nocache_test_results',
  },
  {
    name: 'tox',
    program: /(?:^|[\\/])tox$/,
    cause: 'filters the environment of its tasks',
    fix: 'list them under pass_env',
  },
];

const isAmong = (programs: readonly string[], { program }: TaskRunner): boolean =>
  programs.some((one) => program.test(one));

/** The task runner among some programs and their arguments, with the advice for it. */
export const taskRunnerAmong = (
  programs: readonly string[],
): Pick<TaskRunner, 'name' | 'language' | 'cause' | 'fix'> | undefined =>
  TASK_RUNNERS.find((runner) => isAmong(programs, runner));

/** Adds the settings for each task runner that is among `programs`, or has its file in `folder` or above. */
export function withTaskRunnerSettings(env: Environment, programs: readonly string[], folder: string): Environment {
  const folders = foldersAbove(folder);
  const isPresent = (file: string): boolean => folders.some((one) => existsSync(join(one, file)));
  return TASK_RUNNERS.filter((runner) => isAmong(programs, runner) || runner.files?.some(isPresent)).reduce(
    (all, { prepare }) => prepare?.(all) ?? all,
    env,
  );
}
