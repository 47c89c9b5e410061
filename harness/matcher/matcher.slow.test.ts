import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../testing/cli/built-cli.ts';
import { decodeOtlpJson } from '../sources/span-files/index.ts';
import { createRecorder, readTraceText } from '../core/trace/index.ts';
import { createMatcher } from './to-conform-to.ts';
import { traceText } from './trace-text.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const spec = join(folder, 'flow.mmd');
writeFileSync(spec, 'sequenceDiagram\nA-)B: one\nA-)B: two\n');
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const matcher = createMatcher(BUILT_CLI);
const events = (...labels: string[]) =>
  labels.map((label, seq) => ({ seq: seq + 1, from: 'A', to: 'B', kind: 'async', label }));

test('conforming events pass, and a missing one fails with the report', () => {
  expect(matcher.call({}, events('one', 'two'), spec, { minCoverage: 100, sure: true }).pass).toBe(true);
  const { pass, message } = matcher.call({}, events('two'), spec);
  expect(pass).toBe(false);
  expect(message()).toContain('flow.mmd:2');
});

test('plain events may be a list, an object that holds it, or JSON text', () => {
  const list = ['one', 'two'].map((message) => ({ from: 'A', to: 'B', message }));
  for (const received of [list, { data: { trace: list } }, JSON.stringify(list)])
    expect(matcher.call({}, received, spec, { sure: true }).pass).toBe(true);
  expect(matcher.call({}, list.toReversed(), spec).pass).toBe(false);
});

test('`fields` says which field is which', () => {
  const list = ['one', 'two'].map((step) => ({ route: 'A>B', step }));
  const fields = { sender: 'route.split(">")[0]', receiver: 'route.split(">")[1]', text: 'step' };
  expect([list, list.toReversed()].map((one) => matcher.call({}, one, spec, { fields }).pass)).toEqual([true, false]);
});

test('one page of a trace does not pass as all of it', () => {
  const passes = (hasMore: boolean): boolean =>
    matcher.call({}, { events: events('one', 'two'), meta: { hasMore } }, spec).pass;
  expect([passes(false), passes(true)]).toEqual([true, false]);
});

test('an event with thousands of levels is refused for its nesting', () => {
  const body: unknown = JSON.parse('['.repeat(20_000) + ']'.repeat(20_000));
  expect(() => matcher.call({}, [{ from: 'A', to: 'B', message: 'one', body }], spec)).toThrow('32 levels of nesting');
});

test('an assertion sees what changed in the diagram since the last one', () => {
  const edited = join(folder, 'edited.mmd');
  for (const label of ['one', 'other']) {
    writeFileSync(edited, `sequenceDiagram\nA-)B: ${label}\n`);
    expect(matcher.call({}, events('one'), edited).pass).toBe(label === 'one');
  }
});

test('the verbose option prints the full report', () => {
  expect(matcher.call({}, events('two'), spec, { verbose: true }).message()).toContain('smallest fix');
});

test('an empty trace fails with and without .not', () => {
  for (const isNot of [true, false]) expect(matcher.call({ isNot }, [], spec).pass).toBe(isNot);
});

test('a check that cannot run throws, even with .not', () => {
  expect(() => createMatcher(join(folder, 'missing.js')).call({ isNot: true }, events('one'), spec)).toThrow(
    'could not check',
  );
  expect(() => matcher.call({}, events('one'), spec, { timeoutMs: 0 })).toThrow('Raise timeoutMs');
  expect(matcher.call({}, events('one', 'two'), spec).pass).toBe(true);
  expect(() => matcher.call({}, events('one'), spec, { sure: true, ...{ shure: true } })).toThrow(
    'unknown option "shure"',
  );
});

test.each([[undefined], ['text'], [[1]], [{}], [Promise.resolve([])]])('%p is not a trace', (received) => {
  expect(() => traceText(received)).toThrow('expected an array of spans or events');
});

test('a recorder, its trace and its events are equivalent', () => {
  const recorder = createRecorder();
  recorder.message({ from: 'A', to: 'B', label: 'one' });
  for (const received of [recorder, recorder.trace(), recorder.trace().events])
    expect(readTraceText(traceText(received), 't').value).toMatchObject({
      begun: true,
      events: [{ event: { label: 'one' } }],
    });
});

const [traceId, spanId, parentSpanId] = ['a'.repeat(32), 'b'.repeat(16), 'c'.repeat(16)];
test.each([
  [1, { parentSpanId, instrumentationLibrary: { name: 'lib' } }],
  [2, { parentSpanContext: { traceId, spanId: parentSpanId }, instrumentationScope: { name: 'lib' } }],
])('a span of SDK version %i keeps its fields', (_, fields) => {
  const attributes = { text: 'x', whole: 3, fraction: 0.5, flag: true };
  const span = {
    ...{ name: 'GET', kind: 2, startTime: [5, 1e6], endTime: [6, 0], status: { code: 2 }, attributes, ...fields },
    spanContext: () => ({ traceId, spanId }),
    links: [{ context: { traceId, spanId } }],
    resource: { attributes: { 'service.name': 'api' } },
  };
  const text = traceText({ getFinishedSpans: () => [span] });
  expect(decodeOtlpJson(JSON.parse(text), { source: 't', line: 1 }).spans).toMatchObject([
    {
      parentSpanId,
      attributes,
      kind: 'client',
      status: 'error',
      startMs: 5001,
      endMs: 6000,
      scope: 'lib',
      links: [{ spanId }],
      resource: { service: 'api' },
    },
  ]);
});
