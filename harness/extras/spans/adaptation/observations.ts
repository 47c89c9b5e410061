/**
 * Collects the facts about an entire trace that `planCheck` needs. Each fact is derived from one event at a time, never
 * from a comparison of events.
 */
import { conventionOf } from '../../../core/operations/index.ts';
import { CAPTURE_SOURCE, type SourcedEvent, type TraceEvent } from '../../../core/trace/index.ts';
import type { ArrowIndex } from '../../../core/checker/planning/arrow-index.ts';
import { rankOf } from './fitting/best-fits.ts';
import { doubtOf } from './scope/omitted-parts.ts';
import { isFromBrowser } from './fitting/http-clients.ts';
import { presenceOf, type Presence } from './fitting/participants.ts';
import { addGap, type Gap } from './scope/reach.ts';
import { gapsOfRecording } from './scope/hidden-arrows.ts';
import { resolveEnds } from './fitting/stream-ends.ts';
import { isServiceRequest, unmappedServers, type Request } from './fitting/unnamed-servers.ts';

/** Which lifelines and messages occur in a trace, and how. */
export interface Observations extends Presence {
  /** Messages that a non-reply event matches. */
  readonly matched: ReadonlySet<number>;
  /** By message: how well the events that match it fit its label. */
  readonly ranks: ReadonlyMap<number, ReadonlySet<number>>;
  /** Messages matched by an event that starts a trace, has a missing parent, or has a recorded cause, respectively. */
  readonly roots: ReadonlySet<number>;
  readonly orphans: ReadonlySet<number>;
  readonly caused: ReadonlySet<number>;
  /** Messages that a call with a reply matches. */
  readonly called: ReadonlySet<number>;
  /** The senders and receivers of non-reply events that match no arrow, as `directionKey` joins their lifelines. */
  readonly unmatchedDirections: ReadonlySet<string>;
  /** Messages that a publish matches. */
  readonly published: ReadonlySet<number>;
  /** Messages matched by a request that opens a stream, or by a one-way message on a stream. */
  readonly streamed: ReadonlySet<number>;
  /** Lifelines that stand for a message broker. */
  readonly brokers: ReadonlySet<number | null>;
  /** Lifelines that received a request from outside. */
  readonly entered: ReadonlySet<number | null>;
  /** The servers that HTTP exchanges reached but no lifeline stands for, each with the lifelines that may have called it. */
  readonly unmappedServers: ReadonlyMap<string, ReadonlySet<number>>;
  /** Whether all events are HTTP exchanges, and whether a browser made all of those. */
  readonly hasOnlyExchanges: boolean;
  readonly hasOnlyBrowsers: boolean;
  /** Whether every matching event has a trace ID, or a parent to inherit one from. */
  readonly hasTraceIds: boolean;
  /**
   * The parts of unmatched requests that were not recorded, such as a body, and that could have made them match an
   * arrow. Each is the text of a reason.
   */
  readonly doubts: ReadonlySet<string>;
  /** Under the key `undefined`: the stated gaps that concern every instance. */
  readonly gaps: ReadonlyMap<string | undefined, readonly Gap[]>;
  /** Whether all events come from HAR files, which hold every request of their client. */
  readonly hasOnlyArchives: boolean;
  /** Messages whose request line an unmatched exchange has, with another sender or receiver. */
  readonly misdirected: ReadonlySet<number>;
}

/** Identifies a sender and a receiver. */
export const directionKey = (from: number | null, to: number | null): string => `${from ?? ''}>${to ?? ''}`;

/**
 * Collects the observations. Repeated events add nothing, so it is enough to pass one example of each kind of event.
 */
export function observe(index: ArrowIndex, events: readonly SourcedEvent[]): Observations {
  const presence = presenceOf(index, events);
  const set = (): Set<number> => new Set();
  const found = {
    matched: set(),
    ranks: new Map<number, Set<number>>(),
    roots: set(),
    orphans: set(),
    caused: set(),
    called: set(),
    unmatchedDirections: new Set<string>(),
    published: set(),
    streamed: set(),
    brokers: set(),
    entered: set(),
    hasOnlyExchanges: true,
    hasOnlyBrowsers: true,
    hasOnlyArchives: true,
    misdirected: set(),
    gaps: new Map<string | undefined, readonly Gap[]>(),
    hasTraceIds: true,
  };
  const incomplete: TraceEvent[] = [];
  const requests: Request[] = [];
  for (const { event } of events) {
    const { span, kind, parent, traceId } = event;
    if (kind === 'reply') continue;
    const { from, to } = span === undefined ? event : resolveEnds(index, presence, event, span);
    found.hasOnlyExchanges &&= span?.isExchange === true;
    found.hasOnlyBrowsers &&= found.hasOnlyExchanges && (kind !== 'call' || isFromBrowser(event));
    found.hasOnlyArchives &&= found.hasOnlyExchanges && span?.sender.clock !== CAPTURE_SOURCE;
    for (const gap of gapsOfRecording(index, event)) addGap(found.gaps, undefined, gap);
    if (isServiceRequest(event)) requests.push({ caller: event.from, server: to });
    const isMessaging = conventionOf(span).peer === 'broker' && event.point !== 'both';
    const isDelivery = isMessaging && event.point === 'receive';
    const origin =
      span?.gap === 'missing-parent'
        ? found.orphans
        : (span?.startsTrace ?? parent === undefined)
          ? found.roots
          : found.caused;
    // A saved result may contain a delivery whose sender is still the broker, although its arrow comes from the
    // producer. So a delivery with a parent matches any sender.
    const messages = index.matching(event, isDelivery && parent !== undefined ? null : from, to);
    const hasResponseMessage =
      event.span?.isExchange === true && event.attributes?.['stream.has_response_message'] === true;
    for (const message of messages) {
      found.matched.add(message.index);
      found.ranks.set(
        message.index,
        (found.ranks.get(message.index) ?? set()).add(rankOf(index.contract, message, event)),
      );
      origin.add(message.index);
      if (kind === 'call') found.called.add(message.index);
      if (span?.stream === 'opening' || (span?.stream === 'message' && (kind === 'async' || hasResponseMessage)))
        found.streamed.add(message.index);
      if (isMessaging && !isDelivery) found.published.add(message.index);
      if (traceId === undefined && parent === undefined) found.hasTraceIds = false;
    }
    if (messages.length === 0 && span?.isExchange === true)
      for (const message of index.matching(event, null, null)) found.misdirected.add(message.index);
    if (messages.length === 0 && parent === undefined && span?.omitted !== undefined) incomplete.push(event);
    for (const sender of messages.length === 0 && span?.stream !== 'message' ? index.lifelinesNamed(from) : [])
      for (const receiver of index.lifelinesNamed(to)) found.unmatchedDirections.add(directionKey(sender, receiver));
    if (isMessaging) for (const lifeline of index.lifelinesNamed(isDelivery ? from : to)) found.brokers.add(lifeline);
    if (kind === 'call' && parent === undefined)
      for (const lifeline of index.lifelinesNamed(to)) found.entered.add(lifeline);
  }
  const requested = new Set([...found.roots].filter((message) => found.called.has(message)));
  const doubts = new Set(incomplete.flatMap((event) => doubtOf(index, event, requested) ?? []));
  return { ...presence, ...found, doubts, unmappedServers: unmappedServers(index, requests) };
}
