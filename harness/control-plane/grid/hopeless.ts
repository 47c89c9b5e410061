/** Decides whether further schedules could add anything to a diagram's failure. Each takes seconds on a server. */
import type { Violation } from '../../core/verdict/index.ts';
import type { Plan, Trial } from './plan.ts';
import type { Player } from './player.ts';
import { slowRoute } from './schedules.ts';
import { bySize } from './smallest.ts';
import { resultOf } from './sometimes.ts';
import { hasFailed } from './verdicts.ts';

/**
 * Whether the diagram's scenarios without delays already show its smallest failure, and no delay would change it.
 * `routes` can be slowed by `slowMs`.
 */
export async function isHopeless(
  { contract, own }: Plan,
  player: Player,
  { routes, slowMs }: { readonly routes: readonly string[]; readonly slowMs: number },
): Promise<boolean> {
  const failures = own.filter(({ cell }) => hasFailed(cell)).sort((one, other) => bySize(one.cell, other.cell));
  const [smallest] = failures;
  if (smallest === undefined) return false;
  // Each scenario that lacks a message costs a server's whole time limit, and delays would not explain it.
  if (!failures.every(raceIn)) return true;
  const race = raceIn(smallest);
  if (own.some(({ cell }) => resultOf(cell, race) === 'holds')) return false;
  // If the early message can also come late, both orders happen, and the whole grid shows which par would hold.
  const route = routes.find((one) => one === `${race?.event?.from}:${race?.event?.to}`);
  if (route === undefined) return true;
  const slowed = await player.cell(contract, { ...smallest, schedule: slowRoute(route, slowMs) });
  return slowed === undefined || hasFailed(slowed);
}

const raceIn = ({ cell }: Trial): Violation | undefined =>
  cell.verdict.instances.flatMap(({ violations }) => violations).find(({ kind }) => kind === 'out-of-order');
