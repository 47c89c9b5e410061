/**
 * Follows node:test, whose tests and hooks are async resources. A reporter is not enough: it replaces the default
 * output, and learns of a test too late.
 */
import { AsyncResource, createHook } from 'node:async_hooks';
import { toPath } from '../../paths.ts';
import { aroundMethod, guarded } from '../guard.ts';
import { logResult, OUTSIDE_TESTS, type ResultPlace } from '../run-log.ts';
import { hasRunner, scoped, startSetup } from '../tests.ts';
import { classesOf } from '../values.ts';
import { fullName, type Task } from './names.ts';

export const NODE_TEST = 'the tests of node:test';

interface NodeTest extends Task {
  readonly loc?: { readonly file?: string };
  readonly skipped: boolean;
  readonly isTodo: boolean;
  readonly passed: boolean;
}

let isObserving = false;

/** Waits for the first test, because node:test does not export its classes. `path` is the file that imports it. */
export function observeNodeTest(path: string): void {
  if (isObserving) return;
  isObserving = true;
  const main = process.argv[1] ?? path;
  const logLoadError = guarded(NODE_TEST, () => {
    logResult('failed', { name: OUTSIDE_TESTS, path: main });
  });
  if (!hasRunner()) {
    startSetup(main);
    process.once('uncaughtExceptionMonitor', logLoadError);
  }
  const hook = createHook({
    init: guarded(NODE_TEST, (_id: number, type: string, _trigger: number, resource: object) => {
      if (type !== 'Test') return;
      hook.disable();
      process.off('uncaughtExceptionMonitor', logLoadError);
      observeClass(basePrototype(resource), path);
    }),
  }).enable();
}

/** Suites and hooks extend the class of tests. */
function basePrototype(resource: object): NodeTest {
  const next = Object.getPrototypeOf(resource) as object;
  return next === AsyncResource.prototype ? (resource as NodeTest) : basePrototype(next);
}

function observeClass(prototype: NodeTest, importer: string): void {
  const pathOf = (task: NodeTest): string => toPath(task.loc?.file ?? importer);
  const placeOf = (task: NodeTest): ResultPlace => ({ name: fullName(task), path: pathOf(task) });
  aroundMethod(NODE_TEST, prototype, 'run', (task) => {
    if (isTest(task)) task.fn = scoped(task.fn, placeOf(task), () => task.skipped);
    else if (classesOf(task)[0] === 'TestHook') task.fn = scoped(task.fn, { path: pathOf(task) });
  });
  aroundMethod(NODE_TEST, prototype, 'postRun', (task, proceed) => {
    if (!isTest(task)) return;
    // This method fails a test whose subtests have failed. But it also starts the next test, which may never return.
    const result = resultOf(task);
    logResult(result, placeOf(task));
    proceed();
    if (resultOf(task) !== result) logResult(resultOf(task), placeOf(task));
  });
}

function isTest(task: NodeTest): boolean {
  return classesOf(task)[0] === 'Test' && task.parent !== null;
}

function resultOf({ skipped, isTodo, passed }: NodeTest): 'passed' | 'failed' | 'ended' | 'skipped' {
  if (skipped) return 'skipped';
  if (isTodo) return 'ended';
  return passed ? 'passed' : 'failed';
}
