import {
  callsOfReply,
  childrenOf,
  repliesAfterLoops,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { isOptionalReply } from './oracle-replies.ts';
import { Executions, UNOBSERVED, LATER, OracleLimitError, type Observation } from './oracle-search.ts';
import { lacksLabelText, withLabelTexts } from './oracle-texts.ts';

/** `conforms`: the trace is a complete behaviour of the contract. `viable`: it can be extended to one. */
export interface NaiveVerdict {
  readonly conforms: boolean;
  readonly viable: boolean;
}

/**
 * The reference semantics of a contract: resolve every choice, order every pair of occurrences at their common
 * ancestor, and test whether the trace is a linear extension of that order. It shares no code or algorithm with the
 * checker, so that the two can be compared. Only practical for a few messages.
 *
 * `drawnReplies` may not be left to a call without a reply arrow.
 * Throws for contracts that it does not support (see `assertSupported`).
 */
export function judgeNaively(
  compiled: Contract,
  events: readonly TraceEvent[],
  drawnReplies: readonly TraceEvent[] = [],
): NaiveVerdict {
  const contract = withLabelTexts(compiled, events);
  assertSupported(contract);
  const executions = new Executions(contract);
  const calls = pairReplies(events, contract.key[0]);
  const replies = possibleCallsOf(contract, events, calls);
  const keys = keysOf(contract, events, replies);
  // The oracle does not search over replies that could belong to several instances.
  if (keys.size > 0 && [...replies].some(([reply, some]) => some.length > 1 && !keys.has(reply)))
    throw new OracleLimitError();
  const found = matchedOf(contract, events, calls);
  rejectExtraReplies(contract, found);
  for (const one of found) if (repliesToOtherInstance(one.event, calls.get(one.event), keys)) one.candidates = 0;
  // A second reply to an unmatched call is a violation only if it has the key.
  const hasCall = ({ event: { replyTo } }: Matched): boolean =>
    found.some(({ event, candidates }) => candidates !== 0 && event.id === replyTo);
  const matched = found.filter((one) => one.candidates !== 0 || keys.size === 0 || keys.has(one.event) || hasCall(one));
  const messagesOf = (candidates = 0): ContractMessage[] =>
    contract.messages.filter(({ index }) => candidates & (1 << index));
  for (const one of matched) {
    // Without a key, a reply belongs to the latest open call.
    const possible = [calls.get(one.event), ...(contract.key.length === 0 ? [] : (replies.get(one.event) ?? []))];
    const own = matched.filter(({ event }) => possible.includes(event));
    const arrows = {
      calls: own.flatMap(({ candidates }) => messagesOf(candidates)),
      replies: messagesOf(one.candidates),
    };
    one.isOptional = isOptionalReply(contract, one.event, arrows) && !drawnReplies.includes(one.event);
  }
  const results = groupsOf(matched, keys).map((group) => checkInstance(executions, group, keys));
  const withAllShared = {
    conforms: results.every(({ conforms }) => conforms),
    viable: results.every(({ viable }) => viable),
  };
  return withAllShared.conforms || keys.size === 0
    ? withAllShared
    : checkAssignments(executions, matched, { keys, withAllShared });
}

/** The replies that leave no call for a later one on their route. That one may be a repeat of the drawn reply. */
export function repliesBeforeRepeats(contract: Contract, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const calls = pairReplies(events, contract.key[0]);
  const repeats = events.filter((event) => event.kind === 'reply' && !calls.has(event));
  return [...calls.keys()].filter((reply) =>
    repeats.some(({ from, to, seq }) => from === reply.from && to === reply.to && seq > reply.seq),
  );
}

/** Whether no event matches any arrow. */
export const isAllUnmatched = (contract: Contract, events: readonly TraceEvent[]): boolean =>
  matchedOf(contract, events, pairReplies(events, contract.key[0])).length === 0;

/**
 * Whether a reply that is drawn after a loop is followed by another call of that loop. The checker may then ignore the
 * reply (docs/reference/outcomes.md), and the oracle does not model that.
 */
export function hasEarlierReplyInLoop(contract: Contract, events: readonly TraceEvent[]): boolean {
  return [...repliesAfterLoops(contract).values()].some(({ call }) => {
    const message = contract.messages[call];
    const isCall = (event: TraceEvent): boolean => message !== undefined && matchesMessage(event, message, contract);
    const calls = pairReplies(events, contract.key[0]);
    return events.some(
      (reply, at) => isCall(calls.get(reply) ?? reply) && calls.has(reply) && events.slice(at).some(isCall),
    );
  });
}

function matchedOf(
  contract: Contract,
  events: readonly TraceEvent[],
  calls: ReadonlyMap<TraceEvent, TraceEvent>,
): Matched[] {
  const ids = new Set(events.map(({ id }) => id));
  return events.flatMap((event): Matched[] => {
    // The trace records every call, so an unknown `replyTo` refers to a call that never happened.
    const isDangling = event.kind === 'reply' && event.replyTo !== undefined && !ids.has(event.replyTo);
    const candidates = ambiguousCalls(contract, event, events, calls).reduce(
      (all, call) => all | candidatesFor(contract, event, call),
      candidatesFor(contract, event, isDangling ? 'never made' : calls.get(event)),
    );
    return candidates === 0 ? [] : [{ event, candidates }];
  });
}

/**
 * The calls that a keyed reply without `replyTo` may belong to. If one of the overlapping calls has no key, the
 * instance's latest call is unknown, so all are candidates except those of other instances.
 */
function ambiguousCalls(
  contract: Contract,
  reply: TraceEvent,
  events: readonly TraceEvent[],
  calls: ReadonlyMap<TraceEvent, TraceEvent>,
): readonly TraceEvent[] {
  const [key] = contract.key;
  const keyOf = ({ attributes }: TraceEvent): unknown => (key === undefined ? undefined : attributes?.[key]);
  const own = keyOf(reply);
  const latest = calls.get(reply);
  if (own === undefined || reply.replyTo !== undefined) return [];
  // A reply to a call that is drawn without one need not match any arrow.
  if (latest === undefined || !hasDrawnReply(contract, latest)) return [];
  const exchanged = events.slice(0, events.indexOf(reply)).filter((event) => {
    const request = event.kind === 'call' ? event : calls.get(event);
    return request?.from === reply.to && request.to === reply.from && (keyOf(request) ?? own) === own;
  });
  const overlapping = overlappingCalls(exchanged, calls);
  return overlapping.some((call) => keyOf(call) === undefined) ? overlapping : [];
}

/** `endsAnonymously`: no event of the last run has the key. */
type InstanceResult = NaiveVerdict & { readonly endsAnonymously?: boolean };

const CONFORMS: NaiveVerdict = { conforms: true, viable: true };
const VIOLATES: NaiveVerdict = { conforms: false, viable: false };

/** A reply to another instance's call is always a violation. */
const repliesToOtherInstance = (
  event: TraceEvent,
  call: TraceEvent | undefined,
  keys: ReadonlyMap<TraceEvent, string>,
): boolean =>
  event.replyTo !== undefined && call !== undefined && keys.has(event) && keys.get(call) !== keys.get(event);

/**
 * Tries every assignment of uncorrelated events. Each instance may use any subset, but every event must be used by some
 * instance.
 */
function checkAssignments(
  executions: Executions,
  matched: readonly Matched[],
  { keys, withAllShared }: { readonly keys: ReadonlyMap<TraceEvent, string>; readonly withAllShared: NaiveVerdict },
): NaiveVerdict {
  const uncorrelated = matched.filter(({ event }) => !keys.has(event));
  if (uncorrelated.length === 0) return withAllShared;
  /** An instance cannot use a reply without its call. */
  const checkGroup = (group: readonly Matched[]): InstanceResult => {
    const hasCall = ({ event: { replyTo } }: Matched): boolean =>
      replyTo === undefined ||
      !matched.some(({ event }) => event.id === replyTo) ||
      group.some(({ event }) => event.id === replyTo);
    return group.every(hasCall) ? checkInstance(executions, group, keys) : VIOLATES;
  };
  const all = (1 << uncorrelated.length) - 1;
  const masks = Array.from({ length: all + 1 }, (_, mask) => mask);
  const results = [...new Set(keys.values())]
    .filter((key) => matched.some(({ event }) => keys.get(event) === key))
    .map((key) =>
      masks.map((mask) => {
        const isOwn = (one: Matched): boolean =>
          (keys.get(one.event) ?? key) === key &&
          (keys.has(one.event) || (mask & (1 << uncorrelated.indexOf(one))) !== 0);
        return checkGroup(matched.filter(isOwn));
      }),
    );
  // Unassigned events may form anonymous runs. Each may belong to a different instance, so it may follow
  // any complete run, even one that could still continue.
  const subsetOf = (mask: number): readonly Matched[] => uncorrelated.filter((_, bit) => (mask & (1 << bit)) !== 0);
  const anonymous = [CONFORMS];
  for (const mask of masks.slice(1)) {
    const afterCompleteRun = uncorrelated.flatMap((_, bit) => {
      const [early, late] = [mask & ((1 << bit) - 1), mask & -(1 << bit)];
      const isOver = Math.max(...momentsOf(subsetOf(early))) < Math.min(...momentsOf(subsetOf(late)));
      return early !== 0 && late !== 0 && isOver && anonymous[early]?.conforms === true ? (anonymous[late] ?? []) : [];
    });
    const alternatives = [checkGroup(subsetOf(mask)), ...afterCompleteRun];
    anonymous.push({
      conforms: alternatives.some(({ conforms }) => conforms),
      viable: alternatives.some(({ viable }) => viable),
    });
  }
  results.push(anonymous);
  const isCovered = (is: (one: InstanceResult, isSharing: boolean) => boolean): boolean => {
    let covered = new Set([0]);
    for (const verdicts of results)
      covered = new Set(
        [...covered].flatMap((some) =>
          masks.flatMap((mask) => (verdicts[mask] && is(verdicts[mask], (some & mask) !== 0) ? [some | mask] : [])),
        ),
      );
    return covered.has(all);
  };
  return {
    // Instances may share an event, but anonymous runs may not.
    conforms:
      isCovered(({ conforms, endsAnonymously }) => conforms && endsAnonymously !== true) ||
      isCovered(({ conforms }, isSharing) => conforms && !isSharing),
    viable: withAllShared.viable || isCovered(({ viable }) => viable),
  };
}

/** An event, and a bit mask of the contract messages that it matches. */
interface Matched {
  readonly event: TraceEvent;
  candidates: number;
  /** A reply that may instead belong to a call without a drawn reply. */
  isOptional?: boolean;
}

/**
 * Throws if the contract uses an unsupported feature. Nesting comes from the diagram alone, because the oracle ignores
 * `parent`.
 */
function assertSupported(contract: Contract): void {
  const isSupported =
    contract.standing.length === 0 &&
    contract.key.length <= 1 &&
    !contract.closed &&
    contract.only === undefined &&
    areConcurrentLoopsSupported(contract) &&
    contract.messages.every(
      ({ match, retry }) =>
        match.inside.kind !== 'message' &&
        match.template === undefined &&
        match.words === undefined &&
        match.when === undefined &&
        retry === undefined,
    );
  if (!isSupported) throw new Error('The naive oracle does not support this contract.');
}

/** False if a keyed contract has a concurrent loop without the key, for which the oracle defines no semantics. */
export function areConcurrentLoopsSupported({ term, key }: Contract): boolean {
  const pending: Node[] = [term];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (node.kind === 'concurrent' && key.length > 0 && node.loops.some((loop) => loop.kind !== 'loop' || !loop.keyed))
      return false;
    pending.push(...childrenOf(node));
  }
  return true;
}

/**
 * Maps each reply to its call. Without `replyTo`, that is the latest open call in the opposite direction. A keyed reply
 * looks for a call with its key first, then for one without a key.
 */
function pairReplies(events: readonly TraceEvent[], key: string | undefined): ReadonlyMap<TraceEvent, TraceEvent> {
  const calls = new Map<TraceEvent, TraceEvent>();
  const answered = new Set<TraceEvent>();
  const keyOf = ({ attributes }: TraceEvent): unknown => (key === undefined ? undefined : attributes?.[key]);
  events.forEach((event, index) => {
    if (event.kind !== 'reply') return;
    const open = events
      .slice(0, index)
      .filter(
        (other) => other.kind === 'call' && !answered.has(other) && other.from === event.to && other.to === event.from,
      );
    const own = keyOf(event);
    const call =
      event.replyTo === undefined
        ? own === undefined
          ? open.at(-1)
          : (open.findLast((other) => keyOf(other) === own) ?? open.findLast((other) => keyOf(other) === undefined))
        : events.slice(0, index).find((other) => other.id === event.replyTo);
    if (call === undefined) return;
    calls.set(event, call);
    answered.add(call);
  });
  return calls;
}

/**
 * A call has as many replies as the diagram shows, except for replies in a loop that does not contain the call. An
 * extra reply loses those candidates. If it has no others, every execution fails.
 */
function rejectExtraReplies(contract: Contract, matched: readonly Matched[]): void {
  const loops = loopsOfMessages(contract.term);
  const loopsAround = (message: number): readonly Node[] => loops.get(message) ?? [];
  const answered = contract.messages.map(({ index, entry, replyOf, match }) => {
    const calls = replyOf === undefined ? (match.orReply?.calls ?? []) : [replyOf];
    return entry === undefined &&
      calls.every((call) => loopsAround(index).every((loop) => loopsAround(call).includes(loop)))
      ? calls
      : [];
  });
  const maxReplies = (call: number, node: Node): number => {
    if (node.kind === 'message') return answered[node.message]?.includes(call) === true ? 1 : 0;
    const parts = childrenOf(node).map((part) => maxReplies(call, part));
    return node.kind === 'alt' ? Math.max(0, ...parts) : parts.reduce((sum, part) => sum + part, 0);
  };
  const earlier: TraceEvent[] = [];
  for (const one of matched) {
    const { event } = one;
    const replies = answered.flatMap((calls, message) =>
      calls.length > 0 && (one.candidates & (1 << message)) !== 0 ? [message] : [],
    );
    if (event.kind !== 'reply' || event.replyTo === undefined || replies.length === 0) continue;
    const isOnlyReply = replies.length === bitsIn(one.candidates);
    const allowed = Math.max(
      ...replies.flatMap((replyMessage) => answered[replyMessage] ?? []).map((call) => maxReplies(call, contract.term)),
    );
    const same = [...earlier.filter(({ replyTo }) => replyTo === event.replyTo), event];
    // An event that could match another message does not count toward the limit.
    if (isOnlyReply) earlier.push(event);
    const counts = (['send', 'receive'] as const)
      .filter((end) => event.point === undefined || event.point === end)
      .map((end) => same.filter(({ point }) => point === undefined || point === end).length);
    if (Math.max(...counts) > allowed) for (const replyMessage of replies) one.candidates &= ~(1 << replyMessage);
  }
}

const bitsIn = (mask: number): number => mask.toString(2).replaceAll('0', '').length;

/** Maps each message to its enclosing loops. */
function loopsOfMessages(root: Node): ReadonlyMap<number, readonly Node[]> {
  const found = new Map<number, readonly Node[]>();
  const visit = (node: Node, loops: readonly Node[]): void => {
    if (node.kind === 'message') found.set(node.message, loops);
    for (const part of childrenOf(node)) visit(part, node.kind === 'loop' ? [...loops, node] : loops);
  };
  visit(root, []);
  return found;
}

/** A bit mask of the messages that an event matches. Copies made for entering a fragment are ignored. */
function candidatesFor(contract: Contract, event: TraceEvent, call: TraceEvent | undefined | 'never made'): number {
  const includesCall = (request: readonly ContractMessage[]): boolean =>
    call === undefined || (call !== 'never made' && request.some((one) => matchesMessage(call, one, contract)));
  let candidates = 0;
  for (const message of contract.messages) {
    if (message.entry !== undefined || !matchesMessage(event, message, contract)) continue;
    if (lacksLabelText(event, message)) continue;
    const calls = event.kind === 'reply' ? (message.match.orReply?.calls ?? []) : [];
    const request = [...calls, ...callsOfReply(message)].flatMap((index) => contract.messages[index] ?? []);
    if (request.length === 0 || includesCall(request)) candidates |= 1 << message.index;
  }
  return candidates;
}

/** Compares names and labels exactly, because the oracle does not test normalization. */
function matchesMessage(event: TraceEvent, message: ContractMessage, contract: Contract): boolean {
  const { match } = message;
  const isAt = (name: string, lifeline: number | null): boolean =>
    lifeline === null || contract.lifelines[lifeline]?.traced.some((selector) => selector.name === name) === true;
  return (
    (match.label === undefined || event.label === match.label || isNamedStatus(event, message)) &&
    isAt(event.from, message.from) &&
    isAt(event.to, message.to) &&
    ((message.kind === 'reply') === (event.kind === 'reply') ||
      (message.kind === 'reply' && match.orMessage === event.label) ||
      (event.kind === 'reply' && match.orReply !== undefined)) &&
    isReceivedAsDrawn(event, message) &&
    hasStatus(event, message)
  );
}

/** Whether a reply has the status that the label of a solid reply arrow names. */
const isNamedStatus = ({ kind, status }: TraceEvent, { match: { orReply } }: ContractMessage): boolean =>
  kind === 'reply' && orReply?.status?.kind === 'exact' && orReply.status.status === status;

/** A lost event matches only a crossed arrow or `lost: true`. The latter also requires that no receipt is recorded. */
function isReceivedAsDrawn(event: TraceEvent, { receipt }: ContractMessage): boolean {
  if (receipt === 'never') return event.kind === 'lost' || event.point === 'send';
  return event.kind !== 'lost' || receipt === 'free';
}

function hasStatus({ kind, status }: TraceEvent, { match }: ContractMessage): boolean {
  const drawn = kind === 'reply' ? (match.status ?? match.orReply?.status) : undefined;
  switch (drawn?.kind) {
    case undefined:
      return true;
    case 'exact':
      return status === drawn.status;
    case 'class':
    case 'anyOf':
      throw new Error('random diagrams never use a status class or list');
    case 'success':
      return status !== undefined && (status === 0 || (status >= 200 && status < 300));
    case 'error':
      return status !== undefined && status >= 400 && status < 600;
  }
}

/**
 * Maps each reply to the calls that it may belong to. Without `replyTo`, it considers the overlapping calls between the
 * same participants that have a drawn reply: the latest if they all belong to one instance, and otherwise all of them.
 */
function possibleCallsOf(
  contract: Contract,
  events: readonly TraceEvent[],
  calls: ReadonlyMap<TraceEvent, TraceEvent>,
): ReadonlyMap<TraceEvent, readonly TraceEvent[]> {
  const [name = ''] = contract.key;
  const keyOf = ({ attributes }: TraceEvent): unknown => attributes?.[name];
  const shareInstance = (several: readonly TraceEvent[]): boolean =>
    several.length === 1 ||
    several.every((call) => keyOf(call) !== undefined && keyOf(call) === keyOf(several[0] ?? call));
  const isReply = (event: TraceEvent, call: TraceEvent): boolean =>
    contract.messages.some(
      ({ index, replyOf }) => replyOf !== undefined && (candidatesFor(contract, event, call) & (1 << index)) !== 0,
    );
  return new Map(
    [...calls].map(([reply, call]): readonly [TraceEvent, readonly TraceEvent[]] => {
      if (reply.replyTo !== undefined) return [reply, [call]];
      const exchanged = events.slice(0, events.indexOf(reply)).filter((event) => {
        const request = event.kind === 'call' ? event : calls.get(event);
        return (
          request !== undefined &&
          request.from === call.from &&
          request.to === call.to &&
          hasDrawnReply(contract, request)
        );
      });
      const overlapping = overlappingCalls(exchanged, calls);
      if (!isReply(reply, call) || !overlapping.includes(call)) return [reply, []];
      return [reply, shareInstance(overlapping) ? [call] : overlapping];
    }),
  );
}

function hasDrawnReply(contract: Contract, call: TraceEvent): boolean {
  const candidates = candidatesFor(contract, call, undefined);
  return contract.messages.some(({ replyOf }) => replyOf !== undefined && (candidates & (1 << replyOf)) !== 0);
}

/** The calls made since the last point at which no call was open. */
function overlappingCalls(
  exchanged: readonly TraceEvent[],
  calls: ReadonlyMap<TraceEvent, TraceEvent>,
): readonly TraceEvent[] {
  const open = new Set<TraceEvent>();
  let since: TraceEvent[] = [];
  for (const event of exchanged)
    if (event.kind === 'call') {
      if (open.size === 0) since = [];
      open.add(event);
      since.push(event);
    } else open.delete(calls.get(event) ?? event);
  return since;
}

/** Maps events to their key value. A call and its reply inherit it from each other. */
function keysOf(
  contract: Contract,
  events: readonly TraceEvent[],
  replies: ReadonlyMap<TraceEvent, readonly TraceEvent[]>,
): ReadonlyMap<TraceEvent, string> {
  const keys = new Map<TraceEvent, string>();
  const [name] = contract.key;
  if (name === undefined) return keys;
  for (const event of events) {
    const value = event.attributes?.[name];
    if (value !== undefined) keys.set(event, String(value));
  }
  // Replies with `replyTo` go first, because an explicit link takes precedence over an inferred one.
  const explicitFirst = [...replies].sort(
    ([a], [b]) => Number(a.replyTo === undefined) - Number(b.replyTo === undefined),
  );
  for (const [reply, [call, ...others]] of explicitFirst) {
    if (call === undefined || others.length > 0) continue;
    const value = keys.get(reply) ?? keys.get(call);
    if (value === undefined) continue;
    for (const event of [reply, call]) if (!keys.has(event)) keys.set(event, value);
  }
  return keys;
}

/** Groups events by instance. An uncorrelated event is in every group. */
function groupsOf(matched: readonly Matched[], keys: ReadonlyMap<TraceEvent, string>): readonly (readonly Matched[])[] {
  if (matched.length === 0) return [];
  const named = new Set(matched.map(({ event }) => keys.get(event)));
  if (named.size > 1) named.delete(undefined);
  return [...named].map((key) => matched.filter(({ event }) => (keys.get(event) ?? key) === key));
}

/** The sorted positions of all observed sends and receipts. */
function momentsOf(group: readonly Matched[]): readonly number[] {
  const moments = group.flatMap(({ event: { seq, receivedSeq } }) =>
    receivedSeq === undefined ? [seq] : [seq, receivedSeq],
  );
  return [...new Set(moments)].sort((a, b) => a - b);
}

/** Checks one instance with every subset of its optional replies, and returns the best result. */
function checkInstance(
  executions: Executions,
  group: readonly Matched[],
  keys: ReadonlyMap<TraceEvent, string>,
): InstanceResult {
  const subsets = group
    .filter(({ isOptional }) => isOptional)
    .reduce((all, reply) => [...all, ...all.map((some) => some.filter((one) => one !== reply))], [group]);
  const results = subsets.map((subset) => checkRuns(executions, subset, keys));
  return results.find(({ conforms }) => conforms) ?? results.find(({ viable }) => viable) ?? VIOLATES;
}

/**
 * Checks the consecutive runs of one instance. A new run starts only if the current run is complete
 * and cannot consume the event, and a new run can.
 */
function checkRuns(
  executions: Executions,
  group: readonly Matched[],
  keys: ReadonlyMap<TraceEvent, string>,
): InstanceResult {
  const moments = momentsOf(group);
  const lastKeyed = momentsOf(group.filter(({ event }) => keys.has(event))).at(-1);
  const hasKey = lastKeyed !== undefined;
  // A later run belongs to this instance only if a keyed event follows its start.
  const isOwn = (first: number): boolean => !hasKey || (moments[first] ?? LATER) <= lastKeyed;
  const concurrentMessages = messagesOfConcurrentLoops(executions.contract);
  const run = (first: number, past: number): readonly Observation[] | null =>
    observationsBetween(group, moments[first] ?? LATER, moments[past] ?? LATER);
  const isViable = (first: number, past: number, allowsUnobservedSends = false): boolean => {
    const observations = run(first, past);
    return observations !== null && executions.some({ observations, allowsPending: true, allowsUnobservedSends });
  };
  const isComplete = (first: number, past: number): boolean => {
    const observations = run(first, past);
    return observations !== null && executions.some({ observations, allowsPending: false });
  };
  // A run that could continue ends only at a message outside concurrent loops. With a key, the event must have that key,
  // the diagram must require an arrow, and it must not have that message next, whatever the values and constraints.
  const endsOpenRun = (observations: readonly Observation[], { event, candidates }: Matched): boolean => {
    const starts = candidates & ~concurrentMessages;
    if (!hasKey) return starts !== 0;
    if (!keys.has(event) || executions.some({ observations: [], allowsPending: false })) return false;
    const drawn = new Executions({ ...executions.contract, ordered: [], lifetimes: [] });
    return (starts & ~nextSends(drawn, observations)) !== 0;
  };
  const mayEndRun = (first: number, past: number): boolean => {
    const observations = run(first, past) ?? [];
    const next = group.filter(({ event }) => firstMomentOf(event) === moments[past]);
    if (!isComplete(first, past)) return false;
    return next.every((one) => endsOpenRun(observations, one)) || nextSends(executions, observations) === 0;
  };
  const hasUnobservedEnds = group.some(({ event: { point } }) => point === 'send' || point === 'receive');
  // An unobserved send is known only from its receipt, so a prefix may be viable although a shorter one is not.
  const longestPrefixEnd = (first: number, isViableUntil: (past: number) => boolean): number => {
    let past = hasUnobservedEnds ? moments.length - 1 : first;
    if (hasUnobservedEnds) while (past > first && !isViableUntil(past)) past -= 1;
    else while (isViableUntil(past + 1)) past += 1;
    return past;
  };
  // If some events are receipt-only, future events may be too.
  const allowsUnobservedSends = group.some(({ event: { point } }) => point === 'receive');
  for (let [before, first] = [0, 0]; ;) {
    // The reply can still belong to the earlier run if pending messages may already have been sent.
    if (repliesToEarlierRun(executions.contract, group, moments[first] ?? LATER))
      return {
        conforms: false,
        viable: allowsUnobservedSends && isViable(before, moments.length, allowsUnobservedSends),
      };
    if (isViable(first, moments.length))
      return { conforms: isComplete(first, moments.length), viable: true, endsAnonymously: !isOwn(first) };
    const past = longestPrefixEnd(first, (later) => isViable(first, later));
    if (past === first || !mayEndRun(first, past)) {
      // If the first event cannot start a run by itself, future events decide which run it belongs to.
      const begins = isViable(first, first + 1) ? [first] : [before, first];
      const viable =
        allowsUnobservedSends && begins.some((begin) => isViable(begin, moments.length, allowsUnobservedSends));
      return { conforms: false, viable };
    }
    [before, first] = [first, past];
  }
}

/** Whether an event at or after `begin` can only be a reply, and names a call before `begin`. */
function repliesToEarlierRun({ messages }: Contract, group: readonly Matched[], begin: number): boolean {
  return group.some(({ event, candidates }) => {
    if (event.replyTo === undefined || firstMomentOf(event) < begin) return false;
    const call = group.find((other) => other.event.id === event.replyTo);
    if (call === undefined || firstMomentOf(call.event) >= begin) return false;
    return messages.every(({ index, replyOf }) => (candidates & (1 << index)) === 0 || replyOf !== undefined);
  });
}

/** The observations in [from, before). Returns null if the range has a receipt whose send precedes it. */
function observationsBetween(group: readonly Matched[], from: number, before: number): readonly Observation[] | null {
  const observations: Observation[] = [];
  for (const { event, candidates } of group) {
    const at = positionsOf(event);
    const first = at.send < 0 ? at.receipt : at.send;
    if (first >= before) continue;
    if (first < from) {
      if (at.receipt >= from && at.receipt < before) return null;
      continue;
    }
    observations.push({ event, candidates, at: at.receipt < before ? at : { ...at, receipt: LATER } });
  }
  return observations;
}

function positionsOf({ seq, receivedSeq, kind, point }: TraceEvent): Observation['at'] {
  // Ordering constraints still pass through the receipt of a lost message.
  if (kind === 'lost' || point === 'send') return { send: seq, receipt: UNOBSERVED };
  if (point === 'receive') return { send: UNOBSERVED, receipt: seq };
  return { send: seq, receipt: receivedSeq ?? seq };
}

/** A bit mask of the messages that may be sent next. */
function nextSends(executions: Executions, run: readonly Observation[]): number {
  return executions.contract.messages
    .filter(
      ({ index, entry }) =>
        entry === undefined && executions.some({ observations: [...run, anySendOf(index)], allowsPending: true }),
    )
    .reduce((mask, { index }) => mask | (1 << index), 0);
}

function firstMomentOf(event: TraceEvent): number {
  const { send, receipt } = positionsOf(event);
  return send < 0 ? receipt : send;
}

/** A bit mask of the messages in concurrent loops. */
function messagesOfConcurrentLoops({ term }: Contract): number {
  let found = 0;
  const pending: { readonly node: Node; readonly isInside: boolean }[] = [{ node: term, isInside: false }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, isInside } = next;
    if (node.kind === 'message' && isInside) found |= 1 << node.message;
    for (const child of childrenOf(node))
      pending.push({ node: child, isInside: isInside || node.kind === 'concurrent' });
  }
  return found;
}

const AFTER_ALL = Number.MAX_SAFE_INTEGER;

function anySendOf(message: number): Observation {
  return { candidates: 1 << message, at: { send: AFTER_ALL, receipt: LATER } };
}
