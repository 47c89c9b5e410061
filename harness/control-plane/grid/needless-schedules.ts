/** Decides whether schedules could add anything to a diagram's failure. Each takes seconds on a server. */
import type { Violation } from '../../core/verdict/index.ts';
import { bySize, hasFailed, resultAtArrow } from '../../grid/index.ts';
import type { Plan, Trial } from './plan.ts';
import { slowRoute } from './schedules.ts';
import type { Square } from './types.ts';

/** Whether the scenarios without delays show the diagram's smallest failure, and its result is no matter of timing. */
export function needsNoSchedules({ own }: Plan): boolean {
  const failures = failuresAmong(own);
  // Each scenario that lacks a message costs a server's whole time limit, and delays would not explain it.
  if (!failures.every(raceIn)) return true;
  const [race] = failures.map(raceIn);
  return race !== undefined && own.every(({ cell }) => resultAtArrow(cell, race) !== 'holds');
}

/** The smallest failure with its early message delayed. If that holds, both orders happen, and a `par` is suggested. */
export function lastChance({ own }: Plan, routes: readonly string[], slowMs: number): Square | undefined {
  const [smallest] = failuresAmong(own);
  if (smallest === undefined) return undefined;
  const early = raceIn(smallest)?.event;
  const route = routes.find((one) => one === `${early?.from}:${early?.to}`);
  return route === undefined ? undefined : { ...smallest.square, schedule: slowRoute(route, slowMs) };
}

const failuresAmong = (trials: readonly Trial[]): readonly Trial[] =>
  trials.filter(({ cell }) => hasFailed(cell)).sort((one, other) => bySize(one.cell, other.cell));

const raceIn = ({ cell }: Trial): Violation | undefined =>
  cell.verdict.instances.flatMap(({ violations }) => violations).find(({ kind }) => kind === 'out-of-order');
