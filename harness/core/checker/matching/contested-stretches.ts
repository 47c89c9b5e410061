/** Finds where drawn and undrawn calls overlap on one route, and their replies look alike. */
import { foldName, type Contract } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { TraceMatcher } from './matcher.ts';
import { callsWithReplyArrow } from './reply-limits.ts';
import { isGeneric } from './reply-texts.ts';

/** From the first reply that fits an arrow to the last. A reply's call may be any of the overlapping ones. */
export interface Stretch {
  readonly source: string;
  readonly traceId: string | undefined;
  readonly start: number;
  readonly end: number;
  readonly replyCount: number;
}

export const CONTESTED_REASON =
  'a reply may belong to an overlapping call that has no reply arrow (record its "replyTo")';

/** For example, `ping`, `save`, `OK`, `OK` has more replies that fit an arrow than it has drawn calls. */
export function contestedStretches(contract: Contract, events: readonly SourcedEvent[]): Stretch[] {
  const matcher = new TraceMatcher(contract, { hasParents: false });
  const answerable = callsWithReplyArrow(contract);
  const isDrawnCall = ({ event }: SourcedEvent): boolean =>
    matcher.candidates(event).some(({ message }) => answerable.has(message.index));
  const fitsArrow = ({ event }: SourcedEvent): boolean =>
    event.kind === 'reply' &&
    event.replyTo === undefined &&
    matcher.candidates(event).some(({ isAsDrawn }) => isAsDrawn);
  // An undrawn plain message may be a call, even if no reply was paired with it.
  const isExchanged = ({ event }: SourcedEvent): boolean =>
    event.kind === 'call' ||
    event.kind === 'reply' ||
    (event.isKindInferred === true && matcher.candidates(event).length === 0);
  return groupsOf(events.filter(isExchanged), ({ event }) => callRouteOf(event))
    .flatMap(busyPeriods)
    .flatMap((period) => {
      const replies = period.length > 2 ? period.filter(fitsArrow) : [];
      const generic = replies.find(({ event }) => isGeneric(event));
      if (generic === undefined) return [];
      const drawnCount = period.filter(isDrawnCall).length;
      if (drawnCount === 0 || replies.length <= drawnCount) return [];
      const start = replies.reduce((first, { event }) => Math.min(first, event.seq), Infinity);
      const end = replies.reduce((last, { event }) => Math.max(last, event.receivedSeq ?? event.seq), start);
      return { source: generic.source, traceId: generic.event.traceId, start, end, replyCount: replies.length };
    });
}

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

/** The stretches in which the first violation of a run lies. */
export function stretchesAtFault({ violations: [first] }: InstanceVerdict, stretches: readonly Stretch[]): Stretch[] {
  const event = first?.event ?? undefined;
  if (event === undefined) return [];
  return stretches.filter(
    ({ source, start, end }) => source === event.source && start <= event.seq && event.seq <= end,
  );
}
