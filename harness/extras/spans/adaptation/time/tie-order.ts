/** Orders events with equal timestamps in a way that the diagram allows, if there is one. */
import { messagesIn, nodesOf, type Contract, type Node } from '../../../../core/contract/index.ts';
import { sequenceEvents, type EventEnd } from '../../events/index.ts';
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import { receiptOf, sendOf } from '../../../../core/checker/algebra/occurrence.ts';
import { withUnorderedBodies } from '../../../../core/checker/algebra/overlapping-loops.ts';
import { FAIL, LimitExceeded, TERMS_MAX, type Term } from '../../../../core/checker/algebra/terms.ts';
import { machineOf, withinLimits } from '../../../../core/checker/automaton/compile.ts';
import { stepTerm, type End, type Machine } from '../../../../core/checker/automaton/step.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { attemptsOf, nextAttempts } from './attempts.ts';
import type { Batch, Draft } from '../batch.ts';
import { addGap } from '../scope/reach.ts';
import { matchedEnds, type MatchedEnd } from './matched-ends.ts';

/** The default limit on the states of one search. */
const TIE_STATES_MAX = 50_000;
/**
 * Each send or receipt counts as this many states towards the limit, because preparing the search compares all pairs of
 * them.
 */
const STATES_PER_END = 25;

const isParallel = (node: Node): boolean => node.kind === 'loop' && node.parallel === true;
/**
 * The messages of sequential loops. Only their ties need a search, because diagram order suits every iteration of a
 * parallel loop.
 */
const repeatable = perContract(
  ({ term }) =>
    new Set(nodesOf(term).flatMap((node) => (node.kind === 'loop' && !isParallel(node) ? messagesIn(node) : []))),
);
const machines = new WeakMap<Contract, Machine>();

/**
 * Sorts the events by time again. Events with equal timestamps are put in the order of their arrows. If an event has
 * several possible places in the diagram, a search finds the order.
 */
export function resequence(batch: Batch, drafts: readonly Draft[]): Draft[] {
  const byEvent = new Map<SourcedEvent, Draft>(drafts.map((draft) => [draft, draft]));
  const [sends, receipts] = [new Map<SourcedEvent, number>(), new Map<SourcedEvent, number>()];
  const next = nextAttempts(batch.plan.contract, drafts);
  for (const ends of Map.groupBy(
    matchedEnds(withoutFailedAttempts(drafts, next)),
    ({ draft }) => draft.event.traceId,
  ).values())
    for (const [rank, { draft, isSend }] of orderOf(batch, ends).entries())
      (isSend ? sends : receipts).set(draft, rank - ends.length);
  // Among equal timestamps, the ends of unmatched events go first, because they may be the causes of matched events.
  const rankOf = ({ sourced, isReceipt }: EventEnd): number =>
    (isReceipt ? receipts : sends).get(sourced) ?? byEvent.get(sourced)?.messages[0]?.index ?? -Infinity;
  // A failed attempt ended before the next one began, even in the same millisecond.
  const replies = new Map(next.size === 0 ? [] : drafts.map((one) => [one.event.kind === 'reply' && one.cause, one]));
  for (const attempts of attemptsOf(next)) {
    const last = attempts.pop();
    if (last === undefined) continue;
    const end = rankOf({ sourced: last, isReceipt: false, at: last.event.span.sender });
    attempts.forEach((attempt, at) => {
      sends.set(attempt, end - 1 + (at + 0.25) / attempts.length);
      receipts.set(replies.get(attempt) ?? attempt, end - 1 + (at + 0.75) / attempts.length);
    });
  }
  return sequenceEvents(drafts, drafts[0]?.event.seq ?? 1, (one, other) => rankOf(one) < rankOf(other))
    .map((one) => byEvent.get(one))
    .filter((draft) => draft !== undefined);
}

/** The diagram shows one attempt, so the search leaves out the others and what they caused. */
function withoutFailedAttempts(drafts: readonly Draft[], next: ReadonlyMap<Draft, Draft>): readonly Draft[] {
  if (next.size === 0) return drafts;
  const failed = new Set<Draft | undefined>(next.keys());
  for (const draft of drafts) if (failed.has(draft.cause)) failed.add(draft);
  return drafts.filter((draft) => !failed.has(draft));
}

/**
 * Orders the sends and receipts of one trace so that the diagram allows as long a prefix as possible. Returns no ends
 * if no search is needed, because each event has only one place in the diagram.
 */
function orderOf(
  { plan: { contract, shape }, gaps, statesMax = TIE_STATES_MAX }: Batch,
  ends: readonly MatchedEnd[],
): readonly MatchedEnd[] {
  const isAmbiguous = ({ draft: { messages } }: MatchedEnd): boolean =>
    messages.length > 1 || messages.some(({ index }) => repeatable(contract).has(index));
  if (!ends.some(isAmbiguous)) return [];
  const order = withinLimits(() => {
    if (ends.length * STATES_PER_END > statesMax) return null;
    const machine =
      machines.get(contract) ??
      machineOf({ ...contract, term: withUnorderedBodies(contract.term, isParallel) }, TERMS_MAX);
    machines.set(contract, machine);
    return search(
      machine,
      itemsOf(contract, ends),
      shape === 'flow' ? startOf(machine, ends) : machine.initial,
      statesMax,
    );
  });
  if (!(order instanceof LimitExceeded) && order !== null) return [...new Set([...order, ...ends])];
  machines.delete(contract);
  const reason = 'too many spans have equal timestamps to try all of their orders (raise --max-order-states)';
  addGap(gaps, ends[0]?.draft.event.traceId, { reason });
  return ends;
}

/**
 * The initial term without the messages that this trace does not match. One trace of a multi-request flow covers only a
 * part of the diagram.
 */
function startOf({ contract, deriver, terms, initial }: Machine, ends: readonly MatchedEnd[]): Term {
  const own = new Set(ends.flatMap(({ draft }) => draft.messages.map(({ index }) => index)));
  const others = contract.messages.filter(({ index, entry }) => !own.has(entry?.of ?? index));
  return deriver.erase(initial, terms.sets.of(others.flatMap(({ index }) => [sendOf(index), receiptOf(index)])));
}

/**
 * A send or receipt to be ordered. `after` and `tied` are sets of other items, in which each item is represented by its
 * `bit`.
 */
interface Item {
  readonly end: MatchedEnd;
  readonly bit: bigint;
  readonly messages: readonly number[];
  /** The ends that must come first. */
  after: bigint;
  /** The ends with the same time on the same clock. */
  tied: bigint;
}

function itemsOf({ messages, term }: Contract, ends: readonly MatchedEnd[]): Item[] {
  // The search does not order the messages of a parallel loop, so their ties go by the position of the arrow.
  const parallel = new Set(nodesOf(term).filter(isParallel).flatMap(messagesIn));
  const arrowOf = ({ draft }: MatchedEnd): number => draft.messages[0]?.index ?? -1;
  const isEarlierInBody = (one: MatchedEnd, other: MatchedEnd): boolean =>
    parallel.has(arrowOf(one)) &&
    parallel.has(arrowOf(other)) &&
    arrowOf(one) < arrowOf(other) &&
    one.at.clock === other.at.clock &&
    one.at.tickMs === other.at.tickMs &&
    !mustPrecede(other, one);
  const copies = messages.filter(({ entry }) => entry !== undefined);
  const items = ends.map((end, position): Item => {
    const own = end.draft.messages.map(({ index }) => index);
    const entering = copies.flatMap(({ index, entry }) => (own.includes(entry?.of ?? -1) ? [index] : []));
    return { end, bit: 1n << BigInt(position), messages: [...own, ...entering], after: 0n, tied: 0n };
  });
  for (const item of items)
    for (const other of items) {
      if (other === item) continue;
      if (mustPrecede(other.end, item.end) || isEarlierInBody(other.end, item.end)) item.after |= other.bit;
      else if (other.end.at.clock === item.end.at.clock && other.end.at.tickMs === item.end.at.tickMs)
        item.tied |= other.bit;
    }
  return items;
}

function mustPrecede(one: MatchedEnd, other: MatchedEnd): boolean {
  if (one.draft === other.draft) return one.isSend;
  const { cause, event, messages, returnedMs } = other.draft;
  if (one.draft === cause) return true;
  if (one.at.clock !== other.at.clock || one.at.tickMs > other.at.tickMs) return false;
  if (one.at.tickMs === other.at.tickMs) {
    // Interchangeable calls keep their order, so that their permutations are not searched.
    const isPlain =
      event.kind === 'call' && event.span.receiver.aliases !== undefined && returnedMs === one.draft.returnedMs;
    return isPlain && one.draft.messages[0] === messages[0] && one.position < other.position;
  }
  // A server span may end some time after the reply was sent. So among the earlier ends on its clock, a reply must
  // follow only its own request and the calls made while handling it.
  return !other.isSend || event.kind !== 'reply' || one.draft.cause === cause || one.draft.cause?.cause === cause;
}

interface State {
  readonly term: Term;
  readonly placed: bigint;
  readonly length: number;
  readonly step?: { readonly end: MatchedEnd; readonly from: State };
}

/** Depth-first search. Returns null if it reaches the limit. */
function search(machine: Machine, items: readonly Item[], start: Term, statesMax: number): MatchedEnd[] | null {
  let best: State = { term: start, placed: 0n, length: 0 };
  const pending = [best];
  const visited = new Set<string>();
  for (let state = pending.pop(); state !== undefined; state = pending.pop()) {
    const key = `${state.term} ${state.placed.toString(32)}`;
    if (visited.has(key)) continue;
    if (visited.add(key).size > statesMax) return null;
    if (state.length === items.length && machine.deriver.accepts(state.term)) return pathTo(state);
    if (state.length > best.length) best = state;
    pending.push(...successors(machine, items, state).reverse());
  }
  return pathTo(best);
}

function successors(machine: Machine, items: readonly Item[], from: State): State[] {
  const open = ~from.placed;
  const found: State[] = [];
  for (const { end, bit, messages, after, tied } of items) {
    if ((bit & open) === 0n || (after & open) !== 0n) continue;
    const term = machine.terms.alt(
      messages.map((message) => stepTerm(machine, from.term, message, { end: kindOf(end), tag: 0 })),
    );
    if (term === FAIL) continue;
    const next = { term, placed: from.placed | bit, length: from.length + 1, step: { end, from } };
    // No unplaced end has the same timestamp as this one, so its place is fixed and no alternative needs to be tried.
    if ((tied & open) === 0n) return [next];
    found.push(next);
  }
  return found;
}

function kindOf({ draft: { event }, isSend }: MatchedEnd): End {
  if (event.point === 'receive') return 'only-receive';
  if (event.kind === 'self' || (event.span.sender.aliases ?? event.span.receiver.aliases) !== undefined) return 'both';
  return isSend ? 'send' : 'receive';
}

function pathTo(state: State): MatchedEnd[] {
  const path: MatchedEnd[] = [];
  for (let { step } = state; step !== undefined; step = step.from.step) path.push(step.end);
  return path.reverse();
}
