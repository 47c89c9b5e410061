import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { planCheck, runsOfAdapted } from '../../../sources/index.ts';
import { assemble } from '../../../core/checker/summary/assemble.ts';
import { splitterOf, ContractChecker, eventsOfNewShapes } from '../../../large-traces/index.ts';
import { findingsWithRepeats } from './routing/add-repeats.ts';
import { monitorRuns } from '../../../core/checker/in-memory/monitor-runs.ts';
import { withUnmatchedEvents } from '../../../core/checker/in-memory/unmatched-events.ts';
import type { PartitionOptions } from '../../../core/checker/in-memory/options.ts';

/**
 * Gives the same verdicts as calling `check` for each contract, but faster: a trace of spans that is known not to enter
 * a diagram is not adapted to it.
 */
export function checkSpansInMemory(
  contracts: readonly Contract[],
  trace: Trace,
  options: PartitionOptions,
): SpecVerdict[] {
  const batch = { ...trace, traces: splitterOf(contracts, options)(trace.events) };
  return contracts.map((contract) => {
    const checker = new ContractChecker(contract, options);
    checker.plan = planCheck(contract, { ...trace, events: eventsOfNewShapes(contract, batch, new Set()) });
    const routed = checker.createRouter(trace).route(batch.traces, []);
    const findings = findingsWithRepeats(monitorRuns(runsOfAdapted(routed.prepared), trace, options), routed);
    return withUnmatchedEvents(assemble(findings), findings, options);
  });
}
