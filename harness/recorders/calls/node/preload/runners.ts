/** Learns the names of tests and hooks from each test runner. `patches.ts` makes the runners call these functions. */
import { AsyncResource } from 'node:async_hooks';
import { toPath } from '../paths.ts';
import { within, writeOpenCalls } from './calls.ts';
import { shareTest } from './shared-test.ts';
import { hasRunner, scoped, startSetup, type Callable } from './tests.ts';
import { classesOf } from './values.ts';
import { wrap } from './wrap.ts';

/** A test or a suite, in any runner. */
interface Task {
  readonly name: string;
  readonly parent?: Task | null;
  fn?: unknown;
}

interface JestEnvironment {
  handleTestEvent?: (
    event: { name: string; hook?: Task },
    state: { currentDescribeBlock: { children: Task[] } },
  ) => unknown;
}

interface VitestTask {
  readonly name: string;
  readonly suite?: VitestTask;
  readonly filepath?: string;
  readonly file?: { readonly filepath: string };
}

interface MochaRunnable {
  readonly type: string;
  readonly file?: string;
  readonly titlePath: () => string[];
  fn: unknown;
}

interface AvaTest {
  readonly title: string;
  readonly isHook: boolean;
  readonly fn: unknown;
}

interface PlaywrightTestInfo {
  /** It starts with the file's name. */
  readonly titlePath: readonly string[];
  readonly file: string;
  readonly config: { readonly workers: number };
}

const SEPARATOR = ' > ';

/** The names of a test and its suites. The outermost task is the runner's own. */
const namesOf = (task: Task): string[] => (task.parent ? [...namesOf(task.parent), task.name] : []);

const vitestNames = (task: VitestTask | undefined): string[] =>
  task === undefined || task.filepath !== undefined ? [] : [...vitestNames(task.suite), task.name];

export const runners = {
  jest(
    config: { setupFiles: string[]; setupFilesAfterEnv: string[] },
    environment: JestEnvironment,
    path: string,
  ): void {
    startSetup(path, [...config.setupFiles, ...config.setupFilesAfterEnv]);
    const handle = environment.handleTestEvent?.bind(environment);
    environment.handleTestEvent = (event, state) => {
      const { name, hook } = event;
      if (name === 'hook_start' && hook) hook.fn = scoped(hook.fn, {});
      const test = name === 'add_test' ? state.currentDescribeBlock.children.at(-1) : undefined;
      if (test) test.fn = scoped(test.fn, { name: namesOf(test).join(SEPARATOR) });
      if (name === 'teardown') writeOpenCalls();
      return handle?.(event, state);
    };
  },

  vitestTest: (task: VitestTask, body: unknown): unknown =>
    scoped(body, { name: vitestNames(task).join(SEPARATOR), path: task.file?.filepath }),

  async vitestRun(
    run: Callable,
    files: (string | { filepath: string })[],
    runner: { config: { setupFiles?: string[] } },
  ): Promise<unknown> {
    const [file] = files;
    startSetup(typeof file === 'string' ? file : file?.filepath, runner.config.setupFiles);
    try {
      return await run(files, runner);
    } finally {
      writeOpenCalls();
    }
  },

  /** A runner is about to load this test file. */
  startFile: startSetup,

  avaTest: ({ title, isHook, fn }: AvaTest): unknown => scoped(fn, isHook ? {} : { name: title }),

  async playwrightTest(body: Callable, fixtures: unknown, info: PlaywrightTestInfo): Promise<void> {
    const place = { name: info.titlePath.slice(1).join(SEPARATOR), path: info.file };
    // With several workers, a server could not tell which of their tests has sent a request.
    const share = info.config.workers === 1 ? shareTest : undefined;
    share?.(JSON.stringify(place));
    try {
      await scoped(body, place)(fixtures, info);
    } finally {
      share?.('{}');
    }
  },

  mocha({ prototype }: { prototype: object }): void {
    startSetup();
    wrap(prototype, 'run', (run, self, args) => {
      const task = self as MochaRunnable;
      const name = task.type === 'test' ? task.titlePath().join(SEPARATOR) : undefined;
      task.fn = scoped(task.fn, { name, path: task.file });
      // Mocha starts a test from the callback that ended the last one. A promise library may run that inside a call.
      return within(undefined, () => run.apply(self, args));
    });
  },
};

let isObservingNodeTest = false;

/** The tests and hooks of node:test are async resources, which run their functions through this public method. */
export function observeNodeTest(path: string): void {
  if (isObservingNodeTest) return;
  isObservingNodeTest = true;
  if (!hasRunner()) startSetup(process.argv[1] ?? path);
  wrap(AsyncResource.prototype, 'runInAsyncScope', (run, self, args) => {
    const [kind] = classesOf(self);
    const task = self as Task & { loc?: { file?: string }; skipped?: boolean };
    if ((kind !== 'Test' && kind !== 'TestHook') || args[0] !== task.fn) return run.apply(self, args);
    const name = kind === 'Test' ? namesOf(task).join(SEPARATOR) : undefined;
    const [body, ...rest] = args;
    const place = { name, path: toPath(task.loc?.file ?? path) };
    return run.call(
      self,
      scoped(body, place, () => task.skipped === true),
      ...rest,
    );
  });
}
