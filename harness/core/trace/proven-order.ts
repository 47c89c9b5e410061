import TinyQueue from 'tinyqueue';
import { append } from '../base/collections/index.ts';
import type { SourcedEvent, TraceEvent } from './types.ts';

/**
 * The happens-before relation of a trace. Event `e` has the ends `2e` (send) and `2e + 1` (receipt); an
 * instantaneous event has only `2e`. An unrecorded end has no domain, but order still passes through it.
 */
export interface ProvenOrder {
  /** How many domains there are. */
  readonly domains: number;
  /** The clock domain of an end, from 0, or -1 if the end was not recorded. */
  domainOf(end: number): number;
  /** The rank of an end in one linear extension, and the end with a rank. */
  rankOf(end: number): number;
  endAt(rank: number): number;
  /** The position of an end in its domain, from 0. */
  placeOf(end: number): number;
  /** How many ends of a domain are proven to come before this end, or are this end. */
  seenOf(end: number, domain: number): number;
  /** Whether one recorded end happens before another. */
  isBefore(earlier: number, later: number): boolean;
}

/** `bound` means that the vector clocks would exceed their size limit. */
export type Proof =
  | { readonly kind: 'order'; readonly order: ProvenOrder }
  | { readonly kind: 'contradiction'; readonly event: SourcedEvent }
  | { readonly kind: 'bound'; readonly bound: string };

/** The limit on the entries of all vector clocks together: 128 MB. */
const CLOCK_NUMBERS_MAX = 32_000_000;

/**
 * Computes Lamport's happens-before relation with vector clocks. It follows from positions within a domain, a
 * send preceding its receipt, and the links `replyTo`, `parent` and `causes`. Time and memory are at most
 * proportional to events × domains.
 */
export function proveOrder(events: readonly SourcedEvent[], numbersMax: number = CLOCK_NUMBERS_MAX): Proof {
  const graph = graphOf(events);
  const sorted = sortEnds(graph, events.length);
  const stuck = sorted.stuck === null ? undefined : events[sorted.stuck >> 1];
  if (stuck !== undefined) return { kind: 'contradiction', event: stuck };
  const clocks = clocksOf(graph, sorted.ends, numbersMax);
  if (clocks === null) return { kind: 'bound', bound: `${numbersMax} vector clock entries` };
  const ranks = new Int32Array(graph.next.length);
  sorted.ends.forEach((end, rank) => (ranks[end] = rank));
  const { domain, place } = graph;
  const domainOf = (end: number): number => domain[end] ?? -1;
  const placeOf = (end: number): number => place[end] ?? 0;
  const seenOf = (end: number, other: number): number =>
    other === domainOf(end) ? placeOf(end) + 1 : (clocks[end]?.[other] ?? 0);
  return {
    kind: 'order',
    order: {
      domains: graph.domains,
      domainOf,
      placeOf,
      rankOf: (end) => ranks[end] ?? 0,
      endAt: (rank) => sorted.ends[rank] ?? 0,
      seenOf,
      isBefore: (earlier, later) => earlier !== later && seenOf(later, domainOf(earlier)) > placeOf(earlier),
    },
  };
}

/** Whether all positions belong to one clock domain, which orders the events totally. */
export function hasOneDomain(events: readonly SourcedEvent[]): boolean {
  const first = events[0]?.event.domain ?? '';
  return events.every(({ event }) => (event.domain ?? '') === first && (receivedDomainOf(event) ?? '') === first);
}

/** The domain of the receipt. */
export const receivedDomainOf = ({ domain, receivedSeq, receivedDomain }: TraceEvent): string | undefined =>
  receivedSeq === undefined ? domain : (receivedDomain ?? domain);

/** The numbers of an event's send and receipt. They are equal for an instantaneous event. */
const sendEnd = (index: number): number => 2 * index;

/** See `sendEnd`. */
export const receiptEnd = (index: number, event: TraceEvent): number => 2 * index + (isInstant(event) ? 0 : 1);

/** The first recorded end of an event. */
export const firstShownEnd = (index: number, event: TraceEvent): number =>
  2 * index + (event.receivedSeq === undefined && event.point === 'receive' ? 1 : 0);

const isInstant = ({ receivedSeq, point = 'both' }: TraceEvent): boolean =>
  receivedSeq === undefined && point === 'both';

/** Sorts events topologically by their first recorded ends, or returns the ends of a cycle. */
export function sortByProof<Event extends SourcedEvent>(
  events: readonly Event[],
): { readonly sorted: readonly Event[] } | { readonly circle: readonly number[] } {
  const graph = graphOf(events);
  const { ends, stuck } = sortEnds(graph, events.length);
  if (stuck !== null) return { circle: circleBefore(graph, ends, stuck) };
  const sorted: Event[] = [];
  for (const end of ends) {
    const sourced = events[end >> 1];
    if (sourced !== undefined && end === firstShownEnd(end >> 1, sourced.event)) sorted.push(sourced);
  }
  return { sorted };
}

interface Graph {
  readonly domains: number;
  /** By event: 1 if it is instantaneous, and so has no separate receipt. */
  readonly instant: Uint8Array;
  /** By event: its first recorded end. */
  readonly firstShown: Int32Array;
  readonly domain: Int32Array;
  readonly place: Int32Array;
  /** The next and the previous end in the same domain, or -1. */
  readonly next: Int32Array;
  readonly previous: Int32Array;
  /** The ends that links place before an end, and after it. */
  readonly before: ReadonlyMap<number, readonly number[]>;
  readonly after: ReadonlyMap<number, readonly number[]>;
}

interface Position {
  readonly end: number;
  readonly seq: number;
  /** At equal positions, receipts come first, in the order of their sends. */
  readonly tie: number;
}

function graphOf(events: readonly SourcedEvent[]): Graph {
  const size = 2 * events.length;
  const domains = [...positionsByDomain(events).values()];
  const graph = {
    domains: domains.length,
    instant: new Uint8Array(events.map(({ event }) => (isInstant(event) ? 1 : 0))),
    firstShown: new Int32Array(events.map(({ event }, index) => firstShownEnd(index, event))),
    domain: new Int32Array(size).fill(-1),
    place: new Int32Array(size),
    next: new Int32Array(size).fill(-1),
    previous: new Int32Array(size).fill(-1),
    before: new Map<number, number[]>(),
    after: new Map<number, number[]>(),
  };
  domains.forEach((positions, number) => {
    positions.sort((a, b) => a.seq - b.seq || a.tie - b.tie);
    positions.forEach(({ end }, place) => {
      const earlier = positions[place - 1]?.end ?? -1;
      graph.domain[end] = number;
      graph.place[end] = place;
      graph.previous[end] = earlier;
      if (earlier >= 0) graph.next[earlier] = end;
    });
  });
  const relate = (earlier: number, later: number): void => {
    append(graph.before, later, earlier);
    append(graph.after, earlier, later);
  };
  const byId = new Map<string, number>();
  events.forEach(({ event: { id } }, index) => {
    if (id !== undefined && !byId.has(id)) byId.set(id, index);
  });
  events.forEach(({ event }, index) => {
    for (const earlier of endsBefore(event, events, byId)) relate(earlier, sendEnd(index));
  });
  return graph;
}

function positionsByDomain(events: readonly SourcedEvent[]): ReadonlyMap<string, Position[]> {
  const positions = new Map<string, Position[]>();
  events.forEach(({ event }, index) => {
    const { domain = '', seq, receivedSeq } = event;
    append(positions, domain, { end: firstShownEnd(index, event), seq, tie: 1 });
    if (receivedSeq === undefined) return;
    append(positions, receivedDomainOf(event) ?? '', { end: receiptEnd(index, event), seq: receivedSeq, tie: 0 });
  });
  return positions;
}

/** The ends that an event's links place before its send. */
function endsBefore(
  { from, replyTo, parent, causes }: TraceEvent,
  events: readonly SourcedEvent[],
  byId: ReadonlyMap<string, number>,
): readonly number[] {
  if (replyTo === undefined && parent === undefined && causes === undefined) return NO_ENDS;
  const found: number[] = [];
  const add = (id: string, endOf: (index: number, event: TraceEvent) => number): void => {
    const index = byId.get(id);
    const event = index === undefined ? undefined : events[index]?.event;
    if (index !== undefined && event !== undefined) found.push(endOf(index, event));
  };
  if (replyTo !== undefined) add(replyTo, lastEnd);
  if (parent !== undefined) add(parent, lastEnd);
  // A cause may still be in flight. Its receipt counts only if this event's sender received it.
  for (const cause of causes ?? [])
    add(cause, (index, event) => (event.to === from ? lastEnd : firstShownEnd)(index, event));
  return found;
}

const NO_ENDS: readonly number[] = [];

/** A lost message has no receipt. */
const lastEnd = (index: number, event: TraceEvent): number =>
  event.kind === 'lost' ? firstShownEnd(index, event) : receiptEnd(index, event);

/**
 * Kahn's topological sort. It prefers receipts, then the earliest event read, so it moves events as little as
 * possible. `stuck` is an end that a cycle blocks.
 */
function sortEnds(graph: Graph, events: number): { readonly ends: readonly number[]; readonly stuck: number | null } {
  const { next, previous, before, after, instant, firstShown } = graph;
  const size = 2 * events;
  const waiting = new Int32Array(size);
  const free = new TinyQueue<number>();
  // A receipt after a recorded send does not position its event; it only releases other ends.
  const priorityOf = (end: number): number => (isReceipt(end) && firstShown[end >> 1] !== end ? end - size : end);
  const endOf = (priority: number): number => (priority < 0 ? priority + size : priority);
  const hasOwnReceipt = (end: number): boolean => instant[end >> 1] === 0;
  let count = 0;
  for (let end = 0; end < size; end++) {
    if (isReceipt(end) && !hasOwnReceipt(end)) continue;
    count++;
    waiting[end] = (previous[end] === -1 ? 0 : 1) + (before.get(end)?.length ?? 0) + (isReceipt(end) ? 1 : 0);
    if (waiting[end] === 0) free.push(priorityOf(end));
  }
  const ends: number[] = [];
  const release = (end: number): void => {
    waiting[end] = (waiting[end] ?? 0) - 1;
    if (waiting[end] === 0) free.push(priorityOf(end));
  };
  for (let priority = free.pop(); priority !== undefined; priority = free.pop()) {
    const end = endOf(priority);
    ends.push(end);
    const follower = next[end] ?? -1;
    if (follower !== -1) release(follower);
    if (!isReceipt(end) && hasOwnReceipt(end)) release(end + 1);
    for (const later of after.get(end) ?? NO_ENDS) release(later);
  }
  return { ends, stuck: ends.length === count ? null : waiting.findIndex((left) => left > 0) };
}

/** Finds a cycle by walking backwards through unsorted ends until one repeats. */
function circleBefore(
  { previous, before, instant }: Graph,
  sorted: readonly number[],
  stuck: number,
): readonly number[] {
  const isSorted = new Uint8Array(previous.length);
  for (const end of sorted) isSorted[end] = 1;
  const path: number[] = [];
  const places = new Map<number, number>();
  for (let end = stuck; ;) {
    const met = places.get(end);
    if (met !== undefined) return path.slice(met).reverse();
    places.set(end, path.push(end) - 1);
    const own = isReceipt(end) && instant[end >> 1] === 0 ? end - 1 : -1;
    const causes = [...(before.get(end) ?? NO_ENDS), own, previous[end] ?? -1];
    const cause = causes.find((one) => one !== -1 && isSorted[one] === 0);
    if (cause === undefined) throw new Error('an end could not be sorted, and yet all ends before it could');
    end = cause;
  }
}

export const isReceipt = (end: number): boolean => (end & 1) === 1;

/**
 * The vector clock of each end, or null if they exceed the limit. An end without links to other domains shares
 * its predecessor's clock.
 */
function clocksOf(graph: Graph, ends: readonly number[], numbersMax: number): (Int32Array | undefined)[] | null {
  const { domains, domain, place, previous, before, instant } = graph;
  const clocks: (Int32Array | undefined)[] = [];
  let numbers = 0;
  for (const end of ends) {
    const earlier = previous[end] ?? -1;
    let clock = earlier === -1 ? undefined : clocks[earlier];
    let isOwn = false;
    const raise = (other: number, seen: number): void => {
      if (other === domain[end] || seen <= (clock?.[other] ?? 0)) return;
      if (!isOwn) {
        clock = clock === undefined ? new Int32Array(domains) : clock.slice();
        numbers += domains;
        isOwn = true;
      }
      if (clock !== undefined) clock[other] = seen;
    };
    const causes = before.get(end) ?? NO_ENDS;
    for (const cause of isReceipt(end) && instant[end >> 1] === 0 ? [...causes, end - 1] : causes) {
      const other = domain[cause] ?? -1;
      if (other !== -1) raise(other, (place[cause] ?? 0) + 1);
      clocks[cause]?.forEach((seen, index) => {
        if (index !== other) raise(index, seen);
      });
    }
    if (numbers > numbersMax) return null;
    clocks[end] = clock;
  }
  return clocks;
}

/** The fields of an event that say when it arrived. */
export type Receipt = Pick<TraceEvent, 'domain' | 'receivedDomain' | 'receivedSeq'>;

/** Whether one clock shows that an event was sent before another arrived, so that it cannot be the reply. */
export const isSentBeforeReceipt = ({ seq, domain }: TraceEvent, other: Receipt): boolean =>
  other.receivedSeq !== undefined && seq < other.receivedSeq && domain === (other.receivedDomain ?? other.domain);
