import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Contract } from '../../../../core/contract/index.ts';
import { createResource, traceOfSpans, type Span } from '../../../../sources/span-files/index.ts';
import { caseCount } from '../../../../testing/index.ts';
import { recordedSpans, recordingPath } from '../../testing/otlp.ts';
import { tryCompile } from '../../../../testing/generators/stream-cases.ts';
import { sourceOfTrace, type EventSource, type Trace } from '../../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../../core/verdict/index.ts';
import { ALIGNMENT_BOUNDS } from '../../../../core/checker/alignment/align.ts';
import { checkStream, type StreamOptions } from '../../../../checking/driver/index.ts';
import { createBatchChecker } from '../../../../large-traces/batch-checker.ts';
import { TraceShapes } from './trace-shapes.ts';
import { ContractChecker } from '../../../../large-traces/contract-checker.ts';

const isDeep = caseCount(0, 1) === 1;

const compile = (arrows: string, binding = ''): Contract => tryCompile(`sequenceDiagram\n${arrows}`, binding)!;
const arrowsOf = (system: string) =>
  readFileSync(recordingPath(`${system}/technical.mmd`), 'utf8').replace(/^[^]*?sequenceDiagram/, '');

/** A copy of the spans with other trace IDs and lines, and with `edit` applied to every name and text. */
function copyOf(spans: readonly Span[], copy: number, edit = (text: string) => text): Span[] {
  const idOf = (traceId: string) => `${copy}${traceId.slice(1)}`;
  return spans.map((span) => ({
    ...span,
    traceId: idOf(span.traceId),
    links: span.links.map((link) => ({ ...link, traceId: idOf(link.traceId) })),
    line: span.line + 1000 * copy,
    name: edit(span.name),
    attributes: Object.fromEntries(
      Object.entries(span.attributes).map(([name, value]) => [name, typeof value === 'string' ? edit(value) : value]),
    ),
  }));
}

const repeated = (spans: readonly Span[], copies = 3): Span[] =>
  Array.from({ length: copies }, (_, copy) =>
    copyOf(spans, copy, (text) => text.replace(/(?<=(?:orders|reservations|events)\/|availability:)\d+/g, `$&${copy}`)),
  ).flat();

const inOrder = (parts: readonly (readonly Span[])[]): Trace => {
  const all = traceOfSpans(parts.flat());
  const byTrace = Map.groupBy(all.events, ({ event }) => event.traceId);
  const ids = new Set(parts.flat().map(({ traceId }) => traceId));
  let seq = 0;
  const events = [...ids].flatMap((id) => {
    const own = byTrace.get(id) ?? [];
    const shift = seq - (own[0]?.event.seq ?? 0) + 1;
    seq += 2 * own.length;
    return own.map(({ event: { receivedSeq, ...event }, ...place }) => ({
      ...place,
      event: {
        ...event,
        seq: event.seq + shift,
        ...(receivedSeq !== undefined && { receivedSeq: receivedSeq + shift }),
      },
    }));
  });
  return { ...all, events };
};

const sourceOf = (trace: Trace): EventSource => ({
  ...sourceOfTrace(trace, 'spans'),
  isBatchedByTrace: true,
  async *read() {
    yield* await Promise.resolve(Map.groupBy(trace.events, ({ event }) => event.traceId).values());
  },
});

/**
 * Checks with and without reuse, and expects equal verdicts. The limit on alignments is low, because a failing result
 * is reused only once that limit is reached.
 */
async function verdictsOf(
  contracts: readonly Contract[],
  trace: Trace,
  given: StreamOptions,
): Promise<readonly SpecVerdict[]> {
  const options = { alignment: { ...ALIGNMENT_BOUNDS, instancesMax: 1 }, ...given };
  const { verdicts } = await checkStream(contracts, sourceOf(trace), options);
  const full = await checkStream(contracts, sourceOf(trace), { ...options, reusesResults: false });
  expect(JSON.stringify(verdicts, null, 1)).toBe(JSON.stringify(full.verdicts, null, 1));
  return verdicts;
}

const firstTraces = (spans: readonly Span[], count: number): Span[] =>
  [...Map.groupBy(spans, ({ traceId }) => traceId).values()]
    .filter((trace) => trace.some(({ name }) => name.includes('INSERT')))
    .slice(0, count)
    .flat();

const REFUND = `actor Client
  Client->>Gateway: POST /refunds/{id}
  Gateway->>Orders: POST /orders/{id}/refund
  Orders->>Payments: POST /charges
  Orders-->>Gateway: 200 OK`;

const OTHER_DIAGRAMS: readonly (readonly [arrows: string, binding?: string])[] = [
  [REFUND],
  [REFUND, 'parameters: {order: url.path}\ninstance: order'],
  [REFUND, 'forbid: {release: {match: "Orders -> inventory: DELETE /reservations/*"}}'],
  // The gateway is taken for a proxy.
  ['actor Client\nClient->>Orders: GET /orders/{id}\nOrders->>Postgres: SELECT orders'],
  ['Orders->>Inventory: PUT /reservations/{id}\nInventory-->>Orders: 200 OK'],
  ['actor Client\nClient->>Gateway: POST /login\nClient->>Gateway: POST /checkout\nClient->>Bookings: GET /health'],
  [
    'actor Client\nClient->>Gateway: POST /checkout\nGateway->>Orders: POST /orders/{id}\nOrders->>Postgres: INSERT orders',
  ],
  ['actor Client\nClient->>Bookings: DELETE /api/bookings/{id}\nBookings->>Redis: GET session:{token}'],
  ['Analyst->>Dashboard: Open the report\nDashboard->>Gatewai: GET /totals'],
];

const recordings = ['shop', 'tickets'].flatMap((system) =>
  readdirSync(recordingPath(system))
    .filter((file) => (isDeep ? /(?<!-300)\.jsonl\.gz$/ : /double-charge\.jsonl\.gz$/).test(file))
    .map((file) => [`${system}/${file.replace('.jsonl.gz', '')}`, system] as const),
);

describe.each(recordings)('the repeated spans of %s', (name, system) => {
  const others = OTHER_DIAGRAMS.filter((_, at) => isDeep || at % 2 === Number(system === 'tickets'));
  const contracts = [compile(arrowsOf(system)), ...others.map(([arrows, binding]) => compile(arrows, binding))];
  const trace = () => traceOfSpans(repeated(isDeep ? recordedSpans(name) : firstTraces(recordedSpans(name), 4)));

  test('get the same streamed verdicts with and without reuse', async () => {
    await verdictsOf(contracts, trace(), { batchEvents: 100 });
  });

  test('get the same verdicts in memory with and without reuse', async () => {
    await verdictsOf(contracts, trace(), { batchEvents: Infinity });
  });
});

test('traces that need clock domains get the same verdicts and latencies with and without reuse', async () => {
  const onOneHost = firstTraces(recordedSpans('shop/bug-swapped-order'), isDeep ? 20 : 2).map((span) => ({
    ...span,
    resource: createResource({ ...span.resource.attributes, 'host.name': 'one' }),
  }));
  const trace = traceOfSpans(repeated(onOneHost));
  const [verdict] = await verdictsOf([compile(arrowsOf('shop'), 'order: strict')], trace, { batchEvents: 0 });
  expect(verdict!.arrows.some(({ latencyMs }) => latencyMs !== undefined)).toBe(true);
});

test('failing traces that are checked one at a time get the same alignments with and without reuse', () => {
  const failing = firstTraces(recordedSpans('shop/bug-swapped-order'), 20).filter(
    ({ traceId }) => isDeep || traceId.startsWith('cf4f0764'),
  );
  const traces = [...Map.groupBy(repeated(failing), ({ traceId }) => traceId).values()].map((spans) =>
    traceOfSpans(spans),
  );
  const [reused, full] = [true, false].map((reusesResults) => {
    const checker = createBatchChecker([compile(arrowsOf('shop'))], { reusesResults });
    return traces.flatMap((trace) => checker.check(trace)[0]!.instances);
  });
  expect(reused).toEqual(full);
  expect(reused!.filter(({ alignment }) => alignment?.kind === 'found').length).toBeGreaterThanOrEqual(3);
});

describe('one correct checkout', () => {
  const checkout = firstTraces(recordedSpans('shop/good'), 1);
  const shop = compile(arrowsOf('shop'));
  const outcomesAfter = async (contract: Contract, edit: (text: string) => string, last = checkout) => {
    const trace = inOrder([repeated(checkout), copyOf(last, 4, edit)]);
    const [verdict] = await verdictsOf([contract], trace, { batchEvents: 0 });
    return verdict!.instances.map(({ outcome }) => outcome);
  };

  test.each([
    ['a diagram that it enters', shop],
    ['a diagram that it does not enter', compile(REFUND)],
  ])('is checked only once with other IDs against %s', (_, contract) => {
    const trace = traceOfSpans(repeated(checkout, 5));
    const traces = new TraceShapes([contract]).split(trace.events);
    const checker = new ContractChecker(contract, {});
    checker.observe({ ...trace, traces });
    expect(checker.createRouter(trace).route(traces, ['conforms']).repeats).toHaveLength(4);
  });

  test('does not stand for a request with another value in one placeholder', async () => {
    const contract = compile(arrowsOf('shop'), 'parameters: {id: {same: true}}');
    const outcomes = await outcomesAfter(contract, (text) => text.replace(/reservations\/\d+/, 'reservations/9'));
    expect(outcomes).toEqual(['conforms', 'conforms', 'conforms', 'violates']);
  });

  test.each([
    ['a literal', '/orders/7', '/orders/7'],
    ['a prefix', '/orders/x{n}', '/orders/x7'],
    ['an encoded literal', '/orders/A7', '/orders/%417'],
  ])('does not stand for a request whose ID matches %s in a diagram', async (_, drawn, path) => {
    const contract = compile(`Gateway->>Orders: POST ${drawn}\nOrders->>Mail: POST /send`);
    const edit = (text: string) => text.replace(/\/(orders|reservations)\/\d+/, path.replace('orders', '$1'));
    expect(await outcomesAfter(contract, edit)).toEqual(['violates']);
  });

  test('does not stand for a request with another value of an attribute that the binding tests', async () => {
    const contract = compile('actor Client\nClient->>Gateway: POST /checkout', `only: 'url.scheme == "https"'`);
    expect(await outcomesAfter(contract, (text) => text.replace(/^http$/, 'https'))).toEqual(['conforms']);
  });

  test('does not stand for a request with the same calls in another order', async () => {
    const startMs = Math.min(...checkout.filter(({ name }) => /INSERT/.test(name)).map((span) => span.startMs));
    const late = checkout.map((span) =>
      span.startMs === startMs && /INSERT/.test(span.name) ? { ...span, endMs: span.endMs + 500 } : span,
    );
    expect((await outcomesAfter(shop, (text) => text, late)).at(-1)).toBe('violates');
  });
});

describe('a request that differs from earlier ones in one span', () => {
  const withValue = (span: Span, pick: number, change: (value: string) => string | number): Span => {
    const [name, value] = Object.entries(span.attributes)[pick % Object.keys(span.attributes).length] ?? ['none', ''];
    return { ...span, attributes: { ...span.attributes, [name]: change(String(value)) } };
  };
  const EDITS: readonly ((span: Span, pick: number) => Span[])[] = [
    () => [],
    (span) => [span, { ...span, spanId: `f${span.spanId.slice(2)}f` }],
    (span, pick) => [{ ...span, endMs: span.endMs + pick }],
    (span, pick) => [{ ...span, startMs: span.startMs + pick / 4, endMs: span.endMs + pick / 4 }],
    (span, pick) => [{ ...span, startMs: span.startMs - pick / 4, endMs: span.endMs - pick / 4 }],
    (span) => [{ ...span, status: 'error' }],
    (span, pick) => [withValue(span, pick, (value) => value.replace(/\d+/g, '7'))],
    (span, pick) => [withValue(span, pick, (value) => value.replace(/[a-z]+(?=[^a-z]*$)/, 'other'))],
    (span, pick) => [withValue(span, pick, (value) => (/^\d{3}$/.test(value) ? 500 : ''))],
  ];
  const STRICT = 'unawaited: violate\nerrors: violate\nclosed: writes';
  const edits = fc.array(fc.tuple(fc.nat(500), fc.constantFrom(...EDITS), fc.nat(60)), { minLength: 6, maxLength: 6 });

  test.each(isDeep ? ['shop', 'tickets', 'quotes', 'claims', 'lending', 'rentals'] : ['shop'])(
    'gets the same verdict with and without reuse, in %s',
    async (system) => {
      const file = readdirSync(recordingPath(system)).find((name) => name.startsWith('technical.m'));
      const arrows = /sequenceDiagram([^`]*)/.exec(readFileSync(recordingPath(`${system}/${file}`), 'utf8'))![1]!;
      const contracts = [compile(arrows), compile(arrows, STRICT), compile(REFUND)];
      const traces = [...Map.groupBy(recordedSpans(`${system}/good`), ({ traceId }) => traceId).values()];
      const spans = traces.reduce((largest, trace) => (trace.length > largest.length ? trace : largest));
      const property = fc.property(edits, async (picked) => {
        const edited = picked.map(([at, edit, pick]) =>
          spans.flatMap((span, index) => (index === at % spans.length ? edit(span, pick) : [span])),
        );
        // A result is reused from the third trace of its shape on.
        const requests = [spans, ...edited].flatMap((request) => [request, request, request]);
        const trace = inOrder(requests.map((request, copy) => copyOf(request, 100 + copy)));
        const [verdict] = await verdictsOf(contracts, trace, { batchEvents: 0 });
        expect(verdict!.instances[0]!.outcome).toBe('conforms');
      });
      await fc.assert(property, { numRuns: caseCount(2, 30), endOnFailure: true });
    },
  );
});
