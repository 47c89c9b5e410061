/** Says which replies of an instance may answer a call that has no reply arrow, and how many of them may. */
import { groupsOf } from '../../../base/collections/index.ts';
import type { Contract } from '../../../contract/index.ts';
import { isSentBeforeReceipt } from '../../../trace/index.ts';
import { candidatesOfEvent, statusOf, type MatchedEvent } from '../../matching/matcher.ts';
import type { OpenReply, UndrawnCall } from '../../matching/open-replies.ts';
import { optionalReplies } from '../../matching/optional-replies.ts';
import { isGeneric, textFitOf } from '../../matching/reply-texts.ts';
import { hasFullKey, TRACE_KEY, withEvents, type Slice } from '../../slicing/slices.ts';
import type { InstanceContext } from '../trace-facts.ts';
import type { Balance, ReplyChoice } from './steps.ts';

/** The events that the search may use, and the choices of the replies among them, by event index. */
export interface ReplyChoices {
  readonly events: readonly MatchedEvent[];
  readonly choices: ReadonlyMap<number, ReplyChoice>;
}

const OPTIONAL: ReplyChoice = { kind: 'optional' };

export function replyChoicesOf({ machine: { contract }, slice, facts }: InstanceContext): ReplyChoices {
  const around = facts.search?.openReplies().around(slice.events) ?? [];
  const replies = groupsOf(
    around.filter(({ event }) => mayHaveKey(slice, event)),
    ({ route }) => route,
  )
    .filter((route) => route.some((reply) => isSpare(reply) || roomFor(contract, reply) > 0))
    .flat();
  const foreign = replies.filter((reply) => isLikelyForeign(contract, slice, reply)).map(({ event }) => event);
  const takers = firstVagueReplies(
    contract,
    replies.filter(({ event }) => !foreign.includes(event)),
  );
  const choices = new Map<number, ReplyChoice>();
  for (const equal of groupsOf(replies, (reply) => exchangeOf(slice, reply)))
    for (const [reply, ofEqual] of balancesOf(slice, equal)) {
      const ofAll = { name: reply.route, min: -Infinity, max: roomFor(contract, reply, takers) };
      choices.set(reply.event.index, { kind: isSpare(reply) ? 'spare' : 'matched', ofEqual, ofAll });
    }
  for (const { index } of [
    ...optionalReplies({ contract }, slice.events),
    ...keylessReplies(contract, slice),
    ...foreign,
  ])
    choices.set(index, OPTIONAL);
  const spares = replies
    .filter(isSpare)
    .map(({ event }) => ({ ...event, values: new Map([...event.values, ...slice.key]) }));
  return { events: spares.length === 0 ? slice.events : withEvents(slice, spares).events, choices };
}

/** If all events of a run have its key, a reply without one may answer an undrawn message that was not taken for a call. */
const keylessReplies = ({ values }: Contract, slice: Slice): MatchedEvent[] =>
  values?.hasAllKeys === true
    ? slice.events.filter((one) => one.sourced.event.kind === 'reply' && !hasFullKey(slice, one))
    : [];

/** The `OK` of a heartbeat has neither the key of the run nor the text of an arrow, and its call has no other reply. */
function isLikelyForeign(contract: Contract, slice: Slice, reply: OpenReply): boolean {
  const { event } = reply;
  if (contract.values?.findsRuns !== true || isSpare(reply) || hasFullKey(slice, event)) return false;
  const isProse = candidatesOfEvent(event).every(
    (message) => textFitOf(contract, message, event.sourced.event) !== 'same',
  );
  return isProse && arrivedBefore(reply).some((call) => call.reply === undefined);
}

const isSpare = ({ spareOf }: OpenReply): boolean => spareOf !== undefined;

const mayHaveKey = ({ key }: Slice, { values }: MatchedEvent): boolean =>
  [...key].every(([name, value]) => (values.get(name) ?? value) === value);

/** Replies with one name can trade their calls without any doubt. A spare that another instance could take has its own. */
function exchangeOf(slice: Slice, reply: OpenReply): string {
  const { event } = reply.event.sourced;
  const isOwn = !isSpare(reply) || slice.key.has(TRACE_KEY) || hasFullKey(slice, reply.event);
  return isOwn ? `${reply.route} ${statusOf(event)} ${event.label}` : `${reply.event.index}`;
}

/** Each reply that is left to an undrawn call needs a spare in its place, and the reverse. */
function balancesOf(slice: Slice, equal: readonly [OpenReply, ...OpenReply[]]): [OpenReply, Balance][] {
  const name = exchangeOf(slice, equal[0]);
  const spares = new Set<UndrawnCall['reply']>(equal.filter(isSpare));
  let matchedLeft = equal.length - spares.size;
  return equal.map((reply) => {
    if (!isSpare(reply)) matchedLeft--;
    const max = arrivedBefore(reply).filter((call) => spares.has(call.reply)).length;
    return [reply, { name, min: -Math.min(matchedLeft, reply.drawnCount), max }];
  });
}

const arrivedBefore = ({ undrawn, event: { sourced } }: OpenReply): UndrawnCall[] =>
  undrawn.filter(({ event }) => !isSentBeforeReceipt(sourced.event, event));

/** For each undrawn call, the index of the first reply that it could take from an arrow, whatever its own reply looks like. */
function firstVagueReplies(contract: Contract, replies: readonly OpenReply[]): ReadonlyMap<UndrawnCall, number> {
  const vague = replies.filter((reply) => !isSpare(reply) && isVague(contract, reply.event)).reverse();
  return new Map(vague.flatMap((reply) => arrivedBefore(reply).map((call) => [call, reply.event.index] as const)));
}

/**
 * How many replies up to this one the undrawn calls could have taken. One that gets no other reply takes none that has
 * an arrow's own text, but it may have taken a vague one before.
 */
function roomFor(contract: Contract, open: OpenReply, takers?: ReadonlyMap<UndrawnCall, number>): number {
  const calls = arrivedBefore(open).filter(({ reply }) => reply !== 'unlike-any-arrow');
  if (calls.length === 0 || isVague(contract, open.event)) return calls.length;
  return calls.filter((call) => call.reply !== undefined || Number(takers?.get(call)) < open.event.index).length;
}

/** Whether a reply was taken for an arrow as prose, or with a text that any call may get. */
function isVague(contract: Contract, reply: MatchedEvent): boolean {
  const { event } = reply.sourced;
  if (isGeneric(event)) return true;
  const fits = candidatesOfEvent(reply).map((message) => textFitOf(contract, message, event));
  return fits.includes('other') && !fits.includes('same');
}
