import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Excerpt } from '../../core/verdict/index.ts';
import { checkedTrace } from '../../testing/report/plain-report.ts';
import { orderedRows } from './message-order.ts';

/** `AB` is a message from A to B, in the log of A. Its first mention is its send, and the second its receipt. */
function rowsOf(ends: readonly string[], time?: number): readonly Excerpt[] {
  return [...new Set(ends)].map((label) => {
    const [from = '', to = ''] = label;
    const seq = ends.indexOf(label);
    const event = { seq, source: from, line: seq, from, to, kind: 'call', label, ...(time !== undefined && { time }) };
    return { event, arrow: null, violating: false, ranks: [seq, ends.lastIndexOf(label)] };
  });
}

/** The ends in the order of the picture. */
function drawn(rows: readonly Excerpt[], slow = '', hasOneClock = false): readonly string[] {
  const routeOf = ({ event }: Excerpt) => ({ ...event, delayMs: event.label === slow ? 100 : 0 });
  const ordered = orderedRows(rows, { routeOf, hasOneClock });
  const ends = ordered.flatMap(({ event: { label }, received }, at) => [
    { label, row: at, nth: -2 },
    { label, row: received?.after ?? at, nth: received?.nth ?? -1 },
  ]);
  return ends.sort((one, other) => one.row - other.row || one.nth - other.nth).map(({ label }) => label);
}

test.each([
  ['a slow request arrives after what its sender did meanwhile', 'AB AB AC AC BA BA', 'AB', 'AB AC AC AB BA BA'],
  ['only the slow member is late', 'AC AC AB AB CA CA BA BA', 'AB', 'AC AC AB CA CA AB BA BA'],
  ['a slow reply leaves before that', 'AB AB AC AC BA BA', 'BA', 'AB AB BA AC AC BA'],
  ['a slow request without a drawn reply may have been awaited', 'AB AB BD BD AC AC', 'AB', 'AB AB BD BD AC AC'],
  ['without a delay, no message is shown in flight', 'AB AB BA AC AC BA', '', 'AB AB AC AC BA BA'],
  ['one of two messages that cross is late', 'AB BA AB BA', '', 'AB BA BA AB'],
])('in logs without times, %s', (_, recorded, slow, expected) => {
  expect(drawn(rowsOf(recorded.split(' ')), slow).join(' ')).toBe(expected);
});

const withTimes = (rows: readonly Excerpt[], times: readonly number[]): readonly Excerpt[] =>
  rows.map((row, at) => ({ ...row, event: { ...row.event, time: times[at]! } }));

test.each([
  ['one clock show what was sent during a delay', true, [0, 50, 101], 'AB AC AC AB BA BA'],
  ['one clock show what was sent after it', true, [0, 150, 101], 'AB AB BA AC AC BA'],
  ['several clocks change nothing', false, [0, 50, 101], 'AB AB AC AC BA BA'],
])('the times of %s', (_, hasOneClock, times, expected) => {
  const rows = withTimes(rowsOf('AB AB AC AC BA BA'.split(' ')), times);
  expect(drawn(rows, 'AB', hasOneClock).join(' ')).toBe(expected);
});

const MESSAGES = ['AB', 'BA', 'AC', 'CA', 'BC', 'CB', 'AB2', 'BA2'];
const anyEnds = fc.shuffledSubarray([...MESSAGES, ...MESSAGES], { minLength: 2 * MESSAGES.length });

test('with times, the picture has the recorded order', async () => {
  await fc.assert(
    fc.property(anyEnds, fc.constantFrom(...MESSAGES), (ends, slow) => {
      expect(drawn(rowsOf(ends, 0), slow)).toEqual(ends);
    }),
  );
});

test('without times or with wrong ones, each node keeps the order of its log', async () => {
  const anyTimes = fc.array(fc.nat(200), { minLength: MESSAGES.length });
  const logOf = (node: string, ends: readonly string[]): readonly string[] =>
    ends.filter((label, at) => label[ends.indexOf(label) === at ? 0 : 1] === node);
  await fc.assert(
    fc.property(
      anyEnds,
      fc.constantFrom(...MESSAGES),
      fc.constantFrom('A', 'B', 'C'),
      anyTimes,
      (ends, slow, node, times) => {
        expect(logOf(node, drawn(withTimes(rowsOf(ends), times), slow, true))).toEqual(logOf(node, ends));
        expect(logOf(node, drawn(rowsOf(ends), slow))).toEqual(logOf(node, ends));
      },
    ),
  );
});

test.each([
  [
    'one counter',
    [1, 4],
    [2, 3],
    [
      [0, 3],
      [1, 2],
    ],
  ],
  ['a counter for each domain', [1, 4], [2, 1], [undefined, undefined]],
  ['no overlap', [1, 2], [3, 4], [undefined, undefined]],
])('the ranks of a timeline with %s', (_, first, second, ranks) => {
  const lines = [first, second].map(([seq, receivedSeq], at) => ({
    from: 'A',
    to: 'BC'[at],
    kind: 'async',
    label: 'go',
    seq,
    receivedSeq,
    domain: 'A',
    receivedDomain: 'BC'[at],
  }));
  const { run } = checkedTrace(['A-)B: go', 'A-)C: go'], lines.map((line) => JSON.stringify(line)).join('\n'));
  expect(run.specs[0]!.instances[0]!.timeline!.map((row) => row.ranks)).toEqual(ranks);
});
