import { messageOf, type Occurrence } from '../algebra/occurrence.ts';
import { FAIL, type Term } from '../algebra/terms.ts';
import { baseOf, occurrencesOf, type Letter, type Machine } from '../automaton/step.ts';
import type { ConstraintMonitor } from './constraints.ts';
import type { LetterIndex } from './letter-index.ts';
import type { ConstraintViolation, Observation } from './observation.ts';
import type { RunFacts } from './trace-facts.ts';

/** The input that stays the same throughout a run. */
export interface RunContext {
  readonly machine: Machine;
  readonly letters: LetterIndex;
  readonly facts: RunFacts;
}

type Restriction = (term: Term) => Term;

/** The effect of the constraints on one step of a run. */
export interface ConstraintStep {
  readonly term: Term;
  /**
   * The functions that removed forbidden continuations from `term`. The caller applies them to the term of each `Path`
   * too.
   */
  readonly restrictions: readonly Restriction[];
  readonly violations: readonly ConstraintViolation[];
}

/** Describes a letter, consumed as this message, for the constraint monitor. */
export function observationOf(
  machine: Machine,
  { matchedEvent, position, end }: Letter,
  consumedAs: number,
): Observation {
  const message = baseOf(machine, consumedAs);
  const unobserved = end === 'only-receive' ? 'send' : end === 'only-send' ? 'receipt' : null;
  return { message, occurrences: occurrencesOf(message, end), unobserved, matchedEvent, position };
}

/** Updates the constraint monitor, and removes the continuations that it now forbids from the residual term. */
export function stepConstraints(
  { machine, letters, facts }: RunContext,
  constraints: ConstraintMonitor,
  observation: Observation,
  residual: Term,
): ConstraintStep {
  const { message, matchedEvent, position } = observation;
  const restrictions: Restriction[] = [];
  const violations = [...constraints.observe(observation)];
  let term = residual;
  for (const { earlier, ends } of constraints.missedPredecessors(observation)) {
    const restricted = withoutEnds(machine, term, ends);
    if (restricted === FAIL) violations.push({ kind: 'out-of-order', message, mustFollow: earlier, matchedEvent });
    else {
      term = restricted;
      restrictions.push((path) => withoutEnds(machine, path, ends));
    }
  }
  for (const absent of constraints.lifetimes.absentLifelines(letters, position)) {
    const restricted = machine.deriver.requireCreationFirst(term, absent);
    if (restricted !== FAIL) {
      if (restricted !== term) restrictions.push((path) => machine.deriver.requireCreationFirst(path, absent));
      term = restricted;
    } else if (!facts.complete) {
      // Only a partial trace is reported here. In a complete trace the violation is found later, and more precisely,
      // when the pending message arrives or turns out to be missing.
      const creation = absent.awaitsCreation ? absent.created.map(messageOf)[0] : undefined;
      const mustFollow = creation ?? firstPending(machine, term, new Set(absent.ends.map(messageOf)));
      violations.push({ kind: 'out-of-order', message, mustFollow, matchedEvent });
    }
  }
  return { term, restrictions, violations };
}

/** Removes the continuations that contain one of these ends. Unobserved ends may still happen. */
function withoutEnds(machine: Machine, term: Term, ends: readonly Occurrence[]): Term {
  const { terms, deriver } = machine;
  const forbidden = terms.sets.members(terms.alphabet(term)).filter((occurrence) => {
    const untagged = deriver.untagged(occurrence);
    return !deriver.isHidden(occurrence) && ends.includes(2 * baseOf(machine, messageOf(untagged)) + (untagged & 1));
  });
  return deriver.avoid(term, terms.sets.of(forbidden));
}

/** The first of these messages that the term requires, or else the first that it contains. */
function firstPending(machine: Machine, term: Term, messages: ReadonlySet<number>): number | null {
  const find = (ends: Iterable<Occurrence>): number | undefined =>
    [...ends].map((end) => baseOf(machine, messageOf(end))).find((message) => messages.has(message));
  return find(machine.deriver.required(term)) ?? find(machine.deriver.alphabet(term)) ?? null;
}
