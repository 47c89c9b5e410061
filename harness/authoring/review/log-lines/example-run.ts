/** Chooses the run of a log that a review shows. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { InstanceVerdict } from '../../../core/verdict/index.ts';
import type { Line, LogProposal } from '../../bind/index.ts';
import { diagnosisOf } from './proposals.ts';

const RUN_LINES_MAX = 60;
/** A run shows so many lines of one statement. */
const REPEATS_MAX = 3;

/** The lines that a check has given to one run. */
interface Run {
  readonly lines: readonly Line[];
  readonly fails: boolean;
  /** The values of its key. */
  readonly ids: readonly string[];
}

/**
 * The number of runs, and the first that fails or else the one with most arrows. They are those that `check` finds with
 * all proposals. The runs from which the proposals were guessed stand in only if it finds none.
 */
export function exampleRun(proposal: LogProposal): { readonly count: number; readonly lines: readonly Line[] } {
  const { study, alignment, plans } = proposal;
  const { sample, instances } = diagnosisOf(proposal);
  const checked = checkedRuns(instances, study.lines);
  const guessed = alignment.split.runs;
  const [count, runs] =
    checked.length > 0
      ? [sample.instances, checked]
      : [guessed.length, guessed.map((lines): Run => ({ lines, fails: false, ids: [] }))];
  const wanted = new Set(plans.flatMap((plan) => plan.statements));
  const arrowsIn = (lines: readonly Line[]): number =>
    study.statements.of(lines).filter((one) => wanted.has(one)).length;
  const [fullest] = runs
    .map((run) => ({ run, arrows: arrowsIn(run.lines) }))
    .sort((one, other) => other.arrows - one.arrows);
  const run = runs.find(({ fails }) => fails) ?? fullest?.run;
  const all = run === undefined ? [] : withOtherLines(run, runs, guessed);
  // If the run is long, the lines of arrows stay.
  const lines = groupsOf(all, (line) => study.statements.of([line])[0])
    .flatMap((alike) =>
      alike.slice(0, REPEATS_MAX).map((line, place) => ({ line, rank: place - 2 * arrowsIn([line]) })),
    )
    .sort((one, other) => one.rank - other.rank)
    .slice(0, RUN_LINES_MAX)
    .map(({ line }) => line);
  return { count, lines: inOrder(lines) };
}

const inOrder = (lines: Iterable<Line>): Line[] => [...lines].sort((one, other) => one.index - other.index);

function checkedRuns(instances: readonly InstanceVerdict[], all: readonly Line[]): readonly Run[] {
  const keyOf = ({ source, line }: { readonly source: string; readonly line: number }): string => `${line} ${source}`;
  const byPlace = new Map(all.map((line) => [keyOf(line.record), line]));
  return instances
    .map(({ timeline, excerpt, violations, key }) => ({
      lines: (timeline ?? excerpt).flatMap(({ event }) => byPlace.get(keyOf(event)) ?? []),
      fails: violations.length > 0,
      ids: Object.values(key),
    }))
    .filter(({ lines }) => lines.length > 0);
}

/** Adds the lines that are no arrows from the guessed runs. If one of those mixes several runs, only an ID selects them. */
function withOtherLines(run: Run, runs: readonly Run[], guessed: readonly (readonly Line[])[]): readonly Line[] {
  const own = new Set(run.lines);
  const foreign = new Set(runs.flatMap(({ lines }) => lines).filter((line) => !own.has(line)));
  const hasIds = (line: Line): boolean =>
    !foreign.has(line) && run.ids.length > 0 && run.ids.every((id) => line.record.text.includes(id));
  const added = guessed
    .filter((lines) => lines.some((line) => own.has(line)))
    .flatMap((lines) => (lines.some((line) => foreign.has(line)) ? lines.filter(hasIds) : lines));
  return inOrder(new Set([...own, ...added]));
}
