/**
 * Shortens a burst of one arrow with `times: 1+`, as in `loop { notify+, handle }`. While n notifications are in flight,
 * the monitor and the search try every way to split them among iterations, and a dozen can exhaust their states. If
 * their receiver does nothing in between, they are all of one iteration, and their number does not matter.
 */
import type { Contract, ContractMessage, Node } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { messagesUnder, pathsOf } from '../algebra/paths.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { InstanceContext } from './trace-facts.ts';

/** A concurrent loop can be in four iterations at once, and each may need an event of the burst. */
const KEPT_PER_BURST = 4;

/** Checks an instance without the surplus events of its bursts, and counts them for their arrows. */
export function checkWithShortBursts(
  context: InstanceContext,
  check: (context: InstanceContext) => InstanceVerdict[],
): InstanceVerdict[] {
  const { machine, slice, facts } = context;
  const arrows = facts.order === null && facts.runEvents === undefined ? burstArrowsOf(machine.contract) : [];
  if (arrows.length === 0) return check(context);
  const surplus = new Map(
    arrows.flatMap((arrow) => surplusOf(arrow, machine.contract, slice.events).map((event) => [event, arrow] as const)),
  );
  if (surplus.size === 0) return check(context);
  for (const { index } of surplus.keys()) facts.accounted?.add(index);
  const events = slice.events.filter((event) => !surplus.has(event));
  const verdicts = check({ ...context, slice: { ...slice, events } });
  return verdicts.map((verdict, run) => (run === 0 ? withCounted(verdict, [...surplus.values()]) : verdict));
}

function withCounted(verdict: InstanceVerdict, arrows: readonly ContractMessage[]): InstanceVerdict {
  const taken = { ...verdict.taken };
  for (const { drawn } of arrows) taken[drawn] = (taken[drawn] ?? 0) + 1;
  return { ...verdict, taken, events: verdict.events + arrows.length };
}

function surplusOf(
  arrow: ContractMessage,
  contract: Contract,
  events: readonly MatchedEvent[],
): readonly MatchedEvent[] {
  const own = events.filter((event) => isPlainEventOf(arrow, event));
  if (own.length <= KEPT_PER_BURST || hasUnobservedSend(arrow.to, contract, events)) return [];
  const previous = predecessorsOn(arrow.to, contract, events);
  const surplus: MatchedEvent[] = [];
  let length = 0;
  for (const [at, event] of own.entries()) {
    const before = own[at - 1];
    const isInBurst = before !== undefined && previous.get(event) === before && areAlike(contract, before, event);
    length = isInBurst ? length + 1 : 1;
    // The first and the last event stay, so whatever must come before or after the burst is still checked.
    if (isInBurst && length > KEPT_PER_BURST) surplus.push(before);
  }
  return surplus;
}

const arrowsByContract = new WeakMap<Contract, readonly ContractMessage[]>();

/** The arrows whose bursts can be shortened. There are none if anything but lifelines orders or times the events. */
function burstArrowsOf(contract: Contract): readonly ContractMessage[] {
  return arrowsByContract.getOrInsertComputed(contract, () => {
    const { order, ordered = [], rules = [], term, messages } = contract;
    if (order !== 'lifeline' || ordered.length + rules.length > 0) return [];
    if (messagesUnder(term, ({ kind }) => kind === 'critical').size > 0) return [];
    const overlapping = messagesUnder(term, hasOverlappingIterations);
    return messages.filter((arrow) => !overlapping.has(arrow.index) && endsAtReceiver(arrow, contract));
  });
}

const hasOverlappingIterations = (node: Node): boolean =>
  node.kind === 'loop' && (node.parallel === true || (node.each ?? node.fanOut) !== undefined);

/** Whether the arrow has an unbounded `times`, and its receiver must send the next message before any further iteration. */
function endsAtReceiver(arrow: ContractMessage, contract: Contract): boolean {
  // An exception may have made the arrow optional.
  const path =
    pathsOf(contract.term)
      .get(arrow.index)
      ?.filter(({ node }) => !isOptionalArrow(node)) ?? [];
  const [sequence, loop] = path.slice(-2);
  if (sequence?.node.kind !== 'seq' || !isUnboundedTimes(loop?.node)) return false;
  const next = sequence.node.items[sequence.child + 1];
  return next?.kind === 'message' && mustFollowReceipt(next.message, arrow, contract);
}

function mustFollowReceipt(
  next: number,
  { index, from, to }: ContractMessage,
  { messages, unordered }: Contract,
): boolean {
  const isUnordered = unordered.some((pair) => pair.includes(index) && pair.includes(next));
  return from !== to && messages[next]?.from === to && !isUnordered;
}

const isOptionalArrow = (node: Node): boolean =>
  node.kind === 'loop' && node.fragment === null && node.max === 1 && node.body.kind === 'message';

const isUnboundedTimes = (node: Node | undefined): boolean =>
  node?.kind === 'loop' && node.fragment === null && node.max === null && node.min <= 1;

/** Whether the event can only be this arrow, matches no rule of the binding, and has both of its ends recorded. */
function isPlainEventOf({ index }: ContractMessage, { messages, wrongStatus, rules, sourced }: MatchedEvent): boolean {
  const { point, receivedSeq } = sourced.event;
  const isOnlyArrow = messages.length === 1 && messages.includes(index) && wrongStatus.length === 0;
  return isOnlyArrow && rules === undefined && point === undefined && receivedSeq !== undefined;
}

/** With drawn values, every field may be compared. */
function areAlike({ values }: Contract, one: MatchedEvent, other: MatchedEvent): boolean {
  const contentOf = ({ sourced: { event } }: MatchedEvent): string =>
    JSON.stringify([event.from, event.to, values && event.attributes]);
  return hasSameValues(one, other) && contentOf(one) === contentOf(other);
}

const hasSameValues = (one: MatchedEvent, other: MatchedEvent): boolean =>
  one.values.size === other.values.size && [...one.values].every(([name, value]) => other.values.get(name) === value);

const candidatesOf = ({ messages, wrongStatus }: MatchedEvent, contract: Contract): readonly ContractMessage[] =>
  [...messages, ...wrongStatus].flatMap((index) => contract.messages[index] ?? []);

/** A message that was recorded only on receipt may have been sent in the middle of a burst. */
const hasUnobservedSend = (lifeline: number | null, contract: Contract, events: readonly MatchedEvent[]): boolean =>
  events.some(
    (event) =>
      event.sourced.event.point === 'receive' && candidatesOf(event, contract).some(({ from }) => from === lifeline),
  );

/** For each event that may have an end on the lifeline: the event with the previous end there. */
function predecessorsOn(
  lifeline: number | null,
  contract: Contract,
  events: readonly MatchedEvent[],
): ReadonlyMap<MatchedEvent, MatchedEvent | undefined> {
  const ends = events.flatMap((event) => {
    const { seq, receivedSeq = seq } = event.sourced.event;
    const candidates = candidatesOf(event, contract);
    const sends = candidates.some(({ from }) => from === lifeline) ? [seq] : [];
    const receipts = candidates.some(({ to }) => to === lifeline) ? [receivedSeq] : [];
    return [...sends, ...receipts].map((position) => ({ event, position }));
  });
  ends.sort((one, other) => one.position - other.position);
  return new Map(ends.map(({ event }, at) => [event, ends[at - 1]?.event]));
}
