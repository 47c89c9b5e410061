import { FAIL, type Term } from '../algebra/terms.ts';
import type { Letter } from '../automaton/step.ts';
import { countWhile } from '../../base/collections/index.ts';
import type { EventGroup } from './event-groups.ts';
import type { Lookahead } from './lookahead.ts';

export interface FeasibilityOptions {
  readonly lookahead: Lookahead;
  /** Each instance's own letters, sorted by position. */
  readonly own: readonly (readonly Letter[])[];
  readonly groups: readonly EventGroup[];
}

/** The total budget of derivative steps. */
const STEPS_MAX = 3_000_000;

/**
 * The instances that could conform with some subset of the shared events. Their violations may be due to a wrong guess.
 * The result is empty if there are too few or too many events of one kind (`EventGroup.signature`) for all instances
 * together, because every assignment then fails.
 */
export function feasibleInstances({ lookahead, own, groups }: FeasibilityOptions): ReadonlySet<number> {
  const feasible = new Set(own.keys());
  const analysis = new CountAnalysis(lookahead, groups);
  for (const [signature, similar] of Map.groupBy(groups, (group) => group.signature)) {
    const counts = own.map((letters, instanceId) => analysis.feasibleCounts(signature, { letters, instanceId }));
    const demand = counts.filter(({ none, one, more }) => !none && (one || more)).length;
    const capacity = counts.reduce((sum, { one, more }) => sum + (more ? Infinity : one ? 1 : 0), 0);
    if (demand > similar.length || capacity < similar.length) return new Set();
    for (const [instanceId, { none, one, more }] of counts.entries())
      if (!none && !one && !more) feasible.delete(instanceId);
  }
  return feasible;
}

/** Whether an instance can conform with zero, one or more events of a signature, given any other shared events. */
interface FeasibleCounts {
  readonly none: boolean;
  readonly one: boolean;
  readonly more: boolean;
}

const UNKNOWN: FeasibleCounts = { none: true, one: true, more: true };

/** The reachable terms after zero, one and more events of the signature being counted. */
type TermsByCount = readonly ReadonlySet<Term>[];

interface Instance {
  readonly letters: readonly Letter[];
  readonly instanceId: number;
}

class CountAnalysis {
  readonly #lookahead: Lookahead;
  /** The shared letters, sorted by position. */
  readonly #offered: readonly { readonly letter: Letter; readonly group: EventGroup }[];
  readonly #canSharedEventStart: boolean;
  #stepsLeft = STEPS_MAX;

  constructor(lookahead: Lookahead, groups: readonly EventGroup[]) {
    this.#lookahead = lookahead;
    this.#offered = groups
      .flatMap((group) => group.letters.map((letter) => ({ letter, group })))
      .sort((one, other) => one.letter.position - other.letter.position);
    this.#canSharedEventStart = this.#offered.some(({ letter }) => lookahead.canStartWith(letter));
  }

  /** Simulates the instance nondeterministically: each shared letter is either consumed or skipped. */
  feasibleCounts(signature: string, { letters: own, instanceId }: Instance): FeasibleCounts {
    let reachable: TermsByCount = [new Set([this.#lookahead.initialState().term]), new Set(), new Set()];
    const start = own[0]?.position ?? 0;
    let offeredCount = this.#canSharedEventStart
      ? 0
      : countWhile(this.#offered, ({ letter }) => letter.position < start);
    for (let ownCount = 0; this.#stepsLeft > 0;) {
      const [nextOwn, nextShared] = [own[ownCount], this.#offered[offeredCount]];
      if (nextOwn !== undefined && (nextShared === undefined || nextOwn.position <= nextShared.letter.position)) {
        reachable = reachable.map((terms) => this.#after(terms, nextOwn));
        ownCount++;
      } else if (
        nextShared === undefined ||
        (nextOwn === undefined && !this.#canSharedEventStart && this.#areFinished(reachable))
      ) {
        return this.#acceptedCounts(reachable);
      } else {
        if (nextShared.group.instanceIds?.includes(instanceId) !== false)
          reachable = this.#offer(reachable, nextShared, signature);
        offeredCount++;
      }
    }
    return UNKNOWN;
  }

  #offer(
    reachable: TermsByCount,
    { letter, group }: { readonly letter: Letter; readonly group: EventGroup },
    signature: string,
  ): TermsByCount {
    const [none = NO_TERMS, one = NO_TERMS, more = NO_TERMS] = reachable;
    if (group.signature !== signature) return reachable.map((terms) => unionOf(terms, this.#after(terms, letter)));
    const [afterOne, afterMore] = [this.#after(one, letter), this.#after(more, letter)];
    // A reply or nested event can be consumed only after the first event of its group.
    if (letter !== group.letters[0]) return [none, unionOf(one, afterOne), unionOf(more, afterMore)];
    return [none, unionOf(one, this.#after(none, letter)), unionOf(more, afterOne, afterMore)];
  }

  #after(terms: ReadonlySet<Term>, letter: Letter): ReadonlySet<Term> {
    this.#stepsLeft -= 1 + terms.size;
    return new Set([...terms].map((term) => this.#lookahead.after(term, letter)).filter((term) => term !== FAIL));
  }

  #areFinished(reachable: TermsByCount): boolean {
    return reachable.every((terms) => [...terms].every((term) => this.#lookahead.isFinished(term)));
  }

  #acceptedCounts(reachable: TermsByCount): FeasibleCounts {
    const [none = false, one = false, more = false] = reachable.map((terms) =>
      [...terms].some((term) => this.#lookahead.accepts(term)),
    );
    return { none, one, more };
  }
}

const NO_TERMS: ReadonlySet<Term> = new Set();

const unionOf = (...sets: readonly ReadonlySet<Term>[]): ReadonlySet<Term> =>
  new Set(sets.flatMap((terms) => [...terms]));
