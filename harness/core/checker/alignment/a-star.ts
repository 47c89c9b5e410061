import { NONE, type OccurrenceSet } from '../algebra/occurrence-sets.ts';
import { isReceipt, messageOf, receiptOf, sendOf, type Occurrence } from '../algebra/occurrence.ts';
import { LimitExceeded, FAIL, type Term } from '../algebra/terms.ts';
import { baseOf, candidatesOf, stepTerm, type Letter, type Machine } from '../automaton/step.ts';
import { BucketQueue } from '../base/bucket-queue.ts';
import { alignmentCandidates } from '../matching/matcher.ts';
import { Dependencies } from './dependencies.ts';
import { AlignmentHeuristic } from './heuristic.ts';
import { InFlightTable, type InFlightMessage, type InFlightSet } from './in-flight.ts';

/** One run of an instance, to be aligned with the diagram. */
export interface RunToAlign {
  readonly machine: Machine;
  readonly letters: readonly Letter[];
  /** The letters must form a complete run. Otherwise a prefix of one is enough. */
  readonly mustComplete: boolean;
  /** The letters are correct so far, so the only edits are additions at the end. */
  readonly isValidPrefix?: boolean;
  /** Whether the event carries the full key, so that it cannot belong to another instance. */
  readonly hasFullKey: (letter: Letter) => boolean;
}

/**
 * One step of an alignment. `offset` is the letter that is matched or skipped, or before which a message is added.
 * `ignore` is free: the event belongs to another instance, or is the receipt of a skipped event.
 */
export type AlignmentStep =
  | { readonly kind: 'match' | 'wrong-status' | 'wrong-guard'; readonly offset: number; readonly message: number }
  | { readonly kind: 'skip' | 'ignore' | 'restart'; readonly offset: number }
  | { readonly kind: 'add'; readonly offset: number; readonly message: number; readonly tag: number }
  | { readonly kind: 'receive-added'; readonly offset: number; readonly message: number; readonly tag: number };

/** The minimum total cost of the edits to a subset of the messages, regardless of all other edits. */
export interface LowerBound {
  readonly cost: number;
  /** Whether the message is in the subset. The candidates of an event are either all inside it or all outside. */
  readonly covers: (message: number) => boolean;
}

const NO_LOWER_BOUND: LowerBound = { cost: 0, covers: () => true };

/** The number of states that the searches for one run may still visit. */
export interface SearchBudget {
  statesLeft: number;
}

/** The search gives up beyond this many edits, since a longer fix would not be useful. */
export const EDITS_MAX = 1_000;

/**
 * The part of a run's history that decides whether an event without the full key is ignored or restarts the run. This
 * mirrors `#restartOrSkip` in ../monitor/run.ts.
 */
interface History {
  readonly id: number;
  readonly consumed: readonly number[];
  /** An event with the full key was consumed. */
  readonly isIdentified: boolean;
}

interface State {
  readonly offset: number;
  readonly term: Term;
  /** The occurrence added last, or `NOTHING_ADDED` if a letter was consumed since. */
  readonly lastAdded: Occurrence;
  readonly inFlight: InFlightSet;
  readonly history: History;
  readonly cost: number;
  /** The number of edits that skip an event. */
  readonly skips: number;
  /** The number of edits to messages that the lower bound does not cover. */
  readonly uncoveredCost: number;
  /** The minimum cost of an alignment through this state: the f-value of A*. */
  readonly costMin: number;
  readonly from: State | null;
  readonly step: AlignmentStep | null;
}

type Successor = Partial<Pick<State, 'offset' | 'term' | 'lastAdded' | 'inFlight' | 'history'>>;

const NOTHING_ADDED = -1;

/**
 * The groups in which messages are added. `required` messages match no remaining letter, so they are tried at once. The
 * others are tried later (see `#deferAdditions`), either together or split by whether `LowerBound.covers` them.
 */
type AdditionGroup = 'required' | 'deferred' | 'deferred-covered' | 'deferred-uncovered';

/**
 * A* search for the fewest edits that turn the letters into a run of the diagram. An edit costs 1 and skips an event,
 * adds a message, or matches an event despite its status or guard.
 *
 * Independent edits have a fixed order, to avoid searching their permutations. A message is added as late as possible,
 * just before the letter that waits for it. Of two independent additions, the lower occurrence comes first.
 */
export class AlignmentSearch {
  readonly #run: RunToAlign;
  readonly #budget: SearchBudget;
  readonly #lowerBound: LowerBound;
  readonly #heuristic: AlignmentHeuristic;
  readonly #inFlightTable = new InFlightTable();
  readonly #histories = new Map<string, History>();
  readonly #sharedMessages: ReadonlySet<number>;
  readonly #lastShared: number;
  readonly #dependencies: Dependencies;
  readonly #sends = new Map<OccurrenceSet, readonly Occurrence[]>();
  readonly #queue = new BucketQueue<{ readonly state: State; readonly additions: AdditionGroup | null }>();
  readonly #bestRanks = new Map<string, number>();

  constructor(run: RunToAlign, budget: SearchBudget, lowerBound: LowerBound = NO_LOWER_BOUND) {
    const { machine, letters, hasFullKey } = run;
    this.#run = run;
    this.#budget = budget;
    this.#lowerBound = lowerBound;
    this.#heuristic = new AlignmentHeuristic(machine, letters, hasFullKey);
    const shared = letters.filter((letter) => !hasFullKey(letter));
    this.#lastShared = letters.findLastIndex((letter) => !hasFullKey(letter));
    const messages = shared.flatMap(candidatesOf).map((message) => baseOf(this.#run.machine, message));
    this.#sharedMessages = new Set(messages.filter((message) => !machine.recurring.has(message)));
    this.#dependencies = new Dependencies(machine);
  }

  /** Returns the steps of an optimal alignment. Throws `LimitExceeded`. */
  find(): readonly AlignmentStep[] {
    const { machine, letters, mustComplete } = this.#run;
    this.#enqueue({
      offset: 0,
      term: machine.initial,
      lastAdded: NOTHING_ADDED,
      inFlight: this.#inFlightTable.none,
      history: this.#internHistory([], false),
      cost: 0,
      skips: 0,
      uncoveredCost: 0,
      costMin: 0,
      from: null,
      step: null,
    });
    for (let next = this.#queue.take(); next !== undefined; next = this.#queue.take()) {
      const { state, additions } = next;
      if (rankOf(state) > (this.#bestRanks.get(keyOf(state)) ?? Infinity)) continue;
      if (state.offset === letters.length && (!mustComplete || machine.deriver.accepts(state.term)))
        return stepsTo(state);
      if (additions !== null) this.#addMessages(state, additions);
      else this.#expand(state);
    }
    throw new LimitExceeded(`${EDITS_MAX} edits`);
  }

  /** The preferred successor is queued last, because the queue breaks ties in LIFO order. */
  #expand(state: State): void {
    const { letters } = this.#run;
    const letter = letters[state.offset];
    if (letter !== undefined && state.lastAdded === NOTHING_ADDED) this.#skipOrIgnore(state, letter);
    if (
      letter === undefined ? this.#run.mustComplete : !this.#isValidPrefix && this.#blockersOf(state, letter) !== NONE
    ) {
      this.#deferAdditions(state);
      this.#addMessages(state, 'required');
      for (const pending of state.inFlight.added)
        this.#receiveAdded(state, pending, this.#inFlightTable.withoutAdded(state.inFlight, pending));
    }
    if (letter === undefined) this.#receiveRemaining(state);
    else if (letter.end === 'receive') this.#receive(state, letter);
    else this.#match(state, letter);
  }

  // --- Letters -----------------------------------------------------------------------------------------------------

  #match(state: State, letter: Letter): void {
    const { messages, wrongStatus, rules } = letter.matchedEvent;
    if (!this.#isValidPrefix) {
      for (const message of rules?.denied ?? []) this.#matchAs(state, letter, 'wrong-guard', message);
      // Tried even if the status matches another message, because that message's branch may be the wrong one.
      for (const message of wrongStatus.toReversed()) this.#matchAs(state, letter, 'wrong-status', message);
    }
    for (const message of messages.toReversed()) this.#matchAs(state, letter, 'match', message);
  }

  #matchAs(state: State, letter: Letter, kind: 'match' | 'wrong-status' | 'wrong-guard', message: number): void {
    const base = baseOf(this.#run.machine, message);
    const tag = this.#inFlightTable.freeTag(state.inFlight, base);
    if (
      !this.#dependsOnLastAdded(state, sendOf(message)) &&
      (letter.end === 'send' || !this.#dependsOnLastAdded(state, receiptOf(base)))
    )
      return;
    const term = this.#step(state.term, letter, message, tag);
    const { offset, inFlight } = state;
    this.#move(state, { kind, offset, message }, kind === 'match' ? 0 : 1, {
      offset: offset + 1,
      term,
      lastAdded: NOTHING_ADDED,
      inFlight:
        letter.end === 'send'
          ? this.#inFlightTable.withEvent(inFlight, letter.matchedEvent.index, { message: base, tag })
          : inFlight,
      history: this.#extendHistory(state.history, base, this.#run.hasFullKey(letter)),
    });
  }

  #step(term: Term, letter: Letter, message: number, tag: number): Term {
    return stepTerm(this.#run.machine, term, message, { ...letter, tag });
  }

  #receive(state: State, letter: Letter): void {
    const { offset, inFlight, term } = state;
    const { index } = letter.matchedEvent;
    const pending = inFlight.events.get(index);
    if (pending === undefined || pending === null || !this.#dependsOnLastAdded(state, receiptOf(pending.message)))
      return;
    const { message, tag } = pending;
    this.#move(state, { kind: 'match', offset, message }, 0, {
      offset: offset + 1,
      term: this.#step(term, letter, message, tag),
      lastAdded: NOTHING_ADDED,
      inFlight: this.#inFlightTable.withoutEvent(inFlight, index),
    });
  }

  #skipOrIgnore(state: State, letter: Letter): void {
    const { offset, inFlight } = state;
    const { index } = letter.matchedEvent;
    if (letter.end === 'receive') {
      const pending = inFlight.events.get(index);
      if (pending === null)
        this.#move(state, { kind: 'ignore', offset }, 0, {
          offset: offset + 1,
          inFlight: this.#inFlightTable.withoutEvent(inFlight, index),
        });
      // This receipt has no send in the run, because its send belongs to an earlier run.
      if (pending === undefined) this.#skip(state, { offset: offset + 1 });
      return;
    }
    const successor = {
      offset: offset + 1,
      inFlight: letter.end === 'send' ? this.#inFlightTable.withEvent(inFlight, index, null) : inFlight,
    };
    if (!this.#hasPassed(state, letter)) this.#skip(state, successor);
    else {
      this.#move(state, { kind: 'ignore', offset }, 0, successor);
      if (!state.history.isIdentified) this.#restart(state, letter);
    }
  }

  #skip(state: State, successor: Successor): void {
    if (!this.#isValidPrefix) this.#move(state, { kind: 'skip', offset: state.offset }, 1, successor);
  }

  get #isValidPrefix(): boolean {
    return this.#run.isValidPrefix === true;
  }

  // --- Messages that are added -------------------------------------------------------------------------------------

  /**
   * The heuristic does not count a message that a later letter matches. Adding one costs an edit more than the
   * estimate, so it is deferred until the search reaches that cost.
   */
  #deferAdditions(state: State): void {
    const costMin = Math.max(state.costMin, state.cost + this.#estimate(state) + 1);
    // Adding a message that the lower bound does not cover costs one edit more than that bound.
    const uncoveredMin = Math.max(costMin, this.#lowerBound.cost + state.uncoveredCost + 1);
    this.#queueAdditions(state, costMin, uncoveredMin === costMin ? 'deferred' : 'deferred-covered');
    if (uncoveredMin > costMin) this.#queueAdditions(state, uncoveredMin, 'deferred-uncovered');
  }

  #queueAdditions(state: State, costMin: number, additions: AdditionGroup): void {
    // This gives the additions the same priority as the state that skips the letter. They are queued later, so they are
    // tried first.
    if (costMin <= EDITS_MAX) this.#queue.add(costMin, 2 * (state.offset + 1), { state, additions });
  }

  #isInGroup(message: number, additions: AdditionGroup, offset: number): boolean {
    const isDeferred = !this.#run.mustComplete || this.#heuristic.isMatchable(message, offset);
    if (additions === 'required' || !isDeferred) return (additions === 'required') !== isDeferred;
    return additions === 'deferred' || this.#lowerBound.covers(message) === (additions === 'deferred-covered');
  }

  #addMessages(state: State, additions: AdditionGroup): void {
    const { offset, term, inFlight, history } = state;
    const { deriver } = this.#run.machine;
    for (const send of this.#sendsIn(term)) {
      const message = messageOf(send);
      if (!this.#isInGroup(message, additions, offset) || !this.#mayBeAddedNow(state, send)) continue;
      const base = baseOf(this.#run.machine, message);
      const tag = this.#inFlightTable.freeTag(inFlight, base);
      const sent = deriver.after(term, deriver.tagged(send, tag));
      if (sent === FAIL) continue;
      const isLost = this.#dependencies.mayBeLost(message);
      this.#move(state, { kind: 'add', offset, message, tag }, 1, {
        term: isLost ? deriver.consumeAnywhere(sent, deriver.tagged(receiptOf(base), tag)) : sent,
        lastAdded: this.#asLastAdded(offset, send),
        inFlight: isLost ? inFlight : this.#inFlightTable.withAdded(inFlight, { message: base, tag }),
        history: this.#extendHistory(history, base, true),
      });
    }
  }

  #receiveAdded(state: State, { message, tag }: InFlightMessage, inFlight: InFlightSet): void {
    const receipt = receiptOf(message);
    if (!this.#mayBeAddedNow(state, receipt)) return;
    const { deriver } = this.#run.machine;
    this.#move(state, { kind: 'receive-added', offset: state.offset, message, tag }, 0, {
      term: deriver.after(state.term, deriver.tagged(receipt, tag)),
      lastAdded: this.#asLastAdded(state.offset, receipt),
      inFlight,
    });
  }

  /** The sends of a term, in descending order. */
  #sendsIn(term: Term): readonly Occurrence[] {
    const { terms } = this.#run.machine;
    const alphabet = terms.alphabet(term);
    return this.#sends.getOrInsertComputed(alphabet, () =>
      terms.sets
        .members(alphabet)
        .filter((end) => !isReceipt(end))
        .reverse(),
    );
  }

  /**
   * The value for `State.lastAdded`, which forces independent additions into one order. After the last letter it is not
   * needed, because the heuristic is exact there and leads straight to the end.
   */
  #asLastAdded(offset: number, occurrence: Occurrence): Occurrence {
    return offset < this.#run.letters.length ? occurrence : NOTHING_ADDED;
  }

  /** Adds the receipts that belong to the next run or were never recorded. */
  #receiveRemaining(state: State): void {
    for (const [index, pending] of state.inFlight.events)
      if (pending !== null) this.#receiveAdded(state, pending, this.#inFlightTable.withoutEvent(state.inFlight, index));
  }

  /**
   * Whether `later` may have to wait for the occurrence that was added last. If not, that addition could have been made
   * after `later`, and the search tries only that order.
   */
  #dependsOnLastAdded({ lastAdded }: State, later: Occurrence): boolean {
    return lastAdded === NOTHING_ADDED || this.#dependencies.mayPrecede(lastAdded, later);
  }

  #mayBeAddedNow(state: State, occurrence: Occurrence): boolean {
    const letter = this.#run.letters[state.offset];
    if (letter !== undefined && !this.#run.machine.terms.sets.has(this.#blockersOf(state, letter), occurrence))
      return false;
    return occurrence > state.lastAdded || this.#dependencies.mayPrecede(state.lastAdded, occurrence);
  }

  /** The occurrences that may block the letter: the transitive predecessors of its candidates. */
  #blockersOf({ term, inFlight }: State, { matchedEvent, end }: Letter): OccurrenceSet {
    const { terms } = this.#run.machine;
    const { sets } = terms;
    if (end === 'receive') {
      const pending = inFlight.events.get(matchedEvent.index);
      return pending === undefined || pending === null
        ? NONE
        : this.#dependencies.predecessors(receiptOf(pending.message));
    }
    const alphabet = terms.alphabet(term);
    return alignmentCandidates(matchedEvent)
      .filter((message) => sets.has(alphabet, sendOf(message)))
      .map((message) =>
        this.#dependencies.predecessors(
          end === 'send' ? sendOf(message) : receiptOf(baseOf(this.#run.machine, message)),
        ),
      )
      .reduce((all, before) => sets.union(all, before), NONE);
  }

  // --- Events that several instances share -------------------------------------------------------------------------

  #hasPassed({ history }: State, letter: Letter): boolean {
    if (this.#run.hasFullKey(letter)) return false;
    return candidatesOf(letter).every((message) => history.consumed.includes(baseOf(this.#run.machine, message)));
  }

  /** Restarts the run at this letter, as the monitor does while no event has carried the instance's full key. */
  #restart(state: State, letter: Letter): void {
    const { initial } = this.#run.machine;
    const { offset } = state;
    const abandoned = this.#inFlightTable.abandonAll(state.inFlight);
    for (const message of candidatesOf(letter).toReversed()) {
      const base = baseOf(this.#run.machine, message);
      this.#move(state, { kind: 'restart', offset }, 0, {
        offset: offset + 1,
        term: this.#step(initial, letter, message, 0),
        inFlight:
          letter.end === 'send'
            ? this.#inFlightTable.withEvent(abandoned, letter.matchedEvent.index, { message: base, tag: 0 })
            : abandoned,
        history: this.#extendHistory(this.#internHistory([], false), base, false),
      });
    }
  }

  #extendHistory(history: History, message: number, hasFullKey: boolean): History {
    if (this.#lastShared < 0) return history;
    const isNew = this.#sharedMessages.has(message) && !history.consumed.includes(message);
    if (!isNew && (history.isIdentified || !hasFullKey)) return history;
    return this.#internHistory(
      isNew ? [...history.consumed, message] : history.consumed,
      history.isIdentified || hasFullKey,
    );
  }

  #internHistory(consumed: readonly number[], isIdentified: boolean): History {
    const sorted = [...consumed].sort((a, b) => a - b);
    const key = `${isIdentified ? 1 : 0}:${sorted.join()}`;
    return this.#histories.getOrInsertComputed(key, () => ({
      id: this.#histories.size,
      consumed: sorted,
      isIdentified,
    }));
  }

  // --- States ------------------------------------------------------------------------------------------------------

  #move(from: State, step: AlignmentStep, cost: number, to: Successor): void {
    if (to.term === FAIL) return;
    const skips = from.skips + (step.kind === 'skip' ? 1 : 0);
    const uncoveredCost = from.uncoveredCost + (cost > 0 && !this.#isCovered(step) ? cost : 0);
    this.#enqueue({ ...from, ...to, cost: from.cost + cost, skips, uncoveredCost, from, step });
  }

  #isCovered(edit: AlignmentStep): boolean {
    if ('message' in edit) return this.#lowerBound.covers(edit.message);
    const letter = this.#run.letters[edit.offset];
    return letter === undefined || alignmentCandidates(letter.matchedEvent).every(this.#lowerBound.covers);
  }

  #enqueue(state: State): void {
    const key = keyOf(state);
    if (rankOf(state) >= (this.#bestRanks.get(key) ?? Infinity)) return;
    this.#bestRanks.set(key, rankOf(state));
    // A state never gets a lower estimate than its predecessor, whose estimate it inherits in `costMin` (the pathmax
    // rule).
    const atLeast = Math.max(state.costMin, this.#lowerBound.cost + state.uncoveredCost);
    const costMin = Math.max(atLeast, state.cost + this.#estimate(state));
    if (costMin > EDITS_MAX) return;
    if (--this.#budget.statesLeft < 0) throw new LimitExceeded('states of the search');
    const position = state.lastAdded === NOTHING_ADDED ? state.offset : state.offset + 1;
    // At equal depth, prefer the state whose edits are still ahead, so that they are placed where the fault appears.
    const tieBreak = state.cost < costMin ? 1 : 0;
    this.#queue.add(costMin, 2 * position + tieBreak, { state: { ...state, costMin }, additions: null });
  }

  #estimate({ term, offset, history }: State): number {
    const missing = (residual: Term): number =>
      this.#run.mustComplete ? this.#heuristic.missing(residual, offset) : 0;
    const estimate = missing(term) + this.#heuristic.surplus(term, offset);
    const mayRestart = !history.isIdentified && offset <= this.#lastShared;
    return mayRestart ? Math.min(estimate, missing(this.#run.machine.initial)) : estimate;
  }
}

/** Orders by cost. At equal cost, a missing message is preferred to a surplus event. */
const rankOf = ({ cost, skips }: State): number => cost * (EDITS_MAX + 1) + skips;

const keyOf = ({ offset, term, lastAdded, inFlight, history }: State): string =>
  `${offset},${term},${lastAdded},${inFlight.id},${history.id}`;

function stepsTo(state: State): readonly AlignmentStep[] {
  const steps: AlignmentStep[] = [];
  for (let at: State | null = state; at !== null; at = at.from) if (at.step !== null) steps.push(at.step);
  return steps.reverse();
}
