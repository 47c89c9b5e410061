import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { check } from '../../../checking/driver/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulatedSpans } from '../../../testing/index.ts';
import { firstBinding } from '../index.ts';
import { outcomeWithKinds } from '../../../testing/transcripts/verdict-remarks.ts';

const { http, redis, sql, traceOf } = simulatedSpans;
type Action = ReturnType<typeof sql>;

const diagramOf = (source: string) =>
  readDocument(`sequenceDiagram\nUser->>Shop: POST /orders\n${source}\n`, 'flow.mmd').value[0]!;

function outcomeWith(source: string, binding: string) {
  const contract = compileContract(diagramOf(source), readBinding(binding, 'flow.bindings.yaml').value).value;
  return (...runs: Action[]) => outcomeWithKinds(check(contract, traceOf(runs)));
}

function bind(source: string, ...sample: Action[]) {
  const binding = firstBinding(diagramOf(source), traceOf(sample));
  return { ...binding, yaml: parse(binding.text), outcome: outcomeWith(source, binding.text) };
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

  test('that distinguish branches are required, as broadly as possible', () => {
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

  test('of a branch that the sample lacks stay unrestricted, and so do errors', () => {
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
    ['each item', [1, 2, 3], { 'each item': '1+' }, 'violates'],
    ['each item', [1, 2, 0, 3], undefined, 'inconclusive: empty-loop'],
    ['each item', [2, 2], undefined, 'inconclusive: empty-loop'],
    ['while items remain', [1, 2, 3], undefined, 'conforms'],
  ])('the loop "%s" with %j iterations gets %j', (label, counts, loops, withoutIteration) => {
    const sample = counts.map((count) => order(201, ...Array.from({ length: count }, () => insert)));
    const { yaml, outcome } = bind(`loop ${label}\nShop->>Postgres: Save the order\nend\nShop-->>User: 201`, ...sample);
    expect([yaml.loops, outcome(order(201))]).toEqual([loops, withoutIteration]);
  });
});

describe('IDs', () => {
  const SOURCE =
    'Shop->>Billing: Look up the customer\nShop->>Redis: Remember the visit\nShop->>Billing: Charge the account\nShop-->>User: 201';
  const visit = (customer: string, cached: string, account: string) =>
    order(
      201,
      http(`billing GET /customers/${customer}`),
      redis(`SET customer:${cached}`),
      http(`billing POST /accounts/${account}/charges 201`),
    );
  const sampleOf = (...ids: string[]) => ids.map((id) => visit(id, id, id));

  test('that recur across arrows get a placeholder, so that a wrong one is a violation', () => {
    const { yaml, text, outcome } = bind(SOURCE, ...sampleOf('cus_81f', 'cus_92a', 'cus_07b'));
    expect(Object.values(yaml.messages as object)).toEqual([
      'GET /customers/{customerId}',
      'SET customer:{customerId}',
      'POST /accounts/{customerId}/charges',
    ]);
    expect(text).toContain('3 events; REVIEW: guessed; REVIEW: the same {customerId} as on other arrows');
    expect(outcome(...sampleOf('cus_555', 'cus_556'))).toBe('conforms');
    for (const bug of [visit('cus_1', 'cus_2', 'cus_1'), visit('cus_1', 'cus_1', 'cus_2')])
      expect(outcome(bug)).toBe('violates');
  });

  test.each([
    ['1', '2', '3'],
    ['1001', '1002', '1003'],
  ])('from counters that advance together (%s) are linked only by their names', (...ids) => {
    const { outcome } = bind(SOURCE, ...sampleOf(...ids));
    expect([outcome(visit('4', '4', '5')), outcome(visit('4', '5', '4'))]).toEqual(['conforms', 'violates']);
  });

  test.each([
    ['never vary', sampleOf('cus_81f', 'cus_81f', 'cus_81f')],
    ['differ in one request', [...sampleOf('cus_81f', 'cus_92a'), visit('cus_1', 'cus_2', 'cus_3')]],
  ])('that %s stay wildcards', (_, sample) => {
    expect(bind(SOURCE, ...sample).outcome(visit('cus_4', 'cus_5', 'cus_6'))).toBe('conforms');
  });

  test('take the name of a placeholder in the diagram', () => {
    const source = SOURCE.replace('Look up the customer', 'GET /customers/{buyer}');
    const { yaml, outcome } = bind(source, ...sampleOf('cus_81f', 'cus_92a'));
    expect(yaml.messages['Remember the visit']).toBe('SET customer:{buyer}');
    expect(outcome(visit('cus_1', 'cus_2', 'cus_2'))).toBe('violates');
  });

  test('in a loop have one value per iteration', () => {
    const item = (read: string, written = read) => [
      http(`stock GET /items/${read}`),
      http(`stock PUT /items/${written}/hold`),
    ];
    const source = 'loop each item\nShop->>Stock: Get the item\nShop->>Stock: Hold the item\nend\nShop-->>User: 201';
    const { outcome } = bind(source, order(201, ...item('1'), ...item('2')), order(201, ...item('3')));
    expect(outcome(order(201, ...item('7'), ...item('5'), ...item('6')))).toBe('conforms');
    expect(outcome(order(201, ...item('7'), ...item('5', '7')))).toBe('violates');
  });
});

test('a JOIN is kept if every statement of the sample has it', () => {
  const load = (...tables: string[]) => order(201, sql(`SELECT * FROM ${['carts', ...tables].join(' JOIN ')}`));
  const { yaml, outcome } = bind(
    'Shop->>Postgres: Load the cart\nShop-->>User: 201',
    load('items', 'coupons'),
    load('items'),
  );
  expect(yaml.messages).toEqual({ 'Load the cart': 'SELECT carts JOIN items' });
  expect([outcome(load('gifts', 'items')), outcome(load('coupons'))]).toEqual(['conforms', 'violates']);
});

describe('undrawn writes', () => {
  const FLAT = 'Shop->>Billing: Charge the card\nShop->>Postgres: Save the order\nShop-->>User: 201';
  const deleting = order(201, charge(201), insert, sql('DELETE FROM carts'));

  test('are forbidden, unless the sample has one', () => {
    const { outcome } = bind(FLAT, paid);
    expect([outcome(deleting), outcome(order(201, charge(201), insert, sql('SELECT * FROM carts')))]).toEqual([
      'violates',
      'conforms',
    ]);
    expect(bind(FLAT, paid, deleting).text).not.toContain('closed');
  });

  test('are not forbidden while an arrow is not mapped', () => {
    const { text, outcome } = bind(
      FLAT.replace('Shop-->>', 'opt last item\nShop->>Postgres: Empty the cart\nend\n$&'),
      paid,
    );
    expect([text.includes('# closed: writes'), outcome(deleting)]).toEqual([
      true,
      'inconclusive: unmatched-route, undrawn-write',
    ]);
  });
});

describe('two arrows in the wrong order', () => {
  const SOURCE =
    'Shop->>Postgres: INSERT orders\nShop->>Billing: POST /charges\nBilling-->>Shop: 201\nShop-->>User: 201';
  const drawn = order(201, insert, charge(201));

  test('get a proposal for `unordered` if the sample has both orders, and still violate', () => {
    const { text, outcome } = bind(SOURCE, drawn, paid, drawn);
    expect(text).toContain('uncomment:\n# unordered:\n#   - [line 3, line 4, line 5]\n');
    expect(outcome(paid)).toBe('violates');
    const accepted = outcomeWith(SOURCE, text.replace(/^# (?=unordered| {2}-)/gmu, ''));
    expect([accepted(paid, drawn), accepted(order(201, charge(201)))]).toEqual(['conforms', 'violates']);
  });

  test('get none if the sample has only that order', () => {
    expect(bind(SOURCE, paid, paid).text).not.toContain('unordered');
  });
});

test('an event that matches two arrows is counted once, as in `check`', () => {
  const source =
    'alt new\nShop->>Postgres: INSERT orders\nShop->>Billing: Charge\nelse known\nShop->>Billing: Charge\nend';
  const { text, matched, unseen } = bind(source, ...Array.from({ length: 3 }, () => order(201, insert, charge(201))));
  expect([matched, unseen]).toEqual([3, [7]]);
  expect(text).toContain('POST /charges # line 5, 7: 3 events');
});
