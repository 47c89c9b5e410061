import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { readCall, testsOf } from '../../spans/conventions/index.ts';
import { decodeOtlpJson, MalformedSpans } from '../../../sources/span-files/index.ts';
import { TEST_PATTERN, type CallRecord, type CallsRecord } from './protocol.ts';
import { readRecording } from './read-recording.ts';
import { writeRecords } from './span-records.ts';

type Change = Partial<CallRecord> & { readonly late?: (call: number) => CallsRecord };

const TESTS: CallsRecord[] = [
  { kind: 'test', id: 1, name: 'a' },
  { kind: 'test', id: 2, name: 'b, "c"' },
  { kind: 'test', id: 3, name: 'a', mocked: ['store.js'] },
  { kind: 'test', id: 4, name: 'hook', isSetup: true },
];

/** Each tree is `place`, with `load` and a changed `save` inside. The record of `save` comes after that of `place`. */
function recordsOf(changes: readonly Change[]): CallsRecord[] {
  const codes = ['place', 'load', 'save'].map((name, id): CallsRecord => ({ kind: 'code', id, name }));
  const calls = changes.flatMap(({ test: id = 1, ...change }, position): CallRecord[] => {
    const root = 10 * position + 1;
    const inside = { kind: 'call', parent: root, root } as const;
    return [
      { ...inside, id: root + 1, code: 1, start: 20, end: 30 },
      { kind: 'call', id: root, code: 0, start: 10, end: 60, test: id },
      { ...inside, id: root + 2, code: 2, start: 40, end: 50, ...change },
    ];
  });
  return [...TESTS, ...codes, ...calls, ...changes.flatMap(({ late }, position) => late?.(10 * position + 3) ?? [])];
}

async function documentsOf(processes: readonly (readonly Change[])[], form: 'packed' | 'spans' = 'packed') {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-trees-'));
  const limits = { callsMax: 9, repeatsMax: 9, testPattern: TEST_PATTERN };
  const documents: string[] = [];
  for (const [at, changes] of processes.entries()) await writeRecords(join(folder, `${at}.ndjson`), recordsOf(changes));
  await readRecording(
    { root: folder, folder, files: [], functions: [], objects: [], ...limits },
    {
      facts: { units: [], functions: [], absent: [], gaps: [] },
      lockedTests: [],
      failed: undefined,
      form,
      write: (document) => Promise.resolve(void documents.push(JSON.stringify(document))),
      onProgress: undefined,
    },
  );
  rmSync(folder, { recursive: true });
  return documents;
}

const spansIn = (documents: readonly string[]) =>
  documents.flatMap((text) => decodeOtlpJson(JSON.parse(text), { source: '', line: 1 }).spans);

const testsIn = (documents: readonly string[]) =>
  spansIn(documents)
    .filter(({ parentSpanId }) => parentSpanId === undefined)
    .map(({ attributes }) => testsOf(readCall(attributes)!).map(({ title, count }) => `${count} ${title}`));

test('equal trees of all processes are one, with their tests and without set-up code, whatever their durations', async () => {
  const documents = await documentsOf([[{}, {}, { test: 4 }], [{ start: 41, end: 59, test: 2 }]]);
  expect(testsIn(documents)).toEqual([['2 a', '1 b, "c"']]);
});

test.each<[string, Change]>([
  ['another callee', { code: 1 }],
  ['another caller', { parent: 12 }],
  ['an error', { error: 'Conflict' }],
  ['another order', { start: 11, end: 12 }],
  ['an overlap', { start: 25 }],
  ['a hand-off', { handedOff: 15 }],
  ['a call that outlasts its caller', { end: 70 }],
  ['a statement', { statement: 'DELETE FROM orders' }],
  ['a mocked file', { test: 3 }],
  ['a call that nothing awaits', { late: (call) => ({ kind: 'await', call }) }],
  ['a late await', { late: (call) => ({ kind: 'await', call, at: 55 }) }],
  ['a cut', { late: (call) => ({ kind: 'cut', call }) }],
  ['a gap', { late: (call) => ({ kind: 'gap', call, name: 'send', reason: 'unseen' }) }],
])('a tree with %s is distinct', async (_, change) => {
  expect(testsIn(await documentsOf([[{}, change, {}]]))).toEqual([['2 a'], ['1 a']]);
});

test('a saved recording is plain OTLP of version 1, with every tree', async () => {
  const documents = await documentsOf([[{}, {}]], 'spans');
  expect(testsIn(documents)).toEqual([['1 a'], ['1 a']]);
  expect(documents.join().match(/"v":\d/gu)).toEqual(['"v":1']);
});

test('both forms give the same spans for distinct trees', async () => {
  const processes = [[{ error: 'Conflict' }, { handedOff: 15 }, { statement: 'SELECT 1' }]];
  expect(spansIn(await documentsOf(processes))).toEqual(spansIn(await documentsOf(processes, 'spans')));
});

test.each([
  ['"kinds":[0,', '"kinds":[9,'],
  ['"starts":[0,', '"starts":['],
  ['"parents":[0', '"parents":["0"'],
])('a packed tree with %s changed to %s is refused', async (from, to) => {
  const documents = await documentsOf([[{}]]);
  expect(() => spansIn(documents.map((text) => text.replace(from, to)))).toThrow(MalformedSpans);
});
