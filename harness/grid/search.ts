/** Goes beyond the stages: fast-check generates further replica counts and delays, and shrinks a failure. */
import fc from 'fast-check';
import type { DiagramResults } from './diagram-results.ts';
import type { Player } from './player.ts';
import { bySize, disturbanceCount } from './smallest.ts';
import type { Recording, RowOptions, Trial } from './types.ts';
import { hasFailed } from './verdicts.ts';
import type { Variations, Workload } from './workload.ts';

const GENERATED = 3;

/** Looks for a failure if the diagram has none, and shrinks one that has several delays or faults. */
export async function search<Square, Of extends Recording>(
  results: DiagramResults<Square, Of>,
  workload: Workload<Square, Of>,
  player: Player<Square, Of>,
  { seed = 1, generated = GENERATED }: RowOptions,
): Promise<void> {
  const { contract } = results;
  const smallest = (): Trial<Square, Of> | undefined =>
    results.trials.filter(({ cell }) => hasFailed(cell)).sort((a, b) => bySize(a.cell, b.cell))[0];
  const known = smallest();
  const isOpen = known === undefined && !results.isDecided && generated > 0;
  for (const variations of isOpen ? workload.variationsFor(contract, undefined) : [])
    if (smallest() === undefined) await playVariations(variations, { count: generated, seed }, results, player);
  // A generated failure has been shrunk already, unless that must keep its faults.
  const failing = known ?? [smallest()].find((trial) => trial?.cell.faultCount !== undefined);
  if (failing === undefined || disturbanceCount(failing.cell) <= 1) return;
  for (const variations of workload.variationsFor(contract, failing.square))
    await playVariations(variations, { count: 1, seed }, results, player);
}

async function playVariations<Square, Of extends Recording>(
  variations: Variations<Square>,
  { count, seed }: Pick<Budget, 'count' | 'seed'>,
  results: DiagramResults<Square, Of>,
  player: Player<Square, Of>,
): Promise<void> {
  const ids = new Set<string>();
  const isSpent = (): boolean => ids.size >= count + variations.shrinkPlaysMax;
  await explore(variations, { count, seed, isSpent }, async (square) => {
    const cell = await player.cell(results.contract, square);
    if (cell === undefined) return true;
    if (!ids.has(cell.id)) results.add({ square, cell, isGenerated: true });
    ids.add(cell.id);
    player.keep(cell);
    return !hasFailed(cell);
  });
}

interface Budget {
  /** How many scenarios to generate, with the first. */
  readonly count: number;
  readonly seed: number;
  /** Whether no more scenarios may be played. */
  readonly isSpent: () => boolean;
}

/** `passes` plays a square. Its error ends the search, since fast-check would take it for a failure to shrink. */
async function explore<Square>(
  variations: Variations<Square>,
  { count, seed, isSpent }: Budget,
  passes: (square: Square) => Promise<boolean>,
): Promise<void> {
  const errors: unknown[] = [];
  const guarded = async (choice: unknown): Promise<boolean> => {
    const square = variations.squareOf(choice);
    if (square === undefined || errors.length > 0 || isSpent()) return true;
    try {
      return await passes(square);
    } catch (error) {
      errors.push(error);
      return true;
    }
  };
  await fc.check(fc.asyncProperty(variations.choices, guarded), {
    seed,
    numRuns: count,
    examples: [[variations.first]],
    plugins: [fc.unbiased()],
  });
  if (errors.length > 0) throw errors[0];
}
