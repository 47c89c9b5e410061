/** Gives each placed run its verdict, and tells the check of the trace which events it has used. */
import type { Contract } from '../../../contract/index.ts';
import {
  EMPTY_RUN,
  withFinding,
  withViolations,
  type Finding,
  type InstanceVerdict,
  type Violation,
} from '../../../verdict/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { messageOf, sendOf } from '../../algebra/occurrence.ts';
import { LimitExceeded } from '../../algebra/terms.ts';
import { hasFullKey } from '../../slicing/slices.ts';
import { checkValues, NO_FAULTS, withValueNotes } from '../values/check-values.ts';
import { withMemberRows } from '../members/excerpts.ts';
import { scopeOf } from '../members/layout.ts';
import { checkOneOfMany } from '../members/one-of-many.ts';
import { forMembers } from '../members/texts.ts';
import { arrowsOf } from '../message-lookup.ts';
import { countByArrow } from '../run-report.ts';
import { stepOf } from '../run-step.ts';
import type { InstanceContext } from '../trace-facts.ts';
import { describeFault } from './faults.ts';
import type { Obstacle } from './parts/part.ts';
import { hasPlace, type Doubt, type PlacedRun } from './placed-runs.ts';
import { applyRules, type PlainMonitor, type RuleResult } from './rules.ts';
import type { Step } from './steps.ts';
import { requiredBy } from './value-texts.ts';
import { hasEach } from '../../slicing/expand-each.ts';
import { taggedLetters } from '../instance-letters.ts';
import { needsSearch } from './declined.ts';

/** The verdicts of an instance with these steps. Throws `LimitExceeded`. */
export function verdictsOf(
  context: InstanceContext,
  runs: readonly PlacedRun[],
  { steps, monitor }: { readonly steps: readonly Step[]; readonly monitor: PlainMonitor },
): InstanceVerdict[] {
  const { facts } = context;
  if (facts.runs !== undefined && runs.length > facts.runs.left)
    throw new LimitExceeded(`${facts.runs.max} runs`, 'runsMax');
  reportSkipped(
    context,
    runs,
    steps.filter(({ choice }) => choice?.kind !== 'spare'),
  );
  return runs.flatMap((run, at) => {
    const rules = applyRules(context, run.events, monitor);
    const verdict = { ...verdictOf(context, run, rules), run: at + 1 };
    return claimEvents(context, run, verdict) ? verdict : [];
  });
}

function verdictOf(context: InstanceContext, run: PlacedRun, rules: readonly RuleResult[]): InstanceVerdict {
  const { machine, slice, facts } = context;
  const { fault, doubt, pending } = run;
  const consumed = run.events.filter(hasPlace);
  const values = fault === undefined ? checkValues(machine.contract, consumed) : NO_FAULTS;
  const awaited = arrowsOf(machine, pending.flatMap(awaitedMessages));
  const counts: InstanceVerdict = {
    ...EMPTY_RUN,
    key: Object.fromEntries(slice.key),
    outcome: pending.length === 0 ? 'conforms' : 'incomplete',
    events: consumed.length,
    expected: fault === undefined ? awaited : [],
    taken: countByArrow(
      machine,
      consumed.map(({ message }) => [message, 1]),
    ),
    ...(machine.contract.rules && {
      steps: consumed.map(({ event, message }) =>
        stepOf(facts.unexpanded ?? machine.contract, event, Number(machine.contract.messages[message]?.drawn)),
      ),
    }),
  };
  const faults = fault === undefined ? checkOneOfMany(machine.contract, consumed) : describeFault(context, run, fault);
  const violated = withViolations(withValueNotes(counts, [...values.notes, ...run.notes]), [
    ...brokenRules(machine.contract, rules).filter((one) => !isInDoubt(run, one)),
    ...(doubt === undefined ? [...faults, ...values.violations] : []),
  ]);
  const doubts = rules.flatMap(({ verdicts }) => verdicts).flatMap(({ finding }) => finding ?? []);
  const verdict = [...doubts, ...(doubt === undefined ? [] : [withClosestFault(doubt, faults)])].reduce(
    withFinding,
    violated,
  );
  return withMemberRows(machine.contract, verdict, {
    events: run.events,
    counted: countedEvents(run),
    hasTimeline: facts.timelines === true,
  });
}

/** A reply with the wrong status may be another call's. */
const isInDoubt = ({ doubt, placements }: PlacedRun, { kind, event }: Violation): boolean =>
  doubt !== undefined &&
  kind === 'wrong-status' &&
  placements.some(({ step }) => step.choice !== undefined && step.event.sourced.event.seq === event?.seq);

function awaitedMessages(obstacle: Obstacle): readonly number[] {
  if (obstacle.kind === 'count') return obstacle.gate.count.messages;
  if ('fragment' in obstacle) return requiredBy(obstacle);
  return 'occurrence' in obstacle ? [messageOf(obstacle.occurrence)] : [];
}

const countedEvents = ({ fault }: PlacedRun): number[] =>
  (fault?.obstacles ?? [])
    .flatMap((one) => (one.kind === 'count' ? one.answers : []))
    .map(({ step }) => step.event.index);

function withClosestFault(doubt: Doubt, [first]: readonly Violation[]): Finding {
  const { namesFault, ...finding } = doubt;
  if (namesFault === undefined) return doubt;
  return first === undefined
    ? finding
    : { ...finding, text: `${finding.text}; in the likeliest reading, ${first.text}` };
}

/** Equal violations of several members are one, which names them. */
function brokenRules(contract: Contract, rules: readonly RuleResult[]): Violation[] {
  const all = rules.flatMap(({ cast, verdicts }) =>
    verdicts.flatMap(({ violations }) => violations.map((violation) => ({ violation, cast }))),
  );
  return groupsOf(all, ({ violation: { kind, arrow, mustFollow } }) => `${kind} ${arrow} ${mustFollow}`).map(
    (alike) => {
      const [{ violation }] = alike;
      const { arrow, mustFollow, expected } = violation;
      const fanOuts = contract.messages
        .filter(({ drawn }) => drawn === arrow || drawn === mustFollow)
        .flatMap(({ index }) => scopeOf(contract, index));
      const members = alike.flatMap(({ cast }) =>
        fanOuts.slice(-1).flatMap(({ lifeline }) => cast.get(lifeline) ?? []),
      );
      return forMembers({ ...violation, expected: expected.filter((one) => one === arrow) }, members);
    },
  );
}

/** Returns false if the run has no event with the key, and another instance has the same run. */
function claimEvents(context: InstanceContext, run: PlacedRun, verdict: InstanceVerdict): boolean {
  const { slice, facts } = context;
  const report = (final: InstanceVerdict): void => {
    queueAlignment(context, run, final);
  };
  for (const { event } of run.events) facts.accounted?.add(event.index);
  const shared = run.events.filter(({ event }) => !hasFullKey(slice, event)).map(({ event }) => event.index);
  const firstOwn = run.events.find(({ event }) => hasFullKey(slice, event));
  if (firstOwn === undefined) return facts.anonymousRuns?.addCandidate({ verdict, events: shared, report }) !== false;
  report(verdict);
  facts.anonymousRuns?.markConsumed(shared);
  for (const index of shared) facts.onConsumed?.({ index, isIdentified: index > firstOwn.event.index });
  return true;
}

/** The search for a smallest fix knows no fan-outs, conditions or parallel iterations. */
function queueAlignment({ machine, slice, facts }: InstanceContext, run: PlacedRun, verdict: InstanceVerdict): void {
  const { contract } = machine;
  const isValidPrefix = verdict.outcome === 'incomplete';
  if (needsSearch(contract) || hasEach(contract) || !(isValidPrefix || verdict.outcome === 'violates')) return;
  const own = run.placements.filter(({ step, candidate }) => candidate !== undefined || step.choice === undefined);
  const events = own.filter(({ step }) => !step.isReceipt).map(({ step }) => step.event);
  facts[isValidPrefix ? 'unfinished' : 'failed']?.add(verdict, () => ({
    contract,
    letters: taggedLetters(machine, { ...slice, events }, facts.order),
    mustComplete: facts.complete || run.fault?.step === undefined,
    isValidPrefix,
  }));
}

/** An event without the key that comes in the middle of the instance is likely to be its fault, if no other takes it. */
function reportSkipped(
  { machine, slice, facts }: InstanceContext,
  runs: readonly PlacedRun[],
  steps: readonly Step[],
): void {
  if (facts.onSkipped === undefined) return;
  const used = new Set(runs.flatMap(({ events }) => events).map(({ event }) => event));
  const first = steps.findIndex(({ event }) => hasFullKey(slice, event));
  const last = steps.findLastIndex(({ event }) => used.has(event));
  for (const { event, messages, time } of steps.filter((step) => !step.isReceipt && !used.has(step.event))) {
    const canStart = messages.some((message) => machine.deriver.enabled(machine.initial).includes(sendOf(message)));
    const reason = time.offset < last ? 'within' : 'past';
    const early = canStart ? 'dropped' : 'unstarted';
    facts.onSkipped(event.index, { reason: time.offset < first ? early : reason, canStart });
  }
}
