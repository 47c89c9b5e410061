/** Counts the squares of a grid, in the words that every report uses. */
import { counted } from '../../core/base/text/index.ts';
import type { RunVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import type { GridCell, RunGrid, RunResult } from '../types.ts';

type ScenarioCounts = Required<NonNullable<SpecVerdict['scenarios']>>;

type GridTotals = Pick<RunGrid, 'skipped' | 'varied'> & {
  readonly rows: readonly { readonly cells: readonly { readonly result: RunResult }[] }[];
};

/** Adds the totals of its grid to a verdict, whose own instances come from one scenario. */
export function withScenarioCounts(spec: SpecVerdict, grid: GridTotals | undefined): SpecVerdict {
  if (grid === undefined) return spec;
  const cells = grid.rows.flatMap((row) => row.cells);
  const count = (wanted: RunResult): number => cells.filter(({ result }) => result === wanted).length;
  const { skipped = 0, varied } = grid;
  const optional = Object.entries({ inconclusive: count('inconclusive'), notPlayed: skipped });
  const scenarios = {
    holds: count('holds'),
    fails: count('fails'),
    notReached: count('not reached'),
    ...Object.fromEntries(optional.filter(([, total]) => total > 0)),
  };
  return { ...spec, scenarios, ...(varied && { varied }) };
}

/** Whether these diagrams were played in a grid. */
export const hasScenarios = (specs: readonly SpecVerdict[]): boolean =>
  specs.some(({ scenarios }) => scenarios !== undefined);

/** The sums over these diagrams. `total` counts the scenarios that were played. */
export function scenarioCounts(specs: readonly SpecVerdict[]): ScenarioCounts & { readonly total: number } {
  const all = specs.flatMap(({ scenarios }) => scenarios ?? []);
  const sum = (result: keyof ScenarioCounts): number => all.reduce((total, counts) => total + (counts[result] ?? 0), 0);
  const played = {
    holds: sum('holds'),
    fails: sum('fails'),
    inconclusive: sum('inconclusive'),
    notReached: sum('notReached'),
  };
  return { ...played, notPlayed: sum('notPlayed'), total: Object.values(played).reduce((one, other) => one + other) };
}

/** `221 scenarios: 18 fail, 200 hold, 3 not reached; 90 more not played`. */
export function scenariosText(specs: readonly SpecVerdict[]): string {
  const { total, holds, fails, inconclusive, notReached, notPlayed } = scenarioCounts(specs);
  if (total === 0) return '0 scenarios';
  // A square of a diagram that does not violate is red only because its scenario broke an invariant.
  const broken = scenarioCounts(specs.filter(({ outcome }) => outcome !== 'violates')).fails;
  const share = broken === fails ? '' : `${broken} `;
  const parts = [
    counted(fails, 'fails', 'fail') + (broken === 0 ? '' : ` (${share}only on an invariant)`),
    `${inconclusive} inconclusive`,
    counted(holds, 'holds', 'hold'),
    `${notReached} not reached`,
  ].filter((part) => !part.startsWith('0 '));
  const rest = notPlayed === 0 ? '' : `; ${notPlayed} more not played`;
  return `${counted(total, 'scenario')}: ${parts.join(', ')}${rest}`;
}

/** Whether a scenario failed in some of its plays, and not in others. */
export const isRace = ({ plays }: Pick<GridCell, 'plays'>): boolean =>
  plays !== undefined && plays.failed > 0 && plays.failed < plays.total;

/** `a race: failed in 1 of 3 plays`. Empty for a scenario that was played once. */
export function playsTexts({ plays, result }: Pick<GridCell, 'plays' | 'result'>): readonly string[] {
  if (plays === undefined) return [];
  if (plays.failed === 0) return [`played ${plays.total} times`];
  const verb = result === 'fails' ? 'failed' : 'undecided';
  return [`${isRace({ plays }) ? 'a race: ' : ''}${verb} in ${plays.failed} of ${plays.total} plays`];
}

const VARIED_TEXTS = {
  'true true': 'replica counts and timings varied',
  'true false': 'replica counts varied, timings not varied',
  'false true': 'timings varied, replica counts not varied',
  'false false': 'replica counts and timings not varied',
} as const;

/** Says what a grid has varied, and what it has not. Empty without a grid. */
export const variedTexts = ({ varied }: Pick<SpecVerdict, 'varied'>): readonly string[] =>
  varied === undefined ? [] : [VARIED_TEXTS[`${varied.replicas} ${varied.timings}`]];

/** The name of the timings that a grid could have played. */
export const OTHER_TIMINGS = 'other timings';

/** Ends a line that says that something passes, if a grid played it with only one timing. */
export const timingProviso = ({ varied }: Pick<SpecVerdict, 'varied'>): string =>
  varied?.timings === false ? '; timings not varied' : '';

/** The same for a line about one diagram. A failure needs no proviso. */
export const passProviso = (spec: SpecVerdict): string => (spec.outcome === 'conforms' ? timingProviso(spec) : '');

/** Whether the grid ended before this diagram had a verdict. */
export const isUnfinished = ({ finding }: SpecVerdict): boolean => finding?.kind === 'unfinished';

/** After a violation, an unfinished diagram is no further failure. Without one, it is why the run does not pass. */
export const isSkippedAfterViolation = (spec: SpecVerdict, run: RunVerdict): boolean =>
  isUnfinished(spec) && run.outcome === 'violates';

/** Which scenario the causes of a verdict come from. Undefined unless it is one of several, and did not pass. */
export function failingScenarioText(spec: SpecVerdict): string | undefined {
  const { total, fails, inconclusive } = scenarioCounts([spec]);
  const [count, noun] = spec.outcome === 'violates' ? [fails, 'failures'] : [inconclusive, 'undecided scenarios'];
  if (total <= 1 || count === 0) return undefined;
  // The other scenarios may have other causes.
  return count === 1 ? `1 of ${total} scenarios` : `smallest of ${count} ${noun}`;
}
