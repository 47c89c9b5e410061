/** Counts the squares of a grid, in the words that every report uses. */
import { counted } from '../core/base/text/index.ts';
import type { SpecVerdict } from '../core/verdict/index.ts';
import type { RunGrid, RunResult } from './types.ts';

type ScenarioCounts = NonNullable<SpecVerdict['scenarios']>;

/** Adds the totals of its grid to a verdict, whose own instances come from one scenario. */
export function withScenarioCounts(spec: SpecVerdict, grid: RunGrid | undefined): SpecVerdict {
  if (grid === undefined) return spec;
  const cells = grid.rows.flatMap((row) => row.cells);
  const count = (wanted: RunResult): number => cells.filter(({ result }) => result === wanted).length;
  return { ...spec, scenarios: { holds: count('holds'), fails: count('fails'), notReached: count('not reached') } };
}

/** Whether these diagrams were played in a grid. */
export const hasScenarios = (specs: readonly SpecVerdict[]): boolean =>
  specs.some(({ scenarios }) => scenarios !== undefined);

/** The sums over these diagrams. */
export function scenarioCounts(specs: readonly SpecVerdict[]): ScenarioCounts & { readonly total: number } {
  const all = specs.flatMap(({ scenarios }) => scenarios ?? []);
  const sum = (result: keyof ScenarioCounts): number => all.reduce((total, counts) => total + counts[result], 0);
  const counts = { holds: sum('holds'), fails: sum('fails'), notReached: sum('notReached') };
  return { ...counts, total: counts.holds + counts.fails + counts.notReached };
}

/** `221 scenarios: 18 fail, 200 hold, 3 not reached`. */
export function scenariosText(specs: readonly SpecVerdict[]): string {
  const { total, holds, fails, notReached } = scenarioCounts(specs);
  if (total === 0) return '0 scenarios';
  const parts = [
    fails === 0 ? [] : counted(fails, 'fails', 'fail'),
    holds === 0 ? [] : counted(holds, 'holds', 'hold'),
    notReached === 0 ? [] : `${notReached} not reached`,
  ];
  return `${counted(total, 'scenario')}: ${parts.flat().join(', ')}`;
}

/** Which scenario the causes of a verdict come from. Undefined unless it is a failure among several scenarios. */
export function failingScenarioText(spec: SpecVerdict): string | undefined {
  const { total, fails } = scenarioCounts([spec]);
  if (total <= 1 || fails === 0) return undefined;
  // The other scenarios may fail for other causes.
  return fails === 1 ? `1 of ${total} scenarios` : `smallest of ${fails} failures`;
}
