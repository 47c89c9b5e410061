/** Chooses which of an instance's optional replies belong to an arrow, and which to a call that has no drawn reply. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { FAIL, type Term } from '../algebra/terms.ts';
import { stepTerm, type Machine } from '../automaton/step.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { optionalReplies } from '../matching/optional-replies.ts';
import type { Slice } from '../slicing/slices.ts';
import { isSharedReply } from '../../contract/index.ts';

/** With at most this many optional replies, every choice is tried. */
const EXHAUSTIVE_MAX = 5;
/** The single pass keeps this many readings. */
const READINGS_MAX = 100;
/** A reading would rather leave out any number of replies than accept a wrong status. */
const WRONG_STATUS_COST = 1e6;

/**
 * The events to leave out so that the instance gets its best outcome. None if it conforms as it is. `check` gives the
 * outcomes without some events.
 */
export function undrawnReplies(
  machine: Machine,
  { events }: Slice,
  check: (without: ReadonlySet<MatchedEvent>) => readonly InstanceVerdict[],
): ReadonlySet<MatchedEvent> {
  const optional = optionalReplies(machine, events);
  const none = new Set<MatchedEvent>();
  if (optional.length === 0) return none;
  const faultOf = (without: ReadonlySet<MatchedEvent>): number =>
    check(without).reduce((worst, { outcome }) => Math.max(worst, FAULTS.indexOf(outcome)), 0);
  const plain = faultOf(none);
  if (plain === 0) return none;
  const likely = likelyUndrawn(machine, events, new Set(optional), candidatesOfEvent);
  const fault = faultOf(likely);
  let best = fault <= plain ? { without: likely, fault } : { without: none, fault: plain };
  for (let mask = 1; best.fault > 0 && optional.length <= EXHAUSTIVE_MAX && mask < 2 ** optional.length; mask++) {
    const without = new Set(optional.filter((_, bit) => (mask >> bit) & 1));
    const found = { without, fault: faultOf(without) };
    if (found.fault < best.fault) best = found;
  }
  return FAULTS[best.fault] === 'violates' ? withEarlierShared(machine, events, optional, best.without) : best.without;
}

/** In a run that violates anyway, the reply below several calls is the last one. An earlier one would skip the real fault. */
function withEarlierShared(
  machine: Machine,
  events: readonly MatchedEvent[],
  optional: readonly MatchedEvent[],
  without: ReadonlySet<MatchedEvent>,
): ReadonlySet<MatchedEvent> {
  const isShared = (message: number): boolean => isSharedReply(machine.contract, message);
  const earlier = new Set(optional.filter(({ messages }) => messages.some(isShared)).slice(0, -1));
  if (earlier.size === 0) return without;
  const messagesOf = (event: MatchedEvent): readonly number[] =>
    candidatesOfEvent(event).filter((message) => !earlier.has(event) || !isShared(message));
  return likelyUndrawn(machine, events, new Set(optional), messagesOf);
}

const FAULTS: readonly string[] = ['conforms', 'incomplete', 'inconclusive', 'violates'];

/** One way to read the events so far, with a linked list of the replies that it left out. */
interface Reading {
  readonly cost: number;
  readonly left?: { readonly event: MatchedEvent; readonly earlier: Reading };
}

/** Follows all paths at once, taking each message as instantaneous. An event that no path can consume is passed over. */
function likelyUndrawn(
  machine: Machine,
  events: readonly MatchedEvent[],
  optional: ReadonlySet<MatchedEvent>,
  messagesOf: (event: MatchedEvent) => readonly number[],
): Set<MatchedEvent> {
  let readings: (readonly [Term, Reading])[] = [[machine.initial, { cost: 0 }]];
  for (const event of events) {
    const next = new Map<Term, Reading>();
    const add = (term: Term, reading: Reading): void => {
      if (term !== FAIL && reading.cost < (next.get(term)?.cost ?? Infinity)) next.set(term, reading);
    };
    for (const [term, reading] of readings) {
      const cost = reading.cost + (event.messages.length === 0 ? WRONG_STATUS_COST : 0);
      for (const from of machine.deriver.accepts(term) ? [term, machine.initial] : [term])
        for (const message of messagesOf(event))
          add(stepTerm(machine, from, message, { end: 'both', tag: 0 }), { ...reading, cost });
      if (optional.has(event)) add(term, { cost: reading.cost + 1, left: { event, earlier: reading } });
    }
    if (next.size > 0) readings = [...next].sort(([, one], [, other]) => one.cost - other.cost).slice(0, READINGS_MAX);
  }
  const found = new Set<MatchedEvent>();
  const best = readings.find(([term]) => machine.deriver.accepts(term)) ?? readings[0];
  for (let left = best?.[1].left; left !== undefined; left = left.earlier.left) found.add(left.event);
  return found;
}
