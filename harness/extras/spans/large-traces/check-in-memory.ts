import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { planCheck, runsOfAdapted } from '../../../sources/index.ts';
import { splitterOf, ContractChecker, eventsOfNewShapes } from '../../../large-traces/index.ts';
import { findingsWithRepeats } from './routing/add-repeats.ts';
import { findingsOfRuns } from '../../../core/check.ts';
import type { PartitionOptions } from '../../../core/checker/in-memory/options.ts';
import type { Findings } from '../../../core/checker/summary/findings.ts';

/**
 * Gives the same findings as a check of each contract, but faster: a trace of spans that is known not to enter
 * a diagram is not adapted to it.
 */
export function findingsOfSpans(contracts: readonly Contract[], trace: Trace, options: PartitionOptions): Findings[] {
  const batch = { ...trace, traces: splitterOf(contracts, options)(trace.events) };
  return contracts.map((contract) => {
    const checker = new ContractChecker(contract, options);
    checker.plan = planCheck(contract, { ...trace, events: eventsOfNewShapes(contract, batch, new Set()) });
    const routed = checker.createRouter(trace).route(batch.traces, []);
    return findingsWithRepeats(findingsOfRuns(runsOfAdapted(routed.prepared), trace, options), routed);
  });
}
