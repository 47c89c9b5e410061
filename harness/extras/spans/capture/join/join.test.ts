import { expect, test } from '@jest/globals';
import {
  createResource,
  decodeOtlpJson,
  encodeOtlpJson,
  otlpJsonEditor,
  type Span,
} from '../../../../sources/span-files/index.ts';
import type { Captured } from '../assemble/assemble.ts';
import { joinSpans, OwnSpans } from './join.ts';

const ORIGIN = { source: 'test', line: 1 };
const spanId = (digit: string) => digit.repeat(16);
const traceId = (digit: string) => digit.repeat(32);

/** `line` is `ID CALLER CALLEE PATH`, with `?` for an unknown caller. */
function captured(line: string, more: { cause?: string; traceparent?: string; port?: number } = {}): Captured {
  const [id = '', caller, callee, path] = line.split(' ');
  const [trace = '', parent = ''] = more.traceparent ?? '';
  const times = { startMs: 1000, endMs: 1010 };
  const traceparent = trace === '' ? [] : [['traceparent', `00-${traceId(trace)}-${spanId(parent)}-01`] as const];
  return {
    exchange: {
      request: { method: 'GET', url: `http://localhost${path!}`, headers: [['X-Id', id], ...traceparent] },
      response: { status: 200, headers: [] },
      ...{ ...times, callee, caller: caller === '?' ? undefined : caller },
      spanId: spanId(id),
      parentSpanId: more.cause && spanId(more.cause),
    },
    served: times,
    hasLostMessages: false,
    isServerRecorded: false,
    callerPid: undefined,
    clientPort: more.port,
  };
}

/** `line` is `TRACE ID PARENT KIND SERVICE TARGET`, with `-` for no parent. */
function own(line: string, attributes = {}): Span {
  const [trace = '', id = '', parent = '', kind, service = '', target = ''] = line.split(' ');
  return {
    ...{ traceId: traceId(trace), spanId: spanId(id), parentSpanId: parent === '-' ? undefined : spanId(parent) },
    ...{
      name: 'GET',
      kind: kind as Span['kind'],
      startMs: 1001,
      endMs: 1009,
      status: 'unset',
      links: [],
      scope: 'sdk',
    },
    attributes: kind === 'internal' ? {} : { 'http.method': 'GET', 'http.target': target, ...attributes },
    resource: createResource({ 'service.name': service }),
    ...ORIGIN,
  };
}

function join(exchanges: readonly Captured[], spans: readonly Span[]): readonly Span[] {
  const known = new OwnSpans();
  known.add(spans);
  const joined = joinSpans(exchanges, known);
  const edited: unknown = JSON.parse(
    JSON.stringify(encodeOtlpJson(spans)),
    otlpJsonEditor(joined.editOf, joined.replaceSecrets),
  );
  return [edited, encodeOtlpJson(joined.spans)].flatMap((document) => decodeOtlpJson(document, ORIGIN).spans);
}

/** Each span under its parent in the same trace, with the ID of the exchange whose headers it has. `*` marks the command's own. */
function tree(spans: readonly Span[], parent?: Span): readonly string[] {
  return spans
    .filter((span) => span.parentSpanId === parent?.spanId && (parent === undefined || parent.traceId === span.traceId))
    .flatMap((span) => [
      `${span.resource.service} ${span.kind}${span.scope === 'sdk' ? '*' : ''} ${span.attributes['http.request.header.x-id'] ?? '-'}`,
      ...tree(spans, span).map((line) => `  ${line}`),
    ]);
}

test('a request with spans on both ends stays those two spans', () => {
  const spans = [
    own('a a - server orders /checkout'),
    own('a b a client orders /charge'),
    own('a c b server payments /charge'),
  ];
  const exchanges = [captured('1 ? shop /checkout'), captured('2 shop pay /charge', { cause: '1', traceparent: 'ab' })];
  expect(tree(join(exchanges, spans))).toEqual(['orders server* 1', '  orders client* 2', '    payments server* 2']);
});

test('a service without spans connects the traces of the services that it calls', () => {
  const spans = [own('a a - server stock /items'), own('a c a internal stock'), own('b b - server tax /rates')];
  const exchanges = [
    captured('1 ? orders /checkout'),
    captured('2 orders stock /items', { cause: '1' }),
    captured('3 orders tax /rates', { cause: '1' }),
  ];
  expect(tree(join(exchanges, spans))).toEqual([
    'orders server 1',
    '  orders client 2',
    '    stock server* 2',
    '      stock internal* -',
    '  orders client 3',
    '    tax server* 3',
  ]);
});

test("a proxy's exchanges get their caller from its spans, and a retry stays two calls", () => {
  const spans = [own('a a - internal job'), own('a b a client job /items'), own('a c a client job /items')];
  const exchanges = [
    captured('1 ? stock /items', { traceparent: 'ac' }),
    captured('2 ? stock /items', { traceparent: 'ab' }),
  ];
  expect(tree(join(exchanges, spans))).toEqual([
    'job internal* -',
    '  job client* 2',
    '    stock server 2',
    '  job client* 1',
    '    stock server 1',
  ]);
});

test('a client span that covers a retry keeps the status of its last attempt', () => {
  const spans = [own('a b - client job /items', { 'http.status_code': 201 })];
  const joined = join([captured('1 ? stock /items', { traceparent: 'ab' })], spans);
  expect(joined.find(({ kind }) => kind === 'client')?.attributes['http.response.status_code']).toBe(201);
});

test('a traceparent that a service passes on does not merge its call with the request that it handles', () => {
  const exchanges = [
    captured('1 web gateway /items', { traceparent: 'aa' }),
    captured('2 gateway stock /items', { cause: '1', traceparent: 'aa' }),
  ];
  expect(tree(join(exchanges, [own('a a - client web /items')]))).toEqual([
    'web client* 1',
    '  gateway server 1',
    '    gateway client 2',
    '      stock server 2',
  ]);
});

test('equal requests at the same time are distinguished by their ports, and other requests are left alone', () => {
  const spans = [
    own('a a - server first /items', { 'net.peer.port': 2 }),
    own('b b - server second /items', { 'net.peer.port': 1 }),
    own('c c - server third /other'),
  ];
  const exchanges = [1, 2, 3].map((port) => captured(`${port} ? s${port} /items`, { port }));
  expect(tree(join(exchanges, spans))).toEqual([
    'first server* 2',
    'second server* 1',
    'third server* -',
    's3 server 3',
  ]);
});

test("a credential in a span's own URL is replaced by its hash", () => {
  const target = '/callback?access_token=Zk3PlantedQ9x7LmT2vB8n';
  const spans = join(
    [captured(`1 ? app ${target}`)],
    [own(`a a - server app ${target}`), own(`b b - client app ${target}`)],
  );
  expect(spans).toMatchObject([
    { attributes: { 'url.query': expect.stringContaining('access_token=') } },
    { kind: 'client' },
  ]);
  expect(JSON.stringify(spans)).not.toContain('Planted');
});
