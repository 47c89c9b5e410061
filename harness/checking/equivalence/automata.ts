import { holdsConcurrent, lateMessages, type Contract } from '../../core/contract/index.ts';
import { buildTerm } from '../../core/checker/algebra/build-term.ts';
import { Deriver } from '../../core/checker/algebra/derivative.ts';
import type { OccurrenceSet } from '../../core/checker/algebra/occurrence-sets.ts';
import { isReceipt, messageOf, receiptOf, type Occurrence } from '../../core/checker/algebra/occurrence.ts';
import { baseMessage, relationsOf, type Relation } from '../../core/checker/algebra/ordering.ts';
import { FAIL, TermTable, type Term } from '../../core/checker/algebra/terms.ts';
import { overAlphabet, type SharedAlphabet } from './alphabet.ts';
import { FirstSteps } from './first-steps.ts';

interface Automata {
  /** Each contract over its own messages, for mapping letters back to arrows. */
  readonly own: AutomatonPair;
  /** The pair to search, which shares a term table if possible. */
  readonly searched: AutomatonPair;
}

/** The automata of the first and the second contract. */
export type AutomatonPair = readonly [ContractAutomaton, ContractAutomaton];

/**
 * Builds the automata. If order depends only on lifelines, both use the shared alphabet and one term table, so the
 * search can skip equal terms. That is not possible with `causal`, overtaking or per-message settings such as
 * `unordered`, which distinguish messages that have the same letter.
 */
export function automataOf(first: Contract, second: Contract, alphabet: SharedAlphabet, termsMax: number): Automata {
  const own = [
    new ContractAutomaton(first, alphabet.lettersBySide[0], deriverOf(first, termsMax)),
    new ContractAutomaton(second, alphabet.lettersBySide[1], deriverOf(second, termsMax)),
  ] as const;
  if (first.order !== second.order || !isPlain(first) || !isPlain(second)) return { own, searched: own };
  const [one, other] = [
    overAlphabet(first, alphabet.lettersBySide[0], alphabet),
    overAlphabet(second, alphabet.lettersBySide[1], alphabet),
  ];
  const deriver = deriverOf(one, termsMax);
  const identity = alphabet.messages.map((_, letter) => letter);
  return {
    own,
    searched: [new ContractAutomaton(one, identity, deriver), new ContractAutomaton(other, identity, deriver)],
  };
}

/** Whether the order of two occurrences depends only on their lifelines. */
const isPlain = ({ order, unordered, ordered, bridged, term, messages }: Contract): boolean =>
  order !== 'causal' &&
  unordered.length + bridged.length + (ordered?.length ?? 0) === 0 &&
  !holdsConcurrent(term) &&
  lateMessages({ term }).size === 0 &&
  messages.every(({ entry, receipt }) => entry === undefined && receipt === undefined);

const deriverOf = (contract: Contract, termsMax: number): Deriver =>
  isPlain(contract)
    ? new PlainDeriver(contract, termsMax)
    : new Deriver(new TermTable(termsMax), relationsOf(contract));

/** Finds predecessors once for each lifeline instead of each occurrence, because that takes a pass over the contract. */
class PlainDeriver extends Deriver {
  /** By occurrence: the last one on its lifeline. */
  readonly #representatives: readonly (Occurrence | undefined)[];

  constructor(contract: Contract, termsMax: number) {
    super(new TermTable(termsMax), relationsOf(contract));
    const lifelines = contract.messages.flatMap(({ from, to }) => [from, to]);
    const last = new Map(lifelines.map((lifeline, occurrence) => [lifeline, occurrence]));
    this.#representatives = lifelines.map((lifeline) => last.get(lifeline));
  }

  override before(relation: Relation, later: Occurrence): OccurrenceSet {
    return super.before(relation, this.#representatives[later] ?? later);
  }
}

/** One contract as an automaton over letters. */
class ContractAutomaton {
  readonly contract: Contract;
  readonly initial: Term;
  readonly #deriver: Deriver;
  readonly #letters: readonly number[];
  readonly #firstSteps: Readonly<Record<Granularity, FirstSteps>>;

  constructor(contract: Contract, letters: readonly number[], deriver: Deriver) {
    this.contract = contract;
    this.#letters = letters;
    this.#deriver = deriver;
    this.#firstSteps = {
      messages: new FirstSteps(deriver, (first) => this.#stepOf(first, 'messages')),
      ends: new FirstSteps(deriver, (first) => this.#stepOf(first, 'ends')),
    };
    this.initial = buildTerm(contract, deriver.terms);
  }

  accepts(term: Term): boolean {
    return this.#deriver.accepts(term);
  }

  /** The transitions from a state. Messages with the same letter lead to the choice of their derivatives. */
  moves(term: Term, granularity: Granularity): ReadonlyMap<MoveKey, Move> {
    const deriver = this.#deriver;
    const after = (first: Occurrence): Term =>
      this.#stepOf(first, granularity).reduce((state, occurrence) => deriver.after(state, occurrence), term);
    const candidates = this.#firstSteps[granularity].of(term);
    // In a plain contract, every candidate is enabled.
    const enabled = deriver instanceof PlainDeriver ? candidates : candidates.filter((first) => after(first) !== FAIL);
    const moveOf = (firsts: readonly Occurrence[]): Move => ({
      next: () => deriver.terms.alt(firsts.map(after)),
      arrows: [...new Set(firsts.map((first) => this.contract.messages[messageOf(first)]?.drawn ?? 0))],
    });
    const byKey = Map.groupBy(enabled, (first) => this.#keyOf(first, granularity));
    return new Map([...byKey].map(([key, firsts]) => [key, moveOf(firsts)]));
  }

  /** The occurrences of the step that begins with `first`. A whole message never begins with a receipt. */
  #stepOf(first: Occurrence, granularity: Granularity): readonly Occurrence[] {
    if (granularity === 'ends') return [first];
    return isReceipt(first) ? [] : [first, receiptOf(baseMessage(this.contract, messageOf(first)))];
  }

  #keyOf(first: Occurrence, granularity: Granularity): MoveKey {
    const ownEnd = isReceipt(first) ? 'receive' : 'send';
    return 3 * (this.#letters[messageOf(first)] ?? 0) + ENDS.indexOf(granularity === 'messages' ? 'both' : ownEnd);
  }
}

/** Whether a step is a whole message, or a single send or receipt. */
export type Granularity = 'messages' | 'ends';

const ENDS = ['both', 'send', 'receive'] as const;

/** A letter and an index into `ENDS`, packed into one number. */
export type MoveKey = number;

/** The end of the message that a move consumes. */
export const endOf = (key: MoveKey): (typeof ENDS)[number] => ENDS[key % 3] ?? 'both';

/** The target of a transition, and the arrows that it can represent. */
export interface Move {
  /** Derived on demand, because a state that shows a difference may have thousands of moves. */
  readonly next: () => Term;
  readonly arrows: readonly number[];
}
