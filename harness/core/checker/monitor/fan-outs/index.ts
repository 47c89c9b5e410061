/** Monitors an instance of a diagram with fan-outs. README.md has the design. */
import type { Contract } from '../../../contract/index.ts';
import { limitExceeded, type Finding, type InstanceVerdict } from '../../../verdict/index.ts';
import { sendOf } from '../../algebra/occurrence.ts';
import { startsLate } from '../../automaton/late-start.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import { isUnsuccessful } from '../../matching/outcome.ts';
import { hasFullKey, runsMayOverlap } from '../../slicing/slices.ts';
import { fanOutsOf, isCounted, scopeOf } from '../members/layout.ts';
import type { InstanceContext } from '../trace-facts.ts';
import { programOf } from './compile.ts';
import { doubtOfMembers, groupsOfRun, groupsOfTrace, type Groups } from './groups.ts';
import { maskOf, type Mask } from './orderings.ts';
import { Placer, type Runs } from './placer.ts';
import { placedRuns, type Doubt, type PlacedRun } from './placed-runs.ts';
import type { PlainMonitor } from './rules.ts';
import { findReading, type Found, type SearchOptions } from './search.ts';
import { stepsOf } from './list-steps.ts';
import type { Step } from './steps.ts';
import { verdictsOf } from './verdicts.ts';
import { reasonToDecline } from './declined.ts';
import { Preferences } from './preferences.ts';

/** The default limit on the readings that one search tries after the likeliest. A long instance gets more. */
const READINGS_MAX = 50_000;
const READINGS_PER_STEP = 2;

/** The verdict of each run, or the reason why the instance has none. */
export function checkFanOuts(context: InstanceContext, monitor: PlainMonitor): InstanceVerdict[] | Finding {
  const { machine, slice, facts } = context;
  const { contract } = machine;
  const failed = new Set(slice.events.filter((event) => isFailedCopy(contract, event)));
  for (const { index } of failed) facts.accounted?.add(index);
  const events = slice.events.filter((event) => !failed.has(event));
  const steps = stepsOf(programOf(machine), events, facts.order);
  const groups = groupsOfTrace(contract);
  const doubt = doubtOfMembers(contract, groups, steps) ?? reasonToDecline(contract, steps);
  if (doubt !== undefined) return doubt;
  const runs = placeSteps(context, steps, groups);
  if (beganEarlier(context, runs, steps)) return { kind: 'begun-before', text: 'begun before the trace' };
  const haveOwnGroups = fanOutsOf(contract).some(({ lifeline }) => !groups(lifeline).isKnown);
  return verdictsOf(context, haveOwnGroups ? runs.flatMap((run) => withOwnGroups(context, run)) : runs, {
    steps,
    monitor,
  });
}

/** Where answers are counted, an error that no arrow draws is a copy that never finishes. */
const isFailedCopy = (contract: Contract, { messages, wrongStatus, rules, sourced }: MatchedEvent): boolean =>
  messages.length === 0 &&
  rules === undefined &&
  wrongStatus.every((message) => scopeOf(contract, message).some(isCounted)) &&
  isUnsuccessful(sourced.event);

/**
 * A run conforms if one reading fits whatever the trace leaves open. It violates if none fits even with the benefit of
 * every doubt.
 */
function placeSteps(context: InstanceContext, steps: readonly Step[], groupOf: Groups): PlacedRun[] {
  const { machine, facts } = context;
  const { readingsMax = READINGS_MAX } = facts;
  const unobserved = unobservedSends(context, steps);
  const options = {
    isComplete: facts.complete,
    retriesMax: readingsMax + READINGS_PER_STEP * steps.length,
    mayLeave: leaveRule(context, steps),
  };
  const program = programOf(machine);
  const instance = { program, preferences: new Preferences(program, steps), lanes: new Map<string, number>() };
  const search = (isLenient: boolean, runs: Runs): Found =>
    findReading(new Placer(instance, { groupOf, unobserved, isLenient, isForced: false }, runs), steps, options);
  const exceeded = limitExceeded(
    `${readingsMax} ways to place the events of a fan-out; record "replyTo" or "traceId"`,
    'orderStatesMax',
  );
  const limit: Doubt = { ...exceeded, namesFault: true };
  const strict = search(false, runsOf(context));
  let closest = strict;
  for (const { runs, finding } of strict.faults.size === 0 ? [] : doubtsOf(context, steps)) {
    const lenient = search(true, runs);
    // A search that was cut short lacks the later runs.
    if (closest.objectionCount === Infinity && lenient.faults.size === 0)
      return placedRuns(lenient, () => finding).map((run) => ({ ...run, doubt: finding }));
    const faults = [...lenient.faults.values()];
    if (!faults.some(({ isCertain }) => isCertain))
      return placedRuns(closest, () => (faults.length === 0 ? finding : limit));
    if (lenient.objectionCount < closest.objectionCount) closest = lenient;
  }
  return placedRuns(closest, ({ isCertain }) => (isCertain ? undefined : limit));
}

/** If a trace that goes on has one message as a receipt alone, any other may turn out to be one too. */
function unobservedSends({ machine, facts }: InstanceContext, steps: readonly Step[]): Mask {
  const received = steps.filter(({ letter }) => letter.end === 'only-receive').flatMap(({ messages }) => messages);
  const isFinal = facts.complete || facts.hasEnded === true || received.length === 0;
  return maskOf((isFinal ? received : [...machine.contract.messages.keys()]).map(sendOf));
}

const UNORDERED: Doubt = {
  namesFault: true,
  kind: 'ambiguous',
  text: 'the order of some events, or which answer they are, is not recorded',
};
const OVERLAPPING: Doubt = {
  kind: 'ambiguous',
  text: 'runs overlap, and their events have no trace ID; give the events of each request the same "traceId", or send one request at a time',
};

const runsOf = ({ machine, slice }: InstanceContext): Runs =>
  machine.contract.runs ?? (slice.key.size > 0 ? 'of-one-key' : 'in-sequence');

/** What the trace leaves open. Each entry allows more than the one before. */
function doubtsOf(context: InstanceContext, steps: readonly Step[]): { runs: Runs; finding: Doubt }[] {
  const {
    machine: { contract },
    facts,
  } = context;
  const isUnordered =
    facts.order !== null || steps.some(({ candidates }) => candidates.some(({ rivals }) => rivals !== 0n));
  return [
    ...(isUnordered ? [{ runs: runsOf(context), finding: UNORDERED }] : []),
    ...(runsMayOverlap(
      contract,
      steps.map(({ event }) => event),
    )
      ? [{ runs: 'overlapping' as const, finding: OVERLAPPING }]
      : []),
  ];
}

/** An event without the key may be another instance's. Of those above the first with the key, the latest are likeliest. */
function leaveRule({ slice, facts }: InstanceContext, steps: readonly Step[]): SearchOptions['mayLeave'] {
  const firstOwn = steps.findIndex(({ event }) => hasFullKey(slice, event));
  const latest = new Map(steps.slice(0, Math.max(0, firstOwn)).map(({ messages, event }) => [messages.join(), event]));
  return ({ event, time, candidates, messages }) => {
    const isOwn = firstOwn < 0 || candidates.length === 0 || hasFullKey(slice, event);
    if (isOwn || facts.mayDecline?.(event.index) === false) return 'no';
    return time.offset < firstOwn && latest.get(messages.join()) !== event ? 'likely' : 'if-unplaced';
  };
}

/** Without a begin marker, a first event that cannot start the diagram may be of a run that the trace has cut. */
function beganEarlier(
  { machine, slice, facts }: InstanceContext,
  runs: readonly PlacedRun[],
  steps: readonly Step[],
): boolean {
  const first = steps.find(({ candidates }) => candidates.length > 0);
  if (facts.begun || first === undefined || runs[0]?.fault?.step?.event !== first.event) return false;
  const instance = {
    machine,
    complete: facts.complete,
    isKeyed: slice.key.size > 0,
    hasFullKey: (event: MatchedEvent) => hasFullKey(slice, event),
  };
  return !startsLate(instance, first.letter, [...new Set(steps.map(({ letter }) => letter))]);
}

/** With `per: run`, the first search has only separated the runs. Each is searched again with the nodes that it has. */
function withOwnGroups(context: InstanceContext, run: PlacedRun): PlacedRun[] {
  const { machine, facts } = context;
  if (run.doubt !== undefined) return [run];
  const steps = stepsOf(
    programOf(machine),
    run.events.map(({ event }) => event),
    facts.order,
  );
  const groups = groupsOfRun(machine.contract, steps);
  const doubt = doubtOfMembers(machine.contract, groups, steps);
  return doubt === undefined ? placeSteps(context, steps, groups) : [{ ...run, doubt }];
}
