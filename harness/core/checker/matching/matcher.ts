import { foldName, type Contract, type ContractMessage, type ExpressionScope } from '../../contract/index.ts';
import type { Trace, SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { oneWayMessages, unansweredCalls } from './call-pairs.ts';
import { candidateIndex } from './candidate-index.ts';
import {
  callsRepliedTo,
  compileMessage,
  hasText,
  isAsMessage,
  isAsReply,
  isReceivedAsDrawn,
  receiptFits,
  evidenceOf,
  type CompiledMessage,
  type CompiledVia,
} from './compiled-message.ts';
import { attributeOf } from './content.ts';
import type { MatchResult, ScopedEvent } from './match-result.ts';
import { OpenCalls, type CallMatch, type ClosedCall, type OpenCall } from './open-calls.ts';
import { partlyAnswered } from './optional-replies.ts';
import { perContract } from './per-contract.ts';
import { replyLimitOf, callsWithReplyArrow, replyLimits, closesImmediately } from './reply-limits.ts';
import { hasOtherText } from './reply-texts.ts';
import {
  compileSelector,
  matchesAny,
  parameterReaders,
  selectorsFor,
  testOf,
  type CompiledSelector,
} from './selectors.ts';
import { readStatus, statusFits } from './status.ts';
import { requiresOnlyStatus, preferLabelledReplies, type ReplyInterpretation } from './statusless-replies.ts';
import { readReply, replyArrowsOf, type ReplyArrow } from './unlinked-replies.ts';
import { NO_VALUES, ValueSets, type Values } from './value-sets.ts';
import { RUN_MARK } from './value-marks.ts';

export { contentOf } from './content.ts';
export * from './match-result.ts';
export { compileSelector, matchesAny, testOf, valueOf, type CompiledSelector, type Test } from './selectors.ts';
export { statusOf } from './status.ts';
export type { Values } from './value-sets.ts';

export interface MatcherOptions {
  /** The trace records parents. Otherwise causes are inferred from open calls with equal values. */
  readonly hasParents: boolean;
  /** The IDs of all calls, if known. A reply to any other ID matches no reply arrow. */
  readonly calls?: ReadonlySet<string>;
  /** The indexes of calls without a reply. If absent, every call is expected to get one. */
  readonly unanswered?: ReadonlySet<number>;
  /** Every reply has `replyTo`, so open calls need not be tracked. Default: false. */
  readonly hasReplyTo?: boolean;
  /**
   * How many events are kept as possible parents and calls. The older half is evicted at the limit, and an evicted
   * parent counts as missing. Default: the size limit of a trace.
   */
  readonly rememberedMax?: number;
}

const REMEMBERED_MAX = 1_000_000;

/** The longest chain of parents that is followed. A longer one is assumed to be a cycle. */
const PARENTS_MAX = 1_000;

/** A message that matches the event in isolation. `isAsDrawn`: the status and receipt match too. */
export interface Candidate {
  readonly message: ContractMessage;
  readonly captures: Values;
  readonly isAsDrawn: boolean;
  readonly sign: ReplyInterpretation['sign'];
}

/** The part of an event that is needed to follow causes. */
interface Remembered {
  readonly isCall: boolean;
  /** Folded name of the receiver. */
  readonly to: string;
  readonly parent: string | undefined;
  readonly label: MatchResult;
  /** The event's index. */
  readonly number: number;
  /**
   * The call has been replied to. A reply whose arrow may repeat without limit, as in a stream of replies, does not
   * count.
   */
  isAnswered: boolean;
}

/** The messages between two participants. */
interface Route {
  readonly all: readonly CompiledMessage[];
  readonly possibleFor: (event: TraceEvent) => readonly CompiledMessage[];
}

interface EnclosingCall {
  readonly label: CallMatch;
  /** Null if the call was inferred from open calls. */
  readonly number: number | null;
  readonly isAnswered: boolean;
}

type Within = Pick<EnclosingCall, 'number' | 'isAnswered'>;

const NO_MESSAGES: readonly number[] = [];
const NO_MATCH: MatchResult = { messages: NO_MESSAGES, wrongStatus: NO_MESSAGES, values: NO_VALUES };

/** Derives the matcher's options from a trace. Only a trace with a begin marker is known to contain every call. */
export function matcherOptions({ begun, events }: Pick<Trace, 'begun' | 'events'>): MatcherOptions {
  const calls = new Set<string>();
  let hasReplyTo = true;
  for (const { event } of events) {
    if (begun && event.id !== undefined) calls.add(event.id);
    if (event.replyTo === undefined && event.kind === 'reply') hasReplyTo = false;
  }
  const all = hasParents(events)
    ? { hasParents: true, hasReplyTo }
    : { hasParents: false, unanswered: unansweredCalls(events) };
  return begun ? { calls, ...all } : all;
}

/** Whether any event records its parent. */
export const hasParents = (events: readonly SourcedEvent[]): boolean =>
  events.some(({ event }) => event.parent !== undefined);

/** The parts of a matcher that do not depend on the trace. */
const compiledParts = perContract((contract) => ({
  only: testOf(contract.only),
  selectors: contract.lifelines.map((lifeline) => lifeline.traced.map(compileSelector)),
  /** Some participant is selected by a condition as well as by name. */
  hasWhens: contract.lifelines.some(({ traced }) => traced.some(({ when }) => when !== undefined)),
  connected: new Set((contract.connections ?? []).map(([low, high]) => `${low}-${high}`)),
  messages: contract.messages.filter(({ entry }) => entry === undefined).map(compileMessage),
  standing: new Set(contract.standing.map((entry) => entry.message)),
  links: [...new Set(contract.messages.flatMap(({ match }) => match.via?.link ?? []))],
  parameters: parameterReaders(contract),
  replyLimits: replyLimits(contract),
  /** Calls that have a reply arrow. */
  answerable: callsWithReplyArrow(contract),
  partly: partlyAnswered(contract),
  oneWay: oneWayMessages(contract),
  /** Caches the messages for each pair of traced names. */
  byEnds: new Map<string, Map<string, Route>>(),
  folded: new Map<string, string>(),
}));

/** The name caches outlive a trace, so they are emptied when they reach this size. */
const NAMES_CACHED_MAX = 10_000;

/** Matches the events of one trace, in order. An event's result depends on the results of its call and its ancestors. */
export class TraceMatcher {
  readonly #contract: Contract;
  readonly #options: MatcherOptions;
  readonly #compiled: ReturnType<typeof compiledParts>;
  readonly #lists = new Map<string, readonly number[]>();
  readonly #remembered: BoundedMap<Remembered>;
  readonly #openCalls: OpenCalls;
  readonly #hops: BoundedMap<true>;
  readonly #knownValues = new ValueSets();
  #matchedEvent = 0;
  #closed: ClosedCall | null = null;
  /** The call that the current event is nested in or replies to. `#match` sets it as a side effect. */
  #within: Within | null = null;

  constructor(contract: Contract, options: MatcherOptions) {
    const compiled = compiledParts(contract);
    this.#compiled = compiled;
    this.#contract = contract;
    this.#options = options;
    if (compiled.folded.size > NAMES_CACHED_MAX) for (const cache of [compiled.folded, compiled.byEnds]) cache.clear();
    const rememberedMax = options.rememberedMax ?? REMEMBERED_MAX;
    this.#openCalls = new OpenCalls(rememberedMax, contract.key);
    this.#remembered = new BoundedMap(rememberedMax);
    this.#hops = new BoundedMap(rememberedMax);
  }

  label(event: TraceEvent): MatchResult {
    const { all, possibleFor } = this.#withEnds(event.from, event.to);
    const alone = all.length === 0 ? this.#outside(event) : this.#matchAmong(possibleFor(event), event);
    this.#closed = null;
    const label = event.kind === 'reply' && event.replyTo === undefined ? this.#pair(all, event, alone) : alone;
    this.#remember(event, label);
    this.#matchedEvent++;
    const answers = this.#answeredBy(event, label);
    if (answers !== null) return { answers, ...label };
    const isInferred = event.replyTo === undefined && label !== NO_MATCH;
    return isInferred && this.closed !== null ? { closes: this.closed.call.number, ...label } : label;
  }

  /** Keeps the arrows that a reply without `replyTo` may be, given the open calls, and closes its likeliest call. */
  #pair(possible: readonly CompiledMessage[], event: TraceEvent, label: MatchResult): MatchResult {
    const [caller, callee] = [this.#fold(event.to), this.#fold(event.from)];
    // A reply that matches no arrow still closes a call, and its key values decide which one.
    const traits = { traceId: this.#runOf(event), values: label === NO_MATCH ? this.#ownValues(event) : label.values };
    const open = this.#openCalls.possibleCalls(caller, callee, traits);
    const overlapping = this.#openCalls.overlappingCalls(caller, callee, traits);
    const arrows = replyArrowsOf(this.#contract, possible, event, label);
    const reading = readReply(arrows, open, event);
    if (reading.call !== undefined) this.#closed = this.#openCalls.closeByGuess(reading.call, reading, traits);
    const excluded = arrows
      .filter((arrow) => !reading.arrows.includes(arrow))
      .filter(({ calls }) => !overlapping.some((call) => isOneOf(calls, call.label)));
    return excluded.length === 0 ? label : this.#without(label, excluded);
  }

  /** If all events of a run have its key, a reply without one most likely answers a call without one. */
  #runOf({ traceId, attributes }: TraceEvent): string | undefined {
    return this.#contract.values?.hasAllKeys === true ? attributes?.[RUN_MARK]?.toString() : traceId;
  }

  #without(label: MatchResult, excluded: readonly ReplyArrow[]): MatchResult {
    const isKept = (index: number): boolean => excluded.every(({ message }) => message !== index);
    const [messages, wrongStatus] = [label.messages.filter(isKept), label.wrongStatus.filter(isKept)];
    if (messages.length + wrongStatus.length === 0) return NO_MATCH;
    return { ...label, messages: this.#list(messages), wrongStatus: this.#list(wrongStatus) };
  }

  /** The call that the latest event closed. */
  get closed(): ClosedCall | null {
    return this.#closed;
  }

  /** The possible calls of a reply without `replyTo`: the latest open one, or several if instances overlap. */
  #answeredBy({ kind, replyTo }: TraceEvent, { messages, wrongStatus }: MatchResult): readonly number[] | null {
    if (kind !== 'reply' || replyTo !== undefined || this.#closed === null) return null;
    const isReply = (message: number): boolean => this.#contract.messages[message]?.replyOf !== undefined;
    return messages.some(isReply) || wrongStatus.some(isReply) ? this.#closed.oneOf : null;
  }

  /** The messages that match the event in isolation, ignoring its call, its causes and earlier hops. */
  candidates(event: TraceEvent): readonly Candidate[] {
    const inScope = this.#isInScope(event);
    const { possibleFor } = this.#withEnds(event.from, event.to);
    return possibleFor(event).flatMap((compiled): Candidate[] => {
      const { message } = compiled;
      if (!inScope && !this.#compiled.standing.has(message.index)) return [];
      const captures = this.#matchByItself(compiled, event);
      if (captures === null) return [];
      const isAsDrawn = statusFits(message.match, event) && receiptFits(message, event);
      return [{ message, captures, isAsDrawn, sign: evidenceOf(compiled, event) }];
    });
  }

  /**
   * Whether the event is in scope and between two participants of the diagram. Used for `closed` and the list of
   * unmatched events.
   */
  isBetweenDrawn(event: TraceEvent): boolean {
    if (event.span?.isHousekeeping === true) return false;
    return this.#isInScope(event) && this.#isDrawn(event.from, event) && this.#isDrawn(event.to, event);
  }

  /** Whether the event passes between two participants that the document's topology does not connect. */
  isUnconnected(event: TraceEvent): boolean {
    const { connections } = this.#contract;
    if (connections === undefined || !this.#isInScope(event)) return false;
    const [senders, receivers] = [this.#lifelinesOf(event.from, event), this.#lifelinesOf(event.to, event)];
    if (senders.length === 0 || receivers.length === 0) return false;
    return senders.every((from) =>
      receivers.every(
        (to) => from !== to && !this.#compiled.connected.has(`${Math.min(from, to)}-${Math.max(from, to)}`),
      ),
    );
  }

  #lifelinesOf(name: string, event: TraceEvent): number[] {
    const folded = this.#fold(name);
    return this.#compiled.selectors.flatMap((selectors, index) =>
      matchesAny(selectors, folded, event) ? [index] : [],
    );
  }

  #isDrawn(name: string, event: TraceEvent): boolean {
    const folded = this.#fold(name);
    return this.#compiled.selectors.some((selectors) => matchesAny(selectors, folded, event));
  }

  /** Whether the event belongs to a request in scope and satisfies `only`. */
  #isInScope(event: ScopedEvent): boolean {
    return event.isOutOfScope !== true && (this.#compiled.only === null || this.#compiled.only(event));
  }

  #fold(name: string): string {
    let folded = this.#compiled.folded.get(name);
    if (folded === undefined) this.#compiled.folded.set(name, (folded = foldName(name)));
    return folded;
  }

  #withEnds(from: string, to: string): Route {
    let byTo = this.#compiled.byEnds.get(from);
    if (byTo === undefined) this.#compiled.byEnds.set(from, (byTo = new Map<string, Route>()));
    let found = byTo.get(to);
    if (found !== undefined) return found;
    const [sender, receiver] = [this.#fold(from), this.#fold(to)];
    const all = this.#compiled.messages.filter(
      (compiled) =>
        this.#mayBe(this.#sendersOf(compiled), sender) && this.#mayBe(this.#selectorsOf(compiled.message.to), receiver),
    );
    byTo.set(to, (found = { all, possibleFor: candidateIndex(all) }));
    return found;
  }

  /** Who may send the event of a message: its last relay, its drawn sender, or either. */
  #sendersOf({ message, via }: CompiledMessage): readonly CompiledSelector[] | null {
    const drawn = this.#selectorsOf(message.from);
    if (via === null) return drawn;
    const relay = via.relays.at(-1) ?? [];
    return via.isOptional ? drawn && [...relay, ...drawn] : relay;
  }

  /** Null for a found or lost end, which matches any participant. */
  #selectorsOf(lifeline: number | null): readonly CompiledSelector[] | null {
    return lifeline === null ? null : (this.#compiled.selectors[lifeline] ?? []);
  }

  #mayBe(selectors: readonly CompiledSelector[] | null, folded: string): boolean {
    return selectors === null || selectorsFor(selectors, folded) !== undefined;
  }

  /** The result for an event between participants that no arrow connects. Its values are still needed to infer causes. */
  #outside(event: TraceEvent): MatchResult {
    if (this.#options.hasParents || event.kind !== 'call') return NO_MATCH;
    return { ...NO_MATCH, values: this.#ownValues(event) };
  }

  #matchAmong(possible: readonly CompiledMessage[], event: TraceEvent): MatchResult {
    const asked = this.#isInScope(event)
      ? possible
      : possible.filter(({ message }) => this.#compiled.standing.has(message.index));
    if (asked.length === 0) return this.#outside(event);
    const own = this.#ownValues(event);
    let found: number[] | null = null;
    let wrongStatus: number[] | null = null;
    let values = own;
    /** The enclosing or replied-to call. Null unless every matching message has one. */
    let within: Within | null | undefined;
    for (const compiled of this.#preferLabelledReplies(asked, event, own)) {
      const { index } = compiled.message;
      this.#within = null;
      const captures = this.#match(compiled, event, own);
      if (captures === null) continue;
      within = within === null ? null : this.#within;
      if (statusFits(compiled.message.match, event) && receiptFits(compiled.message, event)) (found ??= []).push(index);
      else (wrongStatus ??= []).push(index);
      for (const [name, value] of captures) if (!values.has(name)) values = this.#knownValues.plus(values, name, value);
    }
    if (found === null && wrongStatus === null && (this.#options.hasParents || event.kind !== 'call')) return NO_MATCH;
    const label = { messages: this.#list(found), wrongStatus: this.#list(wrongStatus), values };
    if (within == null || within.number === null) return label;
    return within.isAnswered ? { call: within.number, isLate: true, ...label } : { call: within.number, ...label };
  }

  #preferLabelledReplies(
    possible: readonly CompiledMessage[],
    event: TraceEvent,
    own: Values,
  ): readonly CompiledMessage[] {
    if (event.kind !== 'reply' || !possible.some(({ message }) => requiresOnlyStatus(message))) return possible;
    if (readStatus(event) !== undefined || !possible.some((compiled) => hasText(compiled, event))) return possible;
    const readings = possible
      .filter((compiled) => this.#match(compiled, event, own) !== null)
      .map((compiled) => ({
        compiled,
        sign: evidenceOf(compiled, event),
        calls: callsRepliedTo(compiled.message, event),
      }));
    return preferLabelledReplies(readings, { namesCall: event.replyTo !== undefined }).map(({ compiled }) => compiled);
  }

  #list(messages: readonly number[] | null): readonly number[] {
    if (!messages?.length) return NO_MESSAGES;
    const key = messages.length === 1 ? String(messages[0]) : messages.join();
    let list = this.#lists.get(key);
    if (list === undefined) this.#lists.set(key, (list = messages));
    return list;
  }

  /** The captured values if the event matches the message, ignoring its status. Otherwise null. */
  #match(compiled: CompiledMessage, event: TraceEvent, own: Values): Values | null {
    const captures = this.#matchByItself(compiled, event);
    return captures !== null && this.#matchAmongOthers(compiled, event, own, captures) ? captures : null;
  }

  #matchByItself(compiled: CompiledMessage, event: TraceEvent): Values | null {
    if (!this.#kindFits(compiled.message, event)) return null;
    if (hasOtherText(this.#contract, compiled.message, event)) return null;
    if (this.#compiled.hasWhens && !this.#endsFit(compiled, event)) return null;
    if (isAsMessage(compiled.message, event)) return compiled.messageContent(event);
    return isAsReply(compiled.message, event) ? compiled.replyContent(event) : compiled.content(event);
  }

  #matchAmongOthers({ message, via }: CompiledMessage, event: TraceEvent, own: Values, captures: Values): boolean {
    // A value captured from the label must equal the value that the binding reads from an attribute. If the label is
    // matched by words, the attribute wins instead, because the word may be another name for the same thing.
    if (message.match.words === undefined)
      for (const [name, value] of captures) if (own.has(name) && own.get(name) !== value) return false;
    if (via !== null && !this.#relayed(message, via, event)) return false;
    const calls = callsRepliedTo(message, event);
    if (calls !== null && !this.#answers(calls, event)) return false;
    return isAsReply(message, event) || this.#insideFits(message, event, own);
  }

  #kindFits(message: ContractMessage, event: TraceEvent): boolean {
    switch (message.kind) {
      case 'call':
        return mayBeCall(message, event);
      case 'reply':
        return event.kind === 'reply' || (isAsMessage(message, event) && isReceivedAsDrawn(message, event));
      case 'send':
        if (!isReceivedAsDrawn(message, event)) return false;
        // A dashed arrow without a call is an ordinary message, but may be recorded as a reply.
        return (
          event.kind !== 'reply' || isAsReply(message, event) || this.#contract.drawn[message.drawn]?.style === 'dashed'
        );
    }
  }

  #endsFit(compiled: CompiledMessage, event: TraceEvent): boolean {
    const senders = this.#sendersOf(compiled);
    const receivers = this.#selectorsOf(compiled.message.to);
    return (
      (senders === null || matchesAny(senders, this.#fold(event.from), event)) &&
      (receivers === null || matchesAny(receivers, this.#fold(event.to), event))
    );
  }

  /**
   * Whether the event is the last hop of a relayed message (`via`): all earlier hops must have been seen, with the same
   * value of the link attribute.
   */
  #relayed(message: ContractMessage, via: CompiledVia, event: TraceEvent): boolean {
    if (via.isOptional && this.#mayBe(this.#selectorsOf(message.from), this.#fold(event.from))) return true;
    const link = attributeOf(event, via.link);
    if (message.from === null || link === undefined) return false;
    const stations = [this.#compiled.selectors[message.from] ?? [], ...via.relays];
    return stations
      .slice(1)
      .every((to, index) => this.#sawHop(stations[index] ?? [], to, `${via.link}=${String(link)}`));
  }

  #sawHop(from: readonly CompiledSelector[], to: readonly CompiledSelector[], link: string): boolean {
    return from.some((a) => to.some((b) => this.#hops.get(hopKey(a.name, b.name, link)) === true));
  }

  /** Whether `replyTo` allows one of these calls. A call that may precede the trace is accepted. */
  #answers(calls: readonly number[], event: TraceEvent): boolean {
    if (event.replyTo === undefined) return true;
    const call = this.#remembered.get(event.replyTo);
    if (call === undefined) return this.#options.calls?.has(event.replyTo) ?? true;
    this.#within = { number: call.number, isAnswered: false };
    return isOneOf(calls, call.label);
  }

  #insideFits(message: ContractMessage, event: TraceEvent, own: Values): boolean {
    const { inside } = message.match;
    switch (inside.kind) {
      case 'free':
        return true;
      case 'caller': {
        if (inside.call === null) return true;
        const served = this.#enclosingCall(event, own, inside.call);
        if (served === null) {
          const mayLackParent = !this.#options.hasParents || (event.span?.gap ?? event.span?.isExchange) !== undefined;
          return inside.isBound !== true || mayLackParent || this.#isCausedBy(inside.call, event);
        }
        this.#within = served;
        return served.label.messages.includes(inside.call);
      }
      case 'message':
        return this.#isCausedBy(inside.message, event);
    }
  }

  /**
   * The nearest ancestor that is a call to the sender, or null. Without parents it is inferred, preferring a call that
   * matches `message`.
   */
  #enclosingCall(event: TraceEvent, own: Values, message: number): EnclosingCall | null {
    if (!this.#options.hasParents) {
      // All events of a run have the key that values gave it, so that says nothing about their nesting.
      if (this.#contract.values?.findsRuns === true) return null;
      const call = this.#openCalls.inferEnclosingCall(this.#fold(event.from), own, message);
      if (call === null) return null;
      return { label: call.label, number: null, isAnswered: false };
    }
    const sender = this.#fold(event.from);
    let nearest: Remembered | null = null;
    let parent = event.parent;
    for (let steps = 0; parent !== undefined && steps < PARENTS_MAX; steps++) {
      const ancestor = this.#remembered.get(parent);
      if (ancestor === undefined) return nearest;
      if (ancestor.isCall && ancestor.to === sender) {
        const { messages } = ancestor.label;
        if (!closesImmediately(messages, this.#compiled.answerable) || messages.includes(message)) return ancestor;
        nearest ??= ancestor;
      }
      parent = ancestor.parent;
    }
    return nearest;
  }

  /**
   * Whether the event's cause matches `message`. The cause is the nearest ancestor that the event's sender received.
   */
  #isCausedBy(message: number, event: TraceEvent): boolean {
    const sender = this.#fold(event.from);
    let parent = event.parent;
    for (let steps = 0; parent !== undefined && steps < PARENTS_MAX; steps++) {
      const ancestor = this.#remembered.get(parent);
      // If the parent is not in the trace, the cause is unknown, and the event is allowed to match.
      if (ancestor === undefined) return true;
      if (ancestor.to === sender) {
        this.#within = { number: ancestor.number, isAnswered: false };
        return ancestor.label.messages.includes(message);
      }
      parent = ancestor.parent;
    }
    return false;
  }

  #ownValues(scope: ExpressionScope): Values {
    let values = NO_VALUES;
    for (const { name, read } of this.#compiled.parameters) {
      const value = read(scope);
      if (value !== null) values = this.#knownValues.plus(values, name, value);
    }
    return values;
  }

  #remember(event: TraceEvent, label: MatchResult): void {
    if (event.id !== undefined) this.#rememberById(event.id, event, label);
    if (event.kind === 'reply' && event.replyTo !== undefined && this.#options.hasParents)
      this.#noteReply(event.replyTo, label);
    for (const link of this.#compiled.links) {
      const value = attributeOf(event, link);
      if (value !== undefined)
        this.#hops.set(hopKey(this.#fold(event.from), this.#fold(event.to), `${link}=${String(value)}`), true);
    }
    // Open calls are needed only to pair replies without `replyTo` and to infer causes.
    if (this.#options.hasReplyTo === true && this.#options.hasParents) return;
    if (event.kind === 'call') {
      if (this.#options.unanswered?.has(this.#matchedEvent) === true && this.#isOneWay(label)) return;
      const { id, label: text } = event;
      const traceId = this.#runOf(event);
      const [from, to] = [this.#fold(event.from), this.#fold(event.to)];
      const [number, reply] = [this.#matchedEvent, this.#replyDrawnFor(label)];
      this.#openCalls.open({
        id,
        from,
        to,
        traceId,
        text,
        receipt: event,
        label,
        number,
        reply,
        mayBe: label.messages,
        mayLeaveOpen: NO_MATCH.messages,
      });
    } else if (event.kind === 'reply' && event.replyTo !== undefined)
      this.#closed = this.#openCalls.closeById(this.#fold(event.to), this.#fold(event.from), event.replyTo);
  }

  #replyDrawnFor({ messages }: CallMatch): OpenCall['reply'] {
    const { answerable, partly } = this.#compiled;
    if (!messages.some((message) => answerable.has(message))) return 'undrawn';
    return messages.every((message) => answerable.has(message) && !partly.has(message)) ? 'drawn' : 'optional';
  }

  #isOneWay({ messages }: CallMatch): boolean {
    return messages.length > 0 && messages.every((message) => this.#compiled.oneWay.has(message));
  }

  #noteReply(call: string, { messages, wrongStatus }: MatchResult): void {
    const known = this.#remembered.get(call);
    if (known !== undefined && replyLimitOf([...messages, ...wrongStatus], this.#compiled.replyLimits) === 'bound')
      known.isAnswered = true;
  }

  #rememberById(id: string, event: TraceEvent, label: MatchResult): void {
    // A span with which a process calls itself is an inner step, unless an arrow stands for it.
    const isStep = event.span !== undefined && event.from === event.to && label.messages.length === 0;
    const isCall = event.kind === 'call' && !isStep;
    this.#remembered.set(id, {
      isCall,
      to: this.#fold(event.to),
      parent: event.parent,
      label,
      number: this.#matchedEvent,
      isAnswered: false,
    });
  }
}

const isOneOf = (calls: readonly number[], { messages }: CallMatch): boolean =>
  calls.some((message) => messages.includes(message));

const hopKey = (from: string, to: string, link: string): string => `${from}>${to}#${link}`;

function mayBeCall({ receipt }: ContractMessage, { kind, span }: TraceEvent): boolean {
  if (kind === 'lost') return receipt === 'free';
  return kind === 'call' || (span !== undefined && (kind === 'async' || kind === 'self'));
}
