/** Goes beyond the stages: fast-check generates further replica counts and delays, and shrinks a failure. */
import fc from 'fast-check';
import type { DiagramResults } from './diagram-results.ts';
import type { Player } from './player.ts';
import { delayCount } from './schedules.ts';
import { bySize } from './smallest.ts';
import type { Recording, RowOptions } from './types.ts';
import { hasFailed } from './verdicts.ts';
import type { Variations, Workload } from './workload.ts';

const GENERATED = 3;

/** Looks for a failure if the diagram has none, and shrinks one that has several delays. */
export async function search<Square, Of extends Recording>(
  results: DiagramResults<Square, Of>,
  workload: Workload<Square, Of>,
  player: Player<Square, Of>,
  { seed = 1, generated = GENERATED }: RowOptions,
): Promise<void> {
  const { contract } = results;
  const [failing] = results.trials.filter(({ cell }) => hasFailed(cell)).sort((a, b) => bySize(a.cell, b.cell));
  const isWorthIt = failing === undefined ? !results.isDecided && generated > 0 : delayCount(failing.cell.schedule) > 1;
  const variations = isWorthIt ? workload.variationsFor(contract, failing?.square) : undefined;
  if (variations === undefined) return;
  const count = failing === undefined ? generated : 1;
  const ids = new Set<string>();
  const isSpent = (): boolean => ids.size >= count + variations.shrinkPlaysMax;
  await explore(variations, { count, seed, isSpent }, async (square) => {
    const cell = await player.cell(contract, square);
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
