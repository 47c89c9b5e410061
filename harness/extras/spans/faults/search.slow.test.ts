import { describe, expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readBinding, type Contract } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { isDeepRun } from '../../../testing/jest/case-count.ts';
import { NO_REPLY, simulateRun, type Handler, type Service, type Suite } from '../testing/faulty-system.ts';
import { coverageOf, readBaseline, readSavedPlans, savedFormOf, searchFaults } from './index.ts';
import type { FaultResult, SearchOptions } from './index.ts';

/** The arrows go between `User->>Shop: POST /buy` and the shop's reply, unless they have a reply to the user. */
function contractOf(arrows: string, binding = '', entry = 'User->>Shop: POST /buy'): Contract {
  const reply = entry === '' || arrows.includes('>>User') ? '' : 'Shop-->>User: 201';
  const text = ['sequenceDiagram', 'actor User', entry, ...arrows.split('; '), reply].join('\n');
  const [diagram] = readDocument(text, 'buy.mmd').value;
  const bindings = readBinding(binding, 'buy.bindings.yaml');
  const { value, diagnostics } = compileContract(diagram!, binding === '' ? [] : bindings.value);
  expect(
    [...(binding === '' ? [] : bindings.diagnostics), ...diagnostics].filter(({ severity }) => severity === 'error'),
  ).toEqual([]);
  return value;
}

function search(
  contracts: readonly Contract[],
  suite: Suite,
  options: Partial<SearchOptions> = {},
): Promise<FaultResult> {
  const baselines = readBaseline(contracts, simulateRun(suite, []));
  expect(baselines.flatMap(({ verdict }) => verdict.instances.filter(({ outcome }) => outcome !== 'conforms'))).toEqual(
    [],
  );
  return searchFaults({ baselines, seed: 1, play: (plans) => Promise.resolve(simulateRun(suite, plans)), ...options });
}

const times = (count: number, handler: Handler): Suite => ({
  requests: Array.from({ length: count }, () => ['shop POST /buy', handler]),
});

/** One letter for each fault of each call: held, warning, violated, inconclusive or not reached. */
const gridOf = ({ tables }: FaultResult): string =>
  tables.flatMap(({ rows }) => rows.map(({ cells }) => cells.map(({ status }) => status[0]).join(''))).join(' ');

const RESERVE = 'stock PUT /holds/1';
const RELEASE = 'stock DELETE /holds/1';
const CHARGE = 'bank POST /charges';
const PRICE = 'stock GET /price';
const INSERT = 'sql INSERT INTO orders VALUES (1)';
const reserve = 'Shop->>Stock: PUT /holds/{id}; Stock-->>Shop: 200';
const charge = 'Shop->>Bank: POST /charges; Bank-->>Shop: 200';
const price = 'Shop->>Stock: GET /price; Stock-->>Shop: 200';
const insert = 'Shop->>DB: INSERT orders; DB-->>Shop: ok';
const booked = 'Shop->>Bank: POST /charges; Bank->>DB: INSERT orders; DB-->>Bank: ok; Bank-->>Shop: 200';
const released = `${reserve}; Shop->>Bank: POST /charges; alt paid; Bank-->>Shop: 200; Shop-->>User: 201; else down; Bank-->>Shop: 503; Shop->>Stock: DELETE /holds/{id}; Shop-->>User: 502; end`;
const queued =
  'Shop->>Bank: POST /charges; alt paid; Bank-->>Shop: 200; Shop-->>User: 201; else timeout; Shop->>DB: INSERT orders; Shop-->>User: 202; end';
const parallel = `par; ${reserve}; and; ${charge}; end`;
const mailed =
  'Shop-)Kafka: paid; Shop-->>User: 201; Kafka-)Mailer: paid; Mailer->>Stock: GET /price; Stock-->>Mailer: 200; Mailer->>DB: INSERT orders';

const reply = (isOk: boolean): number => (isOk ? 201 : 502);
const inOrder =
  (...calls: readonly string[]): Handler =>
  (s) =>
    reply(calls.every((call) => s.ok(call)));
const twice = (attempt: () => boolean): boolean => attempt() || attempt();
const book: Handler = (s) => (s.ok(INSERT) ? 200 : 500);
/** Runs the steps and replies with 201, whatever they return. */
const ignoring =
  (steps: (s: Service) => unknown): Handler =>
  (s) => (steps(s), 201);

const unawaitedInsert = ignoring((s) => {
  s.start(INSERT);
  s.sleep(300);
});

type Case = readonly [name: string, arrows: string, handler: Handler, grid: string, binding?: string];

// The letters of each call are for: delay, refuse, error reply, lost reply.
const CORRECT: readonly Case[] = [
  ['a clean 502 after a read', price, inOrder(PRICE), 'hhhh'],
  ['a clean 502, which leaves a write behind', `${reserve}; ${charge}`, inOrder(RESERVE, CHARGE), 'hhhw hwww'],
  ['a retry with an idempotency key', charge, (s) => reply(twice(() => s.ok(CHARGE, { key: 'k' }))), 'hhhh'],
  [
    'a call that is repeated as clean-up before the failure is reported',
    reserve,
    (s) => (s.ok(RESERVE) ? 201 : (s.ok(RESERVE), 503)),
    'hwww',
  ],
  [
    'a call that is repeated among other clean-up',
    reserve,
    (s) => (s.ok(RESERVE) ? 201 : (s.ok(RESERVE), s.call('bank POST /refunds'), s.call('log POST /errors'), 503)),
    'hwww',
  ],
  [
    'a compensation that is not drawn',
    `${reserve}; ${price}`,
    (s) => (s.ok(RESERVE) && s.ok(PRICE) ? 201 : (s.call(RELEASE), 502)),
    'hhhh hhhh',
  ],
  [
    'a compensation that is not drawn, and leaves the row of another service',
    `${booked}; ${price}`,
    (s) => (s.ok(CHARGE, { serve: book }) && s.ok(PRICE) ? 201 : (s.call('sql DELETE FROM carts'), 502)),
    'hhhw hhhw hwww',
  ],
  ['a retry of a PUT', reserve, (s) => reply(twice(() => s.ok(RESERVE))), 'hhhh'],
  ['a retry of an upsert', insert, (s) => reply(twice(() => s.ok(`${INSERT} ON CONFLICT DO NOTHING`))), 'hhhh'],
  [
    'a retry that the binding calls idempotent',
    charge,
    (s) => reply(twice(() => s.ok(CHARGE))),
    'hhhh',
    'messages: { POST /charges: { idempotent: true } }',
  ],
  [
    'a retry of both a read and a write',
    `${price}; ${reserve}`,
    (s) => reply(twice(() => s.ok(PRICE) && s.ok(RESERVE))),
    'hhhh hhhh',
  ],
  [
    'a retry that the callee recognizes',
    booked,
    (s) => {
      let isBooked = false;
      const serve: Handler = (bank) => ((isBooked ||= bank.ok(`${INSERT} ON CONFLICT DO NOTHING`)) ? 200 : 500);
      return reply(twice(() => s.ok(CHARGE, { serve })));
    },
    'hhhh hhhh',
  ],
  ['callers that pass the failure up', booked, (s) => reply(s.ok(CHARGE, { serve: book })), 'hhhw hhhw'],
  ['a client timeout', price, (s) => (s.ok(PRICE, { timeoutMs: 100 }) ? 201 : 504), 'hhhh'],
  ['a timeout further up', booked, (s) => reply(s.ok(CHARGE, { serve: book, timeoutMs: 150 })), 'whhw whhw'],
  [
    'calls in a par that were already sent',
    parallel,
    (s) => reply([s.start(RESERVE), s.start(CHARGE)].map((wait) => wait()).every((status) => status < 400)),
    'hwww hwww',
  ],
  [
    'a drawn compensation',
    released,
    (s) => (!s.ok(RESERVE) ? 502 : s.ok(CHARGE) ? 201 : (s.call(RELEASE), 502)),
    'hhhw hhhh hwww',
  ],
  ['a drawn fallback', queued, (s) => (s.ok(CHARGE) ? 201 : s.ok(INSERT) ? 202 : 500), 'hhhh hhhw'],
  [
    'a lock that is released in any case',
    `${price}; Shop->>Stock: DELETE /holds/{id}; Stock-->>Shop: 200`,
    (s) => reply([s.ok(PRICE), s.ok(RELEASE)].every(Boolean)),
    'hhhh hhhh',
  ],
  [
    'a cache that fails',
    `Shop->>Redis: GET price; Redis-->>Shop: miss; ${price}; Shop->>Redis: SET price`,
    (s) => (s.call('redis GET price'), s.ok(PRICE) ? (s.call('redis SET price'), 201) : 502),
    'hhhh hhhh hhhh',
  ],
  [
    'a call that may fail',
    price,
    ignoring((s) => s.call(PRICE, { timeoutMs: 100 })),
    'hhhh',
    'messages: { GET /price: { mayFail: the list price is used } }',
  ],
  ['an async arrow', 'Shop-)Bank: POST /charges', ignoring((s) => s.start(CHARGE)), 'hhhh'],
  [
    'a consumer that fails after the reply',
    mailed,
    ignoring((s) => s.call('publish paid mailer', { serve: (m) => (m.ok(PRICE) && m.ok(INSERT) ? 200 : 500) })),
    'hhhh nnnn hhhh hhhh',
  ],
  ['a loop', `loop each item; ${charge}; end`, inOrder(CHARGE, CHARGE, CHARGE), 'hhhw'],
  [
    'a poll that tries again',
    `loop until ready; ${price}; end`,
    (s) => (s.call(PRICE), s.call(PRICE), reply(s.ok(PRICE))),
    'hhhh',
  ],
];

const FAULTY: readonly Case[] = [
  [
    'a missing await',
    `${reserve}; ${charge}`,
    (s) => {
      s.start(RESERVE);
      s.sleep(300);
      return reply(s.ok(CHARGE));
    },
    'vvvv hwww',
  ],
  ['a missing await before the reply', insert, unawaitedInsert, 'vvvv'],
  ['a missing await without a reply arrow', 'Shop->>DB: INSERT orders', unawaitedInsert, 'wvvv'],
  [
    'an await that comes too late',
    `${reserve}; ${charge}`,
    (s) => {
      const wait = s.start(RESERVE);
      s.sleep(300);
      return reply([s.ok(CHARGE), wait() < 400].every(Boolean));
    },
    'vvvv hwww',
  ],
  ['an ignored error', charge, ignoring((s) => s.call(CHARGE)), 'hvvv'],
  ['an ignored status', price, (s) => reply(s.call(PRICE) !== NO_REPLY), 'hhvh'],
  ['an ignored timeout', price, ignoring((s) => s.call(PRICE, { timeoutMs: 100 })), 'vvvv'],
  [
    'an error that a callee hides',
    booked,
    (s) => reply(s.ok(CHARGE, { serve: (bank) => (bank.call(INSERT), 200) })),
    'hhhw hvvv',
  ],
  ['an error that an outer caller ignores', booked, ignoring((s) => s.call(CHARGE, { serve: book })), 'hvvv hvvv'],
  ['a retry that charges twice', charge, (s) => reply(twice(() => s.ok(CHARGE))), 'hhhv'],
  [
    'a retry of a transaction whose COMMIT got no reply',
    insert,
    (s) => reply(twice(() => s.ok('sql BEGIN') && s.ok(INSERT) && s.ok('sql COMMIT'))),
    'hhhv',
  ],
  ['a retry with a new key', charge, (s) => reply(twice(() => s.ok(CHARGE, { key: String(s.nowMs) }))), 'hhhv'],
  [
    'a key that the callee ignores',
    booked,
    (s) => reply(twice(() => s.ok(CHARGE, { key: 'k', serve: book }))),
    'hhhv hhhv',
  ],
  [
    'a retry of a relative update',
    'Shop->>DB: UPDATE stock',
    (s) => reply(twice(() => s.ok('sql UPDATE stock SET n = n - 1'))),
    'hhhv',
  ],
  [
    'a retry that repeats an earlier write',
    `${charge}; ${price}`,
    (s) => reply(twice(() => s.ok(CHARGE) && s.ok(PRICE))),
    'hhhv hvvv',
  ],
  [
    'a step that is skipped after a retry',
    `${price}; ${charge}`,
    (s) => reply(s.ok(PRICE) ? s.ok(CHARGE) : s.ok(PRICE)),
    'hvvv hhhw',
  ],
  [
    'an ignored error in a par',
    parallel,
    (s) => reply([s.start(RESERVE), s.start(CHARGE)].map((wait) => wait())[1] === 200),
    'hvvv hwww',
  ],
  ['a drawn compensation that is left out', released, inOrder(RESERVE, CHARGE), 'hhhw hwvw nnnn'],
  ['a drawn fallback that is left out', queued, (s) => (s.ok(CHARGE) ? 201 : 202), 'hvvv nnnn'],
  [
    'an ignored error in a branch that no test covers',
    queued,
    (s) => (s.ok(CHARGE) ? 201 : (s.call(INSERT), 202)),
    'hhhh hvvv',
  ],
  [
    'a failure that is taken for a 404',
    'Shop->>Stock: GET /price; alt known; Stock-->>Shop: 200; else new; Stock-->>Shop: 404; Shop->>DB: INSERT orders; end',
    (s) => reply(s.ok(PRICE) || s.ok(INSERT)),
    'hvvv hhhh',
  ],
  ['an ignored write to Redis', 'Shop->>Redis: DECRBY stock', ignoring((s) => s.call('redis DECRBY stock')), 'hvvv'],
  [
    'a consumer that ignores an error',
    mailed,
    ignoring((s) => s.call('publish paid mailer', { serve: (m) => (m.call(PRICE), m.call(INSERT), 200) })),
    'hhhh nnnn hvvv hhhh',
  ],
  [
    'an ignored error in a loop',
    `loop each item; ${charge}; end`,
    ignoring((s) => [s.call(CHARGE), s.call(CHARGE)]),
    'hvvv',
  ],
  ['an error that is ignored after the last retry', price, ignoring((s) => twice(() => s.ok(PRICE))), 'hvvh'],
];

describe.each([
  ['conforms', CORRECT],
  ['violates', FAULTY],
])('%s:', (outcome, cases) => {
  test.each(cases.map(([name, arrows, handler, grid, binding]) => ({ name, arrows, handler, grid, binding })))(
    '$name',
    async ({ arrows, handler, grid, binding }) => {
      const result = await search([contractOf(arrows, binding)], times(4, handler));
      expect(result.findings.map(({ message }) => message).slice(0, outcome === 'conforms' ? 9 : 0)).toEqual([]);
      expect([gridOf(result), result.outcome]).toEqual([grid, outcome]);
      expect(result.findings.every(({ isConfirmed }) => isConfirmed)).toBe(true);
    },
  );
});

test('a consumer keeps its own arrows when the broker is not drawn', async () => {
  const contract = contractOf('Shop-)Mailer: paid; Shop-->>User: 201; Mailer->>DB: INSERT orders');
  const result = await search(
    [contract],
    times(
      4,
      ignoring((s) => s.call('publish paid mailer', { serve: book })),
    ),
  );
  expect([gridOf(result), result.outcome]).toEqual(['hhhh hhhh', 'conforms']);
});

test('entryStatus does not hide a request that went on and then failed', async () => {
  const contract = contractOf(`${price}; ${charge}`, 'entryStatus: 2xx');
  const result = await search(
    [contract],
    times(4, (s) => reply([s.ok(PRICE), s.ok(CHARGE)].every(Boolean))),
  );
  expect(gridOf(result)).toBe('hvvv hhhw');
});

test('a delayed request that fails because of an earlier fault is tried again', async () => {
  let isCreated = false;
  const create: Handler = (s) => reply((isCreated = s.ok(RESERVE)));
  const read: Handler = (s) => (!s.ok(PRICE) ? 502 : isCreated ? 201 : 404);
  const contracts = [contractOf(reserve), contractOf(price, '', 'User->>Shop: GET /order')];
  for (const seed of [1, 2, 3]) {
    const result = await search(
      contracts,
      {
        requests: [
          ['shop POST /buy', create],
          ['shop GET /order', read],
        ],
      },
      { seed },
    );
    expect([gridOf(result), result.outcome]).toEqual(['hhhw hhhh', 'conforms']);
  }
});

test('a test script that throws is not a crash', async () => {
  const suite = times(4, inOrder(PRICE));
  const play: SearchOptions['play'] = (plans) => {
    const { trace, injection } = simulateRun(suite, plans);
    const crashes = [{ service: 'tests.mjs', message: 'TypeError: fetch failed', atMs: Infinity }];
    return Promise.resolve({ trace, injection: { ...injection, crashes } });
  };
  const result = await search([contractOf(price)], suite, { play });
  expect([gridOf(result), result.runs.single, result.warnings]).toEqual(['hhhh', 1, []]);
});

test.each([
  ['its last answer', (s: Service) => (s.call(PRICE), s.call(PRICE), reply(s.ok(PRICE))), 'conforms'],
  ['no answer', (s: Service) => (s.call(PRICE), s.call(PRICE), s.call(PRICE), 201), 'violates'],
])('a poll that fails twice in a row and depends on %s', async (_name, handler, outcome) => {
  const contract = contractOf(`loop until ready; ${price}; end`);
  // With seed 6, neither failed call reaches the server, so only the third names its receiver.
  for (const seed of [5, 6]) expect((await search([contract], times(4, handler), { seed })).outcome).toBe(outcome);
});

test.each(Array.from({ length: isDeepRun ? 10 : 1 }, (_, index) => index + 2))(
  'seed %i gives the same outcomes',
  async (seed) => {
    const cases = [...CORRECT, ...FAULTY].filter((_, index) => isDeepRun || index % 10 === 0);
    for (const one of cases) {
      const [name, arrows, handler, , binding] = one;
      const { outcome } = await search([contractOf(arrows, binding)], times(4, handler), { seed });
      expect([name, outcome]).toEqual([name, CORRECT.includes(one) ? 'conforms' : 'violates']);
    }
  },
);

const TEN_ARROWS = `${reserve}; ${charge}; ${insert}; ${price}`;
const fourCalls = inOrder(RESERVE, CHARGE, INSERT, PRICE);

test.each([
  [4, false, 4],
  [2, false, 8],
  [1, false, 16],
  [4, true, 12],
])('all 16 single faults get a result with %i requests (tests abort: %s), in %i runs', async (count, aborts, runs) => {
  const result = await search([contractOf(TEN_ARROWS)], { ...times(count, fourCalls), aborts });
  expect([gridOf(result), result.runs.single]).toEqual(['hhhw hwww hwww hwww', runs]);
});

test('a finding shrinks to its own fault, is drawn with it, and recurs from its saved form', async () => {
  const [contracts, suite] = [
    [contractOf(`${price}; ${charge}`)],
    times(4, (s) => reply(s.ok(PRICE) && twice(() => s.ok(CHARGE)))),
  ];
  const [finding, other] = (await search(contracts, suite)).findings;
  expect([finding?.kind, finding?.faults.map(({ kind, arrow }) => [kind, arrow?.text]), other]).toEqual([
    'repeated-write',
    [['lose-reply', 'POST /charges']],
    undefined,
  ]);
  expect(finding?.steps.flatMap(({ fault, problem }) => fault ?? problem ?? [])).toEqual([
    'reply lost',
    'second write',
  ]);
  const plans = readSavedPlans(JSON.parse(JSON.stringify(savedFormOf(finding!))));
  const replayed = await search(contracts, suite, { saved: [plans as []], mayRun: () => false, shrinkRunsMax: 0 });
  expect(replayed.findings.map(({ message }) => message)).toEqual([finding?.message]);
});

test('a bug that needs two faults keeps both, and no other', async () => {
  // It reports success if two attempts fail in different ways.
  const handler: Handler = (s) => {
    const first = s.call(PRICE);
    const second = first < 400 ? first : s.call(PRICE);
    return reply(second < 400 || second !== first);
  };
  const suite = times(1, handler);
  const { observed } = readBaseline([contractOf(price)], simulateRun(suite, []))[0]!.sites[0]!;
  const faults = (['refuse', 'unavailable', 'refuse'] as const).map((kind, index) => ({
    kind,
    call: { ...observed.call, occurrence: index + 1 },
  }));
  const { findings } = await search([contractOf(price)], suite, { saved: [[{ request: observed.request, faults }]] });
  expect(findings.map(({ plans }) => plans.flatMap(({ faults }) => faults.map(({ call }) => call.occurrence)))).toEqual(
    [[1, 2]],
  );
});

test('a crash is neither a finding nor a pass, and the faults that it prevented get another run', async () => {
  const result = await search(
    [contractOf(`${price}; ${charge}`)],
    times(4, (s) => (s.ok(PRICE) ? reply(s.ok(CHARGE)) : s.crash())),
  );
  expect([gridOf(result), result.outcome, result.warnings]).toEqual([
    'hiii hhhw',
    'inconclusive',
    ['shop crashed: unhandled rejection'],
  ]);
});

test('a crash from the injected error is one finding', async () => {
  const suite = times(4, (s) => (s.ok(PRICE) ? 201 : s.crash()));
  const play: SearchOptions['play'] = (plans) => {
    const { trace, injection } = simulateRun(suite, plans);
    const crashes = injection.crashes.map((crash) => ({ ...crash, message: 'read ECONNRESET (injected by asdrawn)' }));
    return Promise.resolve({ trace, injection: { ...injection, crashes } });
  };
  const result = await search([contractOf(price)], suite, { play });
  expect([gridOf(result), result.findings]).toMatchObject(['hvvv', [{ kind: 'crashed', isConfirmed: true }]]);
});

test.each([
  [60_000, 'hung'],
  [500, 'continued'],
])('a success %i ms after a failure is a finding of the kind %s', async (silenceMs, kind) => {
  const handler: Handler = (s) => (s.ok(PRICE) || s.sleep(silenceMs), 201);
  expect((await search([contractOf(price)], times(4, handler))).findings).toMatchObject([{ kind }]);
});

test.each([
  ['carries on', 'violates', 201],
  ['reports a timeout', 'conforms', 504],
])('a caller that stops waiting after 800 ms and %s %s', async (_name, outcome, status) => {
  const handler: Handler = (s) => {
    const limitMs = s.nowMs + 800;
    const isOk = s.ok(PRICE);
    if (s.nowMs <= limitMs) return reply(isOk);
    s.nowMs = limitMs;
    return status;
  };
  const result = await search([contractOf(price)], times(4, handler), { mayRun: (runs) => runs < 2 });
  expect(result.outcome).toBe(outcome);
});

test.each([
  [undefined, 'warning'],
  ['k', 'held'],
])("with the key %s, a retry that repeats the callee's conditional insert is %s", async (key, status) => {
  const serve: Handler = (s) => (s.ok(`${INSERT} ON CONFLICT DO NOTHING`) ? 200 : 500);
  const handler: Handler = (s) => reply(twice(() => s.ok(CHARGE, { serve, ...(key && { key }) })));
  const { tables } = await search([contractOf(booked)], times(4, handler));
  expect(tables[0]?.rows[0]?.cells[3]).toMatchObject({ fault: 'lose-reply', status });
});

test.each([
  [true, 'held'],
  [false, 'warning'],
])('if a second UPDATE follows a failure (%s), the first one is %s', async (restores, status) => {
  const UPDATE = 'sql UPDATE bikes SET rental = 1';
  const handler: Handler = (s) => (s.ok(UPDATE) && s.ok(PRICE) ? 201 : (restores && s.call(UPDATE), 502));
  const { tables } = await search([contractOf(`Shop->>DB: UPDATE bikes; DB-->>Shop: ok; ${price}`)], times(4, handler));
  expect(tables[0]?.rows[1]?.cells[1]).toMatchObject({ fault: 'refuse', status });
});

describe('after a failure that skips a call', () => {
  const contracts = [contractOf(`${price}; ${insert}; Shop->>Stock: DELETE /holds/{id}; Stock-->>Shop: 200`)];
  const request = { entry: 'shop POST /buy', ordinal: 1 };
  const call = (label: string) => ({ service: 'shop', protocol: 'http', label, occurrence: 1 }) as const;
  const faults = [
    { kind: 'refuse', call: call('GET /price') },
    { kind: 'delay', delayMs: 500, call: call('DELETE /holds/*') },
  ] as const;

  test.each([
    ['is reported', 'conforms', 502],
    ['is ignored', 'violates', 201],
  ])('a delayed clean-up overtakes nothing, so a failure that %s %s', async (_name, outcome, status) => {
    const handler: Handler = (s) => {
      const isOk = s.ok(PRICE) && s.ok(INSERT);
      return s.ok(RELEASE) && isOk ? 201 : status;
    };
    const result = await search(contracts, times(1, handler), { saved: [[{ request, faults }]], mayRun: () => false });
    expect(result.outcome).toBe(outcome);
  });
});

test.each([
  ['before it ended', 'conforms', 100],
  ['after it ended', 'violates', 50_000],
])('a delayed request that fails, when another one had a failure %s, %s', async (_name, outcome, laterMs) => {
  const call = { service: 'shop', protocol: 'http', label: 'GET /price', occurrence: 1 } as const;
  const faults = [
    { kind: 'delay', delayMs: 500, call },
    { kind: 'refuse', call },
  ] as const;
  const plans = faults.map((fault, at) => ({ request: { entry: 'shop POST /buy', ordinal: at + 1 }, faults: [fault] }));
  // A test that fails stops the services, so a slow request that is still running loses its database.
  const suite = times(2, (s) => {
    const startMs = s.nowMs;
    return s.ok(PRICE) && s.nowMs - startMs < 400 ? reply(s.ok(INSERT)) : 500;
  });
  const play: SearchOptions['play'] = (planned) => {
    const { trace, injection } = simulateRun(suite, planned);
    const atMs = (injection.calls[0]?.atMs ?? 0) + laterMs;
    const results = injection.plans.map((own, at) =>
      own.map((one) => (at === 1 && one.status === 'injected' ? { ...one, at: { ...one.at, atMs } } : one)),
    );
    return Promise.resolve({ trace, injection: { ...injection, plans: results } });
  };
  const options = { play, saved: [plans], mayRun: () => false, shrinkRunsMax: 0 };
  expect((await search([contractOf(`${price}; ${insert}`)], suite, options)).outcome).toBe(outcome);
});

test('the replay of a fault that is now retried has held', async () => {
  const call = { service: 'shop', protocol: 'http', label: 'GET /price', occurrence: 1 } as const;
  const saved = [[{ request: { entry: 'shop POST /buy', ordinal: 1 }, faults: [{ kind: 'refuse', call } as const] }]];
  const suite = times(1, (s) => reply(twice(() => s.ok(PRICE))));
  expect(gridOf(await search([contractOf(price)], suite, { saved, mayRun: () => false }))).toBe('nhnn');
});

test('a request that fails because of an earlier fault is a warning', async () => {
  let isOpen = false;
  const breaker: Handler = (s) => ((isOpen ||= !s.ok(PRICE)) ? 503 : 201);
  const first: Handler = (s) => ((isOpen = false), breaker(s));
  const result = await search([contractOf(price)], {
    requests: [['shop POST /buy', first], ...times(2, breaker).requests],
  });
  expect([gridOf(result), result.outcome]).toEqual(['hhhh', 'conforms']);
  expect(result.warnings[0]).toContain('after a fault in another request');
});

test('one fault counts for every diagram that draws the call, and a diagram without requests is listed', async () => {
  const contracts = [
    contractOf(charge),
    contractOf('Shop->>Bank: Pay; Bank-->>Shop: Result; Shop-->>User: Outcome', 'messages: { Pay: POST /charges }'),
    contractOf(price, '', 'User->>Shop: GET /other'),
  ];
  const result = await search(
    contracts,
    times(
      4,
      ignoring((s) => s.call(CHARGE)),
    ),
  );
  expect([gridOf(result), result.runs.single]).toEqual(['hvvv hvvv nnnn', 1]);
});

test.each([
  ['conforms', inOrder(CHARGE)],
  ['violates', ignoring((s) => s.call(CHARGE))],
])('a flow of two requests %s, although a failure ends it early', async (outcome, pay) => {
  const flow = contractOf(`${reserve}; Shop-->>User: 201; User->>Shop: POST /pay/{id}; ${charge}; Shop-->>User: 201`);
  const result = await search([flow], {
    requests: [
      ['shop POST /buy', inOrder(RESERVE)],
      ['shop POST /pay/1', pay],
    ],
    aborts: true,
  });
  expect([gridOf(result), result.outcome]).toEqual([outcome === 'conforms' ? 'hhhw hhhw' : 'hhhw hvvv', outcome]);
});

test.each([
  ['hhhh hhhh', (s: Service) => s.ok(RESERVE) && s.ok(CHARGE)],
  ['hvvv hhhh', (s: Service) => [s.ok(RESERVE), s.ok(CHARGE)]],
])('a client whose requests are separate traces gets %s', async (grid, steps) => {
  const contract = contractOf(`${reserve}; ${charge}`, '', '');
  const result = await search([contract], { ...times(1, ignoring(steps)), isClient: true });
  expect(gridOf(result)).toBe(grid);
});

test('a search that injects nothing does not pass', async () => {
  const run = simulateRun(times(1, inOrder(CHARGE)), []);
  const baselines = readBaseline([contractOf(charge)], { ...run, injection: { ...run.injection, calls: [] } });
  const result = await searchFaults({ baselines, seed: 1, play: () => Promise.reject(new Error('no run is needed')) });
  expect([result.outcome, result.tables[0]?.rows[0]?.cells[0]?.reason]).toEqual([
    'vacuous',
    expect.stringContaining('--proxy'),
  ]);
});

test('a limit on the runs leaves faults not reached, and says so', async () => {
  const result = await search([contractOf(TEN_ARROWS)], times(2, fourCalls), { mayRun: (runs) => runs < 1 });
  expect([gridOf(result).replace(/[^n]/g, '').length, coverageOf(result.tables)]).toEqual([
    14,
    { tried: 2, possible: 16, reachable: 14, options: ['--runs 15'] },
  ]);
});

test.each([[{}], [{ format: 'asdrawn-faults', v: 2 }], [{ format: 'asdrawn-faults', v: 1, plans: [{ faults: [] }] }]])(
  '%j is not a saved finding',
  (json) => {
    expect(typeof readSavedPlans(json)).toBe('string');
  },
);

describe('if the run without faults is inconclusive', () => {
  const contracts = [contractOf('Shop->>Bank: POST /charges; Bank->>DB: INSERT orders; Shop->>DB: UPDATE carts')];
  const searchWith = (waitMs: number, options: Partial<SearchOptions> = {}) => {
    const suite = {
      ...times(4, (s) => {
        s.start(CHARGE, { serve: book });
        s.sleep(waitMs);
        return reply(s.ok('sql UPDATE carts SET n = 0'));
      }),
      omitsHost: true,
    };
    const baselines = readBaseline(contracts, simulateRun(suite, []));
    expect(baselines[0]?.verdict.outcome).toBe('inconclusive');
    const play: SearchOptions['play'] = (plans) => Promise.resolve(simulateRun(suite, plans));
    return searchFaults({ baselines, seed: 1, play, ...options });
  };

  test.each([0, 30])('a delay shows the missing await, with %i ms before the next call', async (waitMs) => {
    const { findings, tables } = await searchWith(waitMs);
    expect(tables[0]?.instances).toBe(4);
    expect(findings).toMatchObject([
      {
        message: 'Shop sent "UPDATE carts" (line 6) without waiting for "POST /charges" (line 4)',
        faults: [{ kind: 'delay', arrow: { line: 4 } }],
        isConfirmed: true,
      },
    ]);
  });

  test('a search without a finding does not pass, and says why', async () => {
    const { outcome, warnings } = await searchWith(0, { mayRun: () => false });
    expect([outcome, warnings]).toEqual(['inconclusive', [expect.stringContaining('nothing orders')]]);
  });
});

test('services without a host name that wait for their calls have no finding', async () => {
  const contract = contractOf('Shop->>Bank: POST /charges; Bank->>DB: INSERT orders; Shop->>DB: UPDATE carts');
  const handler: Handler = (s) => reply(s.ok(CHARGE, { serve: book }) && s.ok('sql UPDATE carts SET n = 0'));
  expect((await search([contract], { ...times(4, handler), omitsHost: true })).outcome).toBe('conforms');
});

test.each<[string, string, Handler, string[]]>([
  ['an ignored error', booked, ignoring((s) => s.call(CHARGE, { serve: book })), ['4 4 4 5 5 5']],
  ['an unsafe retry', booked, (s) => reply(twice(() => s.ok(CHARGE, { serve: book }))), ['4 5']],
  ['a missing await', insert, unawaitedInsert, ['4 4 4 4']],
  ['two ignored errors', `${price}; ${reserve}`, ignoring((s) => [s.call(PRICE), s.call(RESERVE)]), ['4 4 4', '6 6 6']],
])('each cause is one finding, which lists its faults: %s', async (_, arrows, handler, lines) => {
  const { findings } = await search([contractOf(arrows)], times(4, handler));
  const linesOf = ({ faults, otherFaults }: FaultResult['findings'][number]): string =>
    [...faults, ...otherFaults].map(({ arrow }) => arrow?.line).join(' ');
  expect(findings.map(linesOf)).toEqual(lines);
});

test('the steps of a finding are in the order of time', async () => {
  const suite = times(1, (s) => reply(twice(() => s.ok(CHARGE, { serve: book }))));
  const [finding] = (await search([contractOf(booked)], { ...suite, omitsHost: true })).findings;
  const moments = finding?.steps.map(({ timeMs }) => timeMs) ?? [];
  expect([moments.length, moments]).toEqual([10, moments.toSorted((a, b) => a - b)]);
});

test("a fault that hits a fixture's statement gives no result for the service's call", async () => {
  const baselines = readBaseline([contractOf(insert)], simulateRun(times(1, inOrder(INSERT)), []));
  const play: SearchOptions['play'] = (plans) => {
    // A TCP proxy mistakes the fixture's statement for the shop's identical one.
    const { trace, injection } = simulateRun(times(1, inOrder(INSERT)), plans);
    const events = trace.events.flatMap(({ event: { parent, ...event }, ...rest }) => {
      const [from, to] = [event.from, event.to].map((name) => name.replace('shop', 'fixture'));
      return event.span?.protocol === 'database' && parent
        ? { ...rest, event: { ...event, from: from!, to: to! } }
        : [];
    });
    return Promise.resolve({ trace: { ...trace, events }, injection });
  };
  expect(gridOf(await searchFaults({ baselines, seed: 1, play }))).toBe('iiii');
});
