/** Decides which events are replies, for events that do not record their kind. */
import { isHeartbeatAnswer, isHeartbeatRequest } from '../../base/words/index.ts';
import { isSentBeforeReceipt } from '../proven-order.ts';
import type { EventKind, SourcedEvent, TraceEvent } from '../types.ts';

/** An event that is not final yet. */
export type Draft = { -readonly [Field in keyof TraceEvent]: TraceEvent[Field] };

/** What a diagram says about the text of an event. Numbers identify its messages. */
export interface DrawnAs {
  /** It names an arrow that is no reply. `async`: that arrow never gets a reply. */
  readonly request?: 'call' | 'async' | undefined;
  /** The calls that it names, of those with a drawn reply. */
  readonly calls: readonly number[];
  /** The calls whose reply it names. */
  readonly repliesTo: readonly number[];
  /** It is a call, and the trace uses the drawn text of each of its replies. Another text does not answer it. */
  readonly awaitsText: boolean;
  /** The values that a reply must share with its call, such as those of the key. */
  readonly values: readonly (string | undefined)[];
}

/** What decides the kind of an event, apart from its trace ID and its place. Equal events may share one. */
export interface Clues {
  readonly drawn: DrawnAs;
  /** Its kind, if it does not depend on other events. */
  readonly kind: EventKind | undefined;
  /** Its kind, if it answers no call. */
  readonly otherwise: EventKind;
  readonly isInferred: boolean;
  readonly hasStatus: boolean;
  /** A node sends it of its own accord, so it answers only a heartbeat whose reply is drawn. */
  readonly isHeartbeat: boolean;
  /** Its text says that it answers one. */
  readonly answersHeartbeat: boolean;
  /** Numbers for its sender and receiver, and for the opposite direction. */
  readonly channel: number;
  readonly back: number;
}

/** The events of a trace, in memory or in an index. */
export interface Conversation {
  readonly size: number;
  /** Greater than every `channel`. */
  readonly channelCount: number;
  readonly cluesAt: (at: number) => Clues;
  /** A number for the event's trace ID. */
  readonly traceAt: (at: number) => number;
  /** Whether two events differ in none of their `DrawnAs.values`. */
  readonly agree: (one: number, other: number) => boolean;
  /** Whether two events have the same text. */
  readonly repeats: (event: number, earlier: number) => boolean;
  /** Whether the trace shows that an event was sent before an earlier one arrived. */
  readonly crosses: (event: number, earlier: number) => boolean;
}

/** The kind of each event. `links` has the call of each reply that does not answer the latest open call. */
export interface InferredKinds {
  readonly kinds: readonly EventKind[];
  readonly links: ReadonlyMap<number, number>;
}

/** An event without a diagram. */
export const NOT_DRAWN: DrawnAs = { calls: [], repliesTo: [], awaitsText: false, values: [] };
/** A request line that no status follows. */
const REQUEST_LINE = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) +(?:\/|http)\S*$/;
const STATUS_LINE = /^[1-5]\d\d(?: |$)/;
/** How many open calls are considered for a reply: of its own run, and in all. */
const OWN_CALLS_MAX = 100;
const CALLS_MAX = 10_000;
const NONE = -1;
/** Starts the IDs that calls get for their inferred replies. */
const INFERRED_ID = 'inferred:';

/** The ID of a call that has none of its own. */
export const inferredId = (seq: number): string => `${INFERRED_ID}${seq}`;

/** Whether an ID was not recorded, but made by `inferredId`. */
export const isInferredId = (id: string | undefined): boolean => id?.startsWith(INFERRED_ID) === true;

/** Gives a kind to each event with `isKindInferred`, by the rules of `decideKinds`. */
export function inferKinds(
  events: readonly SourcedEvent[],
  drawnAs: (event: TraceEvent) => DrawnAs = () => NOT_DRAWN,
): readonly SourcedEvent[] {
  const { kinds, links } = decideKinds(conversationOf(events, drawnAs));
  const linkedCalls = new Set(links.values());
  const idOf = (call: number): string => events[call]?.event.id ?? inferredId(events[call]?.event.seq ?? call);
  return events.map((sourced, at) => {
    const event: Draft = { ...sourced.event, kind: kinds[at] ?? sourced.event.kind };
    const call = links.get(at);
    if (event.likelyReplyTo !== undefined) delete event.likelyReplyTo;
    if (call !== undefined) event.likelyReplyTo = idOf(call);
    if (linkedCalls.has(at)) event.id = idOf(at);
    return { ...sourced, event };
  });
}

function conversationOf(events: readonly SourcedEvent[], drawnAs: (event: TraceEvent) => DrawnAs): Conversation {
  const channels = new Map<string, number>();
  const traces = new Map<string | undefined, number>();
  const clues = events.map(({ event }) => cluesOf(event, drawnAs(event), channels));
  const cluesAt = (at: number): Clues => clues[at] ?? noSuchEvent();
  const eventAt = (at: number): TraceEvent => events[at]?.event ?? noSuchEvent();
  return {
    size: events.length,
    channelCount: channels.size,
    cluesAt,
    traceAt: (at) => traces.getOrInsertComputed(events[at]?.event.traceId, () => traces.size),
    agree(one, other) {
      const { values } = cluesAt(other).drawn;
      return cluesAt(one).drawn.values.every((value, at) => value === undefined || (values[at] ?? value) === value);
    },
    repeats: (event, earlier) => eventAt(event).label === eventAt(earlier).label,
    crosses: (event, earlier) => isSentBeforeReceipt(eventAt(event), eventAt(earlier)),
  };
}

/** For an event number that a `Conversation` does not have. */
export function noSuchEvent(): never {
  throw new Error('Kinds are decided only for the events of the conversation.');
}

/** Reads the clues of an event. `channels` numbers the directions of one trace. */
export function cluesOf(event: TraceEvent, drawn: DrawnAs, channels: Map<string, number>): Clues {
  const { from, to, label, status } = event;
  const numberOf = (name: string): number => channels.getOrInsertComputed(name.toLowerCase(), () => channels.size);
  const unanswering = from === to ? 'self' : 'call';
  return {
    drawn,
    kind: certainKind(event, drawn, unanswering),
    otherwise: drawn.repliesTo.length > 0 ? (drawn.request ?? 'reply') : unanswering,
    isInferred: event.isKindInferred === true,
    hasStatus: status !== undefined || STATUS_LINE.test(label),
    isHeartbeat: isHeartbeatRequest(label),
    answersHeartbeat: isHeartbeatAnswer(label),
    channel: numberOf(`${from}\n${to}`),
    back: numberOf(`${to}\n${from}`),
  };
}

function certainKind(event: TraceEvent, drawn: DrawnAs, unanswering: EventKind): EventKind | undefined {
  if (event.isKindInferred !== true) return event.kind;
  if (event.replyTo !== undefined) return 'reply';
  if (drawn.repliesTo.length > 0) return undefined;
  if (drawn.request !== undefined) return drawn.request;
  if (STATUS_LINE.test(event.label)) return 'reply';
  return event.status === undefined && REQUEST_LINE.test(event.label) ? unanswering : undefined;
}

/**
 * An event is what its text names in the diagram. Any other event is a reply if it goes back along an open call of its
 * run that takes any text, has arrived, and gets no reply with a drawn text.
 */
export function decideKinds(conversation: Conversation): InferredKinds {
  const decider = new KindDecider(conversation);
  for (let at = 0; at < conversation.size; at++) decider.add(at);
  decider.finish();
  return decider;
}

/** The calls that get a reply with its drawn text. In `print`, `pong`, `printed`, the `pong` is no other answer in prose. */
function callsWithNamedReply(conversation: Conversation): Uint8Array {
  const decider = new KindDecider({ ...conversation, cluesAt: (at) => asIfArrived(conversation.cluesAt(at)) });
  for (let at = 0; at < conversation.size; at++) {
    const { calls, repliesTo } = conversation.cluesAt(at).drawn;
    if (calls.length + repliesTo.length > 0) decider.add(at);
  }
  return decider.answered;
}

/** A lost reply still shows what the callee answered. */
const asIfArrived = (clues: Clues): Clues =>
  clues.kind === 'lost' && clues.drawn.repliesTo.length > 0 ? { ...clues, kind: 'reply' } : clues;

/** A reply, and then its repeats. */
interface PresumedReply {
  readonly events: [number, ...number[]];
  /** Its call has a reply arrow. */
  readonly isDrawn: boolean;
}

class KindDecider implements InferredKinds {
  readonly kinds: EventKind[] = [];
  readonly links = new Map<number, number>();
  /** By event: 1 if it is a call that has its reply. */
  readonly answered: Uint8Array;
  readonly #events: Conversation;
  /** By channel and trace ID: the latest open call. `#earlier` leads from each call to the one before it. */
  readonly #latest = new Map<number, number>();
  readonly #earlier: Int32Array;
  /** By channel and trace ID: the latest reply, if only its direction made it one. */
  readonly #presumed = new Map<number, PresumedReply>();
  #withNamedReply: Uint8Array | undefined;

  constructor(events: Conversation) {
    this.#events = events;
    this.#earlier = new Int32Array(events.size);
    this.answered = new Uint8Array(events.size);
  }

  add(at: number): void {
    const clues = this.#events.cluesAt(at);
    const offset = this.#events.traceAt(at) * this.#events.channelCount;
    const isReply = (clues.kind ?? 'reply') === 'reply' && this.#answers(at, clues, offset + clues.back);
    const kind = isReply ? 'reply' : (clues.kind ?? clues.otherwise);
    this.kinds.push(kind);
    if (kind !== 'call') return;
    this.#earlier[at] = this.#latest.get(offset + clues.channel) ?? NONE;
    this.#latest.set(offset + clues.channel, at);
  }

  /** A message that nothing answered must not take the reply of an earlier call. */
  finish(): void {
    for (const latest of this.#latest.values())
      for (let call = latest; call !== NONE; call = this.#earlier[call] ?? NONE)
        if (!this.#hasReplyArrow(call)) this.#makeOneWay(call);
  }

  /** Closes the call that the event answers. Returns false if the event is no reply. */
  #answers(at: number, clues: Clues, channel: number): boolean {
    const latest = this.#latest.get(channel) ?? NONE;
    const isNamed = clues.drawn.repliesTo.length > 0;
    const call = this.#callOf(at, clues, latest);
    const isAwaited = isNamed ? latest !== NONE : call !== NONE;
    if (!isAwaited && (clues.kind ?? clues.otherwise) !== 'reply') return this.#repeatsProse(at, channel);
    // In "save", "progress", "201", the reply without an open call shows that "progress" was none.
    if (latest === NONE) for (const event of this.#presumed.get(channel)?.events ?? []) this.#makeOneWay(event);
    if (isNamed || clues.hasStatus) this.#presumed.delete(channel);
    else if (!clues.answersHeartbeat) this.#presumed.set(channel, { events: [at], isDrawn: this.#hasReplyArrow(call) });
    this.#close(channel, latest, call);
    return true;
  }

  /** If `17` was the drawn `the number left`, another `17` without an open call is that reply again. */
  #repeatsProse(at: number, channel: number): boolean {
    const presumed = this.#presumed.get(channel);
    const isRepeat = presumed?.isDrawn === true && this.#events.repeats(at, presumed.events[0]);
    if (isRepeat) presumed.events.push(at);
    return isRepeat;
  }

  #hasReplyArrow(call: number): boolean {
    return call !== NONE && this.#events.cluesAt(call).drawn.calls.length > 0;
  }

  /** The latest open call of the event's run that fits its text. A drawn reply that fits none gets the likeliest other. */
  #callOf(at: number, clues: Clues, latest: number): number {
    let fallback = NONE;
    let own = 0;
    let call = latest;
    for (let seen = 0; call !== NONE && seen < CALLS_MAX; call = this.#earlier[call] ?? NONE, seen++) {
      if (!this.#events.agree(call, at)) continue;
      if (this.#fits(at, clues, call)) return this.#link(at, call, latest);
      if (own === 0 || this.#doubtsAbout(at, call) < this.#doubtsAbout(at, fallback)) fallback = call;
      if (++own === OWN_CALLS_MAX) break;
    }
    return clues.drawn.repliesTo.length > 0 ? fallback : NONE;
  }

  /** A call is unlikely to get another call's reply if it has not arrived, or if it has a drawn reply of its own. */
  #doubtsAbout(reply: number, call: number): number {
    return Number(this.#events.crosses(reply, call)) + Number(this.#hasReplyArrow(call));
  }

  #fits(at: number, { drawn: { repliesTo }, kind, hasStatus, isHeartbeat }: Clues, call: number): boolean {
    const { calls, awaitsText } = this.#events.cluesAt(call).drawn;
    if (repliesTo.length > 0) return calls.some((one) => repliesTo.includes(one));
    if (hasStatus || kind === 'reply') return true;
    if (isHeartbeat) return this.#events.cluesAt(call).isHeartbeat && calls.length > 0;
    if (awaitsText || this.#events.crosses(at, call)) return false;
    return calls.length === 0 || !this.#getsNamedReply(call);
  }

  #getsNamedReply(call: number): boolean {
    this.#withNamedReply ??= callsWithNamedReply(this.#events);
    return this.#withNamedReply[call] === 1;
  }

  /** The checker pairs a reply with the latest call, so only other pairs need a link. */
  #link(reply: number, call: number, latest: number): number {
    if (call !== latest && this.#events.cluesAt(reply).isInferred) this.links.set(reply, call);
    return call;
  }

  #close(channel: number, latest: number, call: number): void {
    if (call === NONE) return;
    this.answered[call] = 1;
    const earlier = this.#earlier[call] ?? NONE;
    let later = latest;
    while (later !== call && this.#earlier[later] !== call) later = this.#earlier[later] ?? call;
    if (later !== call) this.#earlier[later] = earlier;
    else if (earlier === NONE) this.#latest.delete(channel);
    else this.#latest.set(channel, earlier);
  }

  #makeOneWay(at: number): void {
    if (!this.#events.cluesAt(at).isInferred) return;
    this.kinds[at] = 'async';
    this.links.delete(at);
  }
}
