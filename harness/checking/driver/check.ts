import type { Contract } from '../../core/contract/index.ts';
import { sourceOf, TRACE_SOURCES, verdictOfResult } from '../../sources/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { checkTrace, findingsOfTrace } from '../../core/check.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { createBatchChecker } from '../../large-traces/index.ts';
import { assemble } from '../../core/checker/summary/assemble.ts';
import type { Findings } from '../../core/checker/summary/findings.ts';
import { reviewMerge, withProvenOrder } from './merged-logs.ts';

/**
 * Checks a trace that is in memory against a contract. It has no side effects, and does not throw for any contract from
 * `compileContract` and any trace from a reader. For large traces, use `checkStream`.
 */
export function check(contract: Contract, trace: Trace, options: CheckOptions = {}): SpecVerdict {
  const proven = withProvenOrder(contract, trace);
  const verdict =
    checkCalls([contract], trace, options)?.[0] ?? checkTrace(contract, proven, sourceOf(contract, proven), options);
  return reviewMerge(verdict, contract, trace);
}

/** Like `check`, without advisory notes and the table of unmatched events. For callers that discard most verdicts. */
export function checkWithoutHints(contract: Contract, trace: Trace, options: CheckOptions): SpecVerdict {
  return (
    checkCalls([contract], trace, options)?.[0] ?? assemble(findingsOf(contract, trace, options), { hints: false })
  );
}

/** Like `checkWithoutHints`, with the events between the diagram's participants that match no arrow. */
export function checkWithUnmatched(
  contract: Contract,
  trace: Trace,
  options: CheckOptions,
): { readonly verdict: SpecVerdict; readonly unmatched: Trace['events'] } {
  const findings = findingsOf(contract, trace, options);
  return { verdict: assemble(findings, { hints: false }), unmatched: findings.unmatched };
}

/**
 * The verdicts for a recording of calls, in which diagrams with the same entry point are alternatives. Undefined for any
 * other trace.
 */
export function checkCalls(
  contracts: readonly Contract[],
  trace: Trace,
  options: CheckOptions = {},
): SpecVerdict[] | undefined {
  const { calls } = trace;
  if (calls === undefined) return undefined;
  const { RecordingChecker, withoutCalls } = TRACE_SOURCES.calls();
  const checker = new RecordingChecker(contracts, calls, options);
  do checker.add(trace.events);
  while (checker.beginsAnotherPass());
  const { otherContracts } = checker;
  const others =
    otherContracts.length === 0 ? [] : createBatchChecker(otherContracts, options).check(withoutCalls(trace));
  const results = checker.finish(others, verdictOfResult, trace.losses);
  return contracts.flatMap((contract, at) => (results[at] === undefined ? [] : verdictOfResult(contract, results[at])));
}

/** The results of a check, before they become a verdict. */
export function findingsOf(contract: Contract, trace: Trace, options: CheckOptions): Findings {
  const proven = withProvenOrder(contract, trace);
  return findingsOfTrace(contract, proven, sourceOf(contract, proven), options);
}
