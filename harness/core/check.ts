/**
 * The whole way from a contract and its events to a verdict:
 *
 *     text ─▶ parse ─▶ compile ─▶ contract ─┐
 *                                           ├─▶ find runs ─▶ monitor ─▶ verdict
 *     trace ─▶ read ─▶ events ──────────────┘
 *
 * mermaid/ parses, contract/ compiles and trace/ reads. This file does the rest. A large trace takes the same steps one
 * partition at a time, and recorded calls one run at a time (checker/in-memory/check-run.ts).
 */
import { ExpressionErrors, type Contract } from './contract/index.ts';
import { hasSeveralLogs, type Trace } from './trace/index.ts';
import type { SpecVerdict } from './verdict/index.ts';
import { checkPartition } from './checker/in-memory/check-partition.ts';
import type { CheckOptions } from './checker/in-memory/options.ts';
import { withDrawnKinds } from './checker/matching/drawn-kinds.ts';
import { planEvents } from './checker/planning/plan.ts';
import { scopedEvents } from './checker/planning/scope-traces.ts';
import { TIMELINES_MAX, withoutTimeline } from './checker/results/result-builder.ts';
import type { FoundRuns, Source } from './source.ts';
import { assemble } from './checker/summary/assemble.ts';
import { Warnings } from './checker/summary/counted.ts';
import { withExpressionErrors } from './checker/summary/expression-errors.ts';
import type { Findings } from './checker/summary/findings.ts';
import { withRelayHops } from './checker/summary/relay-hops.ts';
import { findingsByValues } from './checker/values/in-memory.ts';
import { withUnmatchedEvents } from './checker/in-memory/unmatched-events.ts';

/** Checks a trace that is in memory. Whatever the source, the same monitor decides. */
export function checkTrace(contract: Contract, trace: Trace, source: Source, options: CheckOptions): SpecVerdict {
  const findings = findingsOfTrace(contract, trace, source, options);
  // 3. The worst run decides the outcome. Anything that was skipped or guessed becomes a note.
  return withRelayHops(contract, trace, withUnmatchedEvents(assemble(findings), findings, options));
}

/** The results of a check, before they become a verdict. Drawn values become conditions and a key for both steps. */
export const findingsOfTrace = (drawn: Contract, trace: Trace, source: Source, options: CheckOptions): Findings =>
  findingsByValues(drawn, trace.events, (contract, events) => {
    // 1. The source says which events belong to a run, and which arrows may be absent.
    const found = findRuns(contract, { ...trace, events }, source, options);
    // 2. The monitor says of each run whether it follows the contract.
    return monitorRuns(found, trace, options);
  });

/** The first step. Plain events do not say which of them are replies, so the diagram does. */
function findRuns(contract: Contract, recorded: Trace, source: Source, options: CheckOptions): FoundRuns {
  const trace = withDrawnKinds(contract, recorded);
  return source.findRuns(source.plan(contract, trace), trace.events, options.orderStatesMax);
}

/**
 * The second step, and the only one that checks order, counts, branches and `break`:
 *
 * - checker/matching/ lists the arrows that each event matches, without regard to order.
 * - checker/monitor/run.ts feeds the events of a run to the contract, one at a time, in `Run.step`.
 * - checker/algebra/derivative-rules.ts computes what remains of the contract after an event. If two arrows are swapped,
 *   nothing remains after the first of their events.
 * - checker/monitor/violation-log.ts records that as `out-of-order`. If the skipped arrow never comes,
 *   checker/monitor/diagnosis.ts changes it to `missing`.
 */
export function monitorRuns(found: FoundRuns, trace: Omit<Trace, 'events'>, options: CheckOptions): Findings {
  const surroundings = {
    begun: trace.begun,
    complete: options.complete ?? trace.ended,
    isMerged: hasSeveralLogs(trace.merge),
  };
  const errors = new ExpressionErrors();
  const findings = errors.collect(() => checkPartition(found, surroundings, options));
  return withExpressionErrors(withFewTimelines(findings), errors.remarks());
}

/** A report draws only the first runs that conform. */
function withFewTimelines(findings: Findings): Findings {
  let conforming = 0;
  const instances = findings.instances.map((one) =>
    one.outcome === 'conforms' && ++conforming > TIMELINES_MAX ? withoutTimeline(one) : one,
  );
  return { ...findings, instances };
}

/** The source of native and plain events, which say themselves what they belong to: by a key, a trace ID or a parent. */
export const nativeSource = {
  plan: planEvents,
  findRuns(plan, events): FoundRuns {
    const warnings = new Warnings();
    return { plan, warnings, events: scopedEvents({ plan, warnings }, events) };
  },
} satisfies Source;
