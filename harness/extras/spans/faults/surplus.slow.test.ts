import { expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulateRun, type Handler, type Suite } from '../testing/faulty-system.ts';
import { readBaseline, searchFaults, type FaultResult } from './index.ts';

function search(arrows: readonly string[], suite: Suite, binding = ''): Promise<FaultResult> {
  const text = ['sequenceDiagram', 'actor User', 'User->>Shop: POST /buy', ...arrows].join('\n');
  const bindings = binding === '' ? [] : readBinding(binding, 'buy.bindings.yaml').value;
  const contract = compileContract(readDocument(text, 'buy.mmd').value[0]!, bindings).value;
  const baselines = readBaseline([contract], simulateRun(suite, []));
  expect(baselines[0]?.verdict.outcome).toBe('conforms');
  return searchFaults({ baselines, seed: 1, play: (plans) => Promise.resolve(simulateRun(suite, plans)) });
}

const buying = (handler: Handler): Suite => ({ requests: [1, 2, 3, 4].map(() => ['shop POST /buy', handler]) });

/** Each finding's fault and message. The result of every lost reply must be known. */
function findingsOf({ findings, tables }: FaultResult): string[] {
  const charge = tables[0]?.rows.find(({ arrow }) => arrow.text === 'POST /charges');
  expect(charge?.cells.find(({ fault }) => fault === 'lose-reply')?.status).toMatch(/held|warning|violated/u);
  expect(findings.every(({ isConfirmed }) => isConfirmed)).toBe(true);
  expect(findings.every(({ steps }) => steps.some(({ problem }) => problem === 'second write'))).toBe(true);
  return findings.map(({ message }) => message.replace(/ \(line \d+\)/u, ''));
}

const CHARGE = 'bank POST /charges';
const TWICE = ['a retry made "POST /charges" take effect twice'];

const charging: Handler = (s) => (s.ok(CHARGE) ? 201 : 502);
const refunding: Handler = (s) => {
  if (s.ok(CHARGE)) return 201;
  s.call('bank POST /refunds');
  return 502;
};

/** Handlers that charge once, and what a search finds if something else runs them again after a failure. */
const HANDLERS: readonly [name: string, handler: Handler, findings: string[], binding?: string][] = [
  ['no key', charging, TWICE],
  ['a new key each time', (s) => (s.ok(CHARGE, { key: String(s.nowMs) }) ? 201 : 502), TWICE],
  ['one idempotency key', (s) => (s.ok(CHARGE, { key: 'k' }) ? 201 : 502), []],
  ['a refund of the first attempt', refunding, []],
  ['a refund at another receiver', (s) => (s.ok(CHARGE) ? 201 : (s.call('stock POST /refunds'), 502)), TWICE],
  ['idempotent: true', charging, [], 'messages: { POST /charges: { idempotent: true } }'],
];
const CASES = HANDLERS.map(([name, handler, findings, binding]) => ({ name, handler, findings, binding }));

const QUEUED = ['Shop-)Worker: paid', 'Shop-->>User: 201', 'Worker->>Bank: POST /charges', 'Bank-->>Worker: 200'];
const DIRECT = ['Shop->>Bank: POST /charges', 'Bank-->>Shop: 200', 'Shop-->>User: 201'];
const queuing = (serve: Handler): Suite =>
  buying((s) => (s.call('publish paid worker', { serve, redelivers: true }), 201));

test.each(CASES)('a message that is delivered again, with $name', async ({ handler, findings, binding }) => {
  expect(findingsOf(await search(QUEUED, queuing(handler), binding))).toEqual(findings);
});

test.each(CASES)(
  'a request that is sent again in another trace, with $name',
  async ({ handler, findings, binding }) => {
    expect(findingsOf(await search(DIRECT, { ...buying(handler), resends: true }, binding))).toEqual(findings);
  },
);

// As in Temporal's spans, nothing shows that the workflow waits for a step, or the step for its call.
test.each(CASES)('a workflow that runs a step again, with $name', async ({ handler, findings, binding }) => {
  const step: Handler = (s) => {
    const startMs = s.nowMs;
    s.sleep(50);
    const status = handler(s);
    s.nowMs = startMs;
    return status;
  };
  const workflow: Handler = (s) => {
    const run = (): boolean => s.ok('worker POST /steps', { serve: step });
    return run() || (s.sleep(1000), run()) ? 200 : 500;
  };
  const suite = buying((s) => (s.call('publish paid worker', { serve: workflow }), 201));
  expect(findingsOf(await search(QUEUED, suite, binding))).toEqual(findings);
});

test.each(CASES)('a failed job that is put on a retry queue, with $name', async ({ handler, findings, binding }) => {
  const consumer: Handler = (s) => (handler(s) === 201 ? 200 : s.call('publish again worker', { serve: handler }));
  expect(findingsOf(await search(QUEUED, queuing(consumer), binding))).toEqual(findings);
});

test('a redelivery after a later failure repeats an earlier write', async () => {
  const arrows = [...QUEUED, 'Worker->>Stock: GET /price', 'Stock-->>Worker: 200'];
  const result = await search(
    arrows,
    queuing((s) => (s.ok(CHARGE) && s.ok('stock GET /price') ? 200 : 500)),
  );
  expect(findingsOf(result)).toEqual(TWICE);
  expect(result.tables[0]?.rows.at(-1)?.cells.map(({ status }) => status)).toEqual([
    'held',
    'violated',
    'violated',
    'violated',
  ]);
});

test.each([
  ['no key', {}, TWICE],
  ['an idempotency key', { key: 'k' }, []],
])('a call that its library sends again inside one span, with %s', async (_, options, findings) => {
  const suite = buying((s) => (s.ok(CHARGE, { ...options, resends: true }) ? 201 : 502));
  expect(findingsOf(await search(DIRECT, suite))).toEqual(findings);
});

test('different requests that each write once are not a repeat', async () => {
  expect(findingsOf(await search(DIRECT, buying(charging)))).toEqual([]);
});

test('a further request that writes to another target is not a repeat', async () => {
  const arrows = ['Shop->>Bank: POST /charges', 'Bank-->>Shop: 200', 'Shop-->>User: 201'];
  const binding = 'messages: { POST /charges: POST /cards/*/charges }';
  const handler: Handler = (s) => (s.ok(`bank POST /cards/${s.nowMs}/charges`) ? 201 : 502);
  expect(findingsOf(await search(arrows, { ...buying(handler), resends: true }, binding))).toEqual([]);
});

test('a request that writes twice without faults too has no repeat', async () => {
  const item = ['Shop->>Worker: POST /items', ...QUEUED.slice(2), 'Worker-->>Shop: 201'];
  const suite = buying((s) =>
    [1, 2].map(() => s.ok('worker POST /items', { serve: charging })).every(Boolean) ? 201 : 502,
  );
  expect(findingsOf(await search(['loop each item', ...item, 'end', 'Shop-->>User: 201'], suite))).toEqual([]);
});
