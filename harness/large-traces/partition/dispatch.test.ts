import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Contract } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { caseCount } from '../../testing/index.ts';
import { tryCompile } from '../../testing/generators/stream-cases.ts';
import { indexEvents, type TraceIndex } from '../indexing/index.ts';
import { Dispatch } from './dispatch.ts';
import { EventClasses } from './event-classes.ts';
import { projectionOf } from './projection.ts';

const SEED = Number(process.env['STREAM_SEED'] ?? 20_261_225);

function contractOf(arrows: string, binding = ''): Contract {
  const contract = tryCompile(`sequenceDiagram\n${arrows.replaceAll(';', '\n')}\n`, binding);
  if (contract === null) throw new Error(`"${arrows}" does not compile`);
  return contract;
}

function indexOf(contracts: readonly Contract[], events: readonly Partial<TraceEvent>[]): TraceIndex {
  const sourced = events.map((fields, at) => ({
    event: { seq: at + 1, from: 'A', to: 'B', kind: 'call', label: '', ...fields } as const,
    source: 'trace.ndjson',
    line: at + 1,
  }));
  return indexEvents(sourced, projectionOf(contracts));
}

function templateCount(contracts: readonly Contract[], labels: readonly string[]): number {
  const events = labels.map((label) => ({ label }));
  return new Dispatch(contracts, indexOf(contracts, events)).examples.length;
}

const ORDER = contractOf('A->>B: GET /orders/{id}');
const withCondition = (when: string): Contract => contractOf('A->>B: ask', `messages: {ask: {when: '${when}'}}`);

describe('two labels', () => {
  test.each<[string, Contract, string, string]>([
    ['IDs in a path', ORDER, 'GET /orders/a17', 'GET /orders/b52'],
    ['names in a path', ORDER, 'GET /orders/alice', 'GET /orders/bob'],
    ['IDs in a query', ORDER, 'GET /search?q=a17', 'GET /search?q=b52'],
    ['arguments', ORDER, 'charge(a17, 250)', 'charge(b52, 99)'],
    ['IDs that a condition does not test', withCondition('label.endsWith("/pay")'), 'GET /a17/pay', 'GET /b52/pay'],
    ['IDs that no list of labels has', withCondition('label in ["stop", "go"]'), 'GET /a17', 'GET /b52'],
  ])('share a template if they differ only in %s', (_, contract, ...labels) => {
    expect(templateCount([contract], labels)).toBe(1);
  });

  test.each<[string, Contract, string, string]>([
    ['another diagram draws one', contractOf('A->>B: GET /orders/a17'), 'GET /orders/a17', 'GET /orders/b52'],
    ['a pattern has a part of one', contractOf('A->>B: GET /orders/a{id}'), 'GET /orders/a17', 'GET /orders/b52'],
    ['a condition has a part of one', withCondition('label.endsWith("7")'), 'GET /orders/a17', 'GET /orders/b52'],
    ['a condition reads all of them', withCondition('size(label) > 15'), 'GET /orders/a17', 'GET /orders/b520'],
    ['one repeats a value', ORDER, 'GET /a17/a17', 'GET /a17/b52'],
    ['only one is a write', ORDER, 'POST /carts/alice', 'POST /carts/search'],
    ['one hides its value', ORDER, 'GET /orders/alice', 'GET /orders/redacted'],
  ])('do not share a template if %s', (_, contract, ...labels) => {
    expect(templateCount([ORDER, contract], labels)).toBe(2);
  });
});

const CONTRACTS = [
  ORDER,
  contractOf('A->>B: POST /orders/{order}/items/{item};B-->>A: 201;A->>B: GET /items/{item}?order={order}'),
  contractOf('A->>B: GET /orders/ord-{id};A->>B: GET /orders/{id}.json;A->>B: PUT /{a}/{a}'),
  contractOf('A->>B: start {job};B-->>A: started {job};A-)B: copy {x} /{x}'),
  contractOf('A->>B: charge(order, 7);B-->>A: paid;A->>B: load order:{id}'),
  contractOf('A->>B: POST /orders/{id};B-->>A: 200', 'retry: 2\nclosed: writes'),
  contractOf('A->>B: GET /orders/b-{id}', 'messages: {"GET /orders/b-{id}": "GET /orders/*"}'),
  contractOf('A->>B: GET /orders/{id}', 'forbid: {refunds: "A -> B: POST /refunds/{id}"}'),
  withCondition('label.contains("/a1") || url.path == "/orders/42"'),
  withCondition('label.matches("[0-9]{3}")'),
];
const FORMS = [
  ...['GET /orders/#', 'GET /orders/#.json', 'POST /orders/#', 'POST /orders/#/items/#', 'GET /items/#?order=#'],
  ...['PUT /#/#', 'POST /refunds/#', 'POST /#', 'GET /orders/# HTTP/2', 'start #', 'started #', '200 started #'],
  ...[
    '(#) paid',
    '1. # paid',
    'copy # /#',
    'charge(#, #)',
    'load order:#',
    'rpc/#',
    'failed with #',
    'result/#',
    '# #',
  ],
];
const WORDS = [
  ...['a17', 'A17', 'b52', 'b-52', 'ord-1', 'ORD-2', '7', '007', '42', '3', '200', '404', 'alice', 'bob', 'items'],
  ...[
    'ok',
    'error',
    '4xx',
    'search',
    'save',
    'cancel',
    'xxx',
    'redacted1',
    'a%31',
    '123e4567-e89b-12d3-a456-426614174000',
  ],
];

const arbitraryEvents = fc
  .record({
    form: fc.constantFrom(...FORMS),
    isReply: fc.boolean(),
    hasUrl: fc.boolean(),
    fillings: fc.array(fc.array(fc.constantFrom(...WORDS), { minLength: 2, maxLength: 2 }), { minLength: 8 }),
  })
  .map(({ form, isReply, hasUrl, fillings }) =>
    fillings.map((words): Partial<TraceEvent> => {
      const left = [...words];
      const label = form.replaceAll('#', () => left.pop() ?? '');
      const [method = '', path = '', query = ''] = label.split(/[ ?]/u);
      const attributes = { 'http.request.method': method, 'url.path': path, 'url.query': query };
      return { label, ...(isReply && { kind: 'reply', from: 'B', to: 'A' }), ...(hasUrl && { attributes }) };
    }),
  );

/** What a diagram knows about each event: its class and its values. */
function describeEvents(classes: EventClasses): readonly (readonly string[])[] {
  const { index } = classes;
  return Array.from({ length: index.size }, (_, event) => {
    const eventClass = classes.of(event);
    const values = eventClass.slots.map((_, slot) => index.values.decode(classes.valueAt(event, eventClass, slot)));
    return [index.contentAt(event).label, eventClass.key, ...values];
  });
}

test('an event gets the same class and values from its template as by itself', async () => {
  const someContracts = fc.subarray(CONTRACTS, { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(someContracts, fc.array(arbitraryEvents, { minLength: 5 }), (contracts, events) => {
      const index = indexOf(contracts, events.flat());
      const dispatch = new Dispatch(contracts, index);
      for (const contract of contracts)
        expect(describeEvents(new EventClasses(contract, index, new Map(), dispatch))).toEqual(
          describeEvents(new EventClasses(contract, index, new Map())),
        );
    }),
    { seed: SEED, numRuns: Number(process.env['STREAM_CASES'] ?? caseCount(30, 300)) },
  );
});
