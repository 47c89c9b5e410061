/**
 * The reader pairs the sends and receipts of equal plain messages in order. If two were in flight at once, the second
 * may have arrived first. A violation in that time is checked again with their receipts swapped.
 */
import { groupsOf } from '../../base/collections/index.ts';
import { isInferredId, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { violates } from '../correlation/trial.ts';
import type { Findings } from '../summary/findings.ts';
import { isCloser } from './closer-reading.ts';

/** An event with both ends. */
type Received = TraceEvent & { readonly receivedSeq: number };
type Pair = readonly [earlier: Received, later: Received];

const ROUNDS_MAX = 5;

/** The findings under the best pairing that was tried. */
export function settleEqualReceipts<F extends Findings>(first: F, check: (events: readonly SourcedEvent[]) => F): F {
  const tried = new Set<number>();
  let best = first;
  for (let round = 0; round < ROUNDS_MAX && best.instances.some(violates); round++) {
    const pairs = pairsAtFaults(best, tried);
    if (pairs.length === 0) break;
    for (const [earlier] of pairs) tried.add(earlier.seq);
    const other = check(withSwappedReceipts(best.trace.events, pairs));
    if (isCloser(other, best)) best = other;
  }
  return best;
}

/** For the first violation of each run: an untried pair that was on its way at that time. */
function pairsAtFaults({ instances, inside }: Findings, tried: ReadonlySet<number>): Pair[] {
  const events = inside.map(({ sourced }) => sourced.event).filter(isPairedInOrder);
  const open = groupsOf(events, contentOf)
    .flatMap(pairsInFlight)
    .filter(([earlier]) => !tried.has(earlier.seq));
  const used = new Set<Received>();
  return instances.flatMap(({ violations: [first] }) => {
    const at = first?.event?.seq;
    if (at === undefined) return [];
    const pair = open.findLast(
      (one) => one[0].seq <= at && at <= one[1].receivedSeq && !one.some((end) => used.has(end)),
    );
    for (const event of pair ?? []) used.add(event);
    return pair === undefined ? [] : [pair];
  });
}

/** Whether the reader may have guessed which receipt is this event's. */
export const isPairedInOrder = (event: TraceEvent): event is Received =>
  event.isKindInferred === true && event.receivedSeq !== undefined;

const contentOf = ({ from, to, label, status, traceId, id, replyTo, parent, attributes }: TraceEvent): string =>
  JSON.stringify([from, to, label, status, traceId, isInferredId(id) ? undefined : id, replyTo, parent, attributes]);

/** The neighbors among equal messages that were in flight together. */
const pairsInFlight = (equal: readonly Received[]): Pair[] =>
  equal.flatMap((later, at): Pair[] => {
    const earlier = equal[at - 1];
    return earlier !== undefined && later.seq < earlier.receivedSeq ? [[earlier, later]] : [];
  });

function withSwappedReceipts(events: readonly SourcedEvent[], pairs: readonly Pair[]): SourcedEvent[] {
  const partners = new Map<TraceEvent, Received>([...pairs, ...pairs.map(([one, other]) => [other, one] as const)]);
  return events.map((sourced) => {
    const partner = partners.get(sourced.event);
    if (partner === undefined) return sourced;
    const { receivedSeq, receivedTime } = partner;
    return {
      ...sourced,
      event: { ...sourced.event, receivedSeq, ...(receivedTime !== undefined && { receivedTime }) },
    };
  });
}
