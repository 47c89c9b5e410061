import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { REMEDY_RULES } from '../../remedies/index.ts';
import { StepLimit, stepsToCheck } from '../../update/index.ts';
import { readTraceText } from '../../../core/trace/index.ts';
import { projectOfTrace } from '../../testing/project-of-trace.ts';
import { withDistinctRuns } from './distinct-runs.ts';
import { failureOf } from './failure.ts';
import { remediesOf, tryRule } from './find.ts';
import { checkProject } from './project.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-distinct-'));
const file = join(folder, 'flow.mmd');
writeFileSync(
  file,
  'sequenceDiagram\nWeb-)Shop: order(orderId, sum)\nShop-)Bank: charge(orderId)\nShop-)Mail: bill(orderId, total=sum+1)\n',
);
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const order = { from: 'Web', to: 'Shop', type: 'order', sum: 1 };
const charge = { from: 'Shop', to: 'Bank', type: 'charge' };
const bill = { from: 'Shop', to: 'Mail', type: 'bill', total: 2 };
const wrongBill = { ...bill, total: 9 };
const times = (count: number, ...run: object[]): object[][] => new Array<object[]>(count).fill(run);
const CORRECT = times(70, order, charge, bill);

async function failing(runs: readonly object[][]) {
  const lines = runs.flatMap((run, orderId) => run.map((event) => JSON.stringify({ orderId, ...event })));
  const project = await checkProject(projectOfTrace(readTraceText(lines.join('\n'), 'log').value, [file], {}));
  return { project, failure: (await failureOf(project, 0, {}))! };
}

test('the sample has two runs of each kind, also of one that differs only in a value', async () => {
  const { failure } = await failing([...CORRECT, ...times(5, order, bill, charge), [order, charge, wrongBill]]);
  const ids = withDistinctRuns(failure)?.trace.events.map(({ event }) => event.attributes?.['orderId']);
  expect([...new Set(ids)]).toEqual([0, 1, 70, 71, 75]);
});

test('there is no sample if events without an ID would lose their runs', async () => {
  const unnamed = { ...order, orderId: undefined };
  const { failure } = await failing([[order, bill, charge], ...times(70, unnamed, charge, bill)]);
  expect(withDistinctRuns(failure)).toBeUndefined();
});

test('a remedy and its warnings are those of the whole log', async () => {
  const { project, failure } = await failing([...CORRECT, ...times(5, order, bill, charge)]);
  const remedies = (await remediesOf(project, 0, {})).tried.map(({ remedy }) => remedy);
  expect(remedies.flatMap(({ warnings }) => warnings)).toEqual([
    expect.stringContaining('only a minority'),
    expect.stringContaining('only 5 of 75 runs'),
  ]);
  const sample = withDistinctRuns(failure)!;
  for (const { propose } of REMEDY_RULES) expect(propose(sample)).toEqual(propose(failure));
});

test('a remedy that works only for the sample is not listed', async () => {
  // The wrong order hides the wrong value, so the last run looks like those before it.
  const { project, failure } = await failing([
    ...CORRECT,
    ...times(5, order, bill, charge),
    [order, wrongBill, charge],
  ]);
  expect(withDistinctRuns(failure)?.trace.events).toHaveLength(4 * 3);
  const { tried } = await remediesOf(project, 0, {});
  expect(tried.map(({ remedy }) => remedy.rule)).not.toContain('any-order');
});

test('a proposal that fails for the sample costs no check of the whole log', async () => {
  const { project, failure } = await failing([...CORRECT, [order, bill, charge]]);
  const resends = REMEDY_RULES.find(({ name }) => name === 'resends')!;
  const limit = new StepLimit(stepsToCheck(failure.draft.contract, project.trace));
  expect(resends.propose(failure)).toBeDefined();
  expect(await tryRule({ ...project, limit }, failure, resends)).toBeUndefined();
  expect(limit.isReached()).toBe(false);
});

test('a resend in one run of a long log has its remedy', async () => {
  const { project } = await failing([...CORRECT, [order, charge, charge, bill]]);
  expect((await remediesOf(project, 0, {})).tried.map(({ remedy }) => remedy.rule)).toContain('resends');
});
