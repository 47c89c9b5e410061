/** Chooses the runs of a log and the lines of all steps together. What repeats best in a log may be a start-up. */
import { append, groupsOf } from '../../../core/base/collections/index.ts';
import { clashOf, fitOf, IMPOSSIBLE, type Occurrences, type Placed, type WordEvidence } from './evidence.ts';
import type { Split } from './runs.ts';
import { statusOf, type Statement } from './statements.ts';
import type { Step } from './steps.ts';
import type { Line } from './templates.ts';

/** What is aligned. */
export interface Task {
  readonly steps: readonly Step[];
  readonly statements: readonly Statement[];
  readonly words: WordEvidence;
  /** The statements of the steps that a binding has settled. A step without lines has none. */
  readonly settled: ReadonlyMap<Step, readonly Statement[]>;
}

/** Some lines for a step, and their points. */
export interface Option extends Placed {
  readonly score: number;
}

/** The best choice of lines in one split. A step may have none. */
export interface Alignment {
  readonly split: Split;
  readonly score: number;
  readonly chosen: readonly Option[];
  /** By step: all lines that it may have. */
  readonly options: ReadonlyMap<Step, readonly Option[]>;
}

const BEAM_WIDTH = 30;
const OPTIONS_MAX = 12;
/** So many splits are aligned in full. */
const SPLITS_MAX = 8;
/** The points for lines that a binding names. */
const SETTLED = 8;

/** The split in which the diagram finds the best lines. */
export function bestAlignment(splits: readonly Split[], task: Task): Alignment {
  const bestQuality = Math.max(1, ...splits.map(({ quality }) => quality));
  const bonusOf = ({ quality, key }: Split): number => quality / bestQuality + (key === undefined ? 0 : 0.5);
  const bounded = splits.map((split) => {
    const options = optionsIn(split, task);
    const bound = [...options.values()].reduce((sum, [best]) => sum + Math.max(0, best?.score ?? 0), bonusOf(split));
    return { split, options, bound };
  });
  let best: Alignment = {
    split: { runs: [], key: undefined, quality: 0 },
    score: -Infinity,
    chosen: [],
    options: new Map(),
  };
  for (const { split, options, bound } of bounded.sort((one, other) => other.bound - one.bound).slice(0, SPLITS_MAX)) {
    if (bound <= best.score) break;
    const { score, chosen } = search(options, task);
    if (score + bonusOf(split) > best.score) best = { split, options, chosen, score: score + bonusOf(split) };
  }
  return best;
}

/** By step, the best first. */
function optionsIn(split: Split, { steps, statements, words, settled }: Task): Alignment['options'] {
  const runOf = new Int32Array(statements.reduce((sum, { lines }) => sum + lines.length, 0)).fill(-1);
  for (const [at, run] of split.runs.entries()) for (const { index } of run) runOf[index] = at;
  const drawn = [...new Set(steps.map(({ status }) => status))];
  const all = statements.flatMap((statement) =>
    [...new Set([undefined, ...(statement.hasStatus ? drawn : [])])].map((status) =>
      occurrencesOf(statement, status, { split, runOf }),
    ),
  );
  const optionsOf = (step: Step): readonly Option[] => {
    const own = settled.get(step) ?? [];
    return all
      .map((occurrences) => {
        const ofWords = own.includes(occurrences.statement) ? SETTLED : words.scoreOf(step, occurrences.statement);
        return { step, occurrences, score: ofWords + fitOf({ step, occurrences }) };
      })
      .filter(({ score }) => score > -IMPOSSIBLE / 2)
      .sort((one, other) => other.score - one.score)
      .slice(0, 3 * OPTIONS_MAX);
  };
  return new Map(steps.map((step) => [step, optionsOf(step)]));
}

const linesByStatus = new WeakMap<Statement, ReadonlyMap<number | undefined, readonly Line[]>>();

/** The lines of a statement, or those with this status. */
export function linesWith(statement: Statement, status: number | undefined): readonly Line[] {
  if (status === undefined) return statement.lines;
  return linesByStatus.getOrInsertComputed(statement, () => Map.groupBy(statement.lines, statusOf)).get(status) ?? [];
}

function occurrencesOf(
  statement: Statement,
  status: number | undefined,
  { split: { runs, key }, runOf }: { readonly split: Split; readonly runOf: Int32Array },
): Occurrences {
  const places = new Map<number, number[]>();
  for (const { index } of linesWith(statement, status)) append(places, Number(runOf[index]), index);
  places.delete(-1);
  const repeated = [...places.values()].filter(({ length }) => length > 1);
  return {
    ...{ statement, status, places },
    share: places.size / runs.length,
    repeats: repeated.length / Math.max(1, places.size),
    certainty: 1 - 1 / runs.length ** 2,
    lacksId: key?.columns.has(statement.example.template) === false,
  };
}

type Choices = Pick<Alignment, 'score' | 'chosen'>;

/** A beam search over the steps. The settled ones come first, so that all others must fit them. */
function search(options: Alignment['options'], { steps, settled }: Task): Choices {
  let beam: readonly Choices[] = [{ score: 0, chosen: [] }];
  for (const step of steps.toSorted((one, other) => Number(settled.has(other)) - Number(settled.has(one)))) {
    const all = options.get(step) ?? [];
    const own = settled.get(step);
    const useful = all
      .filter(({ score, occurrences }) => own?.includes(occurrences.statement) ?? score > 0)
      .slice(0, OPTIONS_MAX);
    const isForced = own !== undefined && useful.length > 0;
    const extended = beam.flatMap(({ score, chosen }) =>
      useful.map((option) => ({ score: score + option.score - costOf(option, chosen), chosen: [...chosen, option] })),
    );
    beam = [...(isForced ? [] : beam), ...extended].sort((one, other) => other.score - one.score).slice(0, BEAM_WIDTH);
  }
  return beam[0] ?? { score: 0, chosen: [] };
}

function costOf(option: Option, chosen: readonly Option[], clashMax = IMPOSSIBLE): number {
  let cost = 0;
  for (const other of chosen) {
    const isEarlier = other.step.arrows[0] < option.step.arrows[0];
    cost += Math.min(clashMax, isEarlier ? clashOf(other, option) : clashOf(option, other));
  }
  return cost;
}

/** One option for each statement that a step may have, the likeliest first. The other choices may be wrong, so they count less. */
export function rankedOptions(step: Step, { options, chosen }: Alignment): readonly Option[] {
  const others = chosen.filter((option) => option.step !== step);
  const rated = (options.get(step) ?? []).map((option) => ({
    option,
    worth: chosen.includes(option) ? Infinity : option.score - Math.min(1.5, costOf(option, others, 2) / 2),
  }));
  const ranked = rated.sort((one, other) => other.worth - one.worth).map(({ option }) => option);
  return groupsOf(ranked, ({ occurrences }) => occurrences.statement).map(([first]) => first);
}

/** Whether other lines would fit a step about as well as the chosen ones, beside the choices of `others`. */
export function hasRival(option: Option, others: readonly Option[], { options }: Alignment): boolean {
  const worthOf = (one: Option): number => one.score - costOf(one, others);
  return (options.get(option.step) ?? []).some((one) => one !== option && worthOf(one) > worthOf(option) - 0.1);
}
