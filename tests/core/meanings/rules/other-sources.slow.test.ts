// The rules where a source has several clocks, or lacks times or runs of its own.
import { describe, expect, test } from '@jest/globals';
import { blockingNotes } from '../../../../harness/core/verdict/index.ts';
import { wantedCalls } from '../../../../harness/extras/calls/checker/index.ts';
import { readCalls, unitsIn } from '../../../../harness/extras/calls/testing/call-shorthand.ts';
import {
  check,
  checkLogs,
  compileContract,
  readBinding,
  readDocument,
  readTraceText,
  type CheckOptions,
  type Contract,
  type SpecVerdict,
  type Trace,
} from '../../../../harness/index.ts';
import { readTraceTexts } from '../../../../harness/core/trace/index.ts';
import { valueOf } from '../diagram.ts';
import { checkOtlp, otlpLine, type SpanSketch } from '../forms/otlp.ts';

function contractOf(arrows: string, binding = '', vocabulary = false): Contract {
  const [diagram] = valueOf(readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}`, 'flow.mmd'));
  if (diagram === undefined) throw new Error(`${arrows} is no diagram`);
  const bindings = binding === '' ? [] : valueOf(readBinding(binding, 'flow.bindings.yaml'));
  return valueOf(compileContract(diagram, bindings, { vocabulary }));
}

const resultOf = (verdict: SpecVerdict): string =>
  verdict.settlement === undefined ? verdict.outcome : `blocks as ${blockingNotes(verdict)[0]?.kind}`;

const START_MS = Date.UTC(2026, 0);
const isoOf = (ms: number): string => new Date(START_MS + ms).toISOString();

type TwoClocks = (limit: Limit, shipMs: number, options: CheckOptions) => SpecVerdict | Promise<SpecVerdict>;
type Limit = (arrows: readonly [string, string], names: readonly [string, string]) => Contract;

const LIMITS: Readonly<Record<string, Limit>> = {
  drawn: ([first, second], [name]) => contractOf(`${first}; ${second}; Note over Shop: within 2 s of ${name}`),
  'in a binding': (arrows, names) => contractOf(arrows.join('; '), `within: { ${names.join(' .. ')}: 2s }`),
};

const ORDER_AND_SHIP = ['Web-)Shop: order(orderId)', 'Shop-)Depot: ship(orderId)'] as const;

const twoFiles =
  (write: (message: string, from: string, to: string, time: string) => string): TwoClocks =>
  (limit, shipMs, options) => {
    const contract = limit(ORDER_AND_SHIP, ['order', 'ship']);
    const texts = [
      { source: 'web.log', text: `${write('order', 'Web', 'Shop', isoOf(1))}\n` },
      { source: 'shop.log', text: `${write('ship', 'Shop', 'Depot', isoOf(1 + shipMs))}\n` },
    ];
    return check(contract, valueOf(readTraceTexts(texts, { contracts: [contract] })), { ...options, complete: true });
  };

const TWO_CLOCKS: Readonly<Record<string, TwoClocks>> = {
  'plain events': twoFiles((message, from, to, time) => JSON.stringify({ from, to, message, time, orderId: 1 })),
  'log lines': twoFiles((message, _from, _to, time) => `${time} INFO ${message} orderId=1`),
  // The shop and the bank share no end of the two arrows.
  spans(limit, shipMs, options) {
    const span = (id: number, service: string, kind: SpanSketch['kind'], path: string, start: number): SpanSketch => ({
      ...{ id, service, kind, start, name: 'POST', parent: id === 1 ? undefined : id - 1, end: 10 - id },
      isError: false,
      attributes: {
        'http.request.method': 'POST',
        'url.path': path,
        'http.response.status_code': 200,
        'peer.service': 'depot',
      },
    });
    const spans = [
      span(1, 'Shop', 'server', '/order', 0),
      span(2, 'Shop', 'client', '/pay', 0.1),
      span(3, 'Bank', 'server', '/pay', 0.2),
      span(4, 'Bank', 'client', '/ship', shipMs / 1000),
    ];
    const arrows = ['Web->>Shop: POST /order; Shop->>Bank: POST /pay', 'Bank->>Depot: POST /ship'] as const;
    return checkOtlp(limit(arrows, ['POST /order', 'POST /ship']), [otlpLine(spans, 0)], options);
  },
};

describe.each(Object.entries(TWO_CLOCKS))('with two clocks in %s', (_, checkWith) => {
  test.each(Object.entries(LIMITS))('a limit, %s, allows for their skew', async (_spelling, limit) => {
    const found: string[] = [];
    for (const options of [{}, { skew: 0 }])
      for (const shipMs of [900, 1980, 2020, 3100]) found.push(resultOf(await checkWith(limit, shipMs, options)));
    expect(found).toEqual([
      ...['conforms', 'blocks as clock-skew', 'blocks as clock-skew', 'violates'],
      ...['conforms', 'conforms', 'violates', 'violates'],
    ]);
  });
});

describe.each(Object.entries(LIMITS))('a limit, %s,', (_, limit) => {
  test.each([
    ['2026-03-02T09:00:00Z', '2026-03-02T09:00:01Z', 'conforms'],
    ['2026-03-02T09:00:00Z', '2026-03-02T09:00:02Z', 'blocks as unread-rule'],
    ['2026-03-02T09:00:00Z', '2026-03-02T09:00:03Z', 'violates'],
    ['2026-03-02T09:00:00.000Z', '2026-03-02T09:00:02.000Z', 'conforms'],
    ['2026-03-02T09:00:00Z', '2026-03-02T09:00:02.001Z', 'violates'],
    [1_772_442_000, 1_772_442_002, 'blocks as unread-rule'],
  ])('is as exact as the digits of %s and %s', (ordered, shipped, result) => {
    const contract = limit(ORDER_AND_SHIP, ['order', 'ship']);
    const text = JSON.stringify([
      { from: 'Web', to: 'Shop', message: 'order', orderId: 1, time: ordered },
      { from: 'Shop', to: 'Depot', message: 'ship', orderId: 1, time: shipped },
    ]);
    expect(resultOf(check(contract, valueOf(readTraceText(text, 'run.json')), { complete: true }))).toBe(result);
  });

  test('is undecided with function calls, which have no times', () => {
    const contract = limit(['Web->>Shop: buy()', 'Shop->>Depot: ship()'], ['buy', 'ship']);
    const verdict = checkCalls(contract);
    expect([resultOf(verdict), blockingNotes(verdict)[0]?.text]).toEqual([
      'blocks as unread-rule',
      expect.stringContaining('recorded calls have no values or times'),
    ]);
  });
});

function checkCalls(contract: Contract): SpecVerdict {
  const text = 'test buys\n  Shop.buy\n    Depot.ship\n';
  const { units, drawn, declared } = wantedCalls([contract], unitsIn(text));
  return check(
    contract,
    readCalls(text, { units, functions: [...drawn, ...declared], tests: [], absent: [], gaps: [] }),
  );
}

test('with function calls, a text that may be a rule only informs', () => {
  const verdict = checkCalls(contractOf('Web->>Shop: buy(); Shop->>Depot: ship(); Note over Shop: takes 2 s'));
  expect(blockingNotes(verdict)).toEqual([]);
  expect(verdict.notes.map(({ text }) => text).join()).toContain('seems to be a rule');
});

test.each([
  ['drawn', '; Note over Scheduler: within 2 s of create Pod', ''],
  ['in a binding', '', 'vocabulary: kubernetes\nwithin: { create Pod .. bind Pod: 2s }'],
])('a limit, %s, holds for Kubernetes objects', (_, note, binding) => {
  const arrows = 'kubectl->>ApiServer: create Pod; Scheduler->>ApiServer: bind Pod to a node';
  const resultAt = (boundMs: number): string => {
    const attributes = { 'k8s.namespace.name': 'default', 'k8s.resource': 'pods', 'k8s.pod.name': 'web' };
    const exchange = (from: string, path: string, time: number): object[] => [
      {
        from,
        to: 'ApiServer',
        kind: 'call',
        label: `POST /api/v1/namespaces/default/${path}`,
        id: from,
        time,
        attributes,
      },
      { from: 'ApiServer', to: from, kind: 'reply', label: '201', status: 201, replyTo: from, time, attributes },
    ];
    const events = [
      { kind: 'begin' },
      ...exchange('User', 'pods', 0),
      ...exchange('Scheduler', 'pods/web/binding', boundMs),
    ];
    const trace = valueOf(readTraceText(JSON.stringify(events), 'trace.json'));
    return resultOf(check(contractOf(arrows + note, binding, true), trace, { complete: true }));
  };
  expect([resultAt(1900), resultAt(2100)]).toEqual(['conforms', 'violates']);
});

test.each(Object.entries(LIMITS))(
  'a limit, %s, is undecided with separate logs that have no common clock',
  (_, limit) => {
    const logOf = (from: string, to: string, label: string): Trace =>
      valueOf(readTraceText(JSON.stringify({ seq: 1, from, to, kind: 'async', label }), `${from}.jsonl`));
    const logs = new Map([
      ['Web', logOf('Web', 'Shop', 'order')],
      ['Depot', logOf('Shop', 'Depot', 'ship')],
    ]);
    const contract = limit(['Web-)Shop: order', 'Shop-)Depot: ship'], ['order', 'ship']);
    expect(resultOf(checkLogs(contract, logs))).toBe('blocks as unread-rule');
  },
);
