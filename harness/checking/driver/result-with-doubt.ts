import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../../core/checker/results/result-builder.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';

/** A stored result must give the same outcome as the verdict when it is merged. */
export function resultWithDoubt(result: PartitionResult, { finding, instances }: SpecVerdict): PartitionResult {
  if (finding?.kind !== 'missing-evidence') return result;
  const builder = new ResultBuilder(true);
  if (instances.length > 0) builder.add(result);
  builder.addReason(finding);
  return builder.build();
}
