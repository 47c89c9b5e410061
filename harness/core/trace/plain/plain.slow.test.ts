import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Read } from '../../base/diagnostics/index.ts';
import { createTraceReader, readTraceText, type Trace } from '../index.ts';
import { fetchTrace, pollTrace } from '../../../sources/endpoint/index.ts';

const CALL = { from: 'Web', to: 'Shop', message: 'POST /orders' };
const REPLY = { from: 'Shop', to: 'Web', message: '201' };
const EVENTS = [CALL, REPLY];
const EXPECTED = ['Web Shop call POST /orders', 'Shop Web reply 201'];

const read = (value: unknown): Read<Trace> => readTraceText(JSON.stringify(value, null, 2), 't');
const eventsOf = ({ value }: Read<Trace>): string[] =>
  value.events.map(({ event: { from, to, kind, label } }) => `${from} ${to} ${kind} ${label}`);
const problemsOf = ({ diagnostics }: Read<Trace>): string[] =>
  diagnostics.filter(({ severity }) => severity !== 'info').map(({ code, message }) => `${code} ${message}`);
const named = (sender: string, receiver: string, text: string): object[] =>
  EVENTS.map(({ from, to, message }) => ({ [sender]: from, [receiver]: to, [text]: message }));
const adding = (first: object, second = first): object[] => [
  { ...CALL, ...first },
  { ...REPLY, ...second },
];

test.each<[string, unknown]>([
  ['an array', EVENTS],
  ['an object with other lists', { services: [{ name: 'Shop' }], count: 2, events: EVENTS }],
  ['an object with a range of times', { from: 1, to: 2, events: EVENTS }],
  ['a nested object', { data: { trace: EVENTS }, error: null }],
  [
    'native events in an object',
    { events: named('from', 'to', 'label').map((one, at) => ({ ...one, kind: ['call', 'reply'][at] })) },
  ],
  ['a label without a kind', named('from', 'to', 'label')],
  ['the field names of Go', named('From', 'To', 'Msg')],
  ['the field names of Python', named('from_', 'to', 'action')],
  ['sender and receiver', named('sender', 'receiver', 'text')],
  ['source and target', named('source_service', 'targetService', 'event')],
  ['caller and callee', named('caller', 'callee', 'method')],
  ['a type as the text', named('src', 'dst', 'type')],
  [
    'participants as objects',
    EVENTS.map(({ from, to, message }) => ({ from: { name: from }, to: { name: to }, message })),
  ],
  [
    'a method, a path and a status',
    adding({ message: '', method: 'post', path: '/orders', status: 0 }, { message: '', status: 201 }),
  ],
  [
    'a method and a path beside a logger',
    adding({ message: 'trace', method: 'POST', path: '/orders' }, { message: 'trace', result: '201' }),
  ],
  ['the fields of a logger', adding({ name: 'app', caller: 'main.go:7', level: 30 })],
  ['a kind in other words', adding({ type: 'REQUEST' }, { type: 'Response' })],
  ['a kind that is a protocol', adding({ kind: 'http' })],
  ['one ID for a request and its reply', adding({ id: 7 })],
  ['a time of day', adding({ time: '10:00:01' })],
  ['a body with a list', adding({ body: { items: [{ name: 'pen' }] } })],
  ['sends and receipts', EVENTS.flatMap((one) => ['send', 'recv'].map((direction) => ({ ...one, direction })))],
  ['the view of one service', adding({ direction: 'in' }, { direction: 'out' })],
  ['markers', [{ kind: 'begin' }, ...EVENTS, { kind: 'end' }]],
])('%s can be read', (_, value) => {
  expect(problemsOf(read(value))).toEqual([]);
  expect(eventsOf(read(value))).toEqual(EXPECTED);
});

test('JSON lines can be read a character at a time', () => {
  const reader = createTraceReader('t');
  for (const character of EVENTS.map((one) => JSON.stringify(one)).join('\r\n')) reader.push(character);
  expect(eventsOf(reader.end())).toEqual(EXPECTED);
});

test('the reader names the fields that it used, and keeps the lines and the other fields', () => {
  const { value, diagnostics } = read({ events: adding({ ts: 1_760_000_000.5, trace_id: 4, order: { id: 9 } }) });
  expect(diagnostics[0]?.message).toContain(
    'sender "from", receiver "to", text "message", time "ts", trace ID "trace_id"',
  );
  expect(value.events[1]).toMatchObject({
    line: 13,
    event: { time: 1_760_000_000_500, traceId: '4', attributes: { 'order.id': 9 } },
  });
});

test('times decide the order, with a warning, unless the events are numbered', () => {
  const newestFirst = read(adding({ at: '2025-01-01T10:00:00Z' }, { at: '2025-01-01T10:00:01Z' }).reverse());
  expect(eventsOf(newestFirst)).toEqual(EXPECTED);
  expect(problemsOf(newestFirst).join()).toContain('sorted by time');
  expect(eventsOf(read(adding({ seq: 1, at: 9 }, { seq: 2, at: 5 })))).toEqual(EXPECTED);
});

test.each<[string, unknown]>([
  ['TRC121 the text could be "message" or "action"', adding({ action: 'a' }, { action: 'b' })],
  ['TRC121 the sender could be "from" or "source"', adding({ source: 'a', target: 'b' })],
  ['TRC121 the list of events could be "sent" or "received"', { sent: EVENTS, received: EVENTS }],
  ['TRC105 this event has no receiver; the records have values for "from", "whom"', named('from', 'whom', 'message')],
  ['TRC105 this event has no text', named('from', 'to', 'words')],
  ['TRC105 this object holds no list of events', { traces: [{ id: 1, events: EVENTS }] }],
  ['TRC122 every event has a status code', [{ ...CALL, status: 201 }]],
  ['TRC116 the source reports that it lost events: "hasMore" is true', { events: EVENTS, hasMore: true }],
  ['TRC111 the trace has no events', { events: null }],
  ['TRC103 an event is a JSON object', [CALL, 5]],
])('the reader reports %s', (problem, value) => {
  expect(problemsOf(read(value))[0]).toContain(problem);
});

describe('an endpoint', () => {
  let routes: Record<string, () => unknown> = {};
  const server = createServer(({ url = '' }, response) => {
    response.writeHead(url in routes ? 200 : 404, { 'content-type': 'text/html' }).end(JSON.stringify(routes[url]?.()));
  });
  const at = (path: string): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
  const poll = (path: string): Promise<Read<Trace>> => pollTrace(at(path), { quietMs: 0 });
  beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
  afterAll(() => void server.close());

  test.each(['/debug/events', '/events.json?all=1', '/'])('may be at %s, with any content type', async (path) => {
    routes = { [path]: () => ({ now: Math.random(), events: EVENTS }), '/debug/events/trace': () => [] };
    expect(eventsOf(await poll(path))).toEqual(EXPECTED);
    expect(eventsOf(await fetchTrace(at(path)))).toEqual(EXPECTED);
  });

  test('with /trace appended comes first', async () => {
    routes = { '/api': () => [CALL], '/api/trace': () => EVENTS };
    expect(eventsOf(await poll('/api'))).toEqual(EXPECTED);
  });

  test('that does not exist is named as it was given', async () => {
    expect(problemsOf(await poll('/typo'))).toEqual([`TRC203 GET ${at('/typo')} returned 404, not 200`]);
  });

  test('is followed while its list grows, and reported if it drops events', async () => {
    const pages = [[CALL], EVENTS, EVENTS, [CALL], [REPLY]];
    routes = { '/trace': () => pages.shift() };
    expect(eventsOf(await poll(''))).toEqual(EXPECTED);
    expect(problemsOf(await poll('')).join()).toContain('TRC305');
  });

  test('that records our polls still becomes quiet', async () => {
    const events = [...EVENTS];
    routes = { '/trace': () => events.push({ ...CALL, message: 'GET /trace' }, REPLY) && events };
    expect(problemsOf(await poll(''))).toEqual([]);
  });
});
