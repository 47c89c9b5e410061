/** Explains the runs once they are decided. A reading that was tried and discarded gets no excerpt and no alignment. */
import { groupsOf } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { ALIGNMENT_BOUNDS, alignRuns, type AlignmentBounds } from '../alignment/align.ts';
import { explainByAlignment } from '../alignment/explain.ts';
import { runToAlign } from '../alignment/failed-runs.ts';
import { withExcerpt } from '../violations/excerpt.ts';

/** After this many searches have exceeded their limit, later partitions are not aligned. */
const ABANDONED_MAX = 2;

/**
 * Fills in the excerpts and alignments that `checkInstances` deferred. `abandoned` counts the searches of earlier
 * partitions that exceeded a limit.
 */
export function explainRuns(
  { drawn }: Contract,
  instances: readonly InstanceVerdict[],
  limits: AlignmentBounds = ALIGNMENT_BOUNDS,
  abandoned = 0,
): InstanceVerdict[] {
  const bounds = abandoned < ABANDONED_MAX ? limits : { ...limits, statesMax: 0 };
  const runs = instances.flatMap((verdict) => runToAlign(verdict) ?? []);
  // Each outcome has its own search budget, so incomplete runs cannot use up that of failed runs.
  const groups = groupsOf(runs, ({ verdict }) => verdict.outcome);
  const alignments = new Map(groups.flatMap((group) => [...alignRuns(group, bounds)]));
  return instances.map(withExcerpt).map((verdict) => {
    const run = runToAlign(verdict);
    if (run === undefined) return verdict;
    const unaligned = { ...verdict };
    delete unaligned.alignment;
    const alignment = alignments.get(run);
    return alignment === undefined ? unaligned : explainByAlignment(unaligned, alignment, drawn);
  });
}
