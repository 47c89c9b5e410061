/**
 * The whole way from a contract and its events to a verdict:
 *
 *     text ─▶ parse ─▶ compile ─▶ contract ─┐
 *                                           ├─▶ find runs ─▶ monitor and search ─▶ verdict
 *     trace ─▶ read ─▶ prepare ─▶ events ───┘
 *
 * mermaid/ parses, contract/ compiles, trace/ reads, and `prepareTrace` in harness/checking/driver/ prepares. This file
 * does the rest. A large trace takes the same steps one partition at a time, and recorded calls one run at a time
 * (checker/in-memory/check-run.ts).
 */
import { withRules } from './checker/rules/apply.ts';
import type { Contract } from './contract/index.ts';
import type { Trace } from './trace/index.ts';
import type { SpecVerdict } from './verdict/index.ts';
import { attemptsIn } from './checker/faults/attempts.ts';
import { findingsUnderFaults } from './checker/faults/check-faults.ts';
import { monitorRuns } from './checker/in-memory/monitor-runs.ts';
import type { CheckOptions } from './checker/in-memory/options.ts';
import { withUnmatchedEvents } from './checker/in-memory/unmatched-events.ts';
import { withDrawnKinds } from './checker/matching/drawn-kinds.ts';
import { planEvents } from './checker/planning/plan.ts';
import { scopedEvents } from './checker/planning/scope-traces.ts';
import { assemble } from './checker/summary/assemble.ts';
import { Warnings } from './checker/summary/counted.ts';
import type { Findings } from './checker/summary/findings.ts';
import { withUnchosenAnswers } from './checker/summary/unchosen-answers.ts';
import { withRelayHops } from './checker/summary/relay-hops.ts';
import { applyValues, withValueFindings, type WithValues } from './checker/values/in-memory.ts';
import { applyOperationValues } from './checker/values/operations.ts';
import type { FoundRuns, Source } from './source.ts';

/** Checks a prepared trace that is in memory. */
export function checkTrace(contract: Contract, trace: Trace, source: Source, options: CheckOptions): SpecVerdict {
  // Steps 1 to 5 are below.
  return verdictOfFindings(contract, trace, findingsOfTrace(contract, trace, source, options), options);
}

/** The verdict for the results of a check. Its notes take effect last, in `conclude` (verdict/conclude.ts). */
export function verdictOfFindings(
  contract: Contract,
  trace: Trace,
  findings: Findings,
  options: CheckOptions,
): SpecVerdict {
  // 6. The worst run decides the outcome. Anything that was skipped or guessed becomes a note.
  const verdict = assemble(findings);

  // 7. The reports get the events that match no arrow, and the hops of relayed arrows. These decide nothing.
  const withUnmatched = withUnmatchedEvents(verdict, findings, options);
  return withRelayHops(contract, trace, withUnmatched);
}

/** The results of a check, before they become a verdict. */
export function findingsOfTrace(drawn: Contract, trace: Trace, source: Source, options: CheckOptions): Findings {
  const { faults } = trace;
  if (faults === undefined) {
    const { values, found } = runsOf(drawn, trace, source, options);
    return withValueFindings(findingsOfRuns(found, trace, options), values, trace.events);
  }

  // Under a fault, messages may be sent again and runs may stop. checker/faults/ takes steps 4 and 5 with those choices.
  const attempts = attemptsIn(drawn, trace.events);
  const { values, found } = runsOf(withoutDuplicates(drawn), { ...trace, events: attempts.events }, source, options);
  return withValueFindings(findingsUnderFaults({ trace, faults, attempts, found }, options), values, trace.events);
}

/** `duplicates: allow` would hide the resends that a rule counts. */
const withoutDuplicates = (contract: Contract): Contract =>
  contract.valueSettings === undefined
    ? contract
    : { ...contract, valueSettings: { ...contract.valueSettings, allowsDuplicates: false } };

function runsOf(
  drawn: Contract,
  trace: Trace,
  source: Source,
  options: CheckOptions,
): { readonly values: WithValues; readonly found: FoundRuns } {
  // 1. Drawn values, as in `charge(orderId)`, become conditions and a key.
  const values = applyValues(drawn, trace.events);

  // 2. Plain events do not say which of them are replies, so the diagram does.
  const withKinds = withDrawnKinds(values.contract, { ...trace, events: values.events });

  // 3. The source says which events belong to a run, and which arrows may be absent.
  const plan = source.plan(values.contract, withKinds);
  return { values, found: source.findRuns(plan, withKinds.events, options.orderStatesMax) };
}

/** The results for the runs that a source has found. */
export function findingsOfRuns(found: FoundRuns, trace: Trace, options: CheckOptions): Findings {
  // A span has fields only once its source has said which arrow it is.
  const values = applyOperationValues(found.plan.contract, found.events);
  const runs = { ...found, plan: { ...found.plan, contract: values.contract }, events: values.events };

  // 4. Only this step checks order, counts, branches and `break`. Its folders are in checker/.
  //    - matching/ lists the arrows that each event matches, without regard to order.
  //    - The quick monitor (monitor/quick-monitor.ts) follows the likeliest reading of a run, and may accept it.
  //      algebra/derivative-rules.ts computes what remains of the contract after each event.
  //    - Otherwise the search (monitor/search/) decides. It tries each arrow, call, branch and run that the trace leaves
  //      open, and a run violates only if no walk through the diagram explains the events that certainly are its own.
  //      A search that reaches its bound is inconclusive. monitor/search/declined.ts lists what it leaves to the monitor.
  const findings = monitorRuns(runs, trace, options);

  // 5. The rules of notes, labels, `within` and `exclusive` are checked. A value that could not be compared is a finding too.
  return withValueFindings(withRules(withUnchosenAnswers(findings), trace, options), values, found.events);
}

/** The source of native and plain events, which say themselves what they belong to: by a key, a trace ID or a parent. */
export const nativeSource = {
  plan: planEvents,
  findRuns(plan, events): FoundRuns {
    const warnings = new Warnings();
    return { plan, warnings, events: scopedEvents({ plan, warnings }, events) };
  },
} satisfies Source;
