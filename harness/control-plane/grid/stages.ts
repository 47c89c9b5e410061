/** The schedules under which a control plane plays its rows. Each is a column of the grid. */
import type { Schedule, Stage } from '../../grid/index.ts';
import { namedSizes } from './operations.ts';
import type { Plan, Trial } from './plan.ts';
import { randomSchedules, slowRoute } from './schedules.ts';
import type { Square } from './types.ts';

export interface StageOptions {
  readonly seed: number;
  readonly slowMs: number;
  readonly randomSchedules: number;
  readonly isQuick: boolean;
  readonly isSimulated: boolean;
}

/** A plan, with the routes to delay for its diagram. */
export interface RoutedPlan extends Plan {
  readonly routes: readonly string[];
}

/** The stages of these diagrams, apart from those that would have no square. */
export function stagesOf(plans: readonly RoutedPlan[], options: StageOptions): readonly Stage<Square>[] {
  const { slowMs, seed, randomSchedules: count, isQuick, isSimulated } = options;
  const routes = [...new Set(plans.flatMap((plan) => plan.routes))];
  const slowed = isQuick ? cheapestRows : allRows;
  const stageOf = (schedule: Schedule, rowsOf: (plan: RoutedPlan) => readonly Trial[]): Stage<Square> => ({
    name: schedule.name,
    squaresFor: (contract) =>
      plans
        .filter((plan) => plan.contract === contract)
        .flatMap(rowsOf)
        .map(({ square }) => ({ ...square, schedule })),
  });
  return [
    ...randomSchedules(routes, { count, seed, isSimulated }).map((schedule) => stageOf(schedule, allRows)),
    ...routes.map((route) =>
      stageOf(slowRoute(route, slowMs), (plan) => (plan.routes.includes(route) ? slowed(plan) : [])),
    ),
  ].filter(({ squaresFor }) => plans.some(({ contract }) => squaresFor(contract).length > 0));
}

const allRows = ({ own }: Plan): readonly Trial[] => own;

/** The rows with one pod, which shows most races, or with the count that the diagram names. */
function cheapestRows({ contract, own }: Plan): readonly Trial[] {
  if (namedSizes(contract) !== undefined) return own;
  return own.filter(({ square: { operation, size } }) => operation.kind === 'pod' || size.replicas === 1);
}
