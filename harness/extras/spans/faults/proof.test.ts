import { expect, test } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { simulateRun, type Handler, type Suite } from '../testing/faulty-system.ts';
import { EXTERNAL_CALLER } from '../events/index.ts';
import { coverageOf, readBaseline, searchFaults } from './index.ts';
import type { FaultResult, FaultRun, SearchOptions } from './index.ts';

const TEXT = `sequenceDiagram
  actor User
  User->>Shop: POST /buy
  Shop->>Stock: GET /price
  Stock-->>Shop: 200
  Shop-->>User: 201`;
const contract = compileContract(readDocument(TEXT, 'buy.mmd').value[0]!, []).value;
const handler: Handler = (s) => (s.ok('stock GET /price') ? 201 : 502);
const suite: Suite = { requests: Array.from({ length: 4 }, () => ['shop POST /buy', handler]) };
const baseline = simulateRun(suite, []);
const endOf = ({ trace }: FaultRun): number => Math.max(...trace.events.map(({ event }) => event.time ?? 0));

/** Searches the correct shop. `change` edits the result of each run with faults. */
const search = (change: (run: FaultRun) => FaultRun, options: Partial<SearchOptions> = {}): Promise<FaultResult> =>
  searchFaults({
    baselines: readBaseline([contract], baseline),
    seed: 1,
    play: (plans) => Promise.resolve(change(simulateRun(suite, plans))),
    ...options,
  });
const statusesOf = ({ tables }: FaultResult): string[] => tables[0]!.rows[0]!.cells.map(({ status }) => status);

/** Replaces each 502 by a connection that ends without a status, `idleMs` later. */
const silentFor =
  (idleMs: number) =>
  ({ trace, injection }: FaultRun): FaultRun => {
    const events = trace.events.map((one) => {
      const { status, ...event } = one.event;
      if (status !== 502) return one;
      const time = (event.time ?? 0) + idleMs;
      const span = event.span && { ...event.span, receiver: { ...event.span.receiver, tickMs: time } };
      return { ...one, event: { ...event, label: 'error', time, ...(span && { span }) } };
    });
    return { trace: { ...trace, events }, injection };
  };

test('a request that reports the failure has held', async () => {
  const result = await search((run) => run);
  expect([result.outcome, statusesOf(result)]).toEqual(['conforms', ['held', 'held', 'held', 'held']]);
});

test('a request that stays silent for a long time is one finding', async () => {
  const { findings } = await search(silentFor(30_000));
  expect(findings).toMatchObject([{ kind: 'hung', message: 'Shop never replied after "GET /price" (line 4) failed' }]);
});

test('a request whose caller soon stops waiting is inconclusive, since it may have been about to retry', async () => {
  const result = await search(silentFor(2000));
  expect([result.outcome, result.findings]).toEqual(['inconclusive', []]);
  expect(statusesOf(result)).toEqual(['held', 'inconclusive', 'inconclusive', 'inconclusive']);
});

test('no fault has held in a run that timed out for an unknown reason', async () => {
  const result = await search((run) => ({ ...run, timedOutAtMs: endOf(run) + 30_000 }));
  expect([result.outcome, new Set(statusesOf(result))]).toEqual(['inconclusive', new Set(['inconclusive'])]);
  expect(result.warnings).toEqual([expect.stringContaining('timed out')]);
});

test('a service that crashes after it has replied has not held', async () => {
  const crashes = [{ service: 'shop', message: 'unhandled rejection', atMs: Infinity }];
  const result = await search((run) => ({ ...run, injection: { ...run.injection, crashes } }));
  expect([result.outcome, new Set(statusesOf(result))]).toEqual(['inconclusive', new Set(['inconclusive'])]);
});

test('the faults that a limit left untried are counted, with the --runs that reaches them', async () => {
  const { tables } = await search((run) => run, { mayRun: () => false });
  expect(coverageOf(tables)).toEqual({ tried: 0, possible: 4, reachable: 4, options: ['--runs 4'] });
});

test.each([
  [{ PRICES: 'http://127.0.0.1:8001/v1', OTHER: 'http://127.0.0.1:80011' }, '127.0.0.1', ['--proxy PRICES="$PRICES"']],
  [{}, '127.0.0.1', ['--proxy STOCK_URL=http://127.0.0.1:8001']],
  [{}, 'stock.test', ['--proxy STOCK_URL=http://stock.test:8001', '--fault-host stock.test']],
  [{}, '$(reboot)', []],
])('with the variables %j, a call to %s that was not intercepted needs %j', async (variables, host, options) => {
  const address = { 'server.address': host, 'server.port': 8001 };
  const events = baseline.trace.events.map((one) => ({
    ...one,
    event: { ...one.event, attributes: { ...one.event.attributes, ...address } },
  }));
  const unseen = { trace: { ...baseline.trace, events }, injection: { calls: [], plans: [], crashes: [] } };
  const { tables } = await search((run) => run, { baselines: readBaseline([contract], unseen, variables) });
  expect(coverageOf(tables)).toMatchObject({ tried: 0, possible: 4, options });
});

test('a failure has not held if its caller sends no spans, since it may have been ignored', async () => {
  const result = await search(({ trace, injection }) => {
    const events = trace.events.map((one) =>
      one.event.label === 'GET /price' ? { ...one, event: { ...one.event, from: EXTERNAL_CALLER } } : one,
    );
    return { trace: { ...trace, events }, injection };
  });
  expect(statusesOf(result).slice(1)).toEqual(['not-reached', 'not-reached', 'not-reached']);
  expect(result.tables[0]!.rows[0]!.cells[1]!.reason).toContain('Shop sends no spans');
});
