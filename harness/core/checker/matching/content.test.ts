import { describe, expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import type { SpecVerdict } from '../../verdict/index.ts';
import { check } from '../../../checking/driver/index.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

function verdictOf(arrows: string, events: readonly Partial<TraceEvent>[], binding?: string): SpecVerdict {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows}\n`, 'flow.mmd').value;
  if (diagram === undefined) throw new Error('the diagram is valid');
  const contract = compileContract(
    diagram,
    binding === undefined ? [] : readBinding(binding, 'flow.bindings.yaml').value,
  );
  expect(contract.diagnostics).toEqual([]);
  const sourced = events.map((event, seq) => ({
    event: { seq, from: 'A', to: 'B', kind: 'call' as const, label: '', ...event },
    source: 'trace',
    line: seq + 1,
  }));
  return check(contract.value, { events: sourced, begun: true, ended: true });
}

const REPLY = { from: 'B', to: 'A', kind: 'reply' } as const;

test.each([
  ['GET /stock?fields=a,b', 'GET /stock?fields=a,b', 'GET /stock?fields=a'],
  ['GET /points/1,2, then wait', 'GET /points/1,2', 'GET /points/1'],
  ['load (GET /Items(12)/Hold)', 'GET /Items(12)/Hold', 'GET /Items'],
  ['GET /Items({id})', 'GET /Items(7)', 'GET /Items'],
  ['GET /Items(abc)', 'GET /Items(abc)?x=1', 'GET /Items(def)'],
  ['POST /login(user, password)', 'POST /login', 'POST /logout'],
  ['GET https://shop.example:8443/a/{id}', 'GET /a/1', 'GET /b/1'],
  ['GET {{baseUrl}}/a', 'GET http://localhost/a HTTP/1.1', 'GET /b'],
  ['GET /files/...', 'GET /files/a/b', 'GET /files'],
  ['GET .../status', 'GET /api/v1/status', 'GET /api/v1'],
  ['GET /search?q=...&...', 'GET /search?q=x', 'GET /search'],
  ['GET /search?...', 'GET /search?q=x', 'GET /find'],
  ['GET /token/eyJ...', 'GET /token/eyJhbGci', 'GET /token/abc'],
  ['GET /v{n}/files/{name}.json', 'GET /v2/files/a.json', 'GET /v2/files/a.xml'],
  ['GET /a/:x/<y>/[z]/$w/${v}/{{ u }}/<int:t>', 'GET /a/1/2/3/4/5/6/7', 'GET /a/1'],
  ['GET /caf%C3%A9', 'GET /café', 'GET /cafe'],
  ['**GET** `/a`', 'GET /a', 'GET /b'],
  ['2. <b>save order</b>.', 'save order', 'save'],
  ['Step 3: **save** order!', 'save order', 'order'],
  ['1. save order', '1. save order', '2. save order'],
  ['getUser(id, true)', 'getUser', 'getUsers'],
  ['getUser({id})', 'getUser(7)', 'getUsers(7)'],
  ['__init__', '__init__', 'start'],
  ['DECR stock:{sku}', 'decr stock:a1', 'decr price:a1'],
  ['send List<Order>', 'send List<Order>', 'send List<User>'],
  ['cr\u00e9er', 'cre\u0301er', 'creer'],
])('the arrow %j matches %j and its own text, but not %j', (text, right, wrong) => {
  const outcomes = [right, text, wrong].map((label) => verdictOf(`A->>B: ${text}`, [{ label }]).outcome);
  expect(outcomes).toEqual(['conforms', 'conforms', 'vacuous']);
});

test.each([
  ['GET /users/me', 'GET /users/{id}'],
  ['save', 'save(draft)'],
])('an event for %j does not also count for %j', (label, general) => {
  expect(verdictOf(`A->>B: ${label}\nA->>B: ${general}`, [{ label }, { label }]).outcome).toBe('violates');
});

test.each([
  ['POST /hooks/paid', 'violates'],
  ['302, then GET /login', 'conforms'],
  ['GET /a response', 'conforms'],
])('a plain reply to the dashed arrow %j %s', (text, outcome) => {
  expect(verdictOf(`A->>B: ask\nB-->>A: ${text}`, [{ label: 'ask' }, { ...REPLY, status: 302 }]).outcome).toBe(outcome);
});

const http = (code: number | string): Partial<TraceEvent> => ({ attributes: { 'http.response.status_code': code } });
const grpc = (code: number | string): Partial<TraceEvent> => ({
  status: 200,
  attributes: { 'rpc.grpc.status_code': code },
});
const text = (status: string): Partial<TraceEvent> => ({ attributes: { 'status.text': status } });

test.each([
  ['OK', grpc(0), grpc(14)],
  ['200', grpc(0), grpc('UNAVAILABLE')],
  ['OK', { status: 0 }, http(0)],
  ['error', http(0), http('204')],
  ['NOT_FOUND', { status: 5 }, { status: 0 }],
  ['NOT_FOUND', http(404), http(200)],
  ['NOT_FOUND', text('NotFound'), text('OK')],
  ['gRPC UNAVAILABLE (14)', grpc(14), grpc(13)],
  ['user or NOT_FOUND', grpc(0), grpc(13)],
  ['404', text('Not Found'), { status: 5 }],
  ['201', text('Created'), text('error')],
  ['Return 401 Unauthorized with a challenge', http(401), http(200)],
  ['responds with 409 if the name is taken', http(409), http(200)],
  ['sends a 403 error to the user', http(403), http(200)],
  ['4. **201** created.', http(201), http(200)],
  ['error: 500', http(500), http(503)],
  ['200 OK, balance: 500', http(200), http(500)],
])('the reply %j accepts %j but not %j', (label, right, wrong) => {
  const outcomes = [right, wrong].map(
    (reply) => verdictOf(`A->>B: ask\nB-->>A: ${label}`, [{ label: 'ask' }, { ...REPLY, ...reply }]).outcome,
  );
  expect(outcomes).toEqual(['conforms', 'violates']);
});

test.each([
  'balance: 500',
  'total = 404',
  'balance is 500',
  'refund of 500',
  '500 EUR',
  'order CANCELLED',
  'returns 500 rows',
])('the reply %j names no status', (label) => {
  const verdict = verdictOf(`A->>B: ask\nB-->>A: ${label}`, [{ label: 'ask' }, { ...REPLY, status: 200 }]);
  expect([verdict.outcome, withRemarks(verdict).unchecked]).toEqual(['conforms', undefined]);
});

describe('in the trace format, with trace IDs', () => {
  const diagram = 'A->>B: POST /checkout\nB->>C: PUT /stock/{sku}\nB-->>A: 201';
  const request = (traceId: string, label = 'POST /checkout', status = 201): Partial<TraceEvent>[] => [
    { traceId, label, id: traceId },
    { traceId, from: 'B', to: 'C', label: 'PUT /stock/a', id: `${traceId}.1`, parent: traceId },
    { from: 'C', to: 'B', kind: 'reply', replyTo: `${traceId}.1` },
    { ...REPLY, status, replyTo: traceId },
  ];

  test('concurrent requests for one product are separate instances', () => {
    const events = request('t1').flatMap((event, index) => [event, ...request('t2').slice(index, index + 1)]);
    expect(verdictOf(diagram, events).instances).toMatchObject(
      ['t1', 't2'].map((trace) => ({ key: { trace }, outcome: 'conforms' })),
    );
  });

  test('a request to another endpoint is out of scope', () => {
    const events = [...request('t1'), ...request('t2', 'POST /restock')];
    expect(verdictOf('A->>B: POST /checkout\nB->>C: PUT /stock/{sku}', events).instances).toMatchObject([
      { outcome: 'conforms' },
    ]);
  });

  test('entryStatus excludes a rejected request', () => {
    const events = [...request('t1'), ...request('t2', 'POST /checkout', 400)];
    expect(verdictOf(diagram, events).outcome).toBe('violates');
    expect(verdictOf(diagram, events, 'entryStatus: [2xx]').instances).toMatchObject([{ outcome: 'conforms' }]);
    expect(() => verdictOf(diagram, events, 'entryStatus: fine')).toThrow('BND200');
  });

  test('a reply before the result of a solid call blocks a pass', () => {
    const events = [0, 1, 3, 2].flatMap((index) => request('t1')[index] ?? []);
    expect(verdictOf(diagram, events)).toMatchObject({ outcome: 'inconclusive', notes: [{ kind: 'unawaited-call' }] });
    expect(withRemarks(verdictOf(diagram, events, 'unawaited: allow')).unchecked).toBeUndefined();
    expect(verdictOf(diagram, events, 'unawaited: violate').outcome).toBe('violates');
  });
});
