/** Makes one verdict of the scenarios of a diagram. */
import { arrowsForCoverage } from '../../core/checker/summary/call-statuses.ts';
import { coverageOf } from '../../core/checker/summary/coverage.ts';
import type { Contract } from '../../core/contract/index.ts';
import {
  withArrows,
  withNotes,
  withoutNotes,
  type ArrowVerdict,
  type SpecVerdict,
  uncheckedCount,
} from '../../core/verdict/index.ts';
import type { Cell } from './types.ts';
import { explainedVerdict } from './verdicts.ts';

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
const reachOf = ({ verdict }: Cell): number => verdict.arrows.filter(({ events }) => events > 0).length;
const uncheckedIn = ({ verdict }: Cell): number => uncheckedCount(verdict);

/** For scenarios of which none fails: the verdict on the one that reaches most arrows, with the counts of all. */
export async function mergeVerdicts(contract: Contract, cells: readonly Cell[]): Promise<SpecVerdict> {
  const [widest] = cells.toSorted(
    (one, other) => reachOf(other) - reachOf(one) || uncheckedIn(one) - uncheckedIn(other),
  );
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
  const differences = verdicts.flatMap(({ notes }) => notes.filter(({ kind }) => kind === 'difference'));
  const distinct = new Map(differences.map((note) => [note.text, note]));
  for (const { text } of shown.notes) distinct.delete(text);
  const noted = withNotes(shown, [...distinct.values()]);
  return {
    // The merged arrows say which of them no scenario has reached.
    ...withArrows(withoutNotes(noted, 'never-seen', 'unreached-arrow'), arrows),
    coverage: coverageOf(contract, arrowsForCoverage(arrows), instances),
    unlisted: instances.length - shown.instances.length,
  };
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
    ...withArrows(withoutNotes(shown, 'never-seen', 'unreached-arrow'), arrows),
    coverage: coverageOf(contract, arrowsForCoverage(arrows), instances),
  };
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
