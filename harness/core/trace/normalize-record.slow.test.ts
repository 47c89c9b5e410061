import { expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { createTraceReader, readTraceText, traceEventSchema, type TraceReadOptions } from './index.ts';
import { isEvent } from './validate-record.ts';

const BASE = { seq: 1, from: 'A', to: 'B', kind: 'call', label: 'x' };
const line = (fields: string) => `${JSON.stringify(BASE).slice(0, -1)},${fields}}`;
function read(text: string, options: TraceReadOptions = {}) {
  const { value, diagnostics } = readTraceText(text, 't', options);
  return { events: value.events.map(({ event }) => event), codes: diagnostics.map(({ code }) => code) };
}

test.each([
  ['"parent":null,"status":null,"replyTo":"","time":"","attributes":null', {}],
  ['"label":null,"kind":"CALL","seq":"12"', { label: '', seq: 12 }],
  [
    '"id":7,"parent":18446744073709551615,"causes":[2,null,"a"]',
    { id: '7', parent: '18446744073709551615', causes: ['2', 'a'] },
  ],
  [
    '"attributes":{"a":9007199254740993,"b":"\\" 9007199254740993","c":5}',
    { attributes: { a: '9007199254740993', b: '" 9007199254740993', c: 5 } },
  ],
  ['"attributes":{"pod":{"name":"x","uid":null},"tags":["a",1]}', { attributes: { 'pod.name': 'x', tags: '["a",1]' } }],
  ['"status":"201 Created"', { status: 201 }],
  ['"status":"NOT_FOUND"', { attributes: { 'status.text': 'NOT_FOUND' } }],
  ['"time":"2025-10-09T10:53:20.0105+02:00"', { time: 1_760_000_000_010.5 }],
  [
    '"time":"2025-10-09 08:53:20","receivedTime":"1760000000001"',
    { time: 1_760_000_000_000, receivedTime: 1_760_000_000_001 },
  ],
])('%s is normalized', (fields, expected) => {
  expect(read(line(fields))).toEqual({ events: [{ ...BASE, ...expected }], codes: [] });
});

test.each(['"time":"01/02/2025 10:00"', '"time":"2025-02-30T00:00:00Z"', '"id":1.79e18', '"from":null'])(
  '%s is refused, not guessed',
  (fields) => {
    expect(read(line(fields))).toEqual({ events: [], codes: ['TRC104'] });
  },
);

test('line order replaces seq only if no event has one', () => {
  const bare = line('"seq":null');
  expect(read(`${bare}\n\n${bare}`).events.map(({ seq }) => seq)).toEqual([1, 2]);
  for (const text of [`${bare}\n${line('"seq":5')}`, `${line('"seq":5')}\n${bare}`, line('"seq":null,"receivedSeq":2')])
    expect(read(text).codes).toEqual(['TRC105']);
});

test.each([
  ['s', '1760000000.5', 'like seconds'],
  ['us', '1760000000500000', 'like microseconds'],
  ['ns', '1760000000500000000', 'like nanoseconds'],
] as const)('times in %s need an explicit unit when a rule uses them', (timeUnit, time, message) => {
  const text = line(`"time":${time},"receivedTime":"2025-10-09T08:53:21Z"`);
  expect(readTraceText(text, 't', { hasTimeRules: true }).diagnostics).toMatchObject([
    { code: 'TRC301', severity: 'error', message: expect.stringContaining(message) },
  ]);
  expect(read(text, { hasTimeRules: false }).codes).toEqual([]);
  expect(read(text, { hasTimeRules: true, timeUnit })).toEqual({
    events: [{ ...BASE, time: 1_760_000_000_500, receivedTime: 1_760_000_001_000 }],
    codes: [],
  });
});

const EVENTS = [BASE, { ...BASE, seq: 2, label: '}"{\\', attributes: { ok: true, n: -1.5 } }];
const pretty = EVENTS.map((event) => JSON.stringify(event, null, 2));

test.each([
  ['lines', EVENTS.map((event) => JSON.stringify(event)).join('\n')],
  ['pretty-printed objects', `{"kind":"begin"}\n${pretty.join('\n')}`.replaceAll('\n', '\r\n')],
  ['objects with no separator', pretty.join('')],
  ['an array', JSON.stringify(EVENTS, null, 2)],
])('%s: the last event may be cut anywhere, but only in a partial trace', (_, text) => {
  const reader = createTraceReader('t');
  for (const character of text) reader.push(character);
  expect(reader.end()).toMatchObject({ value: { events: EVENTS.map((event) => ({ event })) }, diagnostics: [] });
  for (let end = text.lastIndexOf('"seq"'); end <= text.lastIndexOf('}'); end++) {
    expect(read(text.slice(0, end), { partial: true })).toEqual({ events: [BASE], codes: ['TRC302'] });
    expect(read(text.slice(0, end)).codes).toContain('TRC101');
  }
});

test('a cut line in the middle is an error even in a partial trace, and hides no other line', () => {
  expect(read(`{"seq":0,\n${JSON.stringify(BASE)}\n`, { partial: true })).toEqual({
    events: [BASE],
    codes: ['TRC101'],
  });
});

test('the validator agrees with the published schema', async () => {
  const schema = traceEventSchema.definitions.event;
  const validate = new Ajv({ allowUnionTypes: true, strictRequired: false }).compile(schema);
  const value = fc.constantFrom<unknown[]>(
    undefined,
    null,
    '',
    'send',
    'reply',
    0,
    -1,
    1.5,
    2 ** 53,
    true,
    [],
    ['a'],
    [''],
    { a: 1 },
    { a: null },
  );
  await fc.assert(
    fc.property(fc.dictionary(fc.constantFrom(...Object.keys(schema.properties)), value, { maxKeys: 2 }), (change) => {
      const record = JSON.parse(JSON.stringify({ ...BASE, ...change })) as Record<string, unknown>;
      return isEvent(record) === validate(record);
    }),
    { numRuns: 2_000 },
  );
});
