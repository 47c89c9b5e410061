import { describe, expect, test } from '@jest/globals';
import type { Read } from '../../base/diagnostics/index.ts';
import { createTraceReader, readTraceText, type Trace } from '../index.ts';

const EVENT = { from: 'A', to: 'B', message: 'go' };
const LINE = JSON.stringify(EVENT);
const DEEP = '['.repeat(20_000) + ']'.repeat(20_000);

const linesOf = (records: readonly object[]): string => records.map((one) => JSON.stringify(one)).join('\n');
const problemsOf = ({ diagnostics }: Read<Trace>): string[] =>
  diagnostics.filter(({ severity }) => severity !== 'info').map(({ line, message }) => `${line}: ${message}`);

describe('after the first events', () => {
  const COUNT = 10_050;
  const read = (fieldsAt: (at: number) => object, last: object): Read<Trace> =>
    readTraceText(linesOf([...Array.from({ length: COUNT }, (_, at) => fieldsAt(at)), last]), 't');

  test.each<[string, (at: number) => object, object]>([
    [
      '"message" had one value in the first events',
      (at) => ({ ...EVENT, type: `t${at % 2}` }),
      { ...EVENT, message: 'x', type: 't' },
    ],
    ['"parent" is in none of the first events', (id) => ({ ...EVENT, id }), { ...EVENT, id: 'x', parent: 3 }],
    ['seq 1 is used twice', (seq) => ({ ...EVENT, seq }), { ...EVENT, seq: 1 }],
    ['the field "seq" is missing here', (seq) => ({ ...EVENT, seq }), EVENT],
    ['this event has no receiver', () => EVENT, { from: 'A', message: 'go' }],
  ])('a contradiction is an error with its line: %s', (problem, fieldsAt, last) => {
    expect(problemsOf(read(fieldsAt, last))[0]).toMatch(new RegExp(`^${COUNT + 1}: .*${problem}`));
  });

  test('links, new fields and an earlier time are still read', () => {
    const last = { ...EVENT, message: 'late', id: 'x', parent: 10_040, ts: 10_045.5, user: 'ann' };
    const { events } = read((id) => ({ ...EVENT, id, parent: id - 1, ts: id }), last).value;
    expect(events[10_046]?.event).toMatchObject({
      label: 'late',
      id: 'x',
      parent: '10040',
      attributes: { user: 'ann' },
    });
  });
});

describe('limits apply while reading', () => {
  const LONG = JSON.stringify({ ...EVENT, body: 'x'.repeat(70_000) });

  test.each([
    ['1: the event is longer than 1000 characters', `${LONG}\n${LINE}`],
    ['2: the event is longer than 1000 characters', `[${LINE},\n${LONG}]`],
    ['2: the event is longer than 1000 characters', `{"events":[${LINE},\n${LONG}]}`],
    ['4: the trace has more than 3 events', `{"events":[${Array(9).fill(LINE).join(',\n')}]}`],
  ])('%s (%#)', (problem, text) => {
    expect(problemsOf(readTraceText(text, 't', { lineCharsMax: 1_000, eventsMax: 3 }))).toEqual([
      expect.stringContaining(problem),
    ]);
  });

  test.each([`{"events":[${LINE},${DEEP}]}`, `[${LINE.slice(0, -1)},"body":${DEEP}}]`])('to nesting (%#)', (text) => {
    expect(problemsOf(readTraceText(text, 't'))).toEqual([expect.stringContaining('more than 32 levels of nesting')]);
  });
});

test('an object can be read a character at a time', () => {
  const reader = createTraceReader('t', { lineCharsMax: 100 });
  const text = `{"note":"a \\"[{\\\\",\n"ids":[1],"data":{"events":[\n${Array(9).fill(LINE).join(',\n')}]},"total":10}`;
  for (const character of text) reader.push(character);
  const read = reader.end();
  expect(read.value.events.map(({ line }) => line)).toEqual([3, 4, 5, 6, 7, 8, 9, 10, 11]);
  expect(problemsOf(read)).toEqual([expect.stringContaining('"total" is 10')]);
});

test.each([`{"events":[${LINE}`, `{"events":[${LINE}]`, `{"events":[${LINE}]} and more`])('%s is an error', (text) => {
  expect(readTraceText(text, 't').diagnostics.map(({ severity }) => severity)).toContain('error');
});

test('native events may begin at the margin of an object', () => {
  const lines = [1, 2].map((seq) => JSON.stringify({ seq, from: 'A', to: 'B', kind: 'async', label: 'go' }));
  const read = readTraceText(`{"events":[\n${lines.join(',\n')}\n]}`, 't');
  expect([read.diagnostics, read.value.events.length]).toEqual([[], 2]);
});

test('a line that is no event does not change how the others are read', () => {
  expect(problemsOf(readTraceText(`// exported\n${LINE}\n${LINE}`, 't'))).toEqual([]);
});

test.each<[boolean, object]>([
  [true, { meta: { page: { has_more: true } } }],
  [true, { nextPageToken: 'a' }],
  [true, { _links: { next: { href: '/2' } } }],
  [true, { links: [{ rel: 'next', href: '/2' }] }],
  [true, { page: 1, totalPages: 2 }],
  [true, { last: false }],
  [true, { stats: { dropped: 3 } }],
  [false, { hasMore: false, total: 1, nextCursor: 'for later' }],
  [false, { next: null, nextPageToken: '', page: 1, totalPages: 1, dropped: 0, cursor: 1 }],
])('events are lost (%s) beside %j', (isLost, fields) => {
  expect(readTraceText(JSON.stringify({ events: [EVENT], ...fields }), 't').value.losses !== undefined).toBe(isLost);
});

test.each([
  ['in order', (rows: object[]) => rows],
  ['with the newest first', (rows: object[]) => rows.toReversed()],
])('the two ends of a message, listed %s, are one event', (_, arrange) => {
  const rows = ['send', 'recv'].map((event, at) => ({ from: 'A', to: 'B', type: 'Append', event, id: 7, ts: 10 + at }));
  expect(readTraceText(linesOf(arrange(rows)), 't').value.events.map(({ event }) => event)).toMatchObject([
    { label: 'Append', seq: 1, receivedSeq: 2, time: 10, receivedTime: 11 },
  ]);
});
