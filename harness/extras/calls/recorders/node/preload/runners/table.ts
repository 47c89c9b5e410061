/** The hooks that `patches.ts` makes the test runners call. Each is guarded here, so that no error of ours fails a test. */
import { around, attempt, guarded } from '../guard.ts';
import { startSetup, type Callable } from '../tests.ts';
import { AVA, observeAva, scopedAvaTest, type AvaTest } from './ava.ts';
import { JEST, observeJest } from './jest.ts';
import { MOCHA, observeMochaResults, observeMochaTests } from './mocha.ts';
import { NODE_TEST, observeNodeTest } from './node-test.ts';
import {
  logPlaywrightResult,
  PLAYWRIGHT,
  sharePlaywrightTest,
  scopedPlaywrightTest,
  type TestInfo,
} from './playwright.ts';
import { observeVitestRun, scopedVitestTest, VITEST, type VitestRun, type VitestTask } from './vitest.ts';

export const runners = {
  jest: guarded(JEST, observeJest),
  nodeTest: guarded(NODE_TEST, observeNodeTest),

  mochaTests: guarded(MOCHA, observeMochaTests),
  mochaResults: guarded(MOCHA, observeMochaResults),

  ava: guarded(AVA, observeAva),
  avaTest: (test: AvaTest): unknown => attempt(AVA, () => scopedAvaTest(test)) ?? test.fn,

  vitestTest: (task: VitestTask, body: unknown): unknown => attempt(VITEST, () => scopedVitestTest(task, body)) ?? body,
  vitestRun: (run: Callable, ...args: VitestRun): unknown =>
    around(
      VITEST,
      () => run(...args),
      (proceed) => {
        observeVitestRun(args, proceed);
      },
    ),

  playwrightFile: guarded(PLAYWRIGHT, startSetup),
  playwrightResult: guarded(PLAYWRIGHT, logPlaywrightResult),
  async playwrightTest(body: Callable, fixtures: unknown, info: TestInfo): Promise<void> {
    const test = attempt(PLAYWRIGHT, () => scopedPlaywrightTest(body, info)) ?? body;
    try {
      await test(fixtures, info);
    } finally {
      guarded(PLAYWRIGHT, sharePlaywrightTest)(info, {});
    }
  },
};
