import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { TEST_PATTERN, type CallRecord, type CallsRecord } from './protocol.ts';
import { indexRecords } from './record-file.ts';
import { RepeatedTrees } from './repeated-trees.ts';
import { writeRecords } from './span-records.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-trees-'));
const plan = { root: '', folder, files: [], functions: [], objects: [], callsMax: 9, testPattern: TEST_PATTERN };
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** The repeated trees of a process, by position. Each tree is `place`, with `load` and a changed `save` inside. */
async function repeatedIn(finder: RepeatedTrees, changes: readonly Partial<CallRecord>[]): Promise<number[]> {
  const codes = ['place', 'load', 'save'].map((name, id): CallsRecord => ({ kind: 'code', id, name }));
  const calls = changes.flatMap((change, position): CallRecord[] => {
    const root = 10 * position + 1;
    const inside = { kind: 'call', parent: root, root } as const;
    return [
      { ...inside, id: root + 1, code: 1, start: 20, end: 30 },
      { kind: 'call', id: root, code: 0, start: 10, end: 60 },
      { ...inside, id: root + 2, code: 2, start: 40, end: 50, ...change },
    ];
  });
  const file = join(folder, 'calls.ndjson');
  await writeRecords(file, codes, calls);
  return [...(await finder.find(file, await indexRecords(file, plan)))].map((root) => (root - 1) / 10);
}

test('three equal trees are kept among all processes, whatever their durations', async () => {
  const finder = new RepeatedTrees();
  expect(await repeatedIn(finder, [{}, {}])).toEqual([]);
  expect(await repeatedIn(finder, [{}, {}, { start: 41, end: 59 }])).toEqual([1, 2]);
});

test.each<[string, Partial<CallRecord>]>([
  ['another callee', { code: 1 }],
  ['an error', { error: 'Conflict' }],
  ['another order', { start: 11, end: 12 }],
  ['an overlap', { start: 25 }],
  ['a call that outlasts its caller', { end: 70 }],
  ['a statement', { statement: 'DELETE FROM orders' }],
])('a tree with %s is kept', async (_, change) => {
  expect(await repeatedIn(new RepeatedTrees(), [{}, {}, {}, change, {}])).toEqual([4]);
});
