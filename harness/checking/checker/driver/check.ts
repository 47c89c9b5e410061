import { ExpressionErrors, type Contract } from '../../../diagrams/contract/index.ts';
import type { Trace } from '../../../traces/trace/index.ts';
import type { SpecVerdict } from '../../verdict/index.ts';
import { planCheck } from '../adaptation/plan.ts';
import { prepareEvents, type Prepared } from '../adaptation/prepare.ts';
import { verdictOfResult, withoutCalls } from '../calls/index.ts';
import { withDrawnKinds } from '../matching/drawn-kinds.ts';
import { TIMELINES_MAX, withoutTimeline } from '../results/result-builder.ts';
import { assemble } from '../summary/assemble.ts';
import { withExpressionErrors } from '../summary/expression-errors.ts';
import type { Findings } from '../summary/findings.ts';
import { withRelayHops } from '../summary/relay-hops.ts';
import { createBatchChecker } from '../large-traces/batch-checker.ts';
import { RecordingChecker } from './check-calls.ts';
import { checkPartition } from '../in-memory/check-partition.ts';
import type { CheckOptions } from '../in-memory/options.ts';

/**
 * Checks a trace that is in memory against a contract. It has no side effects, and does not throw for any contract from
 * `compileContract` and any trace from a reader. For large traces, use `checkStream`.
 */
export function check(contract: Contract, trace: Trace, options: CheckOptions = {}): SpecVerdict {
  return (
    checkCalls([contract], trace, options)?.[0] ??
    withRelayHops(contract, trace, assemble(findingsOf(contract, trace, options)))
  );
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
  const checker = new RecordingChecker(contracts, calls, options);
  do checker.add(trace.events);
  while (checker.beginsAnotherPass());
  const { otherContracts } = checker;
  const others =
    otherContracts.length === 0 ? [] : createBatchChecker(otherContracts, options).check(withoutCalls(trace));
  const results = checker.finish(others, trace.losses);
  return contracts.flatMap((contract, at) => (results[at] === undefined ? [] : verdictOfResult(contract, results[at])));
}

/** The results of a check, before they become a verdict. */
export function findingsOf(contract: Contract, recorded: Trace, options: CheckOptions): Findings {
  const trace = withDrawnKinds(contract, recorded);
  const plan = planCheck(contract, trace);
  return findingsOfPrepared(prepareEvents(plan, trace.events, options.orderStatesMax), trace, options);
}

/** The findings for events that `prepareEvents` has already adapted. */
export function findingsOfPrepared(prepared: Prepared, trace: Omit<Trace, 'events'>, options: CheckOptions): Findings {
  const errors = new ExpressionErrors();
  const findings = errors.collect(() =>
    checkPartition(prepared, { begun: trace.begun, complete: options.complete ?? trace.ended }, options),
  );
  let conforming = 0;
  const instances = findings.instances.map((one) =>
    one.outcome === 'conforms' && ++conforming > TIMELINES_MAX ? withoutTimeline(one) : one,
  );
  return withExpressionErrors({ ...findings, instances }, errors.remarks());
}
