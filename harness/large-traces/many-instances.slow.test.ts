import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../testing/index.ts';
import {
  byteSourceOf,
  ndjsonOf,
  outcomesOf,
  tryCompile,
  withSortedInstances,
} from '../testing/generators/stream-cases.ts';
import { readTraceText, type Trace, type TraceEvent } from '../core/trace/index.ts';
import { check, checkStream } from '../checking/driver/index.ts';
import { createBatchChecker } from './batch-checker.ts';
import { emptyResult, mergeResults, ResultBuilder, type PartitionResult } from '../core/checker/index.ts';
import { verdictOfResult } from '../sources/index.ts';
import { withRemarks } from '../testing/transcripts/verdict-remarks.ts';

const SEED = Number(process.env['STREAM_SEED'] ?? 20_261_226);
const RUNS = Number(process.env['STREAM_CASES'] ?? caseCount(15, 600));

const DIAGRAM = `sequenceDiagram
Web->>Shop: order
loop
  Shop->>Stock: reserve
end
critical
  Shop->>Bank: charge
  Bank-->>Shop: 200
end
alt cheap
  Shop-)Mail: receipt
else dear
  Shop-)Mail: invoice
end
Shop-->>Web: 201
`;
const PLAIN_DIAGRAM = DIAGRAM.replace(/critical\n([^]*?)end\n/, '$1');
const KEY = 'parameters: {order: order}\n';
const RULES = [
  'guards: {cheap: cents < 50}',
  'within: {order .. charge: 5s}',
  'retry: 1',
  'closed: true',
  'errors: violate',
  'runs: once',
  'unawaited: violate',
  'exclusive: true',
  'order: causal',
  'only: "!has(test)"',
  'forbid: {no refunds: label == "refund"}',
];
const FAULTS = [
  'drop',
  'swap',
  'repeat',
  'status',
  'late',
  'dear',
  'refund',
  'test',
  'parent',
  'retry',
  'key',
] as const;

interface Order {
  readonly items: number;
  readonly fault: (typeof FAULTS)[number] | null;
  readonly at: number;
}

interface Recording {
  readonly keyOn: 'all' | 'calls' | 'first' | 'last' | 'inner' | 'trace';
  readonly without: readonly string[];
  readonly clocks: 'one' | 'receipts' | 'several';
  /** The distance between the first events of successive orders. */
  readonly spacing: number;
}

type Draft = { -readonly [Field in keyof TraceEvent]: TraceEvent[Field] };

function orderEvents({ items, fault, at }: Order, number: number, { keyOn }: Recording): Draft[] {
  const root = `o${number}`;
  const exchange = (to: string, label: string, id: string, status = 200): Draft[] => [
    { seq: 0, from: 'Shop', to, kind: 'call', label, id: root + id, parent: root },
    { seq: 0, from: to, to: 'Shop', kind: 'reply', label: 'result', replyTo: root + id, status },
  ];
  const events: Draft[] = [
    { seq: 0, from: 'Web', to: 'Shop', kind: 'call', label: 'order', id: root },
    ...Array.from({ length: items }, (_, item) => exchange('Stock', 'reserve', `r${item}`)).flat(),
    ...(fault === 'retry' ? exchange('Bank', 'charge', 'f', 503) : []),
    ...exchange('Bank', 'charge', 'c'),
    { seq: 0, from: 'Shop', to: 'Mail', kind: 'async', label: 'receipt', parent: root },
    { seq: 0, from: 'Shop', to: 'Web', kind: 'reply', label: 'result', replyTo: root, status: 201 },
  ];
  const target = at % events.length;
  events.forEach((event, position) => {
    const hasKey = {
      all: true,
      calls: event.kind !== 'reply',
      first: position === 0,
      last: position === events.length - 1,
      inner: 'parent' in event,
      trace: false,
    }[keyOn];
    const own = position === target ? fault : null;
    event.time = number + (fault === 'late' && position > 0 ? 9_000 : position);
    event.attributes = {
      cents: fault === 'dear' ? 90 : number % 50,
      unread: at,
      ...(hasKey && { order: own === 'key' ? 'o0' : root }),
      ...(own === 'test' && { test: true }),
    };
    if (keyOn === 'trace') event.traceId = root;
    if (own === 'status' && event.kind === 'reply') event.status = 500;
    if (own === 'refund') event.label = 'refund';
    if (own === 'parent' && 'parent' in event) event.parent = 'o0';
  });
  const [event, next] = events.slice(target) as [Draft, Draft?];
  if (fault === 'drop') events.splice(target, 1);
  if (fault === 'swap' && next && event.kind !== 'call') events.splice(target, 2, next, event);
  if (fault === 'repeat') events.splice(target + 1, 0, { ...event, id: `${root}again` });
  return events;
}

function traceOf(orders: readonly Order[], recording: Recording): Trace {
  const { without, clocks, spacing } = recording;
  const drafts = orders.flatMap((order, number) =>
    orderEvents(order, number, recording).map((event, at) => ({ ...event, seq: number * spacing + at })),
  );
  const events = drafts
    .sort((a, b) => a.seq - b.seq)
    .map((event, at) => {
      event.seq = 2 * at;
      if (clocks !== 'one') Object.assign(event, { receivedSeq: 2 * at + 1, receivedTime: event.time! + (at % 7) });
      if (clocks === 'several') Object.assign(event, { domain: event.from, receivedDomain: event.to });
      for (const field of without) Reflect.deleteProperty(event, field);
      return { event, source: 'trace.ndjson', line: at + 2 };
    });
  return { events, begun: true, ended: true };
}

const KEYED: Recording = { keyOn: 'all', without: [], clocks: 'one', spacing: 3 };
const correct = (count: number): Order[] =>
  Array.from({ length: count }, (_, at) => ({ items: at % 3, fault: null, at: 0 }));
const plain = tryCompile(PLAIN_DIAGRAM, KEY)!;
const streamed = async (trace: Trace, options = {}) =>
  (await checkStream([plain], byteSourceOf(ndjsonOf(trace)), options)).verdicts[0]!;

test(`a faulty instance is never mistaken for a conforming variant, on ${RUNS} traces of seed ${SEED}`, async () => {
  const order = fc.record({
    items: fc.nat(1),
    fault: fc.option(fc.constantFrom(...FAULTS), { freq: 2 }),
    at: fc.nat(20),
  });
  const recordings = fc.oneof(
    fc.record({ keyOn: fc.constantFrom('all', 'calls', 'first', 'last', 'inner', 'trace'), without: fc.constant([]) }),
    fc.record({ keyOn: fc.constantFrom('all', 'calls', 'trace'), without: fc.subarray(['parent', 'replyTo']) }),
  );
  const timing = fc.record({ clocks: fc.constantFrom('one', 'receipts', 'several'), spacing: fc.constantFrom(2, 20) });
  await fc.assert(
    fc.property(
      fc.array(order, { minLength: 1, maxLength: 4 }),
      recordings,
      timing,
      fc.subarray(RULES, { maxLength: 3 }),
      fc.boolean(),
      async (orders, links, clocks, rules, complete) => {
        const contract = tryCompile(
          rules.includes('exclusive: true') ? DIAGRAM : PLAIN_DIAGRAM,
          (links.keyOn === 'trace' ? '' : KEY) + rules.join('\n'),
        )!;
        const text = ndjsonOf(traceOf([...correct(2), ...orders], { ...links, ...clocks }));
        const expected = check(contract, readTraceText(text, 'trace.ndjson').value, { complete });
        const run = async (options: object) =>
          (await checkStream([contract], byteSourceOf(text), { complete, ...options })).verdicts[0]!;
        const verdict = await run({});
        expect([outcomesOf(verdict), verdict.counts, withRemarks(verdict).unchecked]).toEqual([
          outcomesOf(expected),
          expected.counts,
          withRemarks(expected).unchecked,
        ]);
        expect((await run({ batchEvents: 0 })).outcome).toBe(expected.outcome);
        expect([expected.outcome, 'inconclusive']).toContain((await run({ partitionEventsMax: 0 })).outcome);
      },
    ),
    { seed: SEED, numRuns: RUNS },
  );
});

test('instances that are all different get the verdict of the full checker from the DFA', async () => {
  const orders = Array.from({ length: 90 }, (_, at): Order => ({
    items: 10 + (at % 9),
    fault: at === 80 ? 'refund' : 'status',
    at: at === 80 ? 0 : 2 + 2 * (at % 10),
  }));
  const trace = traceOf(orders, { ...KEYED, clocks: 'receipts' });
  expect(withSortedInstances(await streamed(trace))).toEqual(withSortedInstances(check(plain, trace)));
});

test('with several clocks, instances whose own links prove their order are checked one by one', async () => {
  const verdict = await streamed(traceOf(correct(50), { ...KEYED, clocks: 'several' }), { partitionEventsMax: 10 });
  expect([verdict.outcome, verdict.instances.length]).toEqual(['conforms', 50]);
});

test('a recording that starts in the middle of a request is not checked as one partition', async () => {
  const { events } = traceOf(correct(60), { ...KEYED, keyOn: 'calls' });
  const trace = { events: events.slice(12), begun: false, ended: true };
  expect(outcomesOf(await streamed(trace, { batchEvents: 0, partitionEventsMax: 100 }))).toEqual(
    outcomesOf(check(plain, trace)),
  );
});

test('conforming instances beyond the first thousand are counted, unless all are asked for', async () => {
  const trace = traceOf(correct(1_010), KEYED);
  const { instances, unlisted, arrows } = await streamed(trace, { timelines: true });
  expect([instances.length, unlisted, arrows[0]?.instances]).toEqual([1_000, 10, 1_010]);
  expect(instances.filter(({ timeline }) => timeline !== undefined)).toHaveLength(100);
  expect(instances[99]?.timeline?.[0]?.event.attributes).toEqual({ cents: 49, unread: 0, order: 'o99' });
  expect((await streamed(trace, { listAll: true })).instances.at(-1)?.key).toEqual({ order: 'o1009' });
});

describe('merged results', () => {
  const trace = traceOf([...correct(8), { items: 1, fault: 'drop', at: 4 }], {
    ...KEYED,
    clocks: 'receipts',
    spacing: 20,
  });
  const checker = createBatchChecker([plain]);
  const parts = Array.from({ length: 9 }, (_, number) => {
    const [result] = checker.check({
      ...trace,
      events: trace.events.filter(({ event }) => event.attributes?.['order'] === `o${number}`),
    });
    return JSON.parse(JSON.stringify(result)) as PartitionResult;
  });

  test('give the verdict of one check, however the merges are grouped', () => {
    expect(
      verdictOfResult(
        plain,
        parts.reduce((all, part) => mergeResults(all, part), emptyResult()),
      ),
    ).toEqual(check(plain, trace));
    expect(
      verdictOfResult(
        plain,
        parts.reduceRight((all, part) => mergeResults(part, all)),
      ),
    ).toEqual(check(plain, trace));
  });

  test('stay bounded, and count the failures that they do not list', () => {
    const builder = new ResultBuilder();
    for (let copy = 0; copy < 10_005; copy++) builder.addInstance(parts[8]!.instances[0]!);
    for (let latency = 1; latency <= 20_001; latency++) builder.latenciesOf(0).add(latency);
    const { instances, omitted, unlisted, arrows } = verdictOfResult(plain, builder.build());
    expect([instances.length, omitted, unlisted, arrows[3]?.violations]).toEqual([
      10_000,
      { violates: 5 },
      undefined,
      10_005,
    ]);
    expect(arrows[0]?.latencyMs).toEqual({ p50: 10_000, p95: 19_000, max: 20_001 });
  });
});
