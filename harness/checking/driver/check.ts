import type { Contract } from '../../core/contract/index.ts';
import { sourceOf, TRACE_SOURCES, verdictOfResult } from '../../sources/index.ts';
import type { Trace, WireFacts } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { findingsOfTrace, verdictOfFindings } from '../../core/check.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { createBatchChecker } from '../../large-traces/index.ts';
import { assemble } from '../../core/checker/summary/assemble.ts';
import type { Findings } from '../../core/checker/summary/findings.ts';
import { withDifferences } from '../../sources/kubernetes/own-words/index.ts';
import { checkWire } from '../../sources/wire/index.ts';
import { contractOfCluster, contractOfTrace, prepareTrace, type PreparedTrace } from './prepare-trace.ts';
import { reviewVerdict } from './review-verdict.ts';
import type { Reviewed } from './reviewed-result.ts';

/** Like `check`, but its notes have not taken effect. For callers that ask whether the runs follow the diagram, or add notes. */
export function checkRuns(drawn: Contract, given: Trace, options: CheckOptions = {}): SpecVerdict {
  if (given.wire !== undefined) return checkOnWire(drawn, given.wire, given, options, checkRuns);
  const contract = contractOfTrace(drawn, given);
  const prepared = prepareTrace(contract, given, options);
  const [ofCalls] = checkCalls([contract], prepared.trace, options) ?? [];
  return ofCalls ?? reviewedVerdict(contract, prepared, findingsOf(contract, prepared, options), options).verdict;
}

/** A record of the wire names the members of its cluster. */
const checkOnWire = (
  drawn: Contract,
  wire: WireFacts,
  { faults, reads }: Trace,
  options: CheckOptions,
  check: typeof checkWithoutHints,
): SpecVerdict =>
  checkWire(drawn, { wire, faults, reads }, (contract, trace) =>
    check(contractOfCluster(contract, wire.groups), trace, trace.ended ? options : { ...options, complete: false }),
  );

/** The verdict for what the search has found in a trace in memory. */
export function reviewedVerdict(
  contract: Contract,
  prepared: PreparedTrace,
  findings: Findings,
  options: CheckOptions,
): Reviewed {
  const checked = verdictOfFindings(contract, prepared.trace, findings, options);
  const assembled =
    contract.isOfControlPlane === true ? withDifferences(checked, contract, prepared.translated) : checked;
  return { assembled, verdict: reviewVerdict(assembled, contract, prepared, options) };
}

/** Like `checkRuns`, without advisory notes and the table of unmatched events. For callers that discard most verdicts. */
export function checkWithoutHints(contract: Contract, given: Trace, options: CheckOptions): SpecVerdict {
  if (given.wire !== undefined) return checkOnWire(contract, given.wire, given, options, checkWithoutHints);
  return checkCalls([contract], given, options)?.[0] ?? checkWithUnmatched(contract, given, options).verdict;
}

/** Like `checkWithoutHints`, with the events between the diagram's participants that match no arrow. */
export function checkWithUnmatched(
  contract: Contract,
  given: Trace,
  options: CheckOptions,
): { readonly verdict: SpecVerdict; readonly unmatched: Trace['events'] } {
  const prepared = prepareTrace(contract, given, options);
  const findings = findingsOf(contract, prepared, options);
  const verdict = reviewVerdict(assemble(findings, { hints: false }), contract, prepared, options);
  return { verdict, unmatched: findings.unmatched };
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

/** The results of a check, before they become a verdict. A read finds its run by the timelines. */
export const findingsOf = (contract: Contract, { trace }: PreparedTrace, options: CheckOptions): Findings =>
  findingsOfTrace(contract, trace, sourceOf(contract, trace), trace.reads ? { ...options, timelines: true } : options);
