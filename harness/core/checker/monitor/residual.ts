import { isReceipt, messageOf } from '../algebra/occurrence.ts';
import { FAIL, type Term } from '../algebra/terms.ts';
import {
  acceptingPath,
  advance,
  COSTLY_PATHS_MAX,
  PATHS_MAX,
  type Correction,
  type Path,
} from '../automaton/match-paths.ts';
import { baseOf, candidatesOf, occurrencesOf, stepTerm, type Letter, type Machine } from '../automaton/step.ts';
import { observationOf, stepConstraints, type ConstraintStep, type RunContext } from './constraint-step.ts';
import { ConstraintMonitor } from './constraints.ts';
import { transitionsOf, type ForcedStep, type Transition } from './recovery.ts';

/** The limit on `Interpretation`s that are kept for one run. */
const INTERPRETATIONS_MAX = 64;

type MatchPath = Path<Correction>;

/**
 * A group of match paths (ways to attribute the run's events to messages; see `Path`) whose constraints forbid the same
 * future events. `term` is the union of their terms.
 */
interface Interpretation {
  readonly term: Term;
  readonly constraints: ConstraintMonitor;
  readonly paths: readonly MatchPath[];
}

/** An interpretation after it consumes a letter as one message. */
interface Successor extends ConstraintStep {
  readonly from: Interpretation;
  readonly message: number;
  readonly constraints: ConstraintMonitor;
}

/**
 * The state of a run: its residual term, and the message that each event was consumed as.
 *
 * An event that fits several messages is counted as the first. The alternatives are kept as match paths, and the counts
 * are corrected once a single path is left or the run ends.
 */
export class Residual {
  readonly #context: RunContext;
  readonly #machine: Machine;
  /** The number of events per contract message. */
  readonly counts = new Map<number, number>();
  /** The message of each consumed event, by event index. */
  readonly assigned = new Map<number, number>();
  #term: Term;
  /** Empty if the contract has no constraints. */
  #interpretations: readonly Interpretation[];
  /** The match paths of a contract without constraints. Empty while no event is ambiguous. */
  #paths: readonly MatchPath[] = [];

  constructor(context: RunContext) {
    const { contract, constraints: plan, initial: term } = context.machine;
    this.#context = context;
    this.#machine = context.machine;
    this.#term = term;
    this.#interpretations =
      plan === null ? [] : [{ term, constraints: new ConstraintMonitor(contract, plan), paths: singlePath(term) }];
  }

  /** The union of the residual terms of all interpretations. */
  get term(): Term {
    return this.#term;
  }

  /** The constraint monitor of the first interpretation. */
  get constraints(): ConstraintMonitor | null {
    return this.#interpretations[0]?.constraints ?? null;
  }

  /** No further message can be sent. */
  get isExhausted(): boolean {
    const { deriver } = this.#machine;
    if (this.#interpretations.length === 0) {
      for (const occurrence of deriver.alphabet(this.#term)) if (!isReceipt(occurrence)) return false;
      return true;
    }
    return this.#interpretations.every(({ term, constraints }) =>
      deriver.enabled(term).every((end) => {
        const message = baseOf(this.#machine, messageOf(end));
        const occurrences = occurrencesOf(message, 'both');
        return isReceipt(end) || constraints.forbids({ message, occurrences, unobserved: null });
      }),
    );
  }

  /** Whether both the diagram and the constraints allow this letter now. */
  allows(letter: Letter): boolean {
    const candidates = candidatesOf(letter);
    const canStep = (term: Term, message: number): boolean => stepTerm(this.#machine, term, message, letter) !== FAIL;
    if (this.#interpretations.length === 0) return candidates.some((message) => canStep(this.#term, message));
    // A send is tested together with its receipt, so that sending to a destroyed participant is already rejected here.
    const probe: Letter = letter.end === 'send' ? { ...letter, end: 'both' } : letter;
    return this.#interpretations.some(({ term, constraints }) =>
      candidates.some(
        (message) => !constraints.forbids(observationOf(this.#machine, probe, message)) && canStep(term, message),
      ),
    );
  }

  /** Advances by a letter that the diagram allows. Returns the message to count it as, which defaults to `counted`. */
  advance(letter: Letter, allowed: readonly Transition[], counted: number): Pick<Successor, 'message' | 'violations'> {
    if (this.#interpretations.length > 0) return this.#advanceInterpretations(letter);
    const isAmbiguous = this.#context.facts.outcomeOnly !== true && (allowed.length > 1 || this.#paths.length > 0);
    const paths = isAmbiguous ? this.#allPaths : [];
    this.#term = this.#machine.terms.alt(allowed.map(({ next }) => next));
    if (isAmbiguous) this.#paths = this.#advancePaths(paths, letter, candidatesOf(letter), counted);
    return { message: counted, violations: [] };
  }

  /**
   * Advances by a letter that enters a branch although the branch's guard is false for it. The caller reports the
   * violation.
   */
  advanceAgainstGuard(letter: Letter, denied: readonly Transition[], counted: number): void {
    const messages = denied.map(({ message }) => message);
    const paths = this.#advancePaths(this.#allPaths, letter, messages, counted);
    this.jumpTo(this.#machine.terms.alt(denied.map(({ next }) => next)), paths);
  }

  /** Advances by an out-of-order letter, keeping the match paths on which forcing it is cheapest. */
  advanceByForce(next: Term, force: (term: Term) => ForcedStep | null): void {
    const paths = this.#allPaths;
    const forced = (paths.length < 2 ? [] : paths).flatMap(({ term, corrections }) => {
      const step = force(term);
      return step === null ? [] : [{ term: step.next, corrections, cost: step.cost }];
    });
    const costMin = Math.min(...forced.map(({ cost }) => cost));
    const cheapest = forced.filter(({ cost }) => cost === costMin);
    this.jumpTo(next, cheapest.length > 1 ? cheapest : singlePath(next, cheapest[0] ?? paths[0]));
  }

  /** Replaces the term after a letter that was not allowed. Only the first interpretation is kept. */
  jumpTo(term: Term, paths = singlePath(term, this.#allPaths[0])): void {
    this.#term = term;
    this.#paths = this.#interpretations.length === 0 ? paths : [];
    this.#interpretations = this.#interpretations.slice(0, 1).map(({ constraints }) => ({ term, constraints, paths }));
  }

  /** Corrects the counts if only one match path is left. */
  resolveIfUnambiguous(): void {
    if (this.#interpretations.length > 1) return;
    const [path, other] = this.#interpretations[0]?.paths ?? this.#paths;
    if (path !== undefined && other === undefined && (this.#paths.length > 0 || path.corrections !== null))
      this.#commit(path);
  }

  /** Corrects the counts at the end of the run, preferring an accepting path. */
  resolve(): void {
    const paths = this.#allPaths;
    const [first] = paths;
    if (first === undefined || (paths.length === 1 && first.corrections === null)) return;
    this.#commit(acceptingPath(paths, (term) => this.#machine.deriver.accepts(term)) ?? first);
  }

  #commit(path: MatchPath): void {
    this.#paths = [];
    this.#interpretations = this.#interpretations.map((old) => ({ ...old, paths: singlePath(old.term) }));
    const corrections: Correction[] = [];
    for (let node = path.corrections; node !== null; node = node.previous) corrections.push(node);
    for (const { index, counted, message, isCounted: counts } of corrections.reverse()) {
      this.assigned.set(index, message);
      if (!counts) continue;
      const remaining = (this.counts.get(counted) ?? 0) - 1;
      if (remaining > 0) this.counts.set(counted, remaining);
      else this.counts.delete(counted);
      this.counts.set(message, (this.counts.get(message) ?? 0) + 1);
    }
  }

  get #allPaths(): readonly MatchPath[] {
    if (this.#interpretations.length > 0) return this.#interpretations.flatMap(({ paths }) => paths);
    return this.#paths.length > 0 ? this.#paths : singlePath(this.#term);
  }

  /**
   * Extends the match paths by a letter. If none can consume it, one path remains, with the corrections of the first.
   */
  #advancePaths(
    paths: readonly MatchPath[],
    letter: Letter,
    messages: readonly number[],
    counted: number,
  ): readonly MatchPath[] {
    const advanced = advance(paths, {
      step: (term, message) => stepTerm(this.#machine, term, message, letter),
      messages,
      correct: (before, message) => this.#addCorrection(before, letter, message, counted),
      ...(letter.unobservedSends === undefined ? {} : { pathsMax: COSTLY_PATHS_MAX }),
    });
    return advanced.length > 0 ? advanced : singlePath(this.#term, paths[0]);
  }

  #addCorrection(before: Correction | null, letter: Letter, consumedAs: number, countedAs: number): Correction | null {
    const [message, counted] = [baseOf(this.#machine, consumedAs), baseOf(this.#machine, countedAs)];
    if (message === counted) return before;
    return {
      index: letter.matchedEvent.index,
      counted,
      message,
      isCounted: letter.end !== 'receive',
      previous: before,
    };
  }

  /** Keeps every successor that satisfies the constraints, or the first successor if none does. */
  #advanceInterpretations(letter: Letter): Successor {
    const successors = this.#successors(letter);
    const valid = successors.filter(({ violations }) => violations.length === 0);
    const preferred = valid[0] ?? successors[0];
    if (preferred === undefined) throw new Error('An allowed letter has at least one successor.');
    const groups =
      valid.length > 1 ? [...Map.groupBy(valid, ({ constraints }) => constraints.key).values()] : [[preferred]];
    this.#interpretations = groups
      .slice(0, INTERPRETATIONS_MAX)
      .map((group) => this.#merge(group, letter, preferred.message));
    this.#term = this.#machine.terms.alt(this.#interpretations.map(({ term }) => term));
    return preferred;
  }

  #successors(letter: Letter): Successor[] {
    const steps = this.#interpretations.flatMap((from) =>
      transitionsOf(this.#machine, from.term, letter).map(({ message, next }) => ({ from, message, next })),
    );
    return steps.map(({ from, message, next }) => {
      // With only one successor, the constraint monitor can be updated in place instead of being copied.
      const constraints = steps.length === 1 ? from.constraints : from.constraints.copy();
      const observation = observationOf(this.#machine, letter, message);
      return { from, message, constraints, ...stepConstraints(this.#context, constraints, observation, next) };
    });
  }

  #merge(successors: readonly Successor[], letter: Letter, counted: number): Interpretation {
    const [first] = successors;
    if (first === undefined) throw new Error('A group of successors is never empty.');
    const term = this.#machine.terms.alt(successors.map((successor) => successor.term));
    const paths = new Map<Term, MatchPath>();
    for (const successor of successors)
      for (const path of this.#pathsOf(successor, letter, counted))
        if (path.term !== FAIL && paths.size < PATHS_MAX && !paths.has(path.term)) paths.set(path.term, path);
    return { term, constraints: first.constraints, paths: [...paths.values()] };
  }

  #pathsOf({ from, message, term, restrictions }: Successor, letter: Letter, counted: number): readonly MatchPath[] {
    const corrections = this.#addCorrection(from.paths[0]?.corrections ?? null, letter, message, counted);
    if (from.paths.length === 1) return [{ term, corrections }];
    const surviving = this.#advancePaths(from.paths, letter, [message], counted).flatMap((path) => {
      const restricted = restrictions.reduce((rest, restrict) => (rest === FAIL ? FAIL : restrict(rest)), path.term);
      return restricted === FAIL ? [] : [{ ...path, term: restricted }];
    });
    return surviving.length > 0 ? surviving : [{ term, corrections }];
  }
}

const singlePath = (term: Term, from?: MatchPath): readonly MatchPath[] => [
  { term, corrections: from?.corrections ?? null },
];
