/**
 * Merges the sends and receipts of span events into one sequence. Times are compared only within one clock. Across clocks,
 * the order comes from causes alone, so clock skew cannot change the result.
 */
import type { SourcedEvent, SpanEnd, SpanFacts, TraceEvent } from '../../../core/trace/index.ts';

/** A span event under construction. Its fields may still be assigned. */
export interface SpanEvent extends SourcedEvent {
  readonly event: { -readonly [Key in keyof TraceEvent]: TraceEvent[Key] } & { span: SpanFacts };
}

/** The send or the receipt of an event. An event that only one process observed has a single end. */
export interface EventEnd {
  readonly sourced: SpanEvent;
  readonly isReceipt: boolean;
  readonly at: SpanEnd;
}

/** Whether the first of two ends with the same time on one clock goes before the second. */
export type TieBreaker = (one: EventEnd, other: EventEnd) => boolean;

interface End extends EventEnd {
  readonly clock: Clock;
  /** Whether this is the receipt of an event that also has a recorded send. */
  readonly isSecond: boolean;
  cause: End | undefined;
  isPlaced: boolean;
}

interface Clock {
  readonly ends: End[];
  /** Index of the first end that is not placed yet. */
  next: number;
}

/** Receipts come first, then requests, then replies. */
const tieRank = ({ isReceipt, sourced }: EventEnd): number => (isReceipt ? 0 : sourced.event.kind === 'reply' ? 2 : 1);
const RECEIPTS_FIRST: TieBreaker = (one, other) => tieRank(one) < tieRank(other);

/** At most this many ends with equal times are compared at once. Further ones keep their input order. */
const TIES_MAX = 256;

/** Assigns `seq` and `receivedSeq` in place and returns the events in that order. Causes must be listed before their effects. */
export function sequenceEvents(
  events: readonly SpanEvent[],
  firstSeq: number,
  ties: TieBreaker = RECEIPTS_FIRST,
): SpanEvent[] {
  const ordered: SpanEvent[] = [];
  let seq = firstSeq;
  for (const clock of clocksOf(events))
    while (clock.next < clock.ends.length) {
      const end = nextEnd(clock, ties);
      end.isPlaced = true;
      while (end.clock.ends[end.clock.next]?.isPlaced === true) end.clock.next++;
      end.sourced.event[end.isSecond ? 'receivedSeq' : 'seq'] = seq++;
      if (!end.isSecond) ordered.push(end.sourced);
    }
  return ordered;
}

function clocksOf(events: readonly SpanEvent[]): Iterable<Clock> {
  const clocks = new Map<string, Clock>();
  const lastEnds = new Map<string | undefined, End>();
  const add = (sourced: SpanEvent, isReceipt: boolean, cause: End | undefined): End => {
    const at = isReceipt ? sourced.event.span.receiver : sourced.event.span.sender;
    let clock = clocks.get(at.clock);
    if (clock === undefined) clocks.set(at.clock, (clock = { ends: [], next: 0 }));
    const end = { sourced, isReceipt, at, clock, cause, isSecond: cause?.sourced === sourced, isPlaced: false };
    clock.ends.push(end);
    return end;
  };
  for (const sourced of events) {
    const { id, kind, replyTo, parent, span } = sourced.event;
    let end = lastEnds.get(replyTo ?? parent);
    if (span.sender.aliases === undefined) end = add(sourced, false, end);
    if (span.receiver.aliases === undefined && kind !== 'self') end = add(sourced, true, end);
    // The checker may have removed one of the two ends when it adapted the events to a diagram (see `fitEvents`).
    // Deleting the field would make the event slow to read.
    if (end?.isSecond === false && sourced.event.receivedSeq !== undefined)
      Object.assign(sourced.event, { receivedSeq: undefined });
    if (id !== undefined && end !== undefined) lastEnds.set(id, end);
  }
  for (const { ends } of clocks.values()) ends.sort((one, other) => one.at.tickMs - other.at.tickMs);
  return clocks.values();
}

const isReady = ({ cause }: End): boolean => cause === undefined || cause.isPlaced;

/** The next end of a clock or, if that waits for a cause, the next end of the clock it waits for. */
function nextEnd(start: Clock, ties: TieBreaker): End {
  const waiting: End[] = [];
  for (let clock = start; ;) {
    const end = earliest(clock, ties);
    if (isReady(end)) return end;
    if (waiting.includes(end)) return breakCycle(waiting.slice(waiting.indexOf(end)));
    waiting.push(end);
    clock = firstPendingCause(end).clock;
  }
}

function earliest(clock: Clock, ties: TieBreaker): End {
  const head = clock.ends[clock.next];
  if (head === undefined) throw new Error('only clocks with an unplaced end are asked for their next end');
  let best: End | undefined;
  for (let index = clock.next; index < clock.next + TIES_MAX; index++) {
    const end = clock.ends[index];
    if (end?.at.tickMs !== head.at.tickMs) break;
    if (end.isPlaced || waitsForOwnClock(end)) continue;
    if (best === undefined || ties(end, best)) best = end;
  }
  return best ?? head;
}

function waitsForOwnClock(end: End): boolean {
  for (let { cause } = end; cause?.isPlaced === false; cause = cause.cause) if (cause.clock === end.clock) return true;
  return false;
}

function firstPendingCause(end: End): End {
  let first = end;
  while (first.cause?.isPlaced === false) first = first.cause;
  return first;
}

/**
 * Chooses the end to place next when times contradict causes. Usually a server span ended after its caller had received
 * the reply and sent the next request. So a reply goes first if there is one, and otherwise the end whose time is wrong
 * by the least.
 */
function breakCycle(waiting: readonly End[]): End {
  const shiftOf = ({ at, clock }: End): number => at.tickMs - (clock.ends[clock.next]?.at.tickMs ?? 0);
  const rankOf = (end: End): number => (end.sourced.event.kind === 'reply' ? 0 : 1);
  return waiting
    .map(firstPendingCause)
    .reduce((best, end) => ((rankOf(end) - rankOf(best) || shiftOf(end) - shiftOf(best)) < 0 ? end : best));
}
