import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../../core/checker/results/result-builder.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';

/** A stored result must give the same outcome as the verdict when it is merged, also with `--sure`. */
export function resultWithDoubt(
  result: PartitionResult,
  { outcome, finding, instances, notes = [] }: SpecVerdict,
): PartitionResult {
  const ofLines = notes.filter(({ topic }) => topic === 'lines');
  const isDoubted = finding?.kind === 'missing-evidence';
  if (!isDoubted && ofLines.length === 0) return result;
  const builder = new ResultBuilder(true);
  const hasWithdrawnViolation = outcome !== 'violates' && result.instances.some((run) => run.outcome === 'violates');
  const keepsRuns = instances.length > 0 && !hasWithdrawnViolation;
  if (!isDoubted || keepsRuns) builder.add(result);
  if (isDoubted) builder.addReason(finding);
  for (const { text: key, isUnchecked = false } of ofLines)
    builder.count('warnings', key, { key, count: 1, isUnchecked });
  return builder.build();
}
