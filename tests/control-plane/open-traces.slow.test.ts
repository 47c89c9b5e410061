import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, type Contract, type Trace, type TraceEvent } from '../../harness/index.ts';
import { isDeepRun } from '../../harness/testing/index.ts';
import { pollTrace } from '../../harness/sources/endpoint/index.ts';
import { readTraceText } from '../../harness/core/trace/index.ts';
import { loadSeedContracts } from '../specs/testing/load-specs.ts';
import { simulate } from '../specs/testing/simulation.ts';

const contracts = loadSeedContracts();
let served = '';
const server = createServer((_, response) => response.end(served));
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => void server.close());

/** Sends one event just before an earlier one, as a server does that replies before it writes. */
function moved(events: readonly TraceEvent[], late: TraceEvent, early: TraceEvent): string {
  const positions = (event: TraceEvent): object => ({
    seq: event === late ? 2 * early.seq - 1 : 2 * event.seq,
    receivedSeq: event.receivedSeq && 2 * event.receivedSeq,
  });
  const records = events.map((event) => ({ ...event, ...positions(event) })).sort((a, b) => a.seq - b.seq);
  return [{ kind: 'begin' }, ...records].map((record) => JSON.stringify(record)).join('\n');
}

/** The pairs of events that one participant sent while it handled one message. */
const siblings = (events: readonly TraceEvent[]): (readonly [TraceEvent, TraceEvent])[] =>
  events.flatMap((late, at) =>
    events
      .slice(0, at)
      .filter(({ from, parent }) => from === late.from && parent !== undefined && parent === late.parent)
      .map((early) => [late, early] as const),
  );

const isOutOfOrder = (contract: Contract, trace: Trace): boolean =>
  check(contract, trace, { complete: true }).instances.some(({ violations }) => violations[0]?.kind === 'out-of-order');

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
  'with %i replicas, a message out of order also violates in an open trace and through an endpoint',
  async (replicas) => {
    const recorded = await simulate([
      { do: 'create', kind: 'pod', name: 'bare' },
      { do: 'create', kind: 'replicaset', name: 'shop', replicas },
      { do: 'await', kind: 'replicaset', name: 'shop', pods: replicas, running: replicas },
      { do: 'settle' },
    ]);
    const events = recorded.events.map(({ event }) => event);
    const property = fc.property(fc.noBias(fc.constantFrom(...siblings(events))), async ([late, early]) => {
      served = moved(events, late, early);
      const { value: open, diagnostics } = readTraceText(served, 'trace');
      fc.pre(diagnostics.length === 0);
      const violated = contracts.filter((contract) => isOutOfOrder(contract, open));
      fc.pre(violated.length > 0);
      const polled = await pollTrace(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, { quietMs: 0 });
      expect([open.ended, polled.value.ended]).toEqual([false, false]);
      for (const contract of violated)
        for (const trace of [open, polled.value]) expect(check(contract, trace).outcome).toBe('violates');
    });
    await fc.assert(property, {
      seed: replicas,
      numRuns: isDeepRun ? 15 : 1,
      endOnFailure: true,
    });
  },
  600_000,
);
