/** Makes one verdict of the scenarios of a diagram. */
import { arrowsForCoverage } from '../core/checker/summary/call-statuses.ts';
import { coverageOf } from '../core/checker/summary/coverage.ts';
import type { Contract } from '../core/contract/index.ts';
import {
  withArrows,
  withNotes,
  readCountsText,
  type ReadCounts,
  withoutNotes,
  type ArrowVerdict,
  type SpecVerdict,
  uncheckedCount,
  blockingNotes,
  subjectOf,
  type Note,
} from '../core/verdict/index.ts';
import type { Cell } from './types.ts';
import { explainedVerdict, isFailure, judgeSquare } from './verdicts.ts';
import { excusedEverywhereNotes } from '../core/checker/summary/unchecked-arrows.ts';
import { groupsOf } from '../core/base/collections/index.ts';

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
const reachOf = ({ verdict }: Cell): number => verdict.arrows.filter(({ events }) => events > 0).length;
const uncheckedIn = ({ verdict }: Cell): number => uncheckedCount(verdict);

/** The scenario that reaches most arrows. */
export const widestOf = <One extends Cell>(cells: readonly One[]): One | undefined =>
  cells.toSorted((one, other) => reachOf(other) - reachOf(one) || uncheckedIn(one) - uncheckedIn(other))[0];

/** For scenarios of which none fails: the verdict on the one that reaches most arrows, with the counts of all. */
export async function mergeVerdicts(
  contract: Contract,
  cells: readonly Cell[],
  contracts: readonly Contract[],
): Promise<SpecVerdict> {
  // A recovery that is not drawn shows only in its own scenario.
  const blocked = cells.filter(
    (cell) => cell.faultCount !== undefined && isFailure(judgeSquare(cell.verdict, contract, contracts)),
  );
  const widest = widestOf(blocked) ?? widestOf(cells);
  if (widest === undefined) throw new Error('only a diagram with a scenario is summed up');
  const shown = await explainedVerdict(contract, widest);
  if (shown.outcome !== 'conforms') return shown;
  const verdicts = cells.map((cell) => (cell === widest ? shown : cell.verdict));
  const arrows = shown.arrows.map((arrow) =>
    mergeArrow(
      arrow,
      verdicts.flatMap((verdict) => verdict.arrows[arrow.index] ?? []),
    ),
  );
  const instances = verdicts.filter(({ outcome }) => outcome === 'conforms').flatMap((verdict) => verdict.instances);
  return {
    ...withArrows(shown, arrows),
    notes: [
      ...notesOfAll(shown, verdicts),
      ...unreachedNotes(verdicts, arrows),
      ...excusedEverywhereNotes(contract, arrows, instances),
    ],
    coverage: coverageOf(contract, arrowsForCoverage(arrows), instances),
    unlisted: instances.length - shown.instances.length,
  };
}

/** The merged arrows say which of them no scenario has reached. */
const OF_ONE_SCENARIO = ['never-seen', 'unreached-arrow', 'empty-loop', 'unmatched-route'] as const;

const topicOf = ({ kind, subjects, text }: Note): string => `${kind} ${subjects?.join() ?? text}`;

/** The notes on a loop that is empty in every scenario, and on an arrow that matches in none although its route is used. */
function unreachedNotes(verdicts: readonly SpecVerdict[], arrows: readonly ArrowVerdict[]): Note[] {
  const started = verdicts.filter(({ outcome }) => outcome === 'conforms');
  const unseen = arrows.filter(({ status }) => status === 'unseen').map(subjectOf);
  const notesOf = (kind: Note['kind']): Note[] =>
    groupsOf(
      started.flatMap(({ notes }) => notes.filter((note) => note.kind === kind)),
      topicOf,
    ).map(([first]) => first);
  const isInAll = (note: Note): boolean => started.every(({ notes }) => notes.map(topicOf).includes(topicOf(note)));
  return [
    ...notesOf('empty-loop').filter(isInAll),
    ...notesOf('unmatched-route').filter(({ subjects = [] }) => subjects.some((one) => unseen.includes(one))),
  ];
}

/** The notes of the shown scenario, and what any other adds that blocks or differs. */
function notesOfAll(shown: SpecVerdict, verdicts: readonly SpecVerdict[]): readonly Note[] {
  const others = verdicts
    .map((verdict) => withoutNotes(verdict, ...OF_ONE_SCENARIO, 'only-first-arrow', 'likely-typo'))
    .flatMap((verdict) => [...blockingNotes(verdict), ...verdict.notes.filter(({ kind }) => kind === 'difference')]);
  // The size of a group in one scenario would read as the only one that was played.
  const own = withoutNotes(shown, ...OF_ONE_SCENARIO, 'group-size').notes;
  const known = new Set(own.map(topicOf));
  return [...own, ...groupsOf(others, topicOf).flatMap(([first]) => (known.has(topicOf(first)) ? [] : first))];
}

/** The verdict on a failing scenario. An arrow that it does not reach has the result of the other scenarios. */
export async function failingVerdict(contract: Contract, failure: Cell, cells: readonly Cell[]): Promise<SpecVerdict> {
  const shown = await explainedVerdict(contract, failure);
  const verdicts = cells.map(({ verdict }) => verdict);
  const arrows = shown.arrows.map((arrow) => {
    const reached = verdicts.flatMap((verdict) => verdict.arrows[arrow.index] ?? []).filter(({ events }) => events > 0);
    const holding = reached.find(({ status }) => status === 'conforms');
    return arrow.status === 'unseen' ? mergeArrow(holding ?? arrow, reached) : arrow;
  });
  const instances = verdicts.flatMap((verdict) => verdict.instances);
  return {
    ...withArrows(withoutNotes(shown, ...OF_ONE_SCENARIO), arrows),
    coverage: coverageOf(contract, arrowsForCoverage(arrows), instances),
  };
}

/** Counts the runs that all scenarios have read back. */
export function withReadCounts(verdict: SpecVerdict, cells: readonly Cell[]): SpecVerdict {
  const all = cells.flatMap((cell) => cell.verdict.readBack ?? []);
  if (all.length === 0) return verdict;
  const total = (name: keyof ReadCounts): number => sum(all.map((counts) => counts[name]));
  const readBack = {
    confirmed: total('confirmed'),
    unknown: total('unknown'),
    lost: total('lost'),
    stale: total('stale'),
    doubled: total('doubled'),
  };
  return withNotes({ ...verdict, readBack }, [{ kind: 'advice', text: readCountsText(readBack) }]);
}

function mergeArrow(shown: ArrowVerdict, all: readonly ArrowVerdict[]): ArrowVerdict {
  const telling =
    all.find(({ mismatch }) => mismatch !== undefined) ?? [shown, ...all].find(({ status }) => status !== 'unseen');
  return {
    ...(telling ?? shown),
    events: sum(all.map(({ events }) => events)),
    instances: sum(all.map(({ instances }) => instances)),
  };
}
