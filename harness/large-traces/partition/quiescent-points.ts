/** Finds the points in a partition at which nothing is in progress, so that it can be checked in segments. */
import { HAS, IntColumn, NO_EVENT } from '../indexing/index.ts';
import type { CheckPlan } from '../../sources/index.ts';
import { hasEach } from '../../core/checker/slicing/expand-each.ts';
import type { Partitions } from './partitions.ts';
import { relayLinksOf } from './projection.ts';

export interface QuiescentPoints {
  /** By position in the partition: 1 if a segment may begin with that event. */
  readonly isQuiescent: Uint8Array;
  /** True if segments hold successive runs of one instance. */
  readonly isOneInstance: boolean;
  /** The key parameter with the most values, if any event has one. */
  readonly parameter: string | undefined;
}

/** Calls `visit` with each position that has a value of one kind, and that value. */
type ValueScan = (visit: (at: number, value: number) => void) => void;

/**
 * A point is quiescent if no link, open call, message in flight or relay crosses it, nor an instance if there are several
 * and `keysMayRecur` is false. Returns null if events can affect each other across such points.
 */
export function quiescentPoints(
  { contract, shape, spans }: CheckPlan,
  partitions: Partitions,
  events: readonly number[],
  keysMayRecur: boolean,
): QuiescentPoints | null {
  const { index, classes, hasSeveralClocks } = partitions;
  if (spans !== null || hasSeveralClocks || index.hasIrregularIds) return null;
  const traceIds: ValueScan = (visit) => {
    events.forEach((event, at) => {
      if (index.traceId.get(event) !== 0) visit(at, index.traceId.get(event));
    });
  };
  const keys =
    contract.key.length === 0 ? [traceIds] : contract.key.map((name) => slotValues(partitions, events, name));
  const [finest] = keys
    .map((scan, at) => ({ name: contract.key[at], ...lifetimesOf(scan) }))
    .sort((a, b) => b.size - a.size);
  const isOneInstance = (finest?.size ?? 0) <= 1;
  // Two cases cannot be cut: an event without a key that triggers a rule applies to all instances, and an `each` loop
  // is expanded with the values of all runs of an instance.
  if ((contract.forbidden ?? contract.ends ?? contract.exceptions) !== undefined && !isOneInstance) return null;
  if (isOneInstance && hasEach(contract)) return null;
  // Trace IDs serve as the key only if every event has one. If some event lacks one, a segment without that event would
  // be split by trace ID, unlike the whole partition.
  const lacksTraceId = (event: number): boolean => classes.of(event).isMatchable && index.traceId.get(event) === 0;
  if (contract.key.length === 0 && finest?.size !== 0 && events.some(lacksTraceId)) return null;

  const isQuiescent = unlinkedPoints(partitions, events);
  const unbroken = relayLinksOf(contract).map((name) => lifetimesOf(slotValues(partitions, events, name)));
  if (shape === 'tree') unbroken.push(lifetimesOf(traceIds));
  if (!isOneInstance && !keysMayRecur && finest !== undefined) unbroken.push(finest);
  for (const { size, firsts, lasts } of unbroken)
    for (let [value, cleared] = [0, 0]; value < size; value++) {
      isQuiescent.fill(0, Math.max(cleared, firsts.get(value) + 1), lasts.get(value) + 1);
      cleared = Math.max(cleared, lasts.get(value));
    }
  return { isQuiescent, isOneInstance, parameter: finest?.size === 0 ? undefined : finest?.name };
}

const slotValues =
  ({ classes }: Partitions, events: readonly number[], name: string): ValueScan =>
  (visit) => {
    events.forEach((event, at) => {
      const eventClass = classes.of(event);
      for (const [number, slot] of eventClass.slots.entries())
        if (slot.name === name) visit(at, classes.valueAt(event, eventClass, number));
    });
  };

/** The first and last position of each distinct value, in order of appearance. */
function lifetimesOf(scan: ValueScan): {
  readonly size: number;
  readonly firsts: IntColumn;
  readonly lasts: IntColumn;
} {
  const [numbers, firsts, lasts] = [new IntColumn(), new IntColumn(), new IntColumn()];
  let size = 0;
  scan((at, value) => {
    if (numbers.get(value) === 0) {
      firsts.set(size, at);
      numbers.set(value, ++size);
    }
    lasts.set(numbers.get(value) - 1, at);
  });
  return { size, firsts, lasts };
}

/** Marks the points that no link, open call or message in flight crosses. */
function unlinkedPoints({ index, classes, unlinked }: Partitions, events: readonly number[]): Uint8Array {
  const isFree = new Uint8Array(events.length);
  let [lastReceipt, openCalls] = [-1, 0];
  events.forEach((event, at) => {
    const { kind, flags } = classes.of(event);
    isFree[at] = Number(lastReceipt < index.seq.get(event) && openCalls === 0 && kind !== 'reply');
    if (flags & HAS.receivedSeq) lastReceipt = Math.max(lastReceipt, index.receivedSeq.get(event));
    if (kind === 'reply') openCalls = Math.max(0, openCalls - 1);
    else if (kind === 'call' && unlinked.exist && !unlinked.isUnanswered(event)) openCalls++;
  });
  let earliest = Infinity;
  for (let at = events.length - 1; at >= 0; at--) {
    const event = events[at] ?? 0;
    for (const link of [index.parent, index.replyTo]) {
      const target = index.eventOf(link.get(event));
      if (target !== NO_EVENT) earliest = Math.min(earliest, target);
    }
    if (earliest < event) isFree[at] = 0;
  }
  return isFree;
}
