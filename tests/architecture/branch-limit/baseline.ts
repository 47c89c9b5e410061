/** The list of older functions that exceed the limit on branch points. */
import { readFileSync } from 'node:fs';

/** The most branch points that a function may have. */
export const LIMIT = 10;

/** The baseline's path in the repository. */
export const BASELINE_FILE = 'tests/architecture/branch-limit/baseline.json';

/** For each name in a file, the branch points of its functions that exceed the limit, the largest first. */
export type Exceptions = Readonly<Record<string, readonly number[]>>;

/** The exceptions of each file, by its path in the repository. */
export type Baseline = Readonly<Record<string, Exceptions>>;

/** Reads the baseline of this checkout. */
export const readBaseline = (): Baseline =>
  JSON.parse(readFileSync(new URL('baseline.json', import.meta.url), 'utf8')) as Baseline;

/** A function may be named `constructor` or `toString`, which every object inherits. */
export const pointsOf = (exceptions: Exceptions, name: string): readonly number[] =>
  new Map(Object.entries(exceptions)).get(name) ?? [];

/** Lowers each entry to what was found, and drops those that are no longer needed. It never adds or raises one. */
export function shrink(baseline: Baseline, found: Baseline): Baseline {
  const files = Object.entries(baseline).map(([file, allowed]) => {
    const names = Object.entries(allowed).map(([name, limits]) => {
      const points = pointsOf(found[file] ?? {}, name).slice(0, limits.length);
      return [name, points.map((now, rank) => Math.min(now, limits[rank] ?? now))] as const;
    });
    return [file, Object.fromEntries(names.filter(([, points]) => points.length > 0))] as const;
  });
  return Object.fromEntries(files.filter(([, exceptions]) => Object.keys(exceptions).length > 0));
}

/** Whether `later` has more or larger exceptions. Names are ignored, so that a function can be renamed or moved. */
export function hasGrown(earlier: Baseline, later: Baseline): boolean {
  const limits = allPoints(earlier);
  return allPoints(later).some((points, rank) => points > (limits[rank] ?? LIMIT));
}

const allPoints = (baseline: Baseline): number[] =>
  Object.values(baseline)
    .flatMap((exceptions) => Object.values(exceptions).flat())
    .sort((a, b) => b - a);

/** One line for each file, which keeps diffs and merges small. */
export function printBaseline(baseline: Baseline): string {
  const lines = Object.entries(baseline).map((entry) => `  ${entry.map((part) => JSON.stringify(part)).join(': ')}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}
