/** The numbers that the page shows for each arrow. */
import type { ArrowVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { instanceCounts } from '../wording/summary.ts';
import type { RunGrid } from '../types.ts';

/** An arrow with the number of instances that violate it. */
export interface ArrowTotal extends ArrowVerdict {
  readonly failures: number;
  /** With a grid, this is shown in place of `latencyMs`, which is that of one scenario. The percentiles of several scenarios cannot be combined. */
  readonly slowestMs?: number;
}

/** With a grid, every arrow counts the runs of all scenarios, although the verdict describes only one of them. */
export function arrowTotals(spec: SpecVerdict, grid: RunGrid | undefined): readonly ArrowTotal[] {
  const verdicts = (grid?.rows ?? []).flatMap(({ cells }) => cells.flatMap(({ verdict }) => verdict ?? []));
  if (verdicts.length === 0) return withFailures(spec);
  const scenarios = verdicts.map(withFailures);
  return spec.arrows.map((arrow) =>
    summed(
      arrow,
      scenarios.flatMap((arrows) => arrows[arrow.index] ?? []),
    ),
  );
}

function summed(arrow: ArrowVerdict, all: readonly ArrowTotal[]): ArrowTotal {
  const sum = (field: 'events' | 'instances' | 'violations' | 'failures'): number =>
    all.reduce((total, one) => total + one[field], 0);
  const slowest = all.flatMap(({ latencyMs }) => latencyMs?.max ?? []);
  return {
    ...arrow,
    ...(slowest.length > 0 && { slowestMs: Math.max(...slowest) }),
    status: all.some(({ status }) => status === 'violates') ? 'violates' : arrow.status,
    events: sum('events'),
    instances: sum('instances'),
    violations: sum('violations'),
    failures: sum('failures'),
  };
}

function withFailures(spec: SpecVerdict): readonly ArrowTotal[] {
  const repeats = repeatedViolations(spec);
  // Repeats within unlisted instances are unknown, so the result is then an upper bound.
  const failuresMax = spec.omitted === undefined ? Infinity : instanceCounts([spec]).violates;
  return spec.arrows.map((arrow) => {
    const repeated = repeats.get(arrow.index);
    const failures = repeated === undefined ? arrow.violations : Math.max(1, arrow.violations - repeated);
    return { ...arrow, failures: Math.min(failures, failuresMax) };
  });
}

/** By arrow. One instance can violate an arrow several times, and counts once. */
function repeatedViolations({ instances }: SpecVerdict): ReadonlyMap<number | null, number> {
  const repeats = new Map<number | null, number>();
  for (const { violations } of instances) {
    const seen = new Set<number | null>();
    for (const { arrow } of violations) {
      if (seen.has(arrow)) repeats.set(arrow, (repeats.get(arrow) ?? 0) + 1);
      seen.add(arrow);
    }
  }
  return repeats;
}

/** Follows a figure that a grid sums up. */
export const inAllScenarios = (grid: RunGrid | undefined): string => (grid === undefined ? '' : ' in all scenarios');
