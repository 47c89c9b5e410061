import { foldName, type Contract, type ContractMessage } from '../../contract/index.ts';
import { firstShownEnd, receiptEnd, type ProvenOrder, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { isChain } from '../automaton/letters.ts';
import { append } from '../../base/collections/index.ts';
import { callsRepliedTo, isAsReply } from '../matching/compiled-message.ts';
import { attributeOf } from '../matching/content.ts';
import {
  compileSelector,
  hasParents,
  TraceMatcher,
  matcherOptions,
  type Candidate,
  type MatchResult,
} from '../matching/matcher.ts';
import { sharedValues } from '../matching/open-calls.ts';
import { allowsRetries, attemptKeyOf, isRetryable } from '../retries/chains.ts';
import type { Slice } from '../slicing/slices.ts';

/** An event whose match depends on the order of unordered events. */
export interface AmbiguousMatch {
  readonly index: number;
  readonly sourced: SourcedEvent;
  readonly reason: string;
  /** The messages that it could match, with the values that each would capture. */
  readonly candidates: readonly Candidate[];
  /** In the trace's own order it matched no message. */
  readonly isUnmatched: boolean;
}

/** Maximum number of enclosing calls to compare an event with. With more, the event counts as ambiguous. */
const COMPARED_MAX = 1_000;
/**
 * The limit on passes over the events. Each pass follows one more link of a chain in which a call's match depends on a
 * later call.
 */
const PASSES_MAX = 20;
/** Maximum number of ancestors to follow, as in `TraceMatcher`. */
const PARENTS_MAX = 1_000;

/**
 * Finds the events that another linearization could match differently. `TraceMatcher` uses the trace's own order, but a
 * match can depend on earlier events: on the open calls if `replyTo` or `parent` is absent, and on the earlier hops of
 * a relay.
 */
export function findAmbiguousMatches(
  contract: Contract,
  events: readonly SourcedEvent[],
  matches: readonly MatchResult[],
  order: ProvenOrder,
): readonly AmbiguousMatch[] {
  const traceMatcher = new TraceMatcher(contract, matcherOptions({ begun: false, events }));
  const analysis = new AmbiguityAnalysis(contract, events, matches, order);
  const candidates = events.map(({ event }) => traceMatcher.candidates(event));
  const found = new Map<number, AmbiguousMatch>();
  const visit = (sourced: SourcedEvent, index: number): void => {
    if (found.has(index)) return;
    const own = candidates[index] ?? [];
    const reason = analysis.findReason(index, own);
    if (reason === null) return;
    analysis.ambiguous.add(index);
    const result = matches[index];
    const isUnmatched = result === undefined || result.messages.length + result.wrongStatus.length === 0;
    found.set(index, { index, sourced, reason, candidates: own, isUnmatched });
  };
  // Iterates to a fixed point, because a call may turn out to be ambiguous after the events that depend on it.
  for (let known = -1, passes = 0; known < found.size && passes < PASSES_MAX; passes++) {
    known = found.size;
    events.forEach(visit);
  }
  return [...found.values()];
}

/** Whether any match of the event could put it in this instance. */
export function mayBelongTo(
  { candidates, isUnmatched }: AmbiguousMatch,
  result: MatchResult | undefined,
  { key }: Slice,
): boolean {
  if (key.size === 0) return true;
  const conflicts = (values: Iterable<readonly [string, string]>): boolean =>
    [...values].some(([name, value]) => (key.get(name) ?? value) !== value);
  // The matcher copies key values between a call and its reply. So an event that captures no value itself may still be
  // known to belong to another instance.
  if (!isUnmatched && result !== undefined && conflicts(result.values))
    return candidates.some(({ captures }) => captures.size > 0 && !conflicts(captures));
  return candidates.some(({ captures }) => !conflicts(captures));
}

interface Exchange {
  readonly calls: number[];
  /** The calls and their replies. */
  readonly all: number[];
}

class AmbiguityAnalysis {
  readonly #contract: Contract;
  readonly #events: readonly SourcedEvent[];
  readonly #matches: readonly MatchResult[];
  readonly #order: ProvenOrder;
  readonly #hasParents: boolean;
  readonly #byId = new Map<string, number>();
  /** Calls and replies, by caller, callee and trace ID. */
  readonly #exchanges = new Map<string, Exchange>();
  /** The calls that may be attempts of one call, by `attemptKeyOf`. */
  readonly #attempts = new Map<string, number[]>();
  /** The reply to each call, by its ID. */
  readonly #replies = new Map<string, number>();
  /** Calls by their receiver. */
  readonly #callsTo = new Map<string, number[]>();
  /** Relay hops, by link attribute, its value, sender and receiver. */
  readonly #hops = new Map<string, number[]>();
  readonly #chains = new Map<readonly number[], boolean>();
  readonly ambiguous = new Set<number>();

  constructor(
    contract: Contract,
    events: readonly SourcedEvent[],
    matches: readonly MatchResult[],
    order: ProvenOrder,
  ) {
    this.#contract = contract;
    this.#events = events;
    this.#matches = matches;
    this.#order = order;
    this.#hasParents = hasParents(events);
    const links = new Set(contract.messages.flatMap(({ match }) => (match.via === undefined ? [] : [match.via.link])));
    const hasRetries = allowsRetries(contract);
    events.forEach(({ event }, index) => {
      const { id, kind, from, to } = event;
      if (id !== undefined) this.#byId.set(id, index);
      if (kind === 'call') append(this.#callsTo, foldName(to), index);
      const [caller, callee] = kind === 'reply' ? [to, from] : [from, to];
      if (kind === 'call') this.#exchange(caller, callee, event.traceId).calls.push(index);
      if (kind === 'call' || kind === 'reply') this.#exchange(caller, callee, event.traceId).all.push(index);
      if (event.replyTo !== undefined) this.#replies.set(event.replyTo, index);
      if (kind === 'call' && hasRetries) append(this.#attempts, this.#attemptKey(index, event), index);
      for (const link of links) {
        const value = attributeOf(event, link);
        if (value !== undefined) append(this.#hops, hopKey(link, value, foldName(from), foldName(to)), index);
      }
    });
  }

  #exchange(from: string, to: string, traceId = ''): Exchange {
    const key = JSON.stringify([foldName(from), foldName(to), traceId]);
    return this.#exchanges.getOrInsertComputed(key, () => ({ calls: [], all: [] }));
  }

  #attemptKey(index: number, event: TraceEvent): string {
    const match = this.#matches[index];
    return match === undefined ? '' : attemptKeyOf(this.#contract, event, match);
  }

  /** Why the event's match is ambiguous, or null if it is the same in every linearization. */
  findReason(index: number, candidates: readonly Candidate[]): string | null {
    const event = this.#events[index]?.event;
    if (event === undefined) return null;
    for (const { message } of candidates) {
      const reason = this.#reasonForMessage(index, event, message);
      if (reason !== null) return reason;
    }
    return this.#contract.errors === 'violate' && this.#isErrorReplyAmbiguous(event) ? REPLY_REASON : null;
  }

  #reasonForMessage(index: number, event: TraceEvent, message: ContractMessage): string | null {
    const { inside, via } = message.match;
    if (via !== undefined && this.#isRelayAmbiguous(index, event, message)) return RELAY_REASON;
    if (message.retry !== undefined && this.#isRetryAmbiguous(index, event, message.retry.on)) return RETRY_REASON;
    const calls = callsRepliedTo(message, event);
    if (calls !== null && this.#isReplyAmbiguous(event, calls)) return REPLY_REASON;
    if (isAsReply(message, event)) return null;
    if (inside.kind !== 'caller' || inside.call === null) return null;
    return this.#isNestingAmbiguous(index, event, inside.call) ? NESTING_REASON : null;
  }

  /** An error reply must be paired with its call even if the diagram shows no reply. */
  #isErrorReplyAmbiguous({ kind, from, to, replyTo, traceId }: TraceEvent): boolean {
    if (kind !== 'reply' || replyTo !== undefined) return false;
    const { calls, all } = this.#exchange(to, from, traceId);
    return calls.length > 1 && !this.#isChain(all);
  }

  /** Whether the order decides if an equal call is a retry of this one. */
  #isRetryAmbiguous(index: number, event: TraceEvent, on: readonly number[]): boolean {
    const calls = this.#attempts.get(this.#attemptKey(index, event)) ?? [];
    if (calls.length < 2) return false;
    const at = this.#replies.get(event.id ?? '') ?? -1;
    const reply = this.#events[at]?.event;
    if (reply === undefined)
      return !this.#isChain(calls) || !this.#isChain(this.#exchange(event.from, event.to, event.traceId).all);
    if (!isRetryable(reply, on)) return false;
    if (calls.length > COMPARED_MAX) return !this.#isChain(this.#exchange(event.from, event.to, event.traceId).all);
    const [sent, received] = [this.#endOf(at), receiptEnd(at, reply)];
    return calls.some((call) => {
      const end = this.#endOf(call);
      return !this.#order.isBefore(sent, end) && !this.#order.isBefore(end, received);
    });
  }

  /** Whether the order decides which call the reply belongs to. */
  #isReplyAmbiguous(event: TraceEvent, messages: readonly number[]): boolean {
    if (event.replyTo !== undefined) return this.ambiguous.has(this.#byId.get(event.replyTo) ?? -1);
    const { calls, all } = this.#exchange(event.to, event.from, event.traceId);
    return !this.#allMatch(calls, messages) && (this.#isAnyAmbiguous(calls) || !this.#isChain(all));
  }

  /** Whether the order decides which call the event is nested in. */
  #isNestingAmbiguous(index: number, event: TraceEvent, call: number): boolean {
    if (this.#hasParents) return this.#isAncestorAmbiguous(event);
    const calls = this.#callsTo.get(foldName(event.from)) ?? [];
    if (this.#allMatch(calls, [call])) return false;
    if (calls.length > COMPARED_MAX) return true;
    const own = this.#matches[index]?.values;
    const enclosing = calls.filter((other) => {
      const values = this.#matches[other]?.values;
      // A call is a candidate unless it is known to belong to another instance.
      return own === undefined || own.size === 0 || values === undefined || sharedValues(own, values) > 0;
    });
    if (this.#allMatch(enclosing, [call])) return false;
    if (this.#isAnyAmbiguous(enclosing)) return true;
    const compared = enclosing.flatMap((other) => {
      const { from, to, traceId } = this.#events[other]?.event ?? event;
      return this.#exchange(from, to, traceId).all;
    });
    return !this.#isChain([...new Set([...compared, index])]);
  }

  /** `parent` identifies the enclosing call, but that call's own match may be ambiguous. */
  #isAncestorAmbiguous(event: TraceEvent): boolean {
    let parent = event.parent;
    for (let steps = 0; parent !== undefined && steps < PARENTS_MAX; steps++) {
      const index = this.#byId.get(parent);
      const ancestor = index === undefined ? undefined : this.#events[index]?.event;
      if (index === undefined || ancestor === undefined) return false;
      if (ancestor.kind === 'call' && foldName(ancestor.to) === foldName(event.from)) return this.ambiguous.has(index);
      parent = ancestor.parent;
    }
    return false;
  }

  /** Whether an earlier hop is in the trace but not known to happen before the event. */
  #isRelayAmbiguous(index: number, event: TraceEvent, { from, match: { via } }: ContractMessage): boolean {
    const link = via === undefined ? undefined : attributeOf(event, via.link);
    if (via === undefined || link === undefined || from === null) return false;
    const route = [this.#contract.lifelines[from]?.traced ?? [], ...via.relays].map((selectors) =>
      selectors.map((selector) => compileSelector(selector).name),
    );
    const end = this.#endOf(index);
    return route.slice(1).some((receivers, hopIndex) => {
      const hops = (route[hopIndex] ?? []).flatMap((sender) =>
        receivers.flatMap((receiver) => this.#hops.get(hopKey(via.link, link, sender, receiver)) ?? []),
      );
      return hops.length > 0 && !hops.some((hop) => this.#order.isBefore(this.#endOf(hop), end));
    });
  }

  #allMatch(calls: readonly number[], messages: readonly number[]): boolean {
    return (
      !this.#isAnyAmbiguous(calls) &&
      calls.every((index) => messages.some((message) => this.#matches[index]?.messages.includes(message) === true))
    );
  }

  #isAnyAmbiguous(indexes: readonly number[]): boolean {
    return this.ambiguous.size > 0 && indexes.some((index) => this.ambiguous.has(index));
  }

  #isChain(indexes: readonly number[]): boolean {
    const ends = (): number[] => indexes.map((index) => this.#endOf(index));
    return this.#chains.getOrInsertComputed(indexes, () => isChain(this.#order, ends()));
  }

  #endOf(index: number): number {
    const event = this.#events[index]?.event;
    return event === undefined ? 2 * index : firstShownEnd(index, event);
  }
}

const RELAY_REASON = 'nothing orders it and an earlier hop of its relay';
const REPLY_REASON = 'it has no "replyTo", and the calls that it could reply to are unordered';
const NESTING_REASON = 'it has no "parent", and the calls that it could be nested in are unordered';

const RETRY_REASON = 'the attempts of a retried call are unordered';

const hopKey = (link: string, value: unknown, from: string, to: string): string =>
  JSON.stringify([link, String(value), from, to]);
