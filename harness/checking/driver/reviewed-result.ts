/** A saved result has no trace, so it keeps what the reviews of its verdict have found. */
import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../../core/checker/results/result-builder.ts';
import { withoutNotes, type SpecVerdict } from '../../core/verdict/index.ts';

/** A verdict before and after `reviewVerdict`. */
export interface Reviewed {
  readonly assembled: SpecVerdict;
  readonly verdict: SpecVerdict;
}

const NOT_KEPT = {
  kind: 'missing-evidence',
  text: 'a scenario of the grid violates on the wire or in a read, which a result does not keep; check its folder',
} as const;

/** The result with the notes and the doubt that the reviews added, and without the runs if they withdrew those. */
export function reviewedResult(result: PartitionResult, { assembled, verdict }: Reviewed): PartitionResult {
  if (verdict === assembled) return result;
  const builder = new ResultBuilder(true);
  const isWithdrawn =
    verdict.instances.length < assembled.instances.length ||
    (assembled.outcome === 'violates' && verdict.outcome !== 'violates');
  if (!isWithdrawn) builder.add(result);
  if (verdict.finding?.kind === 'missing-evidence') builder.addReason(verdict.finding);
  if (verdict.outcome === 'violates' && assembled.outcome !== 'violates') builder.addReason(NOT_KEPT);
  // The advice on the lines of one log does not hold for the merged result.
  const { notes } = withoutNotes(verdict, 'open-lines', 'no-lines');
  for (const { text: key, ...note } of notes.filter((one) => !assembled.notes.includes(one)))
    builder.count('warnings', key, { ...note, key, count: 1 });
  return builder.build();
}
