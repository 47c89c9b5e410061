import { expect, jest, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../../sources/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { createResource, type Span } from '../../../sources/span-files/index.ts';
import { caseCount } from '../../../testing/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { GroupChecker, LiveChecker, type LiveOptions } from './index.ts';
import { verdictsOfShards, withFewerDetails } from '../../../checking/shards/index.ts';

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

test('a trace is checked after its quiet period, which each span restarts', () => {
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
  expect(log.splice(0)).toEqual(['reported conforms', 'reported violates', 'pending violates']);
  const outcomes = () =>
    verdict()
      .instances.map(({ outcome }) => outcome)
      .sort();
  expect(outcomes()).toEqual(['conforms', 'inconclusive', 'violates']);
  wait(LATE_MS);
  expect(log).toEqual(['reported violates']);
  expect(outcomes()).toEqual(['conforms', 'violates', 'violates']);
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

test('only the failing traces of a batch are checked on their own', () => {
  const { live, wait, stop } = listener();
  const check = jest.spyOn(GroupChecker.prototype, 'check');
  live.accept([...['a', 'b', 'c', 'd', 'e'].flatMap(request), child('c', 40)]);
  wait(QUIET_MS);
  expect(check.mock.calls.map(([spans]) => spans[0]!.traceId)).toEqual(['c']);
  check.mockRestore();
  expect(
    stop()
      .instances.map(({ key, outcome }) => `${key['trace']} ${outcome}`)
      .sort(),
  ).toEqual(['a conforms', 'b conforms', 'c violates', 'd conforms', 'e conforms']);
});

test('a span of a freed trace is counted as dropped and prevents a pass', () => {
  const { live, wait, stop } = listener({ spansMax: 10 });
  live.accept(request('a'));
  wait(QUIET_MS + LATE_MS + 1);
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
      live.noteDamage(['a']);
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

test('a rejected request prevents a pass, but changes only the traces that it names', () => {
  const { live, stop } = listener();
  live.accept([root('a'), root('b'), ...request('c')]);
  live.reject(null);
  live.noteDamage(['b']);
  const outcomes = stop().instances.map(({ key, outcome }) => `${Object.values(key).join()} ${outcome}`);
  expect(outcomes.sort()).toEqual(['a violates', 'b inconclusive', 'c conforms']);
  const other = listener();
  other.live.accept(request('a'));
  other.live.reject(null);
  expect(other.stop().outcome).toBe('inconclusive');
});

test.each([
  ['kept', QUIET_MS],
  ['freed', QUIET_MS + LATE_MS + 1],
])('a repeated request is ignored, also by a full listener, if its trace is %s', (_, delayMs) => {
  const { live, log, wait, stop } = listener({ spansMax: 4 });
  live.accept(request('a'));
  wait(delayMs);
  if (delayMs > QUIET_MS) live.accept(request('b'));
  live.accept(request('c'));
  expect(live.accept(request('a'))).toBe('accepted');
  expect(stop().outcome).toBe('conforms');
  expect(live.counts).toMatchObject({ duplicates: 2, late: 0, dropped: 0, checked: live.counts.accepted });
  expect(log).not.toContain('corrected conforms');
});

test.each([
  ['a second write', child('b', 40), 'violates'],
  [
    'a span that the diagram does not show',
    { ...child('b', 40), kind: 'internal', attributes: {} } as const,
    'conforms',
  ],
])('a conforming trace is checked again for a late span: %s', (_, late, outcome) => {
  const [early, delayed] = [listener(), listener()];
  for (const { live } of [early, delayed]) live.accept(['a', 'b', 'c'].flatMap(request));
  delayed.wait(QUIET_MS);
  for (const { live } of [early, delayed]) live.accept([late]);
  const { instances, arrows, counts } = early.stop();
  expect(delayed.stop()).toMatchObject({ outcome, arrows, counts, instances: { length: instances.length } });
});

test('a violation stays in the result while a late span has reopened its trace', () => {
  const { live, wait, verdict } = listener();
  live.accept([...request('a'), child('a', 40)]);
  wait(QUIET_MS);
  live.accept([child('a', 60)]);
  expect(verdict().instances).toMatchObject([{ outcome: 'violates' }]);
});

test('a shortened result gives the same counts and violations', () => {
  const { live, stop } = listener();
  live.accept([...['a', 'b'].flatMap((id) => [...request(id), child(id, 40)]), root('c')]);
  const full = stop();
  const [short] = verdictsOfShards([ORDER], [{ results: live.results().map((one) => withFewerDetails(one, 1)) }]);
  expect(short).toMatchObject({
    arrows: full.arrows,
    instances: full.instances.map(({ violations }) => ({ violations })),
  });
  expect(short!.instances.map(({ excerpt }) => excerpt.length)).toEqual([full.instances[0]!.excerpt.length, 1, 1]);
});

test('a large resource counts towards the limit once, until its spans are freed', () => {
  const { live, wait } = listener();
  const withResource = (traceId: string) => {
    const large = createResource({ 'service.name': 'shop', note: 'x'.repeat(60 * 2048) });
    return request(traceId).map((span) => ({ ...span, resource: large }));
  };
  expect([live.accept(withResource('a')), live.accept(withResource('b'))]).toEqual(['accepted', 'full']);
  wait(QUIET_MS);
  expect([live.accept(request('c')), live.accept(withResource('b'))]).toEqual(['accepted', 'accepted']);
});

test('while there is room, order, delays, repeats and snapshots do not change the result', async () => {
  const spans = [...['a', 'b', 'c', 'd'].flatMap(request), child('b', 40), root('e')];
  const summary = ({ arrows, counts, instances }: SpecVerdict) => ({
    arrows,
    counts,
    instances: instances.map(({ key, outcome }) => JSON.stringify([key, outcome])).sort(),
  });
  const atOnce = listener();
  atOnce.live.accept(spans);
  const expected = summary(atOnce.stop());
  const all = [...spans, ...spans];
  const steps = fc.array(fc.tuple(fc.constantFrom(0, 0, QUIET_MS, 2 * LATE_MS), fc.boolean()), {
    minLength: all.length,
  });
  await fc.assert(
    fc.property(fc.shuffledSubarray(all, { minLength: all.length }), steps, (shuffled, plan) => {
      const { live, wait, stop } = listener({ spansMax: 1000, ageMaxMs: Infinity });
      for (const [at, span] of shuffled.entries()) {
        live.accept([span]);
        wait(plan[at]![0]);
        if (plan[at]![1]) live.results();
      }
      expect(summary(stop())).toEqual(expected);
    }),
    { numRuns: caseCount(20, 3000) },
  );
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
  const late = listener({}, contract);
  for (const spans of [publish('a'), [consume('a')]]) {
    late.live.accept(spans);
    late.wait(QUIET_MS + LATE_MS);
  }
  expect(late.stop().instances).toMatchObject([{ outcome: 'conforms' }]);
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

test('a flow without a key is inconclusive, with the command that joins its requests', () => {
  const { live, wait, stop } = listener({}, compile('Client->>Shop: POST /carts', 'Bank->>Shop: POST /paid'));
  live.accept([root('a', '/carts')]);
  wait(QUIET_MS);
  live.accept([root('b', '/paid')]);
  const { outcome, reason, instances } = stop();
  expect([outcome, ...instances.map((one) => one.outcome)]).toEqual(['inconclusive', 'inconclusive', 'inconclusive']);
  expect(reason).toMatch(/cannot join requests into runs.*check --listen/);
});

test('an arrow that seemed unobservable in early traces does not pass once another trace records it', () => {
  const { live, wait, verdict, stop } = listener({}, flow('Shop->>Shop: validate'));
  live.accept([root('a')]);
  wait(QUIET_MS);
  expect(verdict().outcome).toBe('conforms');
  live.accept([root('b'), { ...child('b'), kind: 'internal', name: 'validate', attributes: {} }]);
  expect(stop()).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining('line 3') });
});

test('with any order, delay and overload, every span is accounted for and correct traffic never violates', async () => {
  const spans = ['a', 'b', 'c', 'd', 'e', 'f'].flatMap(request);
  const delays = fc.array(fc.integer({ min: 0, max: 9 }), { minLength: spans.length });
  await fc.assert(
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
