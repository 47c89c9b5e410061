/** Follows Mocha. Results come from the events that reporters use. No event surrounds the function of a test. */
import type { EventEmitter } from 'node:events';
import { within } from '../calls.ts';
import { aroundMethod, guarded } from '../guard.ts';
import { logResult, type ResultPlace } from '../run-log.ts';
import { scoped, startSetup } from '../tests.ts';
import { SEPARATOR } from './names.ts';

export const MOCHA = "Mocha's tests";

const RESULTS = { pass: 'passed', fail: 'failed', pending: 'skipped' } as const;

/** A test, a hook or a suite. */
interface Runnable {
  readonly type?: string;
  readonly title: string;
  readonly file?: string;
  readonly parent?: Runnable;
  readonly root?: boolean;
  fn: unknown;
}

export function observeMochaTests({ prototype }: { prototype: Runnable }): void {
  startSetup();
  aroundMethod(MOCHA, prototype, 'run', (task, proceed) => {
    task.fn = scoped(task.fn, task.type === 'test' ? placeOf(task) : { path: task.file });
    // Mocha starts a test from the callback that ended the last one. A promise library may run that inside a call.
    within(undefined, proceed);
  });
}

export function observeMochaResults({ prototype }: { prototype: EventEmitter }): void {
  aroundMethod(MOCHA, prototype, 'run', (runner) => {
    for (const [event, result] of Object.entries(RESULTS))
      runner.on(
        event,
        guarded(MOCHA, (task: Runnable) => {
          logResult(result, placeOf(task));
        }),
      );
  });
}

function placeOf(task: Runnable): ResultPlace {
  return { name: titlesOf(task).join(SEPARATOR), path: task.file };
}

/** The same as `titlePath()`, which Mocha has only since version 4. */
function titlesOf({ parent, root, title }: Runnable): string[] {
  const outer = parent ? titlesOf(parent) : [];
  return root === true ? outer : [...outer, title];
}
