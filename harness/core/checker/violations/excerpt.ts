import type { SourcedEvent } from '../../trace/index.ts';
import type { Excerpt, InstanceVerdict, QuotedEvent } from '../../verdict/index.ts';
import { statusOf, type MatchedEvent } from '../matching/matcher.ts';
import { withoutMarks } from '../matching/value-marks.ts';
import { withEndRanks } from './end-ranks.ts';

/** The number of events quoted on each side of the violating event. */
const EXCERPT_EACH_SIDE = 5;

/**
 * The events around the violating one, or the last events if there is none. A misdirected event belongs to no instance
 * and so is not in `events`, but it is inserted because it explains the violation.
 */
export function excerptAround(
  events: readonly MatchedEvent[],
  culprit: QuotedEvent | null,
  arrowOf: (matched: MatchedEvent) => number | null,
): Excerpt[] {
  const at = culprit === null ? -1 : events.findIndex(({ sourced }) => isQuoted(sourced, culprit));
  if (culprit === null || at >= 0) return around(events, at < 0 ? events.length - 1 : at, { culprit, arrowOf });
  const later = events.findIndex(({ sourced }) => sourced.event.seq > culprit.seq);
  const insertAt = later < 0 ? events.length : later;
  return [
    ...around(events.slice(0, insertAt), insertAt, { culprit, arrowOf }),
    { event: culprit, arrow: null, violating: true },
    ...events.slice(insertAt, insertAt + EXCERPT_EACH_SIDE).map(excerptOf({ culprit, arrowOf })),
  ];
}

/** By placeholder, because that survives when a later stage copies the verdict. */
const deferredExcerpts = new WeakMap<readonly Excerpt[], () => Excerpt[]>();

/** An empty placeholder, which `withExcerpt` replaces if the run is reported. */
export function deferExcerpt(compute: () => Excerpt[]): Excerpt[] {
  const placeholder: Excerpt[] = [];
  deferredExcerpts.set(placeholder, compute);
  return placeholder;
}

/** Computes the excerpt of a run, if it was deferred. */
export function withExcerpt(verdict: InstanceVerdict): InstanceVerdict {
  const compute = deferredExcerpts.get(verdict.excerpt);
  return compute === undefined ? verdict : { ...verdict, excerpt: compute() };
}

interface RowContext {
  readonly culprit: QuotedEvent | null;
  readonly arrowOf: (matched: MatchedEvent) => number | null;
}

const around = (events: readonly MatchedEvent[], center: number, context: RowContext): Excerpt[] =>
  events.slice(Math.max(0, center - EXCERPT_EACH_SIDE), center + EXCERPT_EACH_SIDE + 1).map(excerptOf(context));

const excerptOf =
  ({ culprit, arrowOf }: RowContext) =>
  (matched: MatchedEvent): Excerpt => {
    const event = quote(matched.sourced);
    return { event, arrow: arrowOf(matched), violating: isQuoted(matched.sourced, culprit) };
  };

/**
 * Whether `quoted` is a quote of this event. Several events made from spans can share a line, so `seq` is compared too.
 */
export const isQuoted = ({ source, line, event }: SourcedEvent, quoted: QuotedEvent | null): boolean =>
  line === quoted?.line && source === quoted.source && event.seq === quoted.seq;

const TIMELINE_EVENTS_MAX = 200;

/** The events of a run, with the order of their sends and receipts. */
export const timelineOf: typeof runRows = (events, culprit, arrowOf) =>
  withEndRanks(runRows(events, culprit, arrowOf), events);

/** The events of a run. A long run is cut to those around the violating event, or else to the first ones. */
export function runRows(
  events: readonly MatchedEvent[],
  culprit: QuotedEvent | null,
  arrowOf: RowContext['arrowOf'],
): Excerpt[] {
  const at = events.findIndex(({ sourced }) => isQuoted(sourced, culprit));
  const start = Math.max(0, Math.min(at - TIMELINE_EVENTS_MAX / 2, events.length - TIMELINE_EVENTS_MAX));
  const rows = events.slice(start, start + TIMELINE_EVENTS_MAX).map(excerptOf({ culprit, arrowOf }));
  if (culprit === null || at >= 0) return rows;
  const later = rows.findIndex(({ event }) => event.seq > culprit.seq);
  return rows.toSpliced(later < 0 ? rows.length : later, 0, { event: culprit, arrow: null, violating: true });
}

/** Copies the fields of an event that a verdict includes. */
export function quote({ event, source, line, column }: SourcedEvent): QuotedEvent {
  const { seq, from, to, kind, label, time, receivedTime, id, replyTo } = event;
  const status = kind === 'reply' ? statusOf(event) : event.status;
  return {
    seq,
    source,
    line,
    ...(column === undefined ? {} : { column }),
    from,
    to,
    kind,
    label,
    ...(status === undefined ? {} : { status }),
    ...(time === undefined ? {} : { time }),
    ...(receivedTime === undefined ? {} : { receivedTime }),
    ...(id === undefined ? {} : { id }),
    ...(replyTo === undefined ? {} : { replyTo }),
    ...withoutMarks(event),
  };
}
