import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { check } from '../../checker/index.ts';
import { compileContract, readBinding } from '../../contract/index.ts';
import { readDocument } from '../../dialects/index.ts';
import { simulatedSpans } from '../../testing/index.ts';
import { firstBinding } from '../index.ts';

const { http, sql, traceOf } = simulatedSpans;
type Action = ReturnType<typeof sql>;

function bind(source: string, ...sample: Action[]) {
  const diagram = readDocument(`sequenceDiagram\nUser->>Shop: POST /orders\n${source}\n`, 'flow.mmd').value[0]!;
  const { text } = firstBinding(diagram, traceOf(sample));
  const contract = compileContract(diagram, readBinding(text, 'flow.bindings.yaml').value).value;
  return { text, yaml: parse(text), outcome: (...runs: Action[]) => check(contract, traceOf(runs)).outcome };
}

const order = (status: number, ...steps: Action[]) => http(`shop POST /orders ${status}`, ...steps);
const charge = (status: number) => http(`billing POST /charges ${status}`);
const insert = sql('INSERT INTO orders');
const [paid, declined] = [order(201, charge(201), insert), order(402, charge(402))];

describe('statuses', () => {
  const BRANCHES = `Shop->>Billing: Charge the card
    alt funds suffice
      Billing-->>Shop: Receipt
      Shop->>Postgres: Save the order
      Shop-->>User: Done
    else funds are short
      Billing-->>Shop: Notice
      Shop-->>User: Sorry
    end`;

  test('that separate branches are kept, as widely as possible', () => {
    const { yaml, text, outcome } = bind(BRANCHES, paid, paid, declined);
    expect(yaml.messages).toMatchObject({
      Receipt: { status: 'OK' },
      Notice: { status: '4xx' },
      Sorry: { status: '4xx' },
    });
    expect(text).toContain('REVIEW: 402 in the sample');
    expect(outcome(order(200, charge(200), insert), order(409, charge(403)))).toBe('conforms');
    for (const bug of [order(201, charge(402), insert), order(402, charge(201)), order(201, charge(402))])
      expect(outcome(bug)).toBe('violates');
  });

  test('of a branch that the sample lacks stay open, and so do errors', () => {
    const { text, yaml, outcome } = bind(BRANCHES, paid, paid, paid);
    expect([yaml.errors, outcome(declined)]).toEqual([undefined, 'conforms']);
    expect(text).toContain('# errors: violate');
  });

  test('are exact if the branches share a class, also for replies with one label', () => {
    const source =
      'alt new\nShop->>Postgres: Save the order\nShop->>User: Done\nelse known\nShop->>Billing: Charge\nShop->>User: Done\nend';
    const { yaml, outcome } = bind(source, order(201, insert), order(200, charge(200)));
    expect(yaml.messages.Done).toEqual([201, 200].map((status) => ({ reply: true, status })));
    expect(outcome(order(200, insert))).toBe('violates');
  });

  test('of the reply above an alt decide its branch', () => {
    const source = `Shop->>Billing: Charge the card
      Billing-->>Shop: Result
      alt funds suffice
        Shop->>Postgres: Save the order
        Shop-->>User: 201
      else funds are short
        Shop-->>User: 402
      end`;
    const { yaml, outcome } = bind(source, paid, declined);
    expect([yaml.errors, outcome(paid, declined, order(402, charge(503)))]).toEqual(['violate', 'conforms']);
    for (const bug of [order(201, charge(402), insert), order(402, charge(201))]) expect(outcome(bug)).toBe('violates');
  });
});

describe('rules', () => {
  const FLAT = 'Shop->>Billing: Charge the card\nShop->>Postgres: Save the order\nShop-->>User: Done';

  test('errors are violations, unless the sample has one', () => {
    const swallowed = order(201, charge(500), insert);
    expect(bind(FLAT, paid).outcome(swallowed)).toBe('violates');
    expect(bind(FLAT, paid, swallowed).yaml).not.toHaveProperty('errors');
  });

  test('a retry in the sample allows retries, but no second success', () => {
    const { yaml, outcome } = bind(FLAT, paid, order(201, charge(503), charge(201), insert));
    expect([yaml.retry, outcome(order(201, charge(503), charge(503), charge(201), insert))]).toEqual([3, 'conforms']);
    expect(outcome(order(201, charge(201), charge(201), insert))).toBe('violates');
    expect(bind(FLAT, paid, order(201, charge(201), charge(201), insert)).yaml).not.toHaveProperty('retry');
  });

  test('a read that is repeated only after a failure is a retry', () => {
    const look = (status: number) => http(`billing GET /credit ${status}`);
    const source = 'Shop->>Billing: Get the credit\nBilling-->>Shop: Amount';
    const { yaml } = bind(source, order(201, look(200)), order(201, look(503), look(200)));
    expect([yaml.retry, yaml.messages]).toEqual([3, { 'Get the credit': 'GET /credit' }]);
  });

  test.each([
    ['each item', [1, 2, 3], { 'each item': '1+' }],
    ['each item', [1, 2, 0, 3], undefined],
    ['each item', [2, 2], undefined],
    ['while items remain', [1, 2, 3], undefined],
  ])('the loop "%s" with %j iterations gets %j', (label, counts, loops) => {
    const sample = counts.map((count) => order(201, ...Array.from({ length: count }, () => insert)));
    const { yaml, outcome } = bind(`loop ${label}\nShop->>Postgres: Save the order\nend\nShop-->>User: 201`, ...sample);
    expect([yaml.loops, outcome(order(201))]).toEqual([loops, loops === undefined ? 'conforms' : 'violates']);
  });
});
