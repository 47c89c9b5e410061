/** Makes one verdict of the runs of a diagram. */
import { check } from '../../../harness/checking/driver/index.ts';
import { arrowsForCoverage } from '../../../harness/core/checker/summary/call-statuses.ts';
import { coverageOf } from '../../../harness/core/checker/summary/coverage.ts';
import type { Contract } from '../../../harness/core/contract/index.ts';
import { withArrows, type ArrowVerdict, type SpecVerdict } from '../../../harness/core/verdict/index.ts';
import type { Cell } from './play-diagram.ts';

/** The notes on arrows that one run did not reach. The merged arrows say which of them no run reached. */
const UNREACHED = /^(?:never seen in this trace|seen only outside its runs|checked in no run)/;
const COUNTS_AS_UNCHECKED = /^checked in no run/;

/** The verdict on one run, with its explanations and timelines. */
export const explainedVerdict = (contract: Contract, { played }: Cell): SpecVerdict =>
  check({ ...contract }, played.trace, { complete: played.stuck === null, timelines: true });

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);
const reachOf = ({ verdict }: Cell): number => verdict.arrows.filter(({ events }) => events > 0).length;
const uncheckedIn = ({ verdict }: Cell): number => verdict.unchecked ?? 0;

/** For runs of which none fails: the verdict on the one that reaches most arrows, with the counts of all. */
export function mergeVerdicts(contract: Contract, cells: readonly Cell[]): SpecVerdict {
  const [widest] = cells.toSorted(
    (one, other) => reachOf(other) - reachOf(one) || uncheckedIn(one) - uncheckedIn(other),
  );
  if (widest === undefined) throw new Error('every diagram has a run, even if that does not start its flow');
  const shown = explainedVerdict(contract, widest);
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
    coverage: coverageOf(contract, arrowsForCoverage(arrows), instances),
    unlisted: instances.length - shown.instances.length,
    remarks: shown.remarks.filter((note) => !UNREACHED.test(note)),
    unchecked: (shown.unchecked ?? 0) - shown.remarks.filter((note) => COUNTS_AS_UNCHECKED.test(note)).length,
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
