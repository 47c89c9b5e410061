import { FAIL, type Term } from '../algebra/terms.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { startsLate } from './late-start.ts';
import { restartingMessages } from './next-run.ts';
import { baseOf, candidatesOf, stepTerm, type Letter, type Machine } from './step.ts';

/** The outcome of one linearization. `begun-before`: its first event cannot start the diagram. */
export type OrderOutcome = 'conforms' | 'incomplete' | 'begun-before' | 'violates';

/** The state of an instance that has no violation so far. */
export interface InstanceState {
  readonly term: Term;
  /** The current run has consumed no event. */
  readonly isFresh: boolean;
  /** An earlier run has finished. */
  readonly isLaterRun: boolean;
  /** The current run has consumed an event with the full key. */
  readonly hasKeyedEvent: boolean;
  /** The messages consumed in this run, sorted and comma-separated. Tracked only if some event lacks the full key. */
  readonly consumed: string;
}

/** The facts about an instance that do not depend on the order of its events. */
export interface TransitionContext {
  readonly machine: Machine;
  readonly begun: boolean;
  readonly complete: boolean;
  readonly isKeyed: boolean;
  readonly hasFullKey: (matchedEvent: MatchedEvent) => boolean;
}

/**
 * A simplified `InstanceMonitor` as a pure transition function, for searching the orders of an instance's events. It
 * stops at the first violation, and must give the same outcome as the monitor.
 */
export class InstanceTransitions {
  readonly #context: TransitionContext;
  readonly #letters: readonly Letter[];
  readonly #tracksConsumed: boolean;
  readonly initial: InstanceState;

  constructor(context: TransitionContext, letters: readonly Letter[]) {
    this.#context = context;
    this.#letters = letters;
    this.#tracksConsumed = letters.some(({ matchedEvent }) => !context.hasFullKey(matchedEvent));
    this.initial = {
      term: context.machine.initial,
      isFresh: true,
      isLaterRun: false,
      hasKeyedEvent: false,
      consumed: '',
    };
  }

  consume(state: InstanceState, letter: Letter): InstanceState | OrderOutcome {
    const { contract } = this.#context.machine;
    const isOnce = contract.runs === 'once';
    const startsNewRun = this.#startsNewRun(state, letter);
    if (isOnce && startsNewRun) return 'violates';
    const current = startsNewRun ? { ...this.initial, isLaterRun: true } : state;
    const hasCandidates = candidatesOf(letter).length > 0;
    if (isOnce && current.isLaterRun && current.isFresh) {
      if (!this.#context.hasFullKey(letter.matchedEvent))
        return this.after(this.initial.term, letter) === FAIL ? current : 'violates';
      if (hasCandidates) return 'violates';
    }
    if (breaksRule(letter)) return 'violates';
    const next = hasCandidates ? this.#consumeCandidate(current, letter) : current;
    if (typeof next === 'string') return next;
    const isEnd = letter.matchedEvent.rules?.ends === true && letter.end !== 'send' && !next.isFresh;
    if (!isEnd) return next;
    return this.#accepts(next.term) ? { ...this.initial, isLaterRun: true } : 'violates';
  }

  /** The outcome if no more events follow. */
  end(state: InstanceState): OrderOutcome {
    if (state.isFresh && state.isLaterRun) return 'conforms';
    if (this.#accepts(state.term)) return 'conforms';
    return this.#context.complete ? 'violates' : 'incomplete';
  }

  /** The derivative by any of the letter's candidate messages, or FAIL if none is enabled. */
  after(term: Term, letter: Letter): Term {
    const { machine } = this.#context;
    return machine.terms.alt(candidatesOf(letter).map((message) => stepTerm(machine, term, message, letter)));
  }

  #consumeCandidate(state: InstanceState, letter: Letter): InstanceState | OrderOutcome {
    const next = this.after(state.term, letter);
    if (next !== FAIL) return this.#accept(state, letter, next);
    const { hasFullKey } = this.#context;
    if (letter.end !== 'receive' && this.#violatesGuard(state.term, letter)) return 'violates';
    if (
      !hasFullKey(letter.matchedEvent) &&
      candidatesOf(letter).every((message) => this.#isExhausted(state, message))
    ) {
      const restarted = state.hasKeyedEvent ? FAIL : this.after(this.initial.term, letter);
      return restarted === FAIL
        ? state
        : this.#accept({ ...state, term: this.initial.term, consumed: '' }, letter, restarted);
    }
    return this.#mayHaveBegunBefore(state, letter) ? 'begun-before' : 'violates';
  }

  #mayHaveBegunBefore({ isFresh, isLaterRun }: InstanceState, letter: Letter): boolean {
    return isFresh && !this.#context.begun && (isLaterRun || !startsLate(this.#context, letter, this.#letters));
  }

  #violatesGuard(term: Term, letter: Letter): boolean {
    const denied = letter.matchedEvent.rules?.denied ?? [];
    return denied.some((message) => stepTerm(this.#context.machine, term, message, letter) !== FAIL);
  }

  #accept(state: InstanceState, letter: Letter, next: Term): InstanceState | OrderOutcome {
    const { matchedEvent, end } = letter;
    if (end !== 'receive' && matchedEvent.messages.length === 0) return 'violates';
    const { hasFullKey, machine } = this.#context;
    const first = candidatesOf(letter).find((message) => stepTerm(machine, state.term, message, letter) !== FAIL);
    const consumes = end !== 'receive' && first !== undefined;
    return {
      term: next,
      isFresh: state.isFresh && !consumes,
      isLaterRun: state.isLaterRun,
      hasKeyedEvent: state.hasKeyedEvent || hasFullKey(matchedEvent),
      consumed:
        consumes && this.#tracksConsumed
          ? withMember(state.consumed, baseOf(this.#context.machine, first))
          : state.consumed,
    };
  }

  #startsNewRun({ term, isFresh }: InstanceState, letter: Letter): boolean {
    const { machine, isKeyed } = this.#context;
    if (isFresh || !this.#accepts(term)) return false;
    if (this.after(term, letter) !== FAIL || this.after(machine.initial, letter) === FAIL) return false;
    if (machine.deriver.alphabet(term).size === 0) return true;
    const canStartRun = (message: number): boolean =>
      !machine.inConcurrentLoop.has(baseOf(this.#context.machine, message)) &&
      stepTerm(machine, machine.initial, message, letter) !== FAIL;
    const starts = candidatesOf(letter).filter(canStartRun);
    return isKeyed ? this.#restartsKey(term, letter, starts) : starts.length > 0;
  }

  #restartsKey(term: Term, { matchedEvent }: Letter, starts: readonly number[]): boolean {
    const { machine, hasFullKey } = this.#context;
    return hasFullKey(matchedEvent) && restartingMessages(machine, term, starts).length > 0;
  }

  #isExhausted({ consumed }: InstanceState, message: number): boolean {
    const base = baseOf(this.#context.machine, message);
    return hasMember(consumed, base) && !this.#context.machine.recurring.has(base);
  }

  #accepts(term: Term): boolean {
    return this.#context.machine.deriver.accepts(term);
  }
}

/** Whether the event violates a rule of the binding, regardless of earlier events. */
export function breaksRule({ matchedEvent, end }: Letter): boolean {
  const { rules } = matchedEvent;
  if (rules === undefined || end === 'receive') return false;
  return rules.forbidden.length > 0 || rules.failed.length > 0 || rules.excess !== null || rules.second !== null;
}

const membersOf = (set: string): number[] => (set === '' ? [] : set.split(',').map(Number));
const hasMember = (set: string, member: number): boolean => membersOf(set).includes(member);
const withMember = (set: string, member: number): string =>
  [...new Set([...membersOf(set), member])].sort((a, b) => a - b).join();
