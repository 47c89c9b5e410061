import type { PartitionResult } from '../core/checker/results/partition-result.ts';
import { firsts, verdictOfPlanned } from '../core/checker/results/result-verdict.ts';
import { withUnreadWords, type SpecVerdict } from '../core/verdict/index.ts';
import type { Contract } from '../core/contract/index.ts';
import { asOperations } from '../core/checker/matching/as-operations.ts';
import { withValuePlans } from '../core/checker/values/value-plan.ts';
import { planFitted } from './choose-source.ts';
import { TRACE_SOURCES } from './table.ts';

/**
 * Turns a merged result into a verdict. Coverage, and whether nothing matched at all (`vacuous`), are decided here,
 * over all partitions.
 */
export function verdictOfResult(contract: Contract, result: PartitionResult): SpecVerdict {
  const { layers, planned, unobservable, values, spanValues } = result.tables;
  if (layers !== undefined) return TRACE_SOURCES.calls().verdictOfCalls(contract, result);
  const plan = planFitted(withValuePlans(contract, firsts(values)), {
    events: firsts(planned),
    unobservable: firsts(unobservable),
  });
  const checked = spanValues && withValuePlans(asOperations(plan.contract), firsts(spanValues));
  return withUnreadWords(verdictOfPlanned(checked ?? plan.contract, result), contract);
}
