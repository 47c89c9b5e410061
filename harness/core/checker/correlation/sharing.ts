import type { Violation } from '../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { valuesOf } from './echoed-values.ts';
import { needsOwnEvents } from '../slicing/guessed-key.ts';
import { hasAnyKeyValue, withEvents, type Slice } from '../slicing/slices.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { filterSlice, type CorrelationContext } from './context.ts';
import { conformsSoFar, consumedArrows, countFaults, isUnordered, violates, type Trial } from './trial.ts';

/**
 * Checks an instance with all events that no other instance has claimed. If that fails, it may also share claimed
 * events: several pods may have waited for one request.
 */
export function tryWithSharing(context: CorrelationContext, instanceId: number, slice: Slice, runsLeft: number): Trial {
  const { broadcast, assignment } = context.input;
  const isFree = ({ index }: MatchedEvent): boolean =>
    !context.claimed.has(index) && (assignment?.assignees.get(index) ?? instanceId) === instanceId;
  const nearby = broadcast?.near(slice) ?? [];
  const surplus = broadcast?.surplusRepliesTo([...slice.events, ...nearby]) ?? [];
  const free = withEvents(filterSlice(slice, isFree), [...nearby, ...surplus].filter(isFree));
  const alone = context.runTrial(free, runsLeft);
  if (countFaults(alone) === 0) return alone;
  if (needsOwnEvents(context.contract) && context.facts.search !== undefined) return alone;
  const claimed = [...[...slice.events, ...nearby].filter((event) => !isFree(event)), ...(slice.borrowable ?? [])];
  const shared = claimed.length === 0 ? [] : claimed.filter(shareableWith(context, slice, alone));
  if (shared.length === 0) return alone;
  const withAll = context.runTrial(withEvents(free, shared), runsLeft);
  const paired = withoutMispairedReplies(context, withAll, shared);
  const sharing = paired.length === shared.length ? withAll : context.runTrial(withEvents(free, paired), runsLeft);
  return chooseTrial(context, alone, sharing, shared);
}

function chooseTrial(
  context: CorrelationContext,
  alone: Trial,
  sharing: Trial,
  shared: readonly MatchedEvent[],
): Trial {
  // The instance meets its time limit only with an event that another instance needs too. Either of the two may be the
  // late one, so the verdict is inconclusive.
  if (countFaults(sharing) === 0 && isOnlyLate(alone)) {
    const reason = `the trace does not identify ${context.ambiguity}`;
    const verdicts = alone.verdicts.map((verdict) => downgradeToInconclusive(verdict, reason, ['too-late']));
    return { ...alone, verdicts };
  }
  // In a partial trace, an unfinished run is better than a violation.
  if (alone.verdicts.some(violates) && sharing.verdicts.every(conformsSoFar)) return sharing;
  // Never report a shareable event as missing, even if sharing it reveals more violations. In a partial trace, a missing
  // event is reported as one that has not come yet.
  const consumed = consumedArrows(alone.verdicts);
  const lackedArrow = ({ kind, arrow, mustFollow }: Violation): number | null =>
    kind === 'missing' ? arrow : kind === 'out-of-order' && !consumed.has(mustFollow ?? -1) ? mustFollow : null;
  const arrows = new Set(shared.flatMap((event) => context.arrowsOf(event)));
  const missesSharedEvent = alone.verdicts.some(({ violations }) =>
    violations.some((violation) => arrows.has(lackedArrow(violation) ?? -1)),
  );
  // If the run alone is inconclusive because its events are unordered, the shared events are used only if they leave no
  // fault. Events of other instances must not turn it into a violation.
  const isOrdered = context.facts.order === null || !alone.verdicts.some(isUnordered);
  return missesSharedEvent || countFaults(sharing) < (isOrdered ? countFaults(alone) : 1) ? sharing : alone;
}

/** Whether all messages happened and the only violations are missed deadlines. */
const isOnlyLate = ({ verdicts }: Trial): boolean =>
  verdicts.some(violates) &&
  verdicts.every(({ violations }) => violations.every(({ kind, event }) => kind === 'too-late' && event !== null));

/** Removes the shared events that the trial consumed without the call that they belong to. */
function withoutMispairedReplies(
  { input }: CorrelationContext,
  { consumed }: Trial,
  shared: readonly MatchedEvent[],
): readonly MatchedEvent[] {
  const indexes = new Set(consumed.map(({ index }) => index));
  return shared.filter(({ index }) => {
    const call = input.assignment?.calls.get(index);
    return call === undefined || !indexes.has(index) || indexes.has(call);
  });
}

/**
 * An instance may share a call or reply only if it has no event of its own for that arrow. It may share a reply or
 * nested event only if it may share the call too.
 */
function shareableWith(context: CorrelationContext, slice: Slice, alone: Trial): (event: MatchedEvent) => boolean {
  const { broadcast, assignment } = context.input;
  const events = [...slice.events, ...(slice.borrowable ?? []), ...alone.slice.events];
  const byIndex = new Map(events.map((event) => [event.index, event]));
  const consumed = consumedArrows(alone.verdicts);
  return function isShareable(event): boolean {
    const callIndex = assignment?.calls.get(event.index);
    if (callIndex !== undefined) {
      const call = byIndex.get(callIndex) ?? broadcast?.at(callIndex);
      if (call === undefined || !isShareable(call)) return false;
    }
    const { kind, span } = event.sourced.event;
    if (span?.isExchange === true && isRootRequest(event) && !concerns(event, alone.slice)) return false;
    return (kind !== 'call' && kind !== 'reply') || !context.arrowsOf(event).some((arrow) => consumed.has(arrow));
  };
}

const isRootRequest = ({ sourced: { event } }: MatchedEvent): boolean =>
  event.span !== undefined && event.kind === 'call' && event.parent === undefined && event.span.stream !== 'message';

/**
 * Whether an HTTP exchange may count for an instance although another has it: it names the instance's key, as a batch
 * does, or it issued a value that the instance sends, such as a token.
 */
function concerns({ sourced: { event } }: MatchedEvent, slice: Slice): boolean {
  const own = slice.events.filter((one) => hasAnyKeyValue(slice, one));
  const sent = own.flatMap(({ sourced }) => valuesOf(sourced.event, undefined)).filter(({ isSent }) => isSent);
  const keys = new Set(slice.key.values());
  return (
    Object.entries(event.attributes ?? {}).some(
      ([name, value]) => name.includes('.body.') && keys.has(String(value)),
    ) || valuesOf(event, undefined).some(({ isSent, text }) => !isSent && sent.some((one) => one.text === text))
  );
}

/**
 * The arrows for which a conforming trial used another instance's event, and which need a warning. Events from before
 * the instance started are exempt, because they may well concern many instances. A traced request is not.
 */
export function borrowedArrows(context: CorrelationContext, slice: Slice, trial: Trial): Iterable<number> {
  if (!trial.verdicts.every(conformsSoFar)) return [];
  const borrowed = new Set(sharedCallsWithOwnReply(context, trial));
  const requests = new Set(
    trial.slice.events.filter((one) => isRootRequest(one) && !concerns(one, slice)).map(({ index }) => index),
  );
  let hasStarted = false;
  for (const { index, isIdentified } of trial.consumed) {
    const isClaimed = context.claimed.has(index);
    hasStarted ||= isIdentified || !isClaimed;
    if ((hasStarted || requests.has(index)) && isClaimed) borrowed.add(index);
  }
  if (borrowed.size === 0) return [];
  const uncorrelated = [...slice.events, ...(slice.borrowable ?? []), ...context.broadcastEvents(borrowed)].filter(
    (event) => borrowed.has(event.index) && !hasAnyKeyValue(slice, event),
  );
  return new Set(uncorrelated.flatMap((event) => context.arrowsOf(event).slice(0, 1)));
}

/**
 * The shared calls for which the instance consumed a reply of its own. One call with two replies suggests that a call
 * is missing or a reply was duplicated.
 */
function sharedCallsWithOwnReply({ claimed, contract }: CorrelationContext, { slice, consumed }: Trial): number[] {
  const indexes = new Set(consumed.map(({ index }) => index));
  const events = slice.events.filter(({ index }) => indexes.has(index));
  const ownMessages = events.filter(({ index }) => !claimed.has(index)).flatMap(candidatesOfEvent);
  const calls = new Set(ownMessages.map((message) => contract.messages[message]?.replyOf));
  return events
    .filter(({ index, messages }) => claimed.has(index) && messages.some((message) => calls.has(message)))
    .map(({ index }) => index);
}
