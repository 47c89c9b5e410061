/** Finds where drawn and undrawn calls overlap on one route, and their replies look alike. */
import { callsOfReply, foldName, type Contract, type ContractMessage } from '../../contract/index.ts';
import { isSentBeforeReceipt, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { TraceMatcher, type Candidate, type MatchedEvent } from './matcher.ts';
import { partlyAnswered } from './optional-replies.ts';
import { callsWithReplyArrow } from './reply-limits.ts';
import { isGeneric, textFitOf } from './reply-texts.ts';

/** From the first reply that fits an arrow to the last. A reply's call may be any of the overlapping ones. */
export interface Stretch {
  readonly traceId: string | undefined;
  readonly start: number;
  readonly end: number;
  readonly replyCount: number;
  /** If its only reply may be left out instead of swapped: the text of that reply. */
  readonly spareText?: string;
  /** The replies cannot swap their calls, but the second may have arrived first. */
  readonly mayOvertake?: true;
}

export const CONTESTED_REASON =
  'a reply may belong to an overlapping call that has no reply arrow (record its "replyTo")';

/** A reply is not taken for the answer to a message that lies further back on its route. */
const UNANSWERED_DISTANCE_MAX = 20;

/** The stretches of all routes. `inside` has the events that matched an arrow. */
export function contestedStretches(
  contract: Contract,
  events: readonly SourcedEvent[],
  inside: readonly MatchedEvent[],
): Stretch[] {
  const matched = new Set(inside.map(({ sourced }) => placeOf(sourced)));
  const matcher = new TraceMatcher(contract, { hasParents: false });
  const answerable = callsWithReplyArrow(contract);
  const isDrawnCall = ({ event }: SourcedEvent): boolean =>
    matcher.candidates(event).some(({ message }) => answerable.has(message.index));
  // An undrawn plain message may be a call, even if no reply was paired with it.
  const isUndrawn = ({ event }: SourcedEvent): boolean =>
    event.isKindInferred === true && matcher.candidates(event).length === 0;
  const isExchanged = (one: SourcedEvent): boolean => ['call', 'reply'].includes(one.event.kind) || isUndrawn(one);
  const arrowsOf = ({ event }: SourcedEvent): readonly Candidate[] =>
    event.kind === 'reply' && event.replyTo === undefined
      ? matcher.candidates(event).filter(({ isAsDrawn }) => isAsDrawn)
      : [];
  const vagueArrowsOf = (one: SourcedEvent): readonly Candidate[] => {
    const arrows = matched.has(placeOf(one)) ? arrowsOf(one) : [];
    const fits = arrows.map(({ message }) => textFitOf(contract, message.index, one.event));
    return isGeneric(one.event) || (fits.includes('other') && !fits.includes('same')) ? arrows : [];
  };
  const tests: Tests = {
    isDrawnCall,
    fitsArrow: (one) => arrowsOf(one).length > 0,
    isVague: (one) => vagueArrowsOf(one).length > 0,
    isDispensable: (one) => vagueArrowsOf(one).some(({ message }) => mayBeAbsent(contract, message)),
  };
  // So may a drawn call without a reply arrow.
  const mayGetReply = ({ event }: SourcedEvent): boolean =>
    event.isKindInferred === true &&
    matcher.candidates(event).some(({ message }) => message.kind === 'send' && message.oneWay !== true);
  const routes = groupsOf(
    events.filter((one) => isExchanged(one) || mayGetReply(one)),
    ({ event }) => callRouteOf(event),
  );
  return routes.flatMap((route) => [
    ...busyPeriods(route.filter(isExchanged)).flatMap((period) => surplusReplies(period, tests)),
    ...repliesAfterUnanswered(route, tests),
  ]);
}

interface Tests {
  readonly isDrawnCall: (event: SourcedEvent) => boolean;
  readonly fitsArrow: (event: SourcedEvent) => boolean;
  /** It was taken for an arrow, but as prose or with a text that any call may get. */
  readonly isVague: (event: SourcedEvent) => boolean;
  /** It is vague, and its arrow need not happen. */
  readonly isDispensable: (event: SourcedEvent) => boolean;
}

const placeOf = ({ source, event }: SourcedEvent): string => `${event.seq} ${source}`;

const mayBeAbsent = (contract: Contract, reply: ContractMessage): boolean =>
  reply.receipt === 'free' || callsOfReply(reply).some((call) => partlyAnswered(contract).has(call));

/** For example, `ping`, `save`, `OK`, `OK` has more replies that fit an arrow than it has drawn calls. */
function surplusReplies(period: readonly SourcedEvent[], { isDrawnCall, fitsArrow, isVague }: Tests): Stretch[] {
  const replies = period.length > 2 ? period.filter(fitsArrow) : [];
  const drawnCount = replies.some(isVague) ? period.filter(isDrawnCall).length : 0;
  if (drawnCount === 0 || replies.length <= drawnCount) return [];
  return [...stretchOf(replies), ...overtakingIn(replies, period.filter(isDrawnCall))];
}

/**
 * A plain `OK` that crosses `save` is a heartbeat's. But nothing shows that it is the `OK` which arrived first, and merged
 * logs do not even show whether both were on their way.
 */
function overtakingIn(replies: readonly SourcedEvent[], calls: readonly SourcedEvent[]): Stretch[] {
  const first = replies[0]?.event;
  const start = first?.receivedSeq;
  if (first?.isKindInferred !== true || start === undefined) return [];
  if (!calls.some(({ event }) => event.seq < start && isSentBeforeReceipt(first, event))) return [];
  return stretchOf(replies).map((stretch) => ({ ...stretch, start, mayOvertake: true }));
}

/** In `ping`, `save`, `OK`, either call may be the one without a reply, if the diagram allows that for `save`. */
function repliesAfterUnanswered(route: readonly SourcedEvent[], tests: Tests): Stretch[] {
  const unanswered: number[] = [];
  return route.flatMap((sourced, at) => {
    if (sourced.event.kind !== 'reply') {
      if (!tests.isDrawnCall(sourced)) unanswered.push(at);
      return [];
    }
    if (!tests.fitsArrow(sourced)) unanswered.pop();
    const isNear = unanswered.slice(-1).some((call) => at - call <= UNANSWERED_DISTANCE_MAX);
    if (!isNear || !tests.isDispensable(sourced)) return [];
    return stretchOf([sourced]).map((stretch) => ({ ...stretch, spareText: sourced.event.label }));
  });
}

const stretchOf = (replies: readonly SourcedEvent[]): Stretch[] =>
  replies.slice(0, 1).map(({ event: { traceId } }) => ({
    traceId,
    start: replies.reduce((first, { event }) => Math.min(first, event.seq), Infinity),
    end: replies.reduce((last, { event }) => Math.max(last, event.receivedSeq ?? event.seq), -Infinity),
    replyCount: replies.length,
  }));

function callRouteOf({ kind, from, to, traceId }: TraceEvent): string {
  const [caller, callee] = kind === 'reply' ? [to, from] : [from, to];
  return `${foldName(caller)}>${foldName(callee)}#${traceId}`;
}

/** The periods in which a route has open calls. One that never ends is left out. */
function busyPeriods(route: readonly SourcedEvent[]): SourcedEvent[][] {
  const periods: SourcedEvent[][] = [];
  let period: SourcedEvent[] = [];
  let open = 0;
  for (const sourced of route) {
    period.push(sourced);
    open += sourced.event.kind === 'reply' ? -1 : 1;
    if (open > 0) continue;
    periods.push(period);
    period = [];
    open = 0;
  }
  return periods;
}
