import { FAIL, type Term } from '../algebra/terms.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { candidatesOf, stepTerm, type Letter, type Machine } from './step.ts';

/** The outcome of one linearization. `begun-before`: its first event cannot start the diagram. */
export type Ending = 'conforms' | 'incomplete' | 'begun-before' | 'violates';

/** The state of an instance that has no violation so far. */
export interface Stand {
  readonly term: Term;
  /** The current run has consumed no event. */
  readonly isFresh: boolean;
  /** An earlier run has finished. */
  readonly isLaterRun: boolean;
  /** The current run has consumed an event with the full key. */
  readonly isOwn: boolean;
  /** The messages consumed in this run, sorted and comma-separated. Tracked only if some event lacks the full key. */
  readonly taken: string;
}

/** The facts about an instance that do not depend on the order of its events. */
export interface Setting {
  readonly machine: Machine;
  readonly begun: boolean;
  readonly complete: boolean;
  readonly isKeyed: boolean;
  readonly hasWholeKey: (labelled: MatchedEvent) => boolean;
}

/**
 * The instance monitor as a pure transition function that stops at the first violation. A property test checks that the
 * two agree.
 */
export class Steps {
  readonly #context: Setting;
  readonly #tracksConsumed: boolean;
  readonly initial: Stand;

  constructor(context: Setting, letters: readonly Letter[]) {
    this.#context = context;
    this.#tracksConsumed = letters.some(({ labelled }) => !context.hasWholeKey(labelled));
    this.initial = { term: context.machine.initial, isFresh: true, isLaterRun: false, isOwn: false, taken: '' };
  }

  take(state: Stand, letter: Letter): Stand | Ending {
    const { contract } = this.#context.machine;
    const isOnce = contract.runs === 'once';
    const startsNewRun = this.#startsNewRun(state, letter);
    if (isOnce && startsNewRun) return 'violates';
    const current = startsNewRun ? { ...this.initial, isLaterRun: true } : state;
    const hasCandidates = candidatesOf(letter).length > 0;
    if (isOnce && current.isLaterRun && current.isFresh) {
      if (!this.#context.hasWholeKey(letter.labelled))
        return this.after(this.initial.term, letter) === FAIL ? current : 'violates';
      if (hasCandidates) return 'violates';
    }
    if (breaksRule(letter)) return 'violates';
    const next = hasCandidates ? this.#consumeCandidate(current, letter) : current;
    if (typeof next === 'string') return next;
    const isEnd = letter.labelled.rules?.ends === true && letter.end !== 'send' && !next.isFresh;
    if (!isEnd) return next;
    return this.#accepts(next.term) ? { ...this.initial, isLaterRun: true } : 'violates';
  }

  /** The outcome if no more events follow. */
  end(state: Stand): Ending {
    if (state.isFresh && state.isLaterRun) return 'conforms';
    if (this.#accepts(state.term)) return 'conforms';
    return this.#context.complete ? 'violates' : 'incomplete';
  }

  /** The derivative by any of the letter's candidate messages, or FAIL if none is enabled. */
  after(term: Term, letter: Letter): Term {
    const { machine } = this.#context;
    return machine.terms.alt(candidatesOf(letter).map((message) => stepTerm(machine, term, message, letter)));
  }

  #consumeCandidate(state: Stand, letter: Letter): Stand | Ending {
    const next = this.after(state.term, letter);
    if (next !== FAIL) return this.#accept(state, letter, next);
    const { hasWholeKey, begun } = this.#context;
    if (letter.end !== 'receive' && this.#violatesGuard(state.term, letter)) return 'violates';
    if (!hasWholeKey(letter.labelled) && candidatesOf(letter).every((message) => this.#isExhausted(state, message))) {
      const restarted = state.isOwn ? FAIL : this.after(this.initial.term, letter);
      return restarted === FAIL
        ? state
        : this.#accept({ ...state, term: this.initial.term, taken: '' }, letter, restarted);
    }
    return state.isFresh && !begun ? 'begun-before' : 'violates';
  }

  #violatesGuard(term: Term, letter: Letter): boolean {
    const denied = letter.labelled.rules?.denied ?? [];
    return denied.some((message) => stepTerm(this.#context.machine, term, message, letter) !== FAIL);
  }

  #accept(state: Stand, letter: Letter, next: Term): Stand | Ending {
    const { labelled, end } = letter;
    if (end !== 'receive' && labelled.messages.length === 0) return 'violates';
    const { hasWholeKey, machine } = this.#context;
    const first = candidatesOf(letter).find((message) => stepTerm(machine, state.term, message, letter) !== FAIL);
    const consumes = end !== 'receive' && first !== undefined;
    return {
      term: next,
      isFresh: state.isFresh && !consumes,
      isLaterRun: state.isLaterRun,
      isOwn: state.isOwn || hasWholeKey(labelled),
      taken: consumes && this.#tracksConsumed ? withMember(state.taken, this.#baseOf(first)) : state.taken,
    };
  }

  #startsNewRun({ term, isFresh }: Stand, letter: Letter): boolean {
    const { machine, isKeyed } = this.#context;
    if (isFresh || !this.#accepts(term)) return false;
    if (this.after(term, letter) !== FAIL || this.after(machine.initial, letter) === FAIL) return false;
    if (machine.deriver.alphabet(term).size === 0) return true;
    const canStartRun = (message: number): boolean =>
      !machine.endless.has(this.#baseOf(message)) && stepTerm(machine, machine.initial, message, letter) !== FAIL;
    return !isKeyed && candidatesOf(letter).some(canStartRun);
  }

  #isExhausted({ taken }: Stand, message: number): boolean {
    const base = this.#baseOf(message);
    return hasMember(taken, base) && !this.#context.machine.recurring.has(base);
  }

  #baseOf(message: number): number {
    return this.#context.machine.bases[message] ?? message;
  }

  #accepts(term: Term): boolean {
    return this.#context.machine.deriver.accepts(term);
  }
}

/** Whether the event violates a rule of the binding, regardless of earlier events. */
export function breaksRule({ labelled, end }: Letter): boolean {
  const { rules } = labelled;
  if (rules === undefined || end === 'receive') return false;
  return rules.forbidden.length > 0 || rules.failed.length > 0 || rules.excess !== null || rules.second !== null;
}

const membersOf = (set: string): number[] => (set === '' ? [] : set.split(',').map(Number));
const hasMember = (set: string, member: number): boolean => membersOf(set).includes(member);
const withMember = (set: string, member: number): string =>
  [...new Set([...membersOf(set), member])].sort((a, b) => a - b).join();
