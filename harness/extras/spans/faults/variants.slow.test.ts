import { expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { NO_REPLY, simulateRun, type Handler, type Service, type Suite } from '../testing/faulty-system.ts';
import { CallTree } from './call-tree.ts';
import { readBaseline, readSavedPlans, savedFormOf, searchFaults, type SearchOptions } from './index.ts';
import { resentAfter } from './strike.ts';

function contractOf(arrows: string) {
  const text = `sequenceDiagram; actor User; User->>Shop: POST /buy; ${arrows}${arrows.includes('>>User') ? '' : '; Shop-->>User: 201'}`;
  return compileContract(readDocument(text.replaceAll('; ', '\n'), 'buy.mmd').value[0]!, []).value;
}

async function search(arrows: string, handler: Handler, options: Partial<SearchOptions> = {}) {
  const contract = contractOf(arrows);
  const suite: Suite = { requests: Array.from({ length: 4 }, () => ['shop POST /buy', handler]) };
  const baselines = readBaseline([contract], simulateRun(suite, []));
  expect(baselines[0]?.verdict.outcome).toBe('conforms');
  const play: SearchOptions['play'] = (plans) => Promise.resolve(simulateRun(suite, plans));
  const result = await searchFaults({ baselines, seed: 1, play, ...options });
  const found = result.findings.map(({ message, faults }) => [
    message,
    ...faults.map((one) => one.text.split(', in')[0]),
  ]);
  return { ...result, found, cells: result.tables[0]!.rows[0]!.cells };
}

const reply = (isOk: boolean): number => (isOk ? 201 : 502);
const twice = (attempt: () => boolean): boolean => attempt() || attempt();
const PRICE = 'stock GET /price';
const price = 'Shop->>Stock: GET /price; Stock-->>Shop: 200';
const upload = 'Shop->>S3: PutObject; S3-->>Shop: ETag';
const put = (s: Service): boolean => s.sdk('PutObject', 's3 PUT /files/1');

test('a retry inside an SDK is no finding, and only the two retried faults are then put on every attempt', async () => {
  const { found, cells, runs } = await search(upload, (s) => reply(put(s)));
  expect([found, runs.single]).toEqual([[], 2]);
  expect(
    cells.map(({ status, reason, requests }) => [status, reason.startsWith('on every attempt'), requests]),
  ).toEqual([
    ['held', false, 1],
    ['held', true, 2],
    ['held', true, 2],
    ['held', false, 1],
  ]);
});

test('an error that is swallowed after the SDK gave up is found with one fault, and recurs from its saved form', async () => {
  const swallowing: Handler = (s) => (put(s), 201);
  const { found, findings } = await search(upload, swallowing);
  expect(found).toEqual([
    ['Shop replied 201 although "PutObject" (line 4) failed', expect.stringMatching(/ on every attempt$/u)],
  ]);
  const plans = readSavedPlans(JSON.parse(JSON.stringify(savedFormOf(findings[0]!))));
  expect((await search(upload, swallowing, { saved: [plans as []], mayRun: () => false })).found).toEqual(found);
});

test('a client that retries only a 503, and then takes the last one for a success, is found', async () => {
  const { found } = await search(price, (s) => {
    const status = s.call(PRICE);
    return reply((status === 503 ? s.call(PRICE) : status) !== NO_REPLY);
  });
  expect(found).toEqual([[expect.any(String), '"GET /price" (line 4): answered with 503 on every attempt']]);
});

test('in a loop, only the last iteration fails on every attempt', async () => {
  const { findings } = await search(`loop each item; ${upload}; end`, (s) => (put(s), put(s), put(s), 201));
  expect(findings[0]?.plans[0]?.faults).toMatchObject([{ everyAttempt: true, call: { occurrence: 3 } }]);
});

test('an SDK that sends a POST again after a lost reply gets a warning', async () => {
  const { found, cells } = await search('Shop->>S3: PutRecord', (s) => reply(s.sdk('PutRecord', 's3 POST /')));
  expect([found, cells[3]?.reason]).toEqual([[], expect.stringContaining('sent the write again')]);
});

test.each([
  ['UPDATE orders SET paid = true', []],
  ['INSERT INTO orders VALUES (1)', [expect.stringContaining('take effect twice')]],
])('a message that its library sent again is delivered twice, to a consumer that runs %s', async (sql, messages) => {
  const arrows = `Shop-)Kafka: paid; Shop-->>User: 201; Kafka-)Mailer: paid; Mailer->>DB: ${sql.slice(0, 6)} orders`;
  const serve: Handler = (mailer) => (mailer.ok(`sql ${sql}`) ? 200 : 500);
  const { found } = await search(arrows, (s) => (s.call('publish paid mailer', { serve, resends: true }), 201));
  expect(found.map(([message]) => message)).toEqual(messages);
});

test.each([
  ['the trace that opened the connection', undefined, 1, 1],
  ['a request that has ended', 0, 1, 1],
  ['its own request', 1, 1, 0],
  ['another trace, after its reply', undefined, 1000, 0],
])('an equal call in %s counts as a resend only if nothing else explains it', (_, request, afterMs, count) => {
  const suite: Suite = { requests: [1, 2].map(() => ['shop POST /buy', (s) => reply(s.ok('redis SET lock:a'))]) };
  const { trace, injection } = simulateRun(suite, []);
  const at = injection.calls[1]!;
  const sets = trace.events.filter(({ event }) => event.label === 'SET lock:a');
  const { traceId = 'boot', parent } = sets[request ?? -1]?.event ?? {};
  const original = sets[1]!;
  const event = { ...original.event, id: 'copy', traceId, parent: parent!, time: original.event.time! + afterMs };
  const events = [...trace.events, { ...original, event }];
  const tree = new CallTree(contractOf('Shop->>Redis: SET lock:{name}'), { ...trace, events }, []);
  const fault = { kind: 'lose-reply', call: at.call } as const;
  const injected = { status: 'injected', fault, at, retries: [], isAbsorbed: true, touchedTraceIds: [] } as const;
  expect(resentAfter(injected, tree)).toHaveLength(count);
});

const INSERT = 'sql INSERT INTO orders VALUES (1)';
const insert = 'Shop->>DB: INSERT orders';
const save = (s: Service, ...steps: readonly string[]): boolean =>
  ['sql BEGIN', ...steps, 'sql COMMIT'].every((step) => s.ok(step));

test.each([
  ['not drawn', insert, '"INSERT orders" (line 4): reply to COMMIT lost'],
  ['drawn', `Shop->>DB: BEGIN; ${insert}; Shop->>DB: COMMIT`, '"COMMIT" (line 6): reply to COMMIT lost'],
])('a retried transaction writes twice if the reply to its COMMIT is lost: %s', async (_, arrows, fault) => {
  const { found } = await search(arrows, (s) => reply(twice(() => save(s, INSERT))));
  expect(found).toEqual([[expect.stringMatching(/^a retry made "INSERT orders" .* twice$/u), fault]]);
});

test('an ignored error of an undrawn COMMIT is found', async () => {
  const { found } = await search(insert, (s) => (s.ok('sql BEGIN') && s.ok(INSERT) ? (s.ok('sql COMMIT'), 201) : 502));
  expect(found.map(([message]) => message)).toEqual(['Shop replied 201 although "INSERT orders" (line 4) failed']);
});

test.each<[string, string, Handler]>([
  ['is not retried', insert, (s) => reply(save(s, INSERT))],
  ['is retried with an upsert', insert, (s) => reply(twice(() => save(s, `${INSERT} ON CONFLICT DO NOTHING`)))],
  [
    'makes another drawn write before its COMMIT',
    `${insert}; Shop->>Stock: PUT /holds/{id}`,
    (s) => reply(save(s, INSERT, 'stock PUT /holds/1')),
  ],
  [
    'is retried with another drawn write before its COMMIT',
    `${insert}; Shop->>Stock: PUT /holds/{id}`,
    (s) => reply(twice(() => save(s, `${INSERT} ON CONFLICT DO NOTHING`, 'stock PUT /holds/1'))),
  ],
  [
    'follows another one',
    `${insert}; Shop->>DB: INSERT items`,
    (s) => reply(save(s, INSERT) && save(s, 'sql INSERT INTO items VALUES (1)')),
  ],
])('a transaction that %s has no finding', async (_, arrows, handler) => {
  const { found, outcome, cells } = await search(arrows, handler);
  expect([found, outcome, cells[3]?.requests]).toEqual([[], 'conforms', 2]);
});
