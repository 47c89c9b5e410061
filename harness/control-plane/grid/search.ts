/** Goes beyond the grid: fast-check generates further replica counts and delays, and shrinks a failure. */
import fc from 'fast-check';
import type { Size } from '../../sources/kubernetes/situations/index.ts';
import { explore } from './explore.ts';
import { namedSizes } from './operations.ts';
import type { Plan, Trial } from './plan.ts';
import type { Player } from './player.ts';
import { anyDelays, scheduleOf, type Schedule } from './schedules.ts';
import { isPlayable } from './squares.ts';
import { hasFailed } from './verdicts.ts';

const REPLICAS_MAX = 12;
const SHRINK_PLAYS_MAX = 40;

export interface SearchOptions {
  readonly routes: readonly string[];
  readonly seed: number;
  /** How many scenarios to generate. */
  readonly count: number;
}

/** The index of an operation, its replicas, by how many it scales, and the delays. */
type Choice = [row: number, replicas: number, change: number, delaysMs: Schedule['delaysMs']];

const sizeOf = (replicas: number, change: number): Size => ({
  replicas,
  up: replicas + change,
  down: replicas === 0 ? undefined : Math.max(0, replicas - change),
});

/**
 * Returns the generated scenarios, with those that shrinking has tried. `failing` is a square of the grid to shrink
 * instead.
 */
export async function search(
  { contract, own }: Plan,
  player: Player,
  { routes, seed, count }: SearchOptions,
  failing?: Trial,
): Promise<readonly Trial[]> {
  const rows = failing === undefined ? own : [failing];
  const keepsSize = failing !== undefined || namedSizes(contract) !== undefined;
  const trials: Trial[] = [];
  const passes = async ([at, replicas, change, delays]: Choice): Promise<boolean> => {
    const row = rows[at];
    if (row === undefined) throw new Error('only the indexes of rows are generated');
    const size = keepsSize ? row.size : sizeOf(replicas, change);
    const square = { operation: row.operation, size, schedule: scheduleOf(delays) };
    const cell = isPlayable(square) ? await player.cell(contract, square) : undefined;
    if (cell === undefined) return true;
    if (!trials.some((one) => one.cell.id === cell.id)) trials.push({ ...square, cell });
    player.keep(cell);
    return !hasFailed(cell);
  };
  const anyChange = fc.integer({ min: 1, max: REPLICAS_MAX / 2 });
  const choices = fc.tuple(fc.nat(rows.length - 1), fc.nat(REPLICAS_MAX), anyChange, anyDelays(routes));
  // The largest count comes first, so that a limit below it is found with any seed.
  const delays = Object.fromEntries(routes.map((route) => [route, failing?.cell.schedule.delaysMs[route] ?? 0]));
  const first: Choice = [rows.length - 1, REPLICAS_MAX, 1, delays];
  const isSpent = (): boolean => trials.length >= count + SHRINK_PLAYS_MAX;
  await explore({ choices, first, count, seed, isSpent }, passes);
  return trials;
}
