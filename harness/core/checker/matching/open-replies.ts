/**
 * If a drawn `save` and an undrawn `ping` are both open, nothing but `replyTo` says which `OK` is whose. The matcher
 * keeps the likelier one. This lists what else is possible, so that the search can choose.
 */
import { partsOfName } from '../../base/words/index.ts';
import { countWhile } from '../../base/collections/index.ts';
import { foldName, type Contract } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { TraceMatcher, type MatchedEvent } from './matcher.ts';
import { OVERLAPPING_CALLS_MAX } from './open-calls.ts';
import { callsWithReplyArrow } from './reply-limits.ts';
import { parameterValues } from './selectors.ts';

/** A call without a reply arrow. `reply` is the one that the matcher gave it. */
export interface UndrawnCall {
  readonly event: TraceEvent;
  readonly index: number;
  reply: OpenReply | 'unlike-any-arrow' | undefined;
}

/** A reply without `replyTo` that fits an arrow. */
export interface OpenReply {
  readonly event: MatchedEvent;
  readonly route: string;
  /** If the matcher took it for the answer to an undrawn call: that call. */
  readonly spareOf: UndrawnCall | undefined;
  /** The calls of its route that are still open after it. */
  readonly undrawn: readonly UndrawnCall[];
  readonly drawnCount: number;
}

interface Route {
  readonly undrawn: UndrawnCall[];
  readonly spares: OpenReply[];
  drawnCount: number;
}

/** The open replies of one trace. */
export class OpenReplies {
  readonly #contract: Contract;
  readonly #matcher: TraceMatcher;
  readonly #answerable: ReadonlySet<number>;
  readonly #routes = new Map<string, Route>();
  readonly #matched = new Map<number, OpenReply>();

  /** `outside` has the undrawn messages of the trace that are not among these events. */
  constructor(
    contract: Contract,
    events: readonly SourcedEvent[],
    matched: readonly MatchedEvent[],
    outside: readonly SourcedEvent[] = [],
  ) {
    this.#contract = contract;
    this.#matcher = new TraceMatcher(contract, { hasParents: false });
    this.#answerable = callsWithReplyArrow(contract);
    const hasUndrawn = matched.length < events.length + outside.length;
    if (!hasUndrawn && !matched.some((one) => this.#mayGetUndrawnReply(one))) return;
    if (!events.some(({ event }) => isUnlinked(event))) return;
    const byIndex = new Map(matched.map((one) => [one.index, one]));
    const before = Map.groupBy(
      outside.toSorted((one, other) => one.event.seq - other.event.seq),
      (other) => countWhile(events, ({ event }) => event.seq < other.event.seq),
    );
    for (const [index, sourced] of events.entries()) {
      for (const other of before.get(index) ?? []) this.#addUnmatched(other, index - 1);
      const known = byIndex.get(index);
      if (known === undefined) this.#addUnmatched(sourced, index);
      else this.#addMatched(known);
    }
  }

  /** Those among the events of an instance, and the spare ones that overlap them, in trace order. */
  around(events: readonly MatchedEvent[]): OpenReply[] {
    const [first, last] = [events[0], events.at(-1)];
    if (first === undefined || last === undefined || this.#routes.size === 0) return [];
    const own = events.flatMap((event) => {
      const reply = this.#matched.get(event.index);
      return reply === undefined ? [] : { ...reply, event };
    });
    const calls = events.filter((one) => this.#hasReplyArrow(one));
    const routes = new Set(calls.map(({ sourced }) => this.#routeOf(sourced.event)));
    const spares = [...routes].flatMap((route) => sparesBetween(route.spares, first.index, last.index));
    return [...own, ...spares].sort((one, other) => one.event.index - other.event.index);
  }

  /** The replies that came while a drawn and an undrawn call were open, if the latter gets a reply that fits an arrow. */
  contested(): MatchedEvent[] {
    const matched = [...this.#matched.values()].filter(({ undrawn }) =>
      undrawn.some(({ reply }) => typeof reply === 'object'),
    );
    const spares = this.spares.filter(({ drawnCount }) => drawnCount > 0);
    return [...matched, ...spares].map(({ event }) => event);
  }

  /** The replies that fit an arrow, and that the matcher gave to an undrawn call. */
  get spares(): OpenReply[] {
    return [...this.#routes.values()].flatMap((route) => route.spares);
  }

  #addMatched(known: MatchedEvent): void {
    const { event } = known.sourced;
    if (event.kind === 'reply') {
      const route = this.#routeOf(backOf(event));
      route.drawnCount = Math.max(0, route.drawnCount - 1);
      if (isUnlinked(event)) this.#matched.set(known.index, this.#replyOf(known, undefined));
    } else if (this.#hasReplyArrow(known)) this.#routeOf(event).drawnCount++;
    else if (this.#mayGetUndrawnReply(known)) this.#open(event, known.index);
  }

  #addUnmatched(sourced: SourcedEvent, index: number): void {
    const { event } = sourced;
    const call = event.kind === 'reply' || event.isKindInferred === true ? this.#close(event) : undefined;
    if (call !== undefined) call.reply = this.#spareOf(sourced, index, call) ?? 'unlike-any-arrow';
    else if (mayBeCall(event)) this.#open(event, index);
  }

  #open(event: TraceEvent, index: number): void {
    this.#routeOf(event).undrawn.push({ event, index, reply: undefined });
  }

  #close(reply: TraceEvent): UndrawnCall | undefined {
    const { undrawn } = this.#routeOf(backOf(reply));
    const at = undrawn.findLastIndex(({ event }) => reply.replyTo === undefined || event.id === reply.replyTo);
    return at < 0 ? undefined : undrawn.splice(at, 1)[0];
  }

  #spareOf(sourced: SourcedEvent, index: number, call: UndrawnCall): OpenReply | undefined {
    const { event } = sourced;
    const arrows = isUnlinked(event) ? this.#matcher.candidates(event).filter(({ isAsDrawn }) => isAsDrawn) : [];
    if (arrows.length === 0 || repeatsName(event, call.event)) return undefined;
    const values = new Map([
      ...arrows.flatMap(({ captures }) => [...captures]),
      ...parameterValues(this.#contract, event),
    ]);
    const messages = arrows.map(({ message }) => message.index);
    const spare = this.#replyOf({ index, sourced, messages, wrongStatus: [], values }, call);
    this.#routeOf(backOf(event)).spares.push(spare);
    return spare;
  }

  #replyOf(event: MatchedEvent, spareOf: UndrawnCall | undefined): OpenReply {
    const ends = backOf(event.sourced.event);
    const { undrawn, drawnCount } = this.#routeOf(ends);
    return { event, route: this.#nameOf(ends), spareOf, undrawn: undrawn.slice(-OVERLAPPING_CALLS_MAX), drawnCount };
  }

  #hasReplyArrow({ messages }: MatchedEvent): boolean {
    return messages.some((message) => this.#answerable.has(message));
  }

  #mayGetUndrawnReply({ messages, sourced: { event } }: MatchedEvent): boolean {
    const arrows = messages.flatMap((message) => this.#contract.messages[message] ?? []);
    return mayBeCall(event) && arrows.some(({ kind, oneWay }) => kind === 'send' && oneWay !== true);
  }

  #routeOf(ends: Ends): Route {
    return this.#routes.getOrInsertComputed(this.#nameOf(ends), () => ({ undrawn: [], spares: [], drawnCount: 0 }));
  }

  /** If values have found the runs, the trace IDs are theirs, and a reply without one may belong to any run. */
  #nameOf({ from, to, traceId }: Ends): string {
    return `${foldName(from)}>${foldName(to)}#${this.#contract.values?.findsRuns === true ? '' : traceId}`;
  }
}

type Ends = Pick<TraceEvent, 'from' | 'to'> & { readonly traceId?: string | undefined };

const backOf = ({ from, to, traceId }: TraceEvent): Ends => ({ from: to, to: from, traceId });
const isUnlinked = ({ kind, replyTo }: TraceEvent): boolean => kind === 'reply' && replyTo === undefined;

/** `heartbeatAck` is the answer to `heartbeat`, and no drawn reply in other words. */
const repeatsName = (reply: TraceEvent, call: TraceEvent): boolean =>
  call.label !== '' &&
  partsOfName(reply.label)
    .join(' ')
    .startsWith(`${partsOfName(call.label).join(' ')} `);

/** A plain message that nothing seems to answer has been made one-way. */
const mayBeCall = ({ kind, isKindInferred }: TraceEvent): boolean =>
  kind === 'call' || (kind === 'async' && isKindInferred === true);

/** The spares after the first of two events, whose calls came before the second. */
function sparesBetween(spares: readonly OpenReply[], first: number, last: number): OpenReply[] {
  const start = countWhile(spares, ({ event }) => event.index < first);
  const end = countWhile(spares, ({ event }) => event.index < last);
  return spares
    .slice(start, end + OVERLAPPING_CALLS_MAX)
    .filter(({ spareOf }) => spareOf !== undefined && spareOf.index < last);
}
