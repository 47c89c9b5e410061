import type { SourcedEvent } from '../../trace/index.ts';
import type { Excerpt, QuotedEvent } from '../../verdict/index.ts';
import { statusOf, type MatchedEvent } from '../matching/matcher.ts';

/** Events before and after the deciding one that a verdict quotes. */
const EXCERPT_EACH_SIDE = 5;

/**
 * The events around the blamed one, else the last ones. It is shown also where it is none of them: what comes from or goes to another
 * participant belongs to no instance, and is what people look for.
 */
export function excerptAround(
  events: readonly MatchedEvent[],
  blamed: QuotedEvent | null,
  arrowOf: (labelled: MatchedEvent) => number | null,
): Excerpt[] {
  const at = blamed === null ? -1 : events.findIndex(({ sourced }) => isQuoted(sourced, blamed));
  if (blamed === null || at >= 0) return around(events, at < 0 ? events.length - 1 : at, { blamed, arrowOf });
  const later = events.findIndex(({ sourced }) => sourced.event.seq > blamed.seq);
  const place = later < 0 ? events.length : later;
  return [
    ...around(events.slice(0, place), place, { blamed, arrowOf }),
    { event: blamed, arrow: null, violating: true },
    ...events.slice(place, place + EXCERPT_EACH_SIDE).map(excerptOf({ blamed, arrowOf })),
  ];
}

interface Rows {
  readonly blamed: QuotedEvent | null;
  readonly arrowOf: (labelled: MatchedEvent) => number | null;
}

const around = (events: readonly MatchedEvent[], centre: number, rows: Rows): Excerpt[] =>
  events.slice(Math.max(0, centre - EXCERPT_EACH_SIDE), centre + EXCERPT_EACH_SIDE + 1).map(excerptOf(rows));

const excerptOf =
  ({ blamed, arrowOf }: Rows) =>
  (labelled: MatchedEvent): Excerpt => {
    const event = quote(labelled.sourced);
    return { event, arrow: arrowOf(labelled), violating: isQuoted(labelled.sourced, blamed) };
  };

/** Events made from spans share their line, so `seq` is compared too. */
export const isQuoted = ({ source, line, event }: SourcedEvent, quoted: QuotedEvent | null): boolean =>
  line === quoted?.line && source === quoted.source && event.seq === quoted.seq;

const TIMELINE_EVENTS_MAX = 200;

/** The events of a run. Of a long run: those around the violating event, or else the first ones. */
export function timelineOf(
  events: readonly MatchedEvent[],
  blamed: QuotedEvent | null,
  arrowOf: Rows['arrowOf'],
): Excerpt[] {
  const at = events.findIndex(({ sourced }) => isQuoted(sourced, blamed));
  const start = Math.max(0, Math.min(at - TIMELINE_EVENTS_MAX / 2, events.length - TIMELINE_EVENTS_MAX));
  const rows = events.slice(start, start + TIMELINE_EVENTS_MAX).map(excerptOf({ blamed, arrowOf }));
  if (blamed === null || at >= 0) return rows;
  const later = rows.findIndex(({ event }) => event.seq > blamed.seq);
  return rows.toSpliced(later < 0 ? rows.length : later, 0, { event: blamed, arrow: null, violating: true });
}

/** An event as a verdict quotes it. */
export function quote({ event, source, line }: SourcedEvent): QuotedEvent {
  const { seq, from, to, kind, label, time, receivedTime, id, replyTo, traceId, attributes } = event;
  const status = kind === 'reply' ? statusOf(event) : event.status;
  return {
    seq,
    source,
    line,
    from,
    to,
    kind,
    label,
    ...(status === undefined ? {} : { status }),
    ...(time === undefined ? {} : { time }),
    ...(receivedTime === undefined ? {} : { receivedTime }),
    ...(id === undefined ? {} : { id }),
    ...(replyTo === undefined ? {} : { replyTo }),
    ...(traceId === undefined ? {} : { traceId }),
    ...(attributes === undefined ? {} : { attributes }),
  };
}
