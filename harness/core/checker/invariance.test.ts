import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Contract } from '../contract/index.ts';
import { caseCount, arbitraryCase } from '../../testing/index.ts';
import type { SourcedEvent, TraceEvent } from '../trace/index.ts';
import { check } from '../../checking/driver/index.ts';

const CASES = Number(process.env['INVARIANCE_CASES'] ?? caseCount(30, 300));
const SEED = 20_261_130;

/** The send or the receipt of an event, or both if the event is instantaneous. */
interface End {
  readonly event: number;
  readonly lifelines: readonly string[];
}

function endsOf(events: readonly SourcedEvent[]): End[] {
  return events
    .flatMap(({ event }, index): { readonly at: number; readonly end: End }[] =>
      event.receivedSeq === undefined
        ? [{ at: event.seq, end: { event: index, lifelines: [event.from, event.to] } }]
        : [
            { at: event.seq, end: { event: index, lifelines: [event.from] } },
            { at: event.receivedSeq, end: { event: index, lifelines: [event.to] } },
          ],
    )
    .sort((a, b) => a.at - b.at)
    .map(({ end }) => end);
}

/**
 * Swaps adjacent ends of different events on different lifelines. This keeps each lifeline's order, and sends before
 * receipts.
 */
function shuffled(ends: readonly End[], swaps: readonly number[]): End[] {
  const order = [...ends];
  for (const swap of swaps) {
    const at = swap % Math.max(1, order.length - 1);
    const [a, b] = [order[at], order[at + 1]];
    if (a === undefined || b === undefined || a.event === b.event) continue;
    if (a.lifelines.some((lifeline) => b.lifelines.includes(lifeline))) continue;
    [order[at], order[at + 1]] = [b, a];
  }
  return order;
}

function traceOf(events: readonly SourcedEvent[], order: readonly End[]): SourcedEvent[] {
  const positions = new Map<number, number[]>();
  order.forEach(({ event }, index) => positions.set(event, [...(positions.get(event) ?? []), index + 1]));
  return events
    .map(({ event, source, line }, index) => {
      const [seq = 0, receivedSeq] = positions.get(index) ?? [];
      const moved: TraceEvent = { ...event, seq, ...(receivedSeq === undefined ? {} : { receivedSeq }) };
      return { event: moved, source, line };
    })
    .sort((a, b) => a.event.seq - b.event.seq);
}

/** Without `replyTo`, a reply pairs with the latest call, so reordering could change the pairing. */
const hasExplicitReplies = (events: readonly SourcedEvent[]): boolean =>
  events.every(({ event }) => event.kind !== 'reply' || event.replyTo !== undefined);

/** Runs are split by trace order, so reordering could change the verdict of a trace with several runs. */
const runsOnce = (contract: Contract, events: readonly SourcedEvent[]): boolean =>
  check(contract, { events, begun: true, ended: true }).instances.every(
    ({ run, reason = '' }) => run === 1 && !reason.startsWith('runs overlap'),
  );

test(`a reordering that keeps each participant's order does not change the outcome (${CASES} cases, seed ${SEED})`, async () => {
  let [moved, violating] = [0, 0];
  await fc.assert(
    fc.property(
      arbitraryCase(),
      fc.array(fc.nat(20), { minLength: 4, maxLength: 20 }),
      ({ contract, events }, swaps) => {
        fc.pre(contract.order !== 'strict' && hasExplicitReplies(events) && runsOnce(contract, events));
        const order = shuffled(endsOf(events), swaps);
        const reordered = traceOf(events, order);
        fc.pre(runsOnce(contract, reordered));
        const before = check(contract, { events, begun: true, ended: true });
        const after = check(contract, { events: reordered, begun: true, ended: true });
        expect(after.outcome).toBe(before.outcome);
        if (order.some((end, index) => end.event !== endsOf(events)[index]?.event)) moved++;
        if (before.outcome === 'violates') violating++;
      },
    ),
    { seed: SEED, numRuns: CASES, maxSkipsPerRun: 1_000 },
  );
  expect(moved).toBeGreaterThan(CASES / 3);
  expect(violating).toBeGreaterThan(CASES / 10);
});
