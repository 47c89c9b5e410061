import { describe, expect, test } from '@jest/globals';
import {
  createResource,
  traceOfSpans,
  type Span,
  type SpanAttributes,
  type SpanKind,
} from '../../sources/span-files/index.ts';
import { outcomesOf, tryCompile } from '../../testing/generators/stream-cases.ts';
import { sourceOfTrace, type Trace } from '../trace/index.ts';
import { check, checkStream } from '../../checking/driver/index.ts';
import { createBatchChecker } from '../../large-traces/index.ts';
import { mergeResults } from './index.ts';
import { verdictOfResult } from '../../sources/index.ts';
import { remarksOf } from '../verdict/index.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

/** A span and its children. Without a service, the span runs in the service of its parent. */
interface Node {
  readonly kind: SpanKind;
  readonly service?: string;
  readonly attributes: SpanAttributes;
  readonly failed?: boolean;
  readonly children: readonly Node[];
}

/** `line` is `HOST METHOD PATH [STATUS]`. The status `lost` is a reply that never arrived. */
function request(line: string, ...children: Node[]): Record<'client' | 'server', Node> {
  const [host = '', method = '', path = '', status = '201'] = line.split(' ');
  const sent = { 'http.request.method': method, 'url.path': path, 'server.address': host };
  const answered = { ...sent, 'http.response.status_code': status === 'lost' ? 201 : Number(status) };
  const server: Node = { kind: 'server', service: host, attributes: answered, children };
  const failed = status === 'lost' || Number(status) >= 400;
  return { server, client: { kind: 'client', attributes: status === 'lost' ? sent : answered, failed, children: [] } };
}
const served = (line: string, ...children: Node[]): Node => request(line, ...children).server;
const call = (line: string, ...children: Node[]): Node => ({
  ...request(line).client,
  children: [served(line, ...children)],
});
/** A call to a host that records no spans. */
const outside = (line: string, more: SpanAttributes = {}): Node => {
  const { client } = request(line);
  return { ...client, attributes: { ...client.attributes, ...more } };
};
const sql = (text: string, more: SpanAttributes = {}): Node => ({
  kind: 'client',
  attributes: { 'db.system.name': 'postgresql', 'db.query.text': text, ...more },
  children: [],
});
const order = (...children: Node[]): Node => served('shop POST /orders', ...children);

/** Each root is a trace. Spans start on whole milliseconds, as in the JavaScript SDK. */
function spansOf(roots: readonly Node[], stepMs: number): Span[] {
  const spans: Span[] = [];
  let [now, count] = [1.7e12, 0];
  const add = ({ kind, attributes, failed, children, ...node }: Node, traceId: string, parent?: Span): void => {
    const service = node.service ?? parent?.resource.service ?? '';
    const span = {
      traceId,
      spanId: (++count).toString(16).padStart(16, '0'),
      parentSpanId: parent?.spanId,
      name: kind,
      kind,
      startMs: Math.floor((now += stepMs)),
      endMs: 0,
      attributes,
      status: failed === true ? ('error' as const) : ('unset' as const),
      links: [],
      resource: createResource({ 'service.name': service }),
      scope: '',
      source: 'spans',
      line: 1,
    };
    for (const child of children) add(child, traceId, span);
    spans.push({ ...span, endMs: (now += stepMs) });
  };
  roots.forEach((root, at) => {
    add(
      root,
      String(at + 1)
        .repeat(32)
        .slice(0, 32),
    );
  });
  return spans;
}

const traceOf = (roots: readonly Node[], stepMs: number): Trace => traceOfSpans(spansOf(roots, stepMs));

/** Checks in memory, and asserts that a streamed check agrees. */
async function verdictOf(diagram: string, binding: string, roots: readonly Node[], stepMs = 5) {
  const [contract, trace] = [tryCompile(`sequenceDiagram\n${diagram}`, binding)!, traceOf(roots, stepMs)];
  const verdict = check(contract, trace);
  const [streamed] = (await checkStream([contract], sourceOfTrace(trace, 'spans'))).verdicts;
  expect([outcomesOf(streamed), streamed?.undrawnWrites, withRemarks(streamed!).unchecked]).toEqual([
    outcomesOf(verdict),
    verdict.undrawnWrites,
    withRemarks(verdict).unchecked,
  ]);
  const outcomes = verdict.instances.map(({ outcome, violations }) => violations[0]?.kind ?? outcome);
  return { ...verdict, outcomes, notes: remarksOf(verdict).join('\n') };
}

const INSERT = sql('INSERT INTO debits VALUES (?)');
const CHARGE = outside('bank POST /charges');

describe('a retry', () => {
  const DIAGRAM = `Client->>Shop: POST /orders
    Shop->>Wallet: POST /debits
    Wallet->>Bank: POST /charges
    Wallet->>Postgres: INSERT debits
    Wallet-->>Shop: 201
    Shop-->>Client: 201`;
  const retried = (first: Node[], second: Node[], status = '503'): Node =>
    order(call(`wallet POST /debits ${status}`, ...first), call('wallet POST /debits', ...second));
  const keyed = (key: string): Node => outside('bank POST /charges', { 'http.request.header.idempotency-key': key });
  const IGNORING = sql('INSERT INTO debits VALUES (?) ON CONFLICT (id) DO NOTHING');
  const [BEGIN, COMMIT, ROLLBACK] = [sql('BEGIN'), sql('COMMIT'), sql('ROLLBACK')];

  test.each<[what: string, correct: Node, wrong: Node]>([
    [
      'a refund',
      retried([CHARGE, outside('bank POST /refunds')], [CHARGE, INSERT]),
      retried([CHARGE, outside('bank POST /refunds 500')], [CHARGE, INSERT]),
    ],
    [
      'a deletion',
      retried([CHARGE, INSERT, sql('DELETE FROM debits')], [INSERT]),
      retried([CHARGE, INSERT, sql('DELETE FROM carts')], [INSERT]),
    ],
    [
      'a rollback',
      retried([CHARGE, BEGIN, INSERT, ROLLBACK], [INSERT]),
      retried([CHARGE, BEGIN, INSERT, COMMIT, ROLLBACK], [INSERT]),
    ],
    [
      'a deletion in a later transaction',
      retried([CHARGE, BEGIN, INSERT, COMMIT, BEGIN, sql('DELETE FROM debits'), COMMIT], [INSERT]),
      retried([CHARGE, BEGIN, INSERT, COMMIT, BEGIN, sql('DELETE FROM debits'), ROLLBACK], [INSERT]),
    ],
    ['a condition', retried([CHARGE, IGNORING], [IGNORING]), retried([CHARGE, INSERT], [INSERT])],
    ['an idempotency key', retried([keyed('a')], [keyed('a'), INSERT]), retried([keyed('a')], [keyed('b'), INSERT])],
    [
      'a receiver that writes once',
      retried([call('bank POST /charges', sql('UPDATE accounts SET n = 1'))], [call('bank POST /charges'), INSERT]),
      retried(
        [call('bank POST /charges', sql('UPDATE accounts SET n = 1'))],
        [call('bank POST /charges', sql('UPDATE accounts SET n = 1')), INSERT],
      ),
    ],
  ])('may repeat a write only with %s', async (_, correct, wrong) => {
    expect((await verdictOf(DIAGRAM, 'retry: 1', [correct, wrong])).outcomes).toEqual(['conforms', 'repeated']);
  });

  test('must repeat a write that was rolled back', async () => {
    const { outcomes } = await verdictOf(DIAGRAM, 'retry: 1', [retried([CHARGE, BEGIN, INSERT, ROLLBACK], [])]);
    expect(outcomes).toEqual(['missing']);
  });

  test.each([5, 0.3, 0.01])('after a lost reply is checked by its writes, with %s ms between spans', async (stepMs) => {
    const [both, none] = [[CHARGE, INSERT], []];
    const roots = [retried(both, none, 'lost'), retried(none, both, 'lost'), retried(both, both, 'lost')];
    expect((await verdictOf(DIAGRAM, 'retry: 1', roots, stepMs)).outcomes).toEqual([
      'conforms',
      'conforms',
      'repeated',
    ]);
  });

  const DIRECT = 'Client->>Shop: POST /orders\nShop->>Bank: POST /charges\nBank-->>Shop: 201\nShop-->>Client: 201';

  test.each([1, 0.3, 0.01])('is counted with %s ms between spans', async (stepMs) => {
    const failing = (count: number): Node =>
      order(...Array<Node>(count).fill(outside('bank POST /charges 503')), CHARGE);
    const { outcomes } = await verdictOf(DIRECT, 'retry: 2', [failing(1), failing(2), failing(3)], stepMs);
    expect(outcomes).toEqual(['conforms', 'conforms', 'repeated']);
  });

  test.each([
    [3, 'conforms'],
    [100, 'violates'],
  ])('that starts %s ms before the failed span ends %s', (lateMs, outcome) => {
    const spans = spansOf([order(outside('bank POST /charges 503'), CHARGE)], 200).map((span) =>
      span.status === 'error' ? { ...span, endMs: span.endMs + 200 + lateMs } : span,
    );
    expect(check(tryCompile(`sequenceDiagram\n${DIRECT}`, 'retry: 1')!, traceOfSpans(spans)).outcome).toBe(outcome);
  });

  test('that may have taken effect twice is named', async () => {
    const unseen = await verdictOf(DIRECT, 'retry: 1', [order(outside('bank POST /charges lost'), CHARGE)]);
    expect(unseen).toMatchObject({
      outcome: 'conforms',
      notes: expect.stringContaining('may have taken effect twice'),
    });
    const twice = [order(call('bank POST /charges lost', INSERT), call('bank POST /charges', INSERT))];
    expect(await verdictOf(DIRECT, 'retry: 1', twice)).toMatchObject({
      outcome: 'inconclusive',
      notes: expect.stringContaining('repeated an undrawn write'),
    });
    const once = [order(call('bank POST /charges lost', INSERT), call('bank POST /charges'))];
    expect(await verdictOf(DIRECT, 'retry: 1', once)).toMatchObject({ outcome: 'conforms', notes: '' });
  });

  test('does not merge the other requests of a trace', async () => {
    const attempts = [call('shop POST /orders 503'), call('shop POST /orders', CHARGE), call('shop POST /orders')];
    const suite: Node = { kind: 'internal', service: 'client', attributes: {}, children: attempts };
    expect((await verdictOf(DIRECT, 'retry: 1\nentryStatus: 201', [suite])).outcomes).toEqual(['conforms', 'missing']);
  });
});

describe('undrawn writes', () => {
  const DIAGRAM = `Client->>Shop: POST /orders
    Shop->>Paygate: POST /charges
    Shop->>Postgres: INSERT debits
    Shop-->>Client: 201`;
  const harmless = [sql('BEGIN'), sql('SELECT * FROM carts'), outside('bank GET /rates'), outside('mail POST /mails')];
  const correct = [order(CHARGE, INSERT, ...harmless), served('shop POST /carts', sql('DELETE FROM carts'))];
  const wrong = (id: number): Node =>
    order(CHARGE, INSERT, outside(`bank POST /charges/${id}/refund`), sql('DELETE FROM carts'));

  test('leave out reads, housekeeping, other participants and other requests', async () => {
    const verdict = await verdictOf(DIAGRAM, 'closed: writes', correct);
    expect([verdict.outcome, verdict.undrawnWrites]).toEqual(['conforms', undefined]);
  });

  test('are listed without their IDs, also to a peer that was assumed', async () => {
    expect(await verdictOf(DIAGRAM, '', [...correct, wrong(7), wrong(8)])).toMatchObject({
      outcome: 'inconclusive',
      undrawnWrites: [
        { from: 'Shop', to: 'Paygate', kind: 'call', label: 'POST /charges/{id}/refund', events: 2 },
        { to: 'Postgres', label: 'DELETE carts', events: 2, first: { traceId: '3'.repeat(32) } },
      ],
    });
  });

  test('are violations with closed: writes', async () => {
    const { instances } = await verdictOf(DIAGRAM, 'closed: writes', [...correct, wrong(7)]);
    expect(instances.flatMap(({ violations }) => violations.map(({ text }) => text))).toEqual([
      expect.stringMatching(/refund.*closed: writes$/u),
      expect.stringContaining('DELETE carts'),
    ]);
  });

  test('that replace a drawn write are reported once, at its arrow', async () => {
    const misplaced = order(CHARGE, sql('INSERT INTO credits'));
    const { outcomes } = await verdictOf(DIAGRAM, 'closed: writes', [misplaced]);
    expect(outcomes).toEqual(['missing']);
    expect((await verdictOf(DIAGRAM, 'closed: writes', [misplaced, wrong(7)])).outcomes).toContain('not-drawn');
  });

  test('add up across results, and the list is bounded', () => {
    const contract = tryCompile(`sequenceDiagram\n${DIAGRAM}`, '')!;
    const resultOf = (from: number) => {
      const writes = Array.from({ length: 70 }, (_, at) => sql(`DELETE FROM t${from + at}`));
      return createBatchChecker([contract]).check(traceOf([order(CHARGE, INSERT, ...writes)], 5))[0]!;
    };
    const { undrawnWrites = [], undrawnWritesOmitted } = verdictOfResult(
      contract,
      mergeResults(resultOf(0), resultOf(69)),
    );
    expect([undrawnWrites.length, undrawnWritesOmitted]).toEqual([100, 39]);
    expect(undrawnWrites[0]).toMatchObject({ label: 'DELETE t69', events: 2 });
  });
});

describe('an explicit entry', () => {
  const DIAGRAM = 'Client->>Shop: POST /orders\nShop->>Paygate: POST /charges\nShop-->>Client: 201';
  const charging = (host: string): Node => order(outside(`${host} POST /charges`));
  const from = (service: string, node: Node): Node => ({ ...node, service });

  test.each<[mapped: string, host: string, outcome: string]>([
    ['bank', 'bank.example', 'conforms'],
    ['bank', 'sandbox.example', 'violates'],
    ['bank', '127.0.0.1:9000', 'inconclusive'],
    ['127.0.0.1:9000', '127.0.0.1:9001', 'inconclusive'],
    ['127.0.0.1:41000', '127.0.0.1:42000', 'conforms'],
    ['127.0.0.1:41000', 'sandbox.example', 'violates'],
  ])('that maps a peer to %s makes a call to %s %s', async (mapped, host, outcome) => {
    expect(await verdictOf(DIAGRAM, `participants: { Paygate: "${mapped}" }`, [charging(host)])).toMatchObject({
      outcome,
    });
  });

  test('that maps a service still covers a call that never reached it', async () => {
    const refused = [order(outside('127.0.0.1:9000 POST /charges lost'))];
    expect((await verdictOf(DIAGRAM, 'participants: { Paygate: bank }', refused)).outcomes).toEqual(['conforms']);
  });

  test('that maps a host wins over the name of the database system', async () => {
    const diagram = 'Client->>Shop: POST /orders\nShop->>Postgresql: INSERT debits\nShop->>Audit: INSERT logs';
    const logging = (host: string): Node =>
      order(INSERT, sql('INSERT INTO logs VALUES (?)', { 'server.address': host }));
    const { outcomes } = await verdictOf(diagram, 'participants: { Audit: audit-db }', [
      logging('audit-db'),
      logging('db'),
    ]);
    expect(outcomes).toEqual(['conforms', 'wrong-participant']);
  });

  test('that maps the caller excludes other services, and is named if no span has the name', async () => {
    const binding = 'participants: { Client: web }';
    expect((await verdictOf(DIAGRAM, binding, [from('admin', call('shop POST /orders', CHARGE))])).outcome).toBe(
      'vacuous',
    );
    expect(await verdictOf(DIAGRAM, binding, [order(CHARGE)])).toMatchObject({
      outcome: 'conforms',
      notes: expect.stringContaining('maps Client to web, which sent no spans'),
    });
  });

  test.each<[pattern: string, wrong: Node]>([
    ['Shop -> Paygate: POST /refunds', order(CHARGE, outside('bank POST /refunds'))],
    ['admin -> Shop: POST /orders', from('admin', call('shop POST /orders', CHARGE))],
    ['Client -> Shop: DELETE /orders', served('shop DELETE /orders')],
    ['Shop -> nginx: POST /charges', order(call('nginx POST /charges', CHARGE))],
  ])('forbids %s', async (pattern, wrong) => {
    const { outcomes } = await verdictOf(DIAGRAM, `forbid: { rule: "${pattern}" }`, [order(CHARGE), wrong]);
    expect(outcomes).toEqual(['conforms', 'forbidden']);
  });

  test('is reported if it could not be applied', async () => {
    const diagram = `${DIAGRAM}\nopt\nShop->>Mailer: POST /mails\nend`;
    const binding = 'forbid: { spam: "Shop -> Mailer: POST /ads" }';
    expect((await verdictOf(diagram, binding, [order(CHARGE)])).notes).toContain('`forbid: spam` was not used');
    expect((await verdictOf(diagram, binding, [order(CHARGE, outside('smtp POST /ads'))])).notes).toContain(
      '`forbid: spam` was not applied to a call to smtp',
    );
  });
});
