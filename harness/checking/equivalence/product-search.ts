import { FAIL, type Term } from '../../core/checker/algebra/terms.ts';
import type { AutomatonPair, Granularity, Move, MoveKey } from './automata.ts';

interface Visited {
  readonly terms: readonly [Term, Term];
  /** The queue position of the previous pair and the move from it, or null for the initial pair. */
  readonly from: { readonly position: number; readonly by: MoveKey } | null;
  readonly depth: number;
}

/** After `path`, only one contract allows the move `by`. If `by` is null, only that contract accepts. */
export interface Difference {
  readonly kind: 'differs';
  readonly granularity: Granularity;
  readonly path: readonly MoveKey[];
  readonly allowedBy: 0 | 1;
  readonly by: MoveKey | null;
}

/** The outcome of `findDifference`. */
export type SearchResult =
  | Difference
  | { readonly kind: 'same' }
  | { readonly kind: 'unknown'; readonly bound: string; readonly depth: number };

/** Searches the product automaton breadth-first for a pair of states that disagree. */
export function findDifference(sides: AutomatonPair, granularity: Granularity, statesMax: number): SearchResult {
  const queue: Visited[] = [{ terms: [sides[0].initial, sides[1].initial], from: null, depth: 0 }];
  const seen = new Set([queue[0]?.terms.join()]);
  const isShared = sides[0].contract.messages === sides[1].contract.messages;
  for (let position = 0; position < queue.length; position += 1) {
    const { terms, depth } = queue[position] ?? { terms: [FAIL, FAIL], depth: 0 };
    // Equal terms in one table accept the same traces.
    if (isShared && terms[0] === terms[1]) continue;
    const moves = [sides[0].moves(terms[0], granularity), sides[1].moves(terms[1], granularity)] as const;
    const difference = differenceAt(moves, [sides[0].accepts(terms[0]), sides[1].accepts(terms[1])]);
    if (difference !== null) return { kind: 'differs', granularity, path: pathTo(queue, position), ...difference };
    for (const [by, { next }] of moves[0]) {
      const pair = [next(), moves[1].get(by)?.next() ?? FAIL] as const;
      if (seen.has(pair.join())) continue;
      if (queue.length >= statesMax) return { kind: 'unknown', bound: `${statesMax} pairs of states`, depth };
      seen.add(pair.join());
      queue.push({ terms: pair, from: { position, by }, depth: depth + 1 });
    }
  }
  return { kind: 'same' };
}

/** Every term except FAIL has a run, so a move that only one side allows always proves a difference. */
function differenceAt(
  moves: readonly [ReadonlyMap<MoveKey, Move>, ReadonlyMap<MoveKey, Move>],
  accepts: readonly [boolean, boolean],
): Pick<Difference, 'allowedBy' | 'by'> | null {
  for (const allowedBy of [0, 1] as const)
    for (const by of moves[allowedBy].keys()) if (!moves[allowedBy === 0 ? 1 : 0].has(by)) return { allowedBy, by };
  return accepts[0] === accepts[1] ? null : { allowedBy: accepts[0] ? 0 : 1, by: null };
}

function pathTo(queue: readonly Visited[], position: number): readonly MoveKey[] {
  const path: MoveKey[] = [];
  for (let from = queue[position]?.from; from != null; from = queue[from.position]?.from) path.push(from.by);
  return path.reverse();
}
