import { holdsConcurrent } from '../../contract/index.ts';
import { NONE, type OccurrenceSet } from '../algebra/occurrence-sets.ts';
import { messageOf, receiptOf, sendOf, type Occurrence } from '../algebra/occurrence.ts';
import type { Relation } from '../algebra/ordering.ts';
import type { Machine } from '../automaton/step.ts';

/** Over-approximates which occurrences the diagram orders, so that the search tries independent edits in one order only. */
export class Dependencies {
  readonly #machine: Machine;
  readonly #relations: readonly Relation[] | null;
  readonly #cache = new Map<Occurrence, OccurrenceSet>();

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#relations = sequencingRelations(machine);
  }

  predecessors(occurrence: Occurrence): OccurrenceSet {
    return this.#cache.getOrInsertComputed(occurrence, () => this.#findPredecessors(occurrence));
  }

  /** The transitive predecessors of an occurrence, including itself. */
  #findPredecessors(occurrence: Occurrence): OccurrenceSet {
    const { contract, deriver, terms } = this.#machine;
    const { sets } = terms;
    if (this.#relations === null)
      return sets.of(contract.messages.flatMap(({ index }) => [sendOf(index), receiptOf(index)]));
    const withSends = (set: OccurrenceSet): OccurrenceSet => {
      const ends = sets.members(set);
      return sets.of(ends.concat(ends.map((end) => sendOf(messageOf(deriver.untagged(end))))));
    };
    let [closure, previous] = [withSends(sets.singleton(occurrence)), NONE];
    while (closure !== previous) {
      previous = closure;
      const earlier = this.#relations.map((relation) => deriver.beforeAny(relation, closure));
      closure = withSends(earlier.reduce((all, before) => sets.union(all, before), closure));
    }
    return closure;
  }

  /** Whether the diagram can order the added occurrence before `later`, wherever the two appear. */
  mayPrecede(added: Occurrence, later: Occurrence): boolean {
    if (this.#relations === null || messageOf(added) === messageOf(later)) return true;
    // A message that is added as lost consumes both its ends.
    const ends = this.mayBeLost(messageOf(added)) ? [added, receiptOf(messageOf(added))] : [added];
    return this.#relations.some((relation) =>
      ends.some((end) => this.#machine.relations.mustPrecede(relation, end, later)),
    );
  }

  /**
   * Whether the message's arrow may be lost. The search adds such a message as a lost one, so nothing waits for its
   * receipt.
   */
  mayBeLost(message: number): boolean {
    return this.#machine.contract.messages[this.#machine.bases[message] ?? message]?.receipt !== undefined;
  }
}

/**
 * The relations that sequence the parts of the contract. Null if no two occurrences are known to be independent: the
 * message that enters a guarded branch or critical fragment precedes all its other messages.
 */
function sequencingRelations({ contract, relations }: Machine): readonly Relation[] | null {
  if (contract.messages.some(({ entry }) => entry !== undefined)) return null;
  const { order } = contract;
  const pipelines: readonly Relation[] = holdsConcurrent(contract.term) ? [relations.pipeline] : [];
  return [...new Set([order, relations.between, ...pipelines])];
}
