import { foldName, type Contract, type ContractMessage, type ExpressionScope } from '../../contract/index.ts';
import type { Trace, SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { Recent } from '../base/bounded-map.ts';
import { oneWayMessages, unansweredCalls } from './call-pairs.ts';
import {
  callsAnswered,
  compileMessage,
  hasText,
  isAsMessage,
  isAsReply,
  isReceivedAsDrawn,
  receiptFits,
  signOf,
  type CompiledMessage,
  type CompiledVia,
} from './compiled-message.ts';
import { attributeOf } from './content.ts';
import { OpenCalls, type CallLabel, type ClosedCall, type OpenCall } from './open-calls.ts';
import { perContract } from './per-contract.ts';
import { answerAmong, answeredCalls, boundAnswers, isOverAtOnce } from './reply-limits.ts';
import type { RuleLabel } from './rule-match.ts';
import { compileSelector, matchesAny, testOf, valueOf, type CompiledSelector, type Test } from './selectors.ts';
import { readStatus, statusFits, asksStatusAlone, withoutSilent, type Reading } from './status.ts';
import { NO_VALUES, ValueSets, type Values } from './value-sets.ts';

export { callsAnswered, isAsReply } from './compiled-message.ts';
export { contentOf } from './content.ts';
export { compileSelector, matchesAny, testOf, valueOf, type CompiledSelector, type Test } from './selectors.ts';
export { statusFits, statusOf } from './status.ts';
export type { Values } from './value-sets.ts';

/** What an event can be, before anybody asks for order. */
export interface Label {
  /** Contract messages that it can be taken for; the choice among them is made by the order. Equal lists are one object. */
  readonly messages: readonly number[];
  /** Replies that it would be, if its status were what is drawn; and messages that must be lost, and were received. */
  readonly wrongStatus: readonly number[];
  readonly values: Values;
  /** What the rules of the binding say of it, apart from the drawing (see `Rules`). */
  readonly rules?: RuleLabel;
  /** Of a reply that names no call: the calls of which it answers one, by how many events were labelled before each. */
  readonly answers?: readonly number[];
  /** The call that it serves, or answers by name, by how many events were labelled before that; missing: not known to be one. */
  readonly call?: number;
  /** That call was answered already, and it is no answer. */
  readonly isLate?: true;
}

/** An event that may be marked as part of a request that the diagram does not describe. */
export interface ScopedEvent extends TraceEvent {
  readonly isOutOfScope?: boolean;
}

export interface LabelledEvent extends Label {
  readonly index: number;
  readonly sourced: SourcedEvent;
}

export interface LabellerOptions {
  /** The trace says which event caused which; else the cause is inferred from open calls with equal values. */
  readonly hasParents: boolean;
  /** Ids of all calls that were made, where that is known: a reply to any other answers nothing. */
  readonly calls?: ReadonlySet<string>;
  /** Calls that nothing answers, by their place in the trace. Missing: each is expected to be answered (see `hasWaitedInVain`). */
  readonly unanswered?: ReadonlySet<number>;
  /** Every reply says which call it answers: open calls need not be followed. Default: false. */
  readonly hasReplyTo?: boolean;
  /**
   * How many events are remembered as possible parents and calls; the oldest half is forgotten at a time. An event whose parent
   * is forgotten is treated like one whose parent is not in the trace. Default: all that a trace may hold.
   */
  readonly rememberedMax?: number;
}

export const REMEMBERED_MAX = 1_000_000;

/** How far a chain of parents is followed: a real one is a few calls deep, a longer one is a loop. */
const PARENTS_MAX = 1_000;

/** A message that an event can be, judged by the event alone. `isAsDrawn`: its status and its receipt are what is drawn. */
export interface Candidate {
  readonly message: ContractMessage;
  readonly captures: Values;
  readonly isAsDrawn: boolean;
  readonly sign: Reading['sign'];
}

/** What is remembered of an event: enough to follow causes, not the event itself. */
interface Remembered {
  readonly isCall: boolean;
  /** Folded name of the receiver. */
  readonly to: string;
  readonly parent: string | undefined;
  readonly label: Label;
  /** How many events were labelled before it. */
  readonly number: number;
  /** It is a call that has an answer of those of which it has no more than are drawn. */
  isAnswered: boolean;
}

interface ServedCall {
  readonly label: CallLabel;
  /** null: it is inferred from open calls. */
  readonly number: number | null;
  readonly isAnswered: boolean;
}

type Within = Pick<ServedCall, 'number' | 'isAnswered'>;

const NO_MESSAGES: readonly number[] = [];
const NO_LABEL: Label = { messages: NO_MESSAGES, wrongStatus: NO_MESSAGES, values: NO_VALUES };

/** What a whole trace says of how its events are to be labelled: only one that declares its beginning holds all calls. */
export function labellerOptions({ begun, events }: Pick<Trace, 'begun' | 'events'>): LabellerOptions {
  const all = hasParents(events) ? { hasParents: true } : { hasParents: false, unanswered: unansweredCalls(events) };
  return begun ? { ...all, calls: new Set(events.flatMap(({ event }) => event.id ?? [])) } : all;
}

/** Does the trace say which event caused which? */
export const hasParents = (events: readonly SourcedEvent[]): boolean =>
  events.some(({ event }) => event.parent !== undefined);

/** The parts of a matcher that do not depend on the trace. */
const compiledParts = perContract((contract) => ({
  selectors: contract.lifelines.map((lifeline) => lifeline.traced.map(compileSelector)),
  messages: contract.messages.filter(({ entry }) => entry === undefined).map(compileMessage),
  boundAnswers: boundAnswers(contract),
  answerable: answeredCalls(contract),
  oneWay: oneWayMessages(contract),
  byEnds: new Map<string, Map<string, readonly CompiledMessage[]>>(),
  folded: new Map<string, string>(),
}));

/** The name caches outlive a trace, so they are emptied when they reach this size. */
const NAMES_CACHED_MAX = 10_000;

/** Labels the events of one trace, in order. What an event can be depends on what its call and its parents can be. */
export class Labeller {
  readonly #contract: Contract;
  readonly #options: LabellerOptions;
  readonly #only: Test | null;
  readonly #selectors: readonly (readonly CompiledSelector[])[];
  readonly #messages: readonly CompiledMessage[];
  readonly #standing: ReadonlySet<number>;
  readonly #parameters: readonly {
    readonly name: string;
    readonly valueOf: (scope: ExpressionScope) => string | null;
  }[];
  /** Messages by the names of both ends, as the trace writes them: few names, many events. */
  readonly #byEnds: Map<string, Map<string, readonly CompiledMessage[]>>;
  readonly #lists = new Map<string, readonly number[]>();
  readonly #folded: Map<string, string>;
  readonly #remembered: Recent<Remembered>;
  readonly #openCalls: OpenCalls;
  readonly #links: readonly string[];
  readonly #connected: ReadonlySet<string>;
  /** Some participant is told apart by an expression, not by name alone. */
  readonly #hasWhens: boolean;
  readonly #hops: Recent<true>;
  readonly #knownValues = new ValueSets();
  /** Calls of which a reply is drawn. */
  readonly #answerable: ReadonlySet<number>;
  readonly #boundAnswers: ReadonlyMap<number, number>;
  readonly #oneWay: ReadonlySet<number>;
  /** Open calls that are drawn without a reply, and for which an event was left outside the contract. */
  readonly #awaited = new Set<OpenCall>();
  #labelled = 0;
  #closed: ClosedCall | null = null;
  /** The call that the event serves or answers which is being labelled, as what was asked last. */
  #within: Within | null = null;

  constructor(contract: Contract, options: LabellerOptions) {
    const compiled = compiledParts(contract);
    this.#contract = contract;
    this.#options = options;
    if (compiled.folded.size > NAMES_CACHED_MAX) for (const cache of [compiled.folded, compiled.byEnds]) cache.clear();
    this.#only = testOf(contract.only);
    this.#selectors = compiled.selectors;
    this.#messages = compiled.messages;
    this.#byEnds = compiled.byEnds;
    this.#folded = compiled.folded;
    this.#connected = new Set((contract.connections ?? []).map(([low, high]) => `${low}-${high}`));
    this.#hasWhens = contract.lifelines.some(({ traced }) => traced.some(({ when }) => when !== undefined));
    this.#standing = new Set(contract.standing.map((entry) => entry.message));
    this.#links = [
      ...new Set(contract.messages.flatMap(({ match }) => (match.via === undefined ? [] : [match.via.link]))),
    ];
    const rememberedMax = options.rememberedMax ?? REMEMBERED_MAX;
    this.#openCalls = new OpenCalls(rememberedMax, contract.key);
    this.#boundAnswers = compiled.boundAnswers;
    this.#answerable = compiled.answerable;
    this.#oneWay = compiled.oneWay;
    this.#remembered = new Recent(rememberedMax);
    this.#hops = new Recent(rememberedMax);
    this.#parameters = contract.parameters.flatMap(({ name, from }) =>
      from === undefined ? [] : [{ name, valueOf: valueOf(from) }],
    );
  }

  label(event: TraceEvent): Label {
    const possible = this.#withEnds(event.from, event.to);
    const label = possible.length === 0 ? this.#outside(event) : this.#labelAmong(possible, event);
    this.#remember(event, label);
    this.#labelled++;
    const answers = this.#answeredBy(event, label);
    return answers === null ? label : { ...label, answers };
  }

  /** The call that the latest event closed. */
  get closed(): ClosedCall | null {
    return this.#closed;
  }

  /** An event was taken to serve a call that is drawn without a reply and had none so far: if the trace ends here, that was wrong. */
  get hasWaitedInVain(): boolean {
    return this.#awaited.size > 0;
  }

  /** What a reply answers that names no call: the latest that is open, but where calls of several instances may cross. */
  #answeredBy({ kind, replyTo }: TraceEvent, { messages, wrongStatus }: Label): readonly number[] | null {
    if (kind !== 'reply' || replyTo !== undefined || this.#closed === null) return null;
    const isReply = (message: number): boolean => this.#contract.messages[message]?.replyOf !== undefined;
    return messages.some(isReply) || wrongStatus.some(isReply) ? this.#closed.oneOf : null;
  }

  /** The messages that an event can be as far as it says so by itself: its call, its causes and earlier hops are not asked. */
  candidates(event: TraceEvent): readonly Candidate[] {
    const inScope = this.#isInScope(event);
    return this.#withEnds(event.from, event.to).flatMap((compiled): Candidate[] => {
      const { message } = compiled;
      if (!inScope && !this.#standing.has(message.index)) return [];
      const captures = this.#matchByItself(compiled, event);
      if (captures === null) return [];
      const isAsDrawn = statusFits(message.match, event) && receiptFits(message, event);
      return [{ message, captures, isAsDrawn, sign: signOf(compiled, event) }];
    });
  }

  /** Does it answer a call that nobody has seen, or that is forgotten? */
  isOfUnknownCall({ kind, replyTo }: TraceEvent): boolean {
    return kind === 'reply' && replyTo !== undefined && this.#remembered.get(replyTo) === undefined;
  }

  /**
   * Are both ends drawn participants? For `closed` and for the list of traffic that no arrow explains; what `only` leaves
   * out is none of that drawing's traffic.
   */
  isBetweenDrawn(event: TraceEvent): boolean {
    return this.#isInScope(event) && this.#isDrawn(event.from, event) && this.#isDrawn(event.to, event);
  }

  /** Is it a message between two drawn participants that the document's topology does not connect? */
  isUnconnected(event: TraceEvent): boolean {
    const { connections } = this.#contract;
    if (connections === undefined || !this.#isInScope(event)) return false;
    const [senders, receivers] = [this.#lifelinesOf(event.from, event), this.#lifelinesOf(event.to, event)];
    if (senders.length === 0 || receivers.length === 0) return false;
    return senders.every((from) =>
      receivers.every((to) => from !== to && !this.#connected.has(`${Math.min(from, to)}-${Math.max(from, to)}`)),
    );
  }

  #lifelinesOf(name: string, event: TraceEvent): number[] {
    const folded = this.#fold(name);
    return this.#selectors.flatMap((selectors, index) => (matchesAny(selectors, folded, event) ? [index] : []));
  }

  #isDrawn(name: string, event: TraceEvent): boolean {
    return this.#lifelinesOf(name, event).length > 0;
  }

  /** Does `only` let it into the contract? */
  #isInScope(event: ScopedEvent): boolean {
    return event.isOutOfScope !== true && (this.#only === null || this.#only(event));
  }

  #fold(name: string): string {
    let folded = this.#folded.get(name);
    if (folded === undefined) this.#folded.set(name, (folded = foldName(name)));
    return folded;
  }

  #withEnds(from: string, to: string): readonly CompiledMessage[] {
    let byTo = this.#byEnds.get(from);
    if (byTo === undefined) this.#byEnds.set(from, (byTo = new Map<string, readonly CompiledMessage[]>()));
    let found = byTo.get(to);
    if (found !== undefined) return found;
    const [sender, receiver] = [this.#fold(from), this.#fold(to)];
    found = this.#messages.filter(
      ({ message, via }) =>
        this.#mayBe(via === null ? this.#selectorsOf(message.from) : (via.relays.at(-1) ?? []), sender) &&
        this.#mayBe(this.#selectorsOf(message.to), receiver),
    );
    byTo.set(to, found);
    return found;
  }

  /** null: a found or lost end, which may be anybody. */
  #selectorsOf(lifeline: number | null): readonly CompiledSelector[] | null {
    return lifeline === null ? null : (this.#selectors[lifeline] ?? []);
  }

  #mayBe(selectors: readonly CompiledSelector[] | null, folded: string): boolean {
    return selectors === null || selectors.some(({ name }) => name === folded);
  }

  /** No arrow has these ends; its values still count where causes are inferred from them. */
  #outside(event: TraceEvent): Label {
    if (this.#options.hasParents || event.kind !== 'call') return NO_LABEL;
    return { ...NO_LABEL, values: this.#ownValues(event) };
  }

  #labelAmong(possible: readonly CompiledMessage[], event: TraceEvent): Label {
    const own = this.#ownValues(event);
    let found: number[] | null = null;
    let wrongStatus: number[] | null = null;
    let values = own;
    /** Of all that it can be, the call that it then serves or answers; null: not all do. */
    let within: Within | null | undefined;
    const asked = this.#isInScope(event)
      ? possible
      : possible.filter(({ message }) => this.#standing.has(message.index));
    for (const compiled of this.#withoutSilent(asked, event, own)) {
      const { index } = compiled.message;
      this.#within = null;
      const captures = this.#match(compiled, event, own);
      if (captures === null) continue;
      within = within === null ? null : this.#within;
      if (statusFits(compiled.message.match, event) && receiptFits(compiled.message, event)) (found ??= []).push(index);
      else (wrongStatus ??= []).push(index);
      for (const [name, value] of captures) if (!values.has(name)) values = this.#knownValues.plus(values, name, value);
    }
    if (found === null && wrongStatus === null && (this.#options.hasParents || event.kind !== 'call')) return NO_LABEL;
    const label = { messages: this.#list(found), wrongStatus: this.#list(wrongStatus), values };
    if (within == null || within.number === null) return label;
    return within.isAnswered ? { ...label, call: within.number, isLate: true } : { ...label, call: within.number };
  }

  #withoutSilent(possible: readonly CompiledMessage[], event: TraceEvent, own: Values): readonly CompiledMessage[] {
    if (event.kind !== 'reply' || !possible.some(({ message }) => asksStatusAlone(message))) return possible;
    if (readStatus(event) !== undefined || !possible.some((compiled) => hasText(compiled, event))) return possible;
    const readings = possible
      .filter((compiled) => this.#match(compiled, event, own) !== null)
      .map((compiled) => ({
        compiled,
        sign: signOf(compiled, event),
        calls: callsAnswered(compiled.message, event),
      }));
    return withoutSilent(readings, { namesCall: event.replyTo !== undefined }).map(({ compiled }) => compiled);
  }

  #list(messages: readonly number[] | null): readonly number[] {
    if (messages === null) return NO_MESSAGES;
    const key = messages.length === 1 ? String(messages[0]) : messages.join();
    let list = this.#lists.get(key);
    if (list === undefined) this.#lists.set(key, (list = messages));
    return list;
  }

  /** The captured values if the event can be this message, apart from its status; else null. */
  #match(compiled: CompiledMessage, event: TraceEvent, own: Values): Values | null {
    const captures = this.#matchByItself(compiled, event);
    return captures !== null && this.#matchAmongOthers(compiled, event, own, captures) ? captures : null;
  }

  #matchByItself(compiled: CompiledMessage, event: TraceEvent): Values | null {
    if (!this.#kindFits(compiled.message, event)) return null;
    if (this.#hasWhens && !this.#endsFit(compiled, event)) return null;
    if (isAsMessage(compiled.message, event)) return compiled.messageContent(event);
    return isAsReply(compiled.message, event) ? compiled.replyContent(event) : compiled.content(event);
  }

  #matchAmongOthers({ message, via }: CompiledMessage, event: TraceEvent, own: Values, captures: Values): boolean {
    // What an event says of a value by itself goes before a word of its label, which may be another name of the same thing.
    if (message.match.words === undefined)
      for (const [name, value] of captures) if (own.has(name) && own.get(name) !== value) return false;
    if (via !== null && !this.#relayed(message, via, event)) return false;
    const calls = callsAnswered(message, event);
    if (calls !== null && !this.#answers(calls, event, own)) return false;
    return isAsReply(message, event) || this.#insideFits(message, event, own);
  }

  #kindFits(message: ContractMessage, event: TraceEvent): boolean {
    switch (message.kind) {
      case 'call':
        return event.kind === 'call' || (event.span !== undefined && (event.kind === 'async' || event.kind === 'self'));
      case 'reply':
        return event.kind === 'reply' || (isAsMessage(message, event) && isReceivedAsDrawn(message, event));
      case 'send':
        if (!isReceivedAsDrawn(message, event)) return false;
        // A dashed arrow whose call is not drawn is an ordinary message; it may well show as a reply.
        return (
          event.kind !== 'reply' || isAsReply(message, event) || this.#contract.drawn[message.drawn]?.style === 'dashed'
        );
    }
  }

  #endsFit({ message, via }: CompiledMessage, event: TraceEvent): boolean {
    const senders = via === null ? this.#selectorsOf(message.from) : (via.relays.at(-1) ?? []);
    const receivers = this.#selectorsOf(message.to);
    return (
      (senders === null || matchesAny(senders, this.#fold(event.from), event)) &&
      (receivers === null || matchesAny(receivers, this.#fold(event.to), event))
    );
  }

  /** The event is the last hop of a relay; the earlier hops must have been seen, with an equal link. */
  #relayed(message: ContractMessage, via: CompiledVia, event: TraceEvent): boolean {
    const link = attributeOf(event, via.link);
    if (message.from === null || link === undefined) return false;
    const stations = [this.#selectors[message.from] ?? [], ...via.relays];
    return stations
      .slice(1)
      .every((to, index) => this.#sawHop(stations[index] ?? [], to, `${via.link}=${String(link)}`));
  }

  #sawHop(from: readonly CompiledSelector[], to: readonly CompiledSelector[], link: string): boolean {
    return from.some((a) => to.some((b) => this.#hops.get(hopKey(a.name, b.name, link)) === true));
  }

  /**
   * A reply belongs to its call: by `replyTo`; without it to the latest open call the other way; to any if that call is not in
   * the trace, but for one that was never made.
   */
  #answers(calls: readonly number[], event: TraceEvent, own: Values): boolean {
    if (event.replyTo === undefined) {
      const reply = { traceId: event.traceId, values: own };
      const answered = this.#openCalls.answeredBy(this.#fold(event.to), this.#fold(event.from), reply);
      return answered.length === 0 || answered.some(({ label }) => isOneOf(calls, label));
    }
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
        const served = this.#servedCall(event, own, inside.call);
        if (served === null) return true;
        this.#within = served;
        return served.label.messages.includes(inside.call);
      }
      case 'message':
        return this.#isCausedBy(inside.message, event);
    }
  }

  /**
   * The call that the sender is serving: the nearest ancestor that is a call to the sender; null: none, or not in this trace.
   * Without parents it is the one that can be `message`, where several are equally likely.
   */
  #servedCall(event: TraceEvent, own: Values, message: number): ServedCall | null {
    if (!this.#options.hasParents) {
      const call = this.#openCalls.latestServed(this.#fold(event.from), own, message);
      if (call === null) return null;
      if (this.#isOneWay(call.label)) this.#awaited.add(call);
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
        if (!isOverAtOnce(messages, this.#answerable) || messages.includes(message)) return ancestor;
        nearest ??= ancestor;
      }
      parent = ancestor.parent;
    }
    return nearest;
  }

  /** What made the sender act is the nearest ancestor that it received; further ones made others act. */
  #isCausedBy(message: number, event: TraceEvent): boolean {
    const sender = this.#fold(event.from);
    let parent = event.parent;
    for (let steps = 0; parent !== undefined && steps < PARENTS_MAX; steps++) {
      const ancestor = this.#remembered.get(parent);
      // A parent that is not in the trace proves nothing either way.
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
    for (const { name, valueOf: read } of this.#parameters) {
      const value = read(scope);
      if (value !== null) values = this.#knownValues.plus(values, name, value);
    }
    return values;
  }

  #remember(event: TraceEvent, label: Label): void {
    if (event.id !== undefined) this.#rememberById(event.id, event, label);
    if (event.kind === 'reply' && event.replyTo !== undefined && this.#options.hasParents)
      this.#noteAnswer(event.replyTo, label);
    for (const link of this.#links) {
      const value = attributeOf(event, link);
      if (value !== undefined)
        this.#hops.set(hopKey(this.#fold(event.from), this.#fold(event.to), `${link}=${String(value)}`), true);
    }
    this.#closed = null;
    // Open calls are asked for by replies that name no call, and where causes are inferred.
    if (this.#options.hasReplyTo === true && this.#options.hasParents) return;
    if (event.kind === 'call') {
      if (this.#options.unanswered?.has(this.#labelled) === true && this.#isOneWay(label)) return;
      const { id, traceId } = event;
      const [from, to] = [this.#fold(event.from), this.#fold(event.to)];
      const isAnswerable = label.messages.some((message) => this.#answerable.has(message));
      this.#openCalls.open({ id, from, to, traceId, label, number: this.#labelled, isAnswerable });
    } else if (event.kind === 'reply')
      this.#closed = this.#openCalls.close(this.#fold(event.to), this.#fold(event.from), event.replyTo, {
        traceId: event.traceId,
        // What it says of its instance tells which call it answers, also where that is not drawn.
        values: label === NO_LABEL && event.replyTo === undefined ? this.#ownValues(event) : label.values,
      });
    if (this.#closed !== null) this.#awaited.delete(this.#closed.call);
  }

  #isOneWay({ messages }: CallLabel): boolean {
    return messages.length > 0 && messages.every((message) => this.#oneWay.has(message));
  }

  #noteAnswer(call: string, { messages, wrongStatus }: Label): void {
    const known = this.#remembered.get(call);
    if (known !== undefined && answerAmong([...messages, ...wrongStatus], this.#boundAnswers) === 'bound')
      known.isAnswered = true;
  }

  #rememberById(id: string, event: TraceEvent, label: Label): void {
    const isCall = event.kind === 'call';
    this.#remembered.set(id, {
      isCall,
      to: this.#fold(event.to),
      parent: event.parent,
      label,
      number: this.#labelled,
      isAnswered: false,
    });
  }
}

const isOneOf = (calls: readonly number[], { messages }: CallLabel): boolean =>
  calls.some((message) => messages.includes(message));

const hopKey = (from: string, to: string, link: string): string => `${from}>${to}#${link}`;

/** What an event can be taken for; a reply with a status that is not drawn is taken for the reply it would be. */
export const candidatesOfEvent = ({ messages, wrongStatus }: Label): readonly number[] =>
  messages.length > 0 ? messages : wrongStatus;

/** All that an event can be taken for, at the price of an edit too: whatever its status is, and against a guard. */
export const readingsOfEvent = ({ messages, wrongStatus, rules }: Label): readonly number[] => [
  ...messages,
  ...wrongStatus,
  ...(rules?.denied ?? []),
];
