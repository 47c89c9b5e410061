import { expect, test } from '@jest/globals';
import fc from 'fast-check';
import { compileContract, type Contract } from '../contract/index.ts';
import { readDocument } from '../dialects/index.ts';
import { createResource, type Span } from '../spans/index.ts';
import { caseCount } from '../testing/index.ts';
import { GroupChecker, LiveChecker, verdictsOfShards, type LiveOptions } from './index.ts';

const compile = (...lines: string[]): Contract =>
  compileContract(readDocument(['sequenceDiagram', ...lines].join('\n'), 'flow.mmd').value[0]!, []).value;
const flow = (...inner: string[]) => compile('Client->>Shop: POST /orders', ...inner, 'Shop-->>Client: 200');
const ORDER = flow('Shop->>Redis: INCR orders');

const START_MS = 1_000_000;
const [QUIET_MS, LATE_MS] = [10, 100];
const resource = createResource({ 'service.name': 'shop' });

const root = (traceId: string, path = '/orders'): Span => ({
  traceId,
  spanId: `root-${traceId}`,
  name: 'POST',
  kind: 'server',
  startMs: 10,
  endMs: 90,
  status: 'unset',
  links: [],
  resource,
  scope: '',
  source: 'test',
  line: 1,
  attributes: { 'http.request.method': 'POST', 'url.path': path, 'http.response.status_code': 200 },
});
const child = (traceId: string, startMs = 20): Span => ({
  ...root(traceId),
  spanId: `${startMs}-${traceId}`,
  parentSpanId: `root-${traceId}`,
  name: 'incr',
  kind: 'client',
  startMs,
  endMs: startMs + 5,
  attributes: { 'db.system': 'redis', 'db.statement': 'incr orders' },
});
const request = (traceId: string) => [root(traceId), child(traceId)];

function listener(options: Partial<LiveOptions> = {}, contract = ORDER) {
  let nowMs = START_MS;
  const log: string[] = [];
  const live = new LiveChecker(new GroupChecker([contract]), {
    quietMs: QUIET_MS,
    lateMs: LATE_MS,
    ageMaxMs: 1000,
    spansMax: 100,
    isSampled: false,
    now: () => nowMs,
    onChecked: ({ kind, results }) =>
      log.push(...results[0]!.partition.instances.map(({ outcome }) => `${kind} ${outcome}`)),
    ...options,
  });
  const wait = (ms: number) => {
    nowMs += ms;
    while (live.step());
  };
  const verdict = () => verdictsOfShards([contract], [{ results: live.results(), counts: live.counts }])[0]!;
  const stop = (isCutOff = false) => {
    live.drain({ isCutOff });
    return verdict();
  };
  return { live, log, wait, verdict, stop };
}

test('a trace is checked and freed after its quiet period, which each span restarts', () => {
  const { live, log, wait } = listener();
  for (const span of request('a')) {
    live.accept([span]);
    wait(QUIET_MS - 1);
  }
  expect(log).toEqual([]);
  wait(1);
  expect([log, live.counts.checked]).toEqual([['reported conforms'], 2]);
});

test('a wrong message is reported at once, and a missing one after the late period', () => {
  const { live, log, wait, verdict } = listener();
  live.accept([...request('a'), child('a', 40), root('b'), ...request('c')]);
  wait(QUIET_MS);
  expect(log.splice(0)).toEqual(['reported violates', 'pending violates', 'reported conforms']);
  expect(verdict().instances).toHaveLength(2);
  wait(LATE_MS);
  expect(log).toEqual(['reported violates']);
  expect(verdict().instances).toHaveLength(3);
});

test.each([
  ['child, within the late period', request('a'), QUIET_MS, 'reported conforms'],
  ['root, within the late period', request('a').reverse(), QUIET_MS, 'reported conforms'],
  ['child, long after it', request('a'), 100 * LATE_MS, 'corrected conforms'],
])('a late span completes its trace: %s', (_, spans, delayMs, last) => {
  const { live, log, wait, stop } = listener();
  for (const span of spans) {
    live.accept([span]);
    wait(delayMs);
  }
  expect(stop()).toMatchObject({ outcome: 'conforms', instances: { length: 1 } });
  expect([log.at(-1), live.counts]).toMatchObject([last, { late: 1, dropped: 0, checked: 2 }]);
});

test('a span of a freed trace is counted as dropped and prevents a pass', () => {
  const { live, wait, stop } = listener();
  live.accept(request('a'));
  wait(QUIET_MS);
  live.accept([child('a', 40)]);
  expect(stop()).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('dropped') });
  expect(live.counts).toMatchObject({ accepted: 3, checked: 2, dropped: 1 });
});

test.each<[string, Partial<LiveOptions>, (running: ReturnType<typeof listener>) => unknown]>([
  ['sampled out', { isSampled: true }, () => null],
  [
    'rejected',
    {},
    ({ live }) => {
      live.reject(null);
    },
  ],
  ['refused', { spansMax: 1 }, ({ live }) => live.accept([child('a')])],
  ['stopped', {}, ({ stop }) => stop(true)],
  ['before the listener started', { now: () => 50 }, () => null],
  [
    'too full',
    { spansMax: 1 },
    ({ live, wait }) => {
      wait(QUIET_MS);
      live.accept([root('b', '/health')]);
    },
  ],
  [
    '--max-trace-age',
    { ageMaxMs: 1 },
    ({ live, wait }) => {
      wait(2);
      live.accept([root('a')]);
      wait(0);
    },
  ],
])('a missing message is inconclusive: %s', (reason, options, act) => {
  const running = listener(options);
  running.live.accept([root('a')]);
  act(running);
  expect(running.stop().instances).toMatchObject([
    { outcome: 'inconclusive', reason: expect.stringContaining(reason) },
  ]);
});

test('a parent that never arrives is counted, and is no violation', () => {
  const { live, stop } = listener();
  live.accept([...request('a'), child('b')]);
  expect([stop().outcome, live.counts.missingParents]).toEqual(['inconclusive', 1]);
});

test('refused spans prevent a pass until they are sent again, in any batches', () => {
  const { live, wait, verdict, stop } = listener({ spansMax: 3 });
  expect([live.accept(request('a')), live.accept(request('b'))]).toEqual(['accepted', 'full']);
  wait(QUIET_MS);
  expect(verdict().outcome).toBe('inconclusive');
  for (const span of request('b')) live.accept([span]);
  expect(stop().outcome).toBe('conforms');
});

test('linked traces are checked together, and are no violation when they go to different listeners', () => {
  const contract = flow('Shop-)Kafka: created', 'Kafka-)Mailer: created');
  const attributes = { 'messaging.system': 'kafka', 'messaging.destination.name': 'created' };
  const publish = (id: string): Span[] => [root(id), { ...child(id), kind: 'producer', attributes }];
  const consume = (id: string): Span => ({
    ...root(`${id}2`),
    kind: 'consumer',
    attributes,
    links: [child(id)],
    resource: createResource({ 'service.name': 'mailer' }),
  });
  const outcomeOf = (...more: Span[]) => {
    const { live, stop } = listener({}, contract);
    live.accept([consume('a'), ...publish('a'), ...more]);
    return stop().outcome;
  };
  expect([outcomeOf(), outcomeOf(...publish('b')), outcomeOf(...publish('b'), consume('c'))]).toEqual([
    'conforms',
    'violates',
    'inconclusive',
  ]);
});

test('a key that spans traces is flagged instead of giving violations', () => {
  const { live, wait, stop } = listener(
    {},
    compile('Client->>Shop: POST /carts/{id}', 'Client->>Shop: POST /payments/{id}'),
  );
  live.accept([root('a', '/carts/1')]);
  wait(QUIET_MS);
  live.accept([root('b', '/payments/1')]);
  expect(stop()).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('(id) spans traces') });
});

test('an arrow that seemed unobservable in early traces does not pass once another trace records it', () => {
  const { live, wait, verdict, stop } = listener({}, flow('Shop->>Shop: validate'));
  live.accept([root('a')]);
  wait(QUIET_MS);
  expect(verdict().outcome).toBe('conforms');
  live.accept([root('b'), { ...child('b'), kind: 'internal', name: 'validate', attributes: {} }]);
  expect(stop()).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('line 3') });
});

test('with any order, delay and overload, every span is accounted for and correct traffic never violates', () => {
  const spans = ['a', 'b', 'c', 'd', 'e', 'f'].flatMap(request);
  const delays = fc.array(fc.integer({ min: 0, max: 9 }), { minLength: spans.length });
  fc.assert(
    fc.property(
      fc.shuffledSubarray(spans, { minLength: spans.length }),
      delays,
      fc.integer({ min: 1, max: 14 }),
      (shuffled, delaysMs, spansMax) => {
        const { live, wait, stop } = listener({ spansMax });
        const acknowledged = shuffled.filter((span, at) => {
          wait(delaysMs[at]!);
          return live.accept([span]) === 'accepted';
        });
        const { outcome } = stop();
        const { checked, dropped } = live.counts;
        expect(checked + dropped).toBe(acknowledged.length);
        expect(outcome).toBe(checked === spans.length ? 'conforms' : 'inconclusive');
      },
    ),
    { numRuns: caseCount(30, 3000) },
  );
});
