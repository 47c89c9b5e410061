/** The further replica counts and delays of a control plane, among which fast-check chooses. */
import * as fc from 'fast-check';
import type { Schedule, Variations } from '../../grid/index.ts';
import type { Size } from '../../sources/kubernetes/situations/index.ts';
import { namedSizes } from './operations.ts';
import { anyDelays, scheduleOf } from './schedules.ts';
import { isPlayable } from './squares.ts';
import type { RoutedPlan } from './stages.ts';
import type { Square } from './types.ts';

const REPLICAS_MAX = 12;
const SHRINK_PLAYS_MAX = 40;

/** The index of an operation, its replicas, by how many it scales, and the delays. */
type Choice = [row: number, replicas: number, change: number, delaysMs: Schedule['delaysMs']];

const sizeOf = (replicas: number, change: number): Size => ({
  replicas,
  up: replicas + change,
  down: replicas === 0 ? undefined : Math.max(0, replicas - change),
});

/** With `failing`, only the delays of that square vary. */
export function variationsOf({ contract, own, routes }: RoutedPlan, failing?: Square): Variations<Square, Choice> {
  const rows = failing === undefined ? own.map(({ square }) => square) : [failing];
  const keepsSize = failing !== undefined || namedSizes(contract) !== undefined;
  const anyChange = fc.integer({ min: 1, max: REPLICAS_MAX / 2 });
  const delays = Object.fromEntries(routes.map((route) => [route, failing?.schedule.delaysMs[route] ?? 0]));
  return {
    choices: fc.tuple(fc.nat(rows.length - 1), fc.nat(REPLICAS_MAX), anyChange, anyDelays(routes)),
    // The largest count comes first, so that a limit below it is found with any seed.
    first: [rows.length - 1, REPLICAS_MAX, 1, delays],
    shrinkPlaysMax: SHRINK_PLAYS_MAX,
    squareOf([at, replicas, change, delaysMs]) {
      const row = rows[at];
      if (row === undefined) throw new Error('only the indexes of rows are generated');
      const size = keepsSize ? row.size : sizeOf(replicas, change);
      const square = { operation: row.operation, size, schedule: scheduleOf(delaysMs) };
      return isPlayable(square) ? square : undefined;
    },
  };
}
