/** Follows Jest through `handleTestEvent`, the documented hook of a test environment. */
import { writeOpenCalls } from '../calls.ts';
import { aroundMethod } from '../guard.ts';
import { logResult, OUTSIDE_TESTS } from '../run-log.ts';
import { scoped, startSetup } from '../tests.ts';
import { fullName, type Task } from './names.ts';

export const JEST = "Jest's tests";

/** The events that matter here. */
type JestEvent =
  | { readonly name: 'hook_start'; readonly hook: Task }
  | { readonly name: 'test_done'; readonly test: Task & { readonly errors: unknown[]; readonly invocations: number } }
  | { readonly name: 'add_test' | 'teardown' };

interface JestState {
  readonly currentDescribeBlock: { readonly children: Task[] };
  readonly unhandledErrors: unknown[];
}

export function observeJest(
  config: { setupFiles: string[]; setupFilesAfterEnv: string[] },
  environment: { handleTestEvent?: unknown },
  path: string,
): void {
  startSetup(path, [...config.setupFiles, ...config.setupFilesAfterEnv]);
  logResult('started', { name: OUTSIDE_TESTS, path });
  environment.handleTestEvent ??= (): undefined => undefined;
  aroundMethod(JEST, environment, 'handleTestEvent', (_self, _proceed, [event, state]) => {
    handleEvent(event as JestEvent, state as JestState, path);
  });
}

function handleEvent(event: JestEvent, state: JestState, path: string): void {
  switch (event.name) {
    case 'hook_start':
      event.hook.fn = scoped(event.hook.fn, {});
      return;
    case 'add_test': {
      const test = state.currentDescribeBlock.children.at(-1);
      if (test) test.fn = scoped(test.fn, { name: fullName(test) });
      return;
    }
    case 'test_done': {
      const { test } = event;
      logResult(test.errors.length > 0 ? 'failed' : 'passed', {
        name: fullName(test),
        path,
        attempt: test.invocations,
      });
      return;
    }
    case 'teardown':
      logResult(state.unhandledErrors.length > 0 ? 'failed' : 'ended', { name: OUTSIDE_TESTS, path });
      writeOpenCalls();
  }
}
