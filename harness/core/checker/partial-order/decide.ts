import { shownLabel, type Contract } from '../../contract/index.ts';
import { eventPlace, hasOneDomain, proveOrder, type ProvenOrder, type SourcedEvent } from '../../trace/index.ts';
import { decide, limitExceeded, type Excerpt, type Finding, type InstanceVerdict } from '../../verdict/index.ts';
import { PartialOrder, unorderedNeighbours } from '../automaton/letters.ts';
import type { TransitionContext } from '../automaton/run-state.ts';
import { candidatesOf, occurrencesOf, type Letter, type Machine } from '../automaton/step.ts';
import { candidatesOfEvent, type MatchResult, type MatchedEvent } from '../matching/matcher.ts';
import { TRACE_KEY, type Slice } from '../slicing/slices.ts';
import { quote } from '../violations/excerpt.ts';
import { nameArrow } from '../violations/messages.ts';
import { mayBelongTo, findAmbiguousMatches, type AmbiguousMatch } from './ambiguous-matches.ts';
import { findUnorderedPrecondition, findUnorderedConstraint } from './constraints.ts';
import { findDecidingPair, type DecidingPair, type Reorderable } from './deciding-pair.ts';
import { searchLinearizations, type Linearization } from './linearizations.ts';

/** The default state limit for searching the linearizations of one instance. */
const PARTIAL_ORDER_STATES_MAX = 50_000;

/** The happens-before order of a trace with several clock domains, and its effect on matching. */
export interface TraceOrder {
  readonly proven: ProvenOrder;
  readonly statesMax: number;
  /** The events that another linearization could match differently. */
  readonly ambiguousMatches: readonly AmbiguousMatch[];
  readonly labels: readonly MatchResult[];
}

/** Why an instance is inconclusive, and the unordered events that cause it, if they are known. */
export interface OrderAmbiguity {
  readonly reason: string;
  readonly events: readonly MatchedEvent[];
}

/** `proven` is null for a single clock domain, or if there is a `reason` why the order cannot be computed. */
interface FoundOrder {
  readonly proven: ProvenOrder | null;
  readonly reason: Finding | null;
}

/** The happens-before order of a trace. */
export const orderOfTrace = (events: readonly SourcedEvent[]): FoundOrder =>
  orderCache.getOrInsertComputed(events, () => findOrder(events));

/** Cached because one trace is checked against many contracts. */
const orderCache = new WeakMap<readonly SourcedEvent[], FoundOrder>();

function findOrder(events: readonly SourcedEvent[]): FoundOrder {
  if (hasOneDomain(events)) return { proven: null, reason: null };
  const proof = proveOrder(events);
  switch (proof.kind) {
    case 'order':
      return { proven: proof.order, reason: null };
    case 'bound':
      return { proven: null, reason: limitExceeded(proof.bound) };
    case 'contradiction': {
      const text = `the trace contradicts itself: ${eventPlace(proof.event)} would have to happen before itself`;
      return { proven: null, reason: { kind: 'unused-evidence', text } };
    }
  }
}

/** Applies the happens-before order to one contract, given the match result of every event. */
export function traceOrder(
  contract: Contract,
  events: readonly SourcedEvent[],
  {
    proven,
    labels,
    statesMax = PARTIAL_ORDER_STATES_MAX,
  }: Pick<TraceOrder, 'proven' | 'labels'> & { readonly statesMax: number | undefined },
): TraceOrder {
  return { proven, statesMax, labels, ambiguousMatches: findAmbiguousMatches(contract, events, labels, proven) };
}

/** An instance whose events are only partially ordered. */
export interface PartiallyOrderedInstance extends TransitionContext, Reorderable {
  readonly slice: Slice;
  readonly preconditions: ReadonlyMap<number, readonly number[]>;
  readonly order: TraceOrder;
}

/**
 * Finds a reason why the verdict depends on unordered events. Returns null if all linearizations agree, so that
 * checking any one is enough. Throws `LimitExceeded`.
 */
export function findOrderAmbiguity(instance: PartiallyOrderedInstance): OrderAmbiguity | null {
  return matchAmbiguity(instance) ?? preconditionAmbiguity(instance) ?? outcomeAmbiguity(instance);
}

/** The inconclusive verdict for such an instance. Its event counts come from one linearization. */
export function ambiguousVerdict(
  instance: PartiallyOrderedInstance,
  { reason, events }: OrderAmbiguity,
): InstanceVerdict {
  const { slice, letters, check } = instance;
  const verdicts = check(letters);
  const taken: Record<number, number> = {};
  for (const verdict of verdicts)
    for (const [arrow, count] of Object.entries(verdict.taken))
      taken[Number(arrow)] = (taken[Number(arrow)] ?? 0) + count;
  return {
    key: Object.fromEntries(slice.key),
    run: 1,
    ...decide([{ kind: 'ambiguous', text: reason }]),
    events: verdicts.reduce((sum, verdict) => sum + verdict.events, 0),
    violations: [],
    expected: [],
    excerpt: excerptAround(instance, events),
    taken,
  };
}

/** The number of events quoted on each side of an unordered event. */
const EXCERPT_EACH_SIDE = 5;

function excerptAround({ slice, machine }: PartiallyOrderedInstance, events: readonly MatchedEvent[]): Excerpt[] {
  const offsets = events.map((event) => slice.events.findIndex(({ index }) => index === event.index));
  const centers = offsets.length === 0 ? [slice.events.length - 1] : offsets;
  return slice.events
    .filter((_, offset) => centers.some((center) => Math.abs(offset - center) <= EXCERPT_EACH_SIDE))
    .map((matchedEvent) => {
      const message = candidatesOfEvent(matchedEvent)[0];
      const arrow = message === undefined ? null : (machine.contract.messages[message]?.drawn ?? null);
      return { event: quote(matchedEvent.sourced), arrow, violating: false };
    });
}

function matchAmbiguity({ machine, slice, order }: PartiallyOrderedInstance): OrderAmbiguity | null {
  const traceId = machine.contract.key.length === 0 ? slice.key.get(TRACE_KEY) : undefined;
  const ambiguous = order.ambiguousMatches.find(
    (one) =>
      (traceId === undefined || (one.sourced.event.traceId ?? traceId) === traceId) &&
      (one.isUnmatched || mayBelongTo(one, order.labels[one.index], slice)),
  );
  if (ambiguous === undefined) return null;
  const events = slice.events.filter(({ index }) => index === ambiguous.index);
  return {
    reason: `${eventPlace(ambiguous.sourced)} "${shownLabel(machine.contract, ambiguous.sourced.event)}": ${ambiguous.reason}`,
    events,
  };
}

function preconditionAmbiguity({
  machine,
  letters,
  preconditions,
  order,
}: PartiallyOrderedInstance): OrderAmbiguity | null {
  const { contract } = machine;
  const unordered = findUnorderedPrecondition(machine, order.proven, letters, preconditions);
  if (unordered === null) return null;
  const arrow = nameArrow(contract.drawn, contract.messages[unordered.message]?.drawn ?? null);
  const reason = `nothing orders ${arrow} and ${describeLetter(machine, unordered.letter)}, which relies on it`;
  return { reason, events: [unordered.letter.matchedEvent] };
}

function outcomeAmbiguity(instance: PartiallyOrderedInstance): OrderAmbiguity | null {
  const { machine, letters, order } = instance;
  if (unorderedNeighbours(order.proven, letters) === null) return null;
  const { found, mayHaveSeveralRuns } = searchLinearizations(
    instance,
    new PartialOrder(letters, order.proven),
    order.statesMax,
  );
  const [first, second] = found;
  if (first !== undefined && second !== undefined) return explainDifference(instance, first, second);
  if (first?.ending === 'violates' || machine.constraints === null) return null;
  const constraint = mayHaveSeveralRuns
    ? {
        reason: 'it may run through the diagram more than once',
        neighbours: unorderedNeighbours(order.proven, letters),
      }
    : findUnorderedConstraint(machine, order.proven, letters);
  if (constraint === null) return null;
  const [one, other] = constraint.neighbours ?? [];
  if (one === undefined || other === undefined)
    return { reason: `nothing orders its events, and ${constraint.reason}`, events: [] };
  return {
    reason: `nothing orders ${describeLetter(machine, one)} and ${describeLetter(machine, other)}, and ${constraint.reason}`,
    events: [one.matchedEvent, other.matchedEvent],
  };
}

function explainDifference(
  instance: PartiallyOrderedInstance,
  one: Linearization,
  other: Linearization,
): OrderAmbiguity {
  const pair = findDecidingPair(instance, one.letters, other.letters);
  if (pair === null) return { reason: 'nothing orders its events, and the verdict depends on their order', events: [] };
  const { machine } = instance;
  const [first, second] = describePair(machine, pair);
  const reason =
    pair.outcome === 'conforms' || pair.outcome === 'incomplete'
      ? 'the diagram requires this order'
      : 'the verdict depends on it';
  return {
    reason: `nothing orders ${first} and ${second}: ${reason}`,
    events: [pair.first.matchedEvent, pair.second.matchedEvent],
  };
}

/** If the events match several arrows, names two arrows that the diagram orders. */
function describePair(machine: Machine, { first, second }: DecidingPair): readonly [string, string] {
  const { contract, deriver, terms } = machine;
  for (const one of candidatesOf(first))
    for (const other of candidatesOf(second)) {
      const isOrdered = occurrencesOf(other, second.end).some((later) =>
        occurrencesOf(one, first.end).some((earlier) => terms.sets.has(deriver.before(contract.order, later), earlier)),
      );
      if (isOrdered && one < other)
        return [describeLetter(machine, first, one), describeLetter(machine, second, other)];
    }
  return [describeLetter(machine, first), describeLetter(machine, second)];
}

/** For example: `the receipt of "bind pod" (diagram.mmd:4) in trace.ndjson:7`. */
function describeLetter(
  { contract }: Machine,
  { matchedEvent, end }: Letter,
  message = candidatesOfEvent(matchedEvent)[0],
): string {
  const { event } = matchedEvent.sourced;
  const name =
    message === undefined
      ? `${event.from} -> ${event.to}: ${shownLabel(contract, event)}`
      : nameArrow(contract.drawn, contract.messages[message]?.drawn ?? null);
  const prefix = end === 'receive' ? 'the receipt of ' : end === 'send' ? 'the sending of ' : '';
  return `${prefix}${name} in ${eventPlace(matchedEvent.sourced)}`;
}
