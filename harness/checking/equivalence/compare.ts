import { holdsConcurrent, lateMessages, type Contract } from '../../core/contract/index.ts';
import { parallelLoops } from '../../core/checker/algebra/overlapping-loops.ts';
import { FAIL, LimitExceeded, type Term } from '../../core/checker/algebra/terms.ts';
import { sharedAlphabet, type SharedAlphabet } from './alphabet.ts';
import { automataOf, endOf, type AutomatonPair, type MoveKey } from './automata.ts';
import { findDifference, type Difference, type SearchResult } from './product-search.ts';
import { declinedDifferences } from './supports.ts';

/** Options for `compareContracts`. */
export interface CompareOptions {
  /** Compare only the participants and line style of messages, not their labels. */
  readonly ignoreText?: boolean;
  /** Search limits. Exceeding one gives an `unknown` result that names it. */
  readonly statesMax?: number;
  readonly termsMax?: number;
}

/**
 * One step of a counterexample: a message, its send or its receipt. Each contract has a list of indexes into its
 * `drawn`.
 */
export interface ComparedStep {
  readonly end: 'both' | 'send' | 'receive';
  readonly arrows: readonly [readonly number[], readonly number[]];
}

/** The result of `compareContracts`. */
export type Comparison =
  | { readonly kind: 'same' }
  | {
      readonly kind: 'different';
      /** The contract that allows the counterexample: 0 or 1. */
      readonly allowedBy: 0 | 1;
      /**
       * `goes-on`: only one contract allows the last step of `trace`. `ends`: only one allows a run to end after `trace`.
       */
      readonly at: 'goes-on' | 'ends';
      readonly trace: readonly ComparedStep[];
      /** The arrows that the stricter contract allows there instead. */
      readonly expected: readonly number[];
    }
  | {
      readonly kind: 'unknown';
      readonly bound: string;
      /** The contracts agree on all traces of up to this many steps. */
      readonly depth: number;
      /** No limit was exceeded. `bound` names the parts that may differ and cannot be compared. */
      readonly isDeclined?: true;
    };

/** The default limit on pairs of states. Each costs a few microseconds per enabled message. */
const COMPARED_STATES_MAX = 20_000;
const COMPARED_TERMS_MAX = 200_000;

/**
 * Decides whether two contracts allow the same traces, and finds a shortest counterexample if not. `counterparts`
 * comes from `pairLifelines`. Messages are equal if their participants, line style and label are, ignoring case and
 * spacing. The breadth-first search first treats messages as instantaneous, which gives a readable counterexample. If
 * that finds no difference, it separates sends from receipts.
 */
export function compareContracts(
  first: Contract,
  second: Contract,
  counterparts: readonly (number | null)[],
  options: CompareOptions = {},
): Comparison {
  const alphabet = sharedAlphabet(first, second, counterparts, options.ignoreText ?? false);
  const areEqual = areSyntacticallyEqual(first, second, alphabet);
  const comparison: Comparison = areEqual ? { kind: 'same' } : compareOrders(first, second, alphabet, options);
  if (comparison.kind !== 'same') return comparison;
  const declined = declinedDifferences(
    { contract: first, sharedLifeline: (lifeline) => lifeline },
    { contract: second, sharedLifeline: alphabet.lifelineOfSecond },
    areEqual,
  );
  return declined.length === 0
    ? comparison
    : { kind: 'unknown', bound: declined.join(', '), depth: 0, isDeclined: true };
}

function compareOrders(
  first: Contract,
  second: Contract,
  alphabet: SharedAlphabet,
  options: CompareOptions,
): Comparison {
  const statesMax = options.statesMax ?? COMPARED_STATES_MAX;
  try {
    const automata = automataOf(first, second, alphabet, options.termsMax ?? COMPARED_TERMS_MAX);
    // An overtaken message is never instantaneous.
    const mayBeInstant = lateMessages(first).size + lateMessages(second).size === 0;
    let found: SearchResult = mayBeInstant
      ? findDifference(automata.searched, 'messages', statesMax)
      : { kind: 'same' };
    if (found.kind === 'same') found = findDifference(automata.searched, 'ends', statesMax);
    // The automata run the iterations of a loop in sequence, so finding no difference proves nothing for a parallel
    // loop.
    if (found.kind === 'same' && [first, second].some(({ term }) => parallelLoops(term).length > 0))
      return { kind: 'unknown', bound: 'overlapping iterations of a parallel loop', depth: 0 };
    return found.kind === 'differs' ? counterexample(automata.own, found) : found;
  } catch (error) {
    if (!(error instanceof LimitExceeded)) throw error;
    return { kind: 'unknown', bound: error.bound, depth: 0 };
  }
}

/**
 * Whether messages, term and ordering are identical. This avoids a search, which would not terminate if a loop lets one
 * participant run arbitrarily far ahead.
 */
function areSyntacticallyEqual(first: Contract, second: Contract, alphabet: SharedAlphabet): boolean {
  const fingerprint = (contract: Contract, letters: readonly number[]): string => {
    const term = JSON.stringify(contract.term, (key, value: unknown) =>
      key === 'fragment' || key === 'keyed' ? undefined : value,
    );
    // Keys affect the order only in concurrent loops.
    const keyed = holdsConcurrent(contract.term) ? contract.messages.map((message) => message.keyed) : [];
    const details = contract.messages.map(({ kind, replyOf, otherCalls, receipt, entry }) => [
      kind,
      replyOf,
      otherCalls,
      receipt,
      entry,
    ]);
    const { order, unordered, ordered, bridged } = contract;
    const lifetimes = contract.lifetimes?.map(({ created, destroyed, renewed }) => [created, destroyed, renewed]);
    return JSON.stringify([order, letters, details, keyed, term, unordered, ordered ?? [], bridged, lifetimes]);
  };
  return fingerprint(first, alphabet.lettersBySide[0]) === fingerprint(second, alphabet.lettersBySide[1]);
}

/** Replays the path on each contract's own messages to find the arrows for its letters. */
function counterexample(own: AutomatonPair, { granularity, path, allowedBy, by }: Difference): Comparison {
  const terms: [Term, Term] = [own[0].initial, own[1].initial];
  const step = (key: MoveKey): ComparedStep => {
    const moves = own.map((side, index) => side.moves(terms[index === 0 ? 0 : 1], granularity).get(key));
    const [one, other] = [moves[0], moves[1]];
    terms[0] = one?.next() ?? FAIL;
    terms[1] = other?.next() ?? FAIL;
    return { end: endOf(key), arrows: [one?.arrows ?? [], other?.arrows ?? []] };
  };
  const trace = path.map(step);
  const stricter = allowedBy === 0 ? 1 : 0;
  const allowed = [...own[stricter].moves(terms[stricter], granularity).values()];
  const expected = [...new Set(allowed.flatMap(({ arrows }) => arrows))].sort((a, b) => a - b);
  if (by === null) return { kind: 'different', allowedBy, at: 'ends', trace, expected };
  return { kind: 'different', allowedBy, at: 'goes-on', trace: [...trace, step(by)], expected };
}
