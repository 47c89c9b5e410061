import { foldTerm, PENDING } from '../algebra/fold.ts';
import type { OccurrenceSet } from '../algebra/occurrence-sets.ts';
import { isReceipt, messageOf, sendOf } from '../algebra/occurrence.ts';
import type { Occurrence } from '../algebra/ordering.ts';
import { leastCost } from '../algebra/required.ts';
import type { Term, TermTable } from '../algebra/terms.ts';
import type { Letter, Machine } from '../automaton/step.ts';
import { countWhile } from '../../base/collections/index.ts';
import { alignmentCandidates } from '../matching/matcher.ts';

/** Letters with the same candidate messages. */
interface LetterGroup {
  readonly messages: readonly number[];
  /** The offsets of the letters, ascending. */
  readonly offsets: number[];
}

/** A group with more letters than the term can consume. */
interface OverfullGroup {
  readonly offsets: readonly number[];
  readonly capacity: number;
}

/**
 * The admissible A* heuristic. It counts the required messages that no remaining letter matches, and the remaining
 * events that the term cannot consume.
 */
export class AlignmentHeuristic {
  readonly #terms: TermTable;
  readonly #groups: readonly LetterGroup[];
  /** For each offset, the ID of the set of messages that the letters from there on match. */
  readonly #suffixIds: Int32Array;
  readonly #matchable: ReadonlySet<number>[] = [];
  readonly #missingCosts: Map<Term, number>[] = [];
  readonly #overfull = new Map<OccurrenceSet, readonly OverfullGroup[]>();
  readonly #recurring: ReadonlySet<number>;
  readonly #bases: readonly number[];

  /** `costsToSkip` selects the letters that cost an edit unless they are matched. */
  constructor(
    { terms, recurring, bases }: Machine,
    letters: readonly Letter[],
    costsToSkip: (letter: Letter) => boolean,
  ) {
    this.#terms = terms;
    this.#recurring = recurring;
    this.#bases = bases;
    this.#groups = groupByCandidates(letters.map((letter) => (costsToSkip(letter) ? letter : null)));
    this.#suffixIds = new Int32Array(letters.length + 1);
    this.#indexSuffixes(letters);
  }

  /** The minimum number of messages to add before the term accepts. */
  missing(term: Term, offset: number): number {
    const suffixId = this.#suffixIds[offset] ?? 0;
    const [costs, matchable] = [this.#missingCosts[suffixId], this.#matchable[suffixId]];
    if (costs === undefined || matchable === undefined)
      throw new Error('An offset is never past the end of the letters.');
    // Adding a message includes its receipt.
    const costOf = (end: Occurrence): number => (isReceipt(end) || matchable.has(messageOf(end)) ? 0 : 1);
    return foldTerm(term, {
      lookup: (part) => costs.get(part) ?? PENDING,
      compute: (part, need) => leastCost(this.#terms, part, need, costOf),
      store: (part, cost) => void costs.set(part, cost),
    });
  }

  /** Whether a letter at or after the offset matches the message. */
  isMatchable(message: number, offset: number): boolean {
    return this.#matchable[this.#suffixIds[offset] ?? 0]?.has(message) ?? false;
  }

  /** The minimum number of events to skip. */
  surplus(term: Term, offset: number): number {
    const alphabet = this.#terms.alphabet(term);
    const overfull = this.#overfull.getOrInsertComputed(alphabet, () => this.#findOverfull(alphabet));
    return overfull.reduce((sum, { offsets, capacity }) => sum + Math.max(0, countFrom(offsets, offset) - capacity), 0);
  }

  #findOverfull(alphabet: OccurrenceSet): readonly OverfullGroup[] {
    const { sets } = this.#terms;
    const capacityOf = (message: number): number => {
      if (!sets.has(alphabet, sendOf(message))) return 0;
      return this.#recurring.has(this.#bases[message] ?? message) ? Infinity : 1;
    };
    return this.#groups
      .map(({ messages, offsets }) => ({
        offsets,
        capacity: messages.reduce((sum, message) => sum + capacityOf(message), 0),
      }))
      .filter(({ offsets, capacity }) => capacity < offsets.length);
  }

  #indexSuffixes(letters: readonly Letter[]): void {
    let matchable = new Set<number>();
    const addSuffix = (): number => {
      this.#missingCosts.push(new Map());
      return this.#matchable.push(matchable) - 1;
    };
    this.#suffixIds[letters.length] = addSuffix();
    for (let offset = letters.length - 1; offset >= 0; offset--) {
      const added = messagesOf(letters[offset]).filter((message) => !matchable.has(message));
      if (added.length > 0) matchable = new Set([...matchable, ...added]);
      this.#suffixIds[offset] = added.length > 0 ? addSuffix() : (this.#suffixIds[offset + 1] ?? 0);
    }
  }
}

/** The candidates of a letter, including those that cost an edit. An event is counted at its send only. */
function messagesOf(letter: Letter | undefined | null): readonly number[] {
  if (letter === undefined || letter === null || letter.end === 'receive') return [];
  return alignmentCandidates(letter.matchedEvent);
}

function groupByCandidates(letters: readonly (Letter | null)[]): LetterGroup[] {
  const groups = new Map<string, LetterGroup>();
  letters.forEach((letter, offset) => {
    const messages = messagesOf(letter);
    if (messages.length > 0)
      groups.getOrInsertComputed(messages.join(), () => ({ messages, offsets: [] })).offsets.push(offset);
  });
  return [...groups.values()];
}

/** The number of sorted offsets that are at least `from`. */
const countFrom = (offsets: readonly number[], from: number): number =>
  offsets.length - countWhile(offsets, (offset) => offset < from);
