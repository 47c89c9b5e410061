import { afterEach, expect, jest, test } from '@jest/globals';
import { check, checkStream, type StreamOptions } from '../checking/driver/index.ts';
import { compileContract, readDocument, readTraceText, type SpecVerdict } from '../index.ts';
import { byteSourceOf } from '../testing/generators/stream-cases.ts';
import { PartitionChecker } from './partition-checker.ts';

const DIAGRAM = 'sequenceDiagram\nWeb-)Shop: order\nShop-)Bank: charge(sum={sum})\nShop-)Mail: bill(sum={sum})\n';
const contract = compileContract(readDocument(DIAGRAM, 'flow.mmd').value[0]!, []).value;

type Run = (sum: number) => object[];
const order = { from: 'Web', to: 'Shop', label: 'order', attributes: { items: 1 } };
const charge = (sum: number) => ({ from: 'Shop', to: 'Bank', label: 'charge', attributes: { sum } });
const bill = (sum: number) => ({ from: 'Shop', to: 'Mail', label: 'bill', attributes: { sum } });

const correct: Run = (sum) => [order, charge(sum), bill(sum)];
const swapped: Run = (sum) => [order, bill(sum), charge(sum)];
const unbilled: Run = (sum) => [order, charge(sum)];
const wrongSum: Run = (sum) => [order, charge(sum), bill(sum + 1)];
const misdirected: Run = (sum) => [order, charge(sum), { ...bill(sum), to: 'Bank' }];

const times = (count: number, ...runs: Run[]): Run[] => new Array<Run[]>(count).fill(runs).flat();

function logOf(runs: readonly Run[]): string {
  const events = runs.flatMap((run, at) => run(at).map((event) => ({ ...event, kind: 'async', traceId: `t${at}` })));
  return events.map((event, at) => `${JSON.stringify({ seq: at + 1, ...event })}\n`).join('');
}

async function streamed(log: string, options: StreamOptions = {}): Promise<SpecVerdict> {
  return (await checkStream([contract], byteSourceOf(log), { complete: true, ...options })).verdicts[0]!;
}

afterEach(() => {
  jest.restoreAllMocks();
});

test.each([
  ['equal faults', times(20, swapped, correct, unbilled)],
  ['texts that name a value', times(30, wrongSum)],
  ['a near miss in the last run', [...times(30, unbilled), misdirected]],
])('with %s, each run has the same description as in memory', async (_, runs) => {
  const log = logOf(runs);
  const trace = readTraceText(log, byteSourceOf(log).name).value;
  const { outcome, instances } = check(contract, trace, { complete: true, timelines: true });
  expect(outcome).toBe('violates');
  expect((await streamed(log, { timelines: true })).instances).toEqual(instances);
});

test('equal failing runs are decided once, and only those that a report can show have a full excerpt', async () => {
  const checks = jest.spyOn(PartitionChecker.prototype, 'check');
  const { instances, omitted, arrows } = await streamed(logOf([...times(9_997, swapped), ...times(10, unbilled)]));
  // The first 20 runs are aligned.
  expect(checks).toHaveBeenCalledTimes(20 + 2);
  expect([instances.length, omitted, arrows[2]?.violations]).toEqual([10_000, { violates: 7 }, 10_007]);
  const linesOf = (run: number) => instances[run]?.excerpt.map(({ event }) => event.line);
  expect([999, 1_000, 9_999].map(linesOf)).toEqual([[2_998, 2_999, 3_000], [3_002], [29_996, 29_997]]);
});
