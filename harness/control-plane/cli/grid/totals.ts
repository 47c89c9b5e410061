/** Says what a grid has varied, from the scenarios that it has played. */
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import type { RunGrid } from '../../../report/index.ts';
import { countsOf, delaysText, type DiagramGrid, type GridResult } from '../../grid/index.ts';

/** What the reports count besides a diagram's squares. */
export function gridTotals(
  { rows, skipped }: DiagramGrid,
  { fixedTiming }: Pick<GridResult, 'fixedTiming'>,
): Pick<RunGrid, 'skipped' | 'varied'> {
  const cells = rows.flatMap((row) => row.cells);
  const counts = new Set(cells.flatMap(({ scenario }) => countsOf(scenario)));
  const timings = new Set(cells.map(({ schedule, isHeld }) => `${delaysText(schedule)} ${isHeld}`));
  return { skipped, varied: { replicas: counts.size > 1, timings: fixedTiming === undefined && timings.size > 1 } };
}

/** What was varied for any of these diagrams. */
export const variedIn = (specs: readonly SpecVerdict[]): NonNullable<SpecVerdict['varied']> => ({
  replicas: specs.some(({ varied }) => varied?.replicas),
  timings: specs.some(({ varied }) => varied?.timings),
});
