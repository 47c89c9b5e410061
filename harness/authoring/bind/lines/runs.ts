/** The ways to split a log into runs: by an ID, or at a line that begins each run. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { idOf, type RunKey } from './keys.ts';
import { templatesOf, type Line, type Template } from './templates.ts';

/** The lines of one run, in order. */
export type Run = readonly Line[];

/** A log as runs. Lines such as those of a start-up are in none. */
export interface Split {
  readonly runs: readonly Run[];
  readonly key: RunKey | undefined;
  /** It is high for many long runs that resemble each other. */
  readonly quality: number;
}

const KEYS_MAX = 4;
const STARTS_MAX = 60;
/** In a large sample, fewer starts are tried, so that all their splits have this many lines. */
const SPLIT_LINES_MAX = 200_000;
const COMPARED_RUNS = 12;
const COMPARED_STEPS = 60;
/** An ID is better evidence than a line that repeats. */
const KEY_BONUS = 1.5;
/** A retry also looks like an ID that is used again, so such runs count less. */
const REUSE_SHARE = 0.7;
/** A line without an ID joins a run only within so many lines of it. */
const DISTANCE_MAX = 8;

/** The best splits by these keys. An ID may be used again, as that of a thread is. */
export function splitsByKey(lines: readonly Line[], keys: readonly RunKey[]): readonly Split[] {
  const splits = keys.map((key) => {
    const own = lines.filter((line) => key.columns.has(line.template) && key.ids.has(String(idOf(line, key))));
    const whole = groupsOf(own, (line) => idOf(line, key));
    const cut = whole.flatMap((run) => cutAt(run, (line) => line.template === run[0].template));
    const reused = splitOf(cut.length > whole.length ? cut : [], key);
    return bestOf([splitOf(whole, key), { ...reused, quality: REUSE_SHARE * reused.quality }]);
  });
  return splits
    .sort(([one], [other]) => (other?.quality ?? 0) - (one?.quality ?? 0))
    .slice(0, KEYS_MAX)
    .flat()
    .map((split) => withLinesWithoutId(split, lines));
}

/** The splits into runs that do not overlap. The whole log is one of them, since it may have only one run. */
export function splitsInTurn(lines: readonly Line[]): readonly Split[] {
  const repeated = templatesOf(lines).filter((template) => template.lines.length > 1);
  const frequent = repeated
    .sort((one, other) => other.lines.length - one.lines.length)
    .slice(0, Math.min(STARTS_MAX, SPLIT_LINES_MAX / lines.length));
  const splits = frequent.map((first) => {
    const leads = leadsOf(first, lines);
    const begins = ({ template, index }: Line, before = lines[index - 1]?.template): boolean =>
      leads.has(template) && (before === first || !leads.has(before));
    return splitOf(cutAt(lines, begins), undefined);
  });
  const distinct = groupsOf(bestOf(splits), ({ quality }) => quality).map(([first]) => first);
  return [...distinct, { runs: [lines], key: undefined, quality: 0 }];
}

const bestOf = (splits: readonly Split[]): Split[] =>
  splits.filter(({ runs }) => runs.length > 1).sort((one, other) => other.quality - one.quality);

/** The lines before the first run are left out. */
function cutAt(lines: Run, begins: (line: Line) => boolean): readonly Run[] {
  const runs: Line[][] = [];
  for (const line of lines) {
    if (begins(line)) runs.push([]);
    runs.at(-1)?.push(line);
  }
  return runs;
}

/** A template, and those whose lines always lead up to it, as opening a connection precedes some requests. */
function leadsOf(first: Template, lines: readonly Line[]): ReadonlySet<Template | undefined> {
  const leads = new Set<Template | undefined>([first]);
  const isLead = ({ lines: own }: Template): boolean =>
    own.length > 1 &&
    own.length < first.lines.length &&
    own.every(({ index }) => leads.has(lines[index + 1]?.template));
  for (const { template } of lines.slice(0, first.example.index).reverse()) {
    if (!isLead(template)) break;
    leads.add(template);
  }
  return leads;
}

function splitOf(all: readonly Run[], key: RunKey | undefined): Split {
  const runs = all.filter((run) => run.some(({ template }) => template !== run[0]?.template));
  return { runs, key, quality: qualityOf(runs) * (key === undefined ? 1 : KEY_BONUS) };
}

/** The mean, or 0 for no numbers. */
export const meanOf = (numbers: readonly number[]): number =>
  numbers.reduce((sum, one) => sum + one, 0) / Math.max(1, numbers.length);

function qualityOf(runs: readonly Run[]): number {
  const sample = runs.slice(0, COMPARED_RUNS).map((run) => ({ run, steps: templatesOf(run).slice(0, COMPARED_STEPS) }));
  const worths = sample.map(({ run, steps }) => {
    const likenesses = sample.filter((other) => other.run !== run).map((other) => likenessOf(steps, other.steps));
    // The runs of another branch may differ.
    const nearest = likenesses.sort((one, other) => other - one).slice(0, Math.ceil(likenesses.length / 2));
    return (steps.length - 1) * meanOf(nearest) ** 2 * (steps.length / run.length) ** 0.3;
  });
  return runs.length * meanOf(worths);
}

/** The share of two runs' steps that both have in the same order. */
function likenessOf(one: readonly Template[], other: readonly Template[]): number {
  const places = one.map((template) => other.indexOf(template)).filter((place) => place >= 0);
  const longest: number[] = [];
  for (const place of places) longest.push(1 + Math.max(0, ...longest.filter((_, at) => Number(places[at]) < place)));
  return (2 * Math.max(0, ...longest)) / (one.length + other.length);
}

/** A repeated line without the ID joins the only run that has one of its values, or else a near run that lacks such a line. */
function withLinesWithoutId(split: Split, lines: readonly Line[]): Split {
  const runs = split.runs.map((run) => [...run]);
  const runOf = new Map(runs.flatMap((run) => run.map((line) => [line, run] as const)));
  const owners = new Map<string, Set<Line[]>>();
  const remember = (line: Line, run: Line[]): void => {
    for (const value of valuesOf(line)) owners.getOrInsertComputed(value, () => new Set()).add(run);
  };
  for (const [line, run] of runOf) remember(line, run);
  const offsets = Array.from({ length: DISTANCE_MAX }, (_, at) => [-at - 1, at + 1]).flat();
  for (const line of lines.filter(({ template }) => template.lines.length > 1 && !split.key?.columns.has(template))) {
    const [owner] = valuesOf(line).flatMap((value) =>
      owners.get(value)?.size === 1 ? [...(owners.get(value) ?? [])] : [],
    );
    const near = offsets
      .flatMap((offset) => [runOf.get(lines[line.index + offset] ?? line) ?? []])
      .filter(({ length }) => length > 0);
    const run = owner ?? near.find((one) => one.every(({ template }) => template !== line.template)) ?? near[0];
    if (run === undefined) continue;
    run.push(line);
    remember(line, run);
  }
  return { ...split, runs: runs.map((run) => run.sort((one, other) => one.index - other.index)) };
}

const valuesOf = ({ template, tokens }: Line): readonly string[] =>
  template.slots.map((at) => String(tokens[at]?.text)).filter(({ length }) => length > 2);

/** Whether some run begins before an earlier one has ended. */
export function doOverlap(runs: readonly Run[]): boolean {
  const ordered = runs.toSorted((one, other) => Number(one[0]?.index) - Number(other[0]?.index));
  return ordered.some((run, at) => Number(run[0]?.index) < Number(ordered[at - 1]?.at(-1)?.index));
}
