import { holdsConcurrent, nodesOf, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { LimitExceeded, TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinLimits } from '../automaton/compile.ts';
import type { Machine } from '../automaton/step.ts';
import { checkNestedInstances } from '../correlation/nested-keys.ts';
import { assignEvents } from '../correlation/assign.ts';
import { CorrelationResolver, type CheckedSlices } from '../correlation/resolve.ts';
import { commitTrial, conforms, runTrial, type SliceMonitor, type Trial } from '../correlation/trial.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { RUNS_MAX } from '../monitor/instance-monitor.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { BroadcastEvents } from '../slicing/broadcast-events.ts';
import { hasEach } from '../slicing/expand-each.ts';
import { anonymousKey, TRACE_KEY, type Slice, type Slicing } from '../slicing/slices.ts';
import type { SliceBounds } from './options.ts';
import { compileFor, monitorFor } from './slice-monitor.ts';
import { hasFanOuts } from '../monitor/members/layout.ts';

/** With an `each` loop, the contract is expanded and compiled for each instance. */
const isExpanded = (contract: Contract): boolean =>
  hasFanOuts(contract) ? nodesOf(contract.term).some((node) => 'each' in node) : hasEach(contract);

/** Monitors each instance, after assigning any events that several instances may consume. */
export function checkSlices(
  contract: Contract,
  { slices, broadcast, orphaned }: Slicing,
  facts: TraceFacts,
  options: SliceBounds,
): CheckedSlices {
  const { termsMax = TERMS_MAX, runsMax = RUNS_MAX } = options;
  const shared = isExpanded(contract) ? null : withinLimits(() => compileFor('check', contract, options));
  if (shared instanceof LimitExceeded) return { instances: [], reason: shared.finding };
  const monitorWith = (machine: Machine | null, purpose = 'check'): SliceMonitor =>
    monitorFor(contract, machine, purpose, options);
  // Trial runs must not use up the state limit of the real check.
  const trial = (): SliceMonitor =>
    monitorWith(shared === null ? null : compileFor('trial', contract, options), 'trial');
  const instances = slices.filter(({ events }) => events.some(createsInstance));
  const isCorrelated = broadcast.length + orphaned.length === 0 && instances.length <= runsMax;
  const accepted = isCorrelated ? acceptRequests(instances, monitorWith(shared), facts) : null;
  if (accepted !== null) return { instances: accepted, reason: null };
  const nested = isCorrelated ? checkNestedInstances(contract, instances, monitorWith(shared), facts) : null;
  if (nested !== null) return { instances: nested, reason: null };
  // The search for an assignment uses the contract without expanded `each` loops, and so treats their iterations as
  // sequential. The monitor then verifies the result with the expanded contract.
  const assignment = withinLimits(() =>
    assignEvents(shared ?? machineOf(contract, termsMax), {
      slices: instances,
      broadcast,
      order: facts.order,
      conformAnonymously: (events) => conformAnonymously(contract, events, { monitor: trial(), facts }),
    }),
  );
  const hasExceededLimit = assignment instanceof LimitExceeded;
  return new CorrelationResolver(contract, facts, {
    monitor: monitorWith(hasExceededLimit && shared !== null ? machineOf(contract, termsMax) : shared),
    createTrialMonitor: trial,
    slices: instances,
    broadcast: broadcast.length === 0 ? null : new BroadcastEvents(broadcast),
    orphaned,
    // An assignment is usable only if all instances are checked together.
    assignment: facts.accounted === undefined || hasExceededLimit ? null : assignment,
  }).resolve(runsMax);
}

/** Requests with their own trace IDs share no events, so they need no assignment. Returns null unless all of them conform. */
function acceptRequests(slices: readonly Slice[], monitor: SliceMonitor, facts: TraceFacts): InstanceVerdict[] | null {
  const isOwnTrace = ({ key, events }: Slice): boolean =>
    key.has(TRACE_KEY) && events.every(({ sourced }) => sourced.event.traceId === key.get(TRACE_KEY));
  if (facts.order !== null || !slices.every(isOwnTrace)) return null;
  const trials: Trial[] = [];
  for (const slice of slices) {
    const trial = runTrial(slice, { monitor, facts, recordsSkips: false });
    const isConsumed = slice.events.every(({ index }) => trial.accounted.has(index));
    if (trial.verdicts.length !== 1 || !trial.verdicts.every(conforms) || !isConsumed) return null;
    trials.push(trial);
  }
  for (const trial of trials) commitTrial(trial, facts);
  return trials.flatMap(({ verdicts }) => verdicts);
}

/** Whether these events conform as the runs of an anonymous instance. */
function conformAnonymously(
  contract: Contract,
  events: readonly MatchedEvent[],
  {
    monitor,
    facts: { begun, complete, preconditions, order },
  }: { readonly monitor: SliceMonitor; readonly facts: TraceFacts },
): boolean {
  const accounted = new Set<number>();
  const facts: TraceFacts = { begun, complete, preconditions, order, accounted, isAnonymous: true };
  const verdicts = monitor({ key: anonymousKey(contract), events }, facts);
  // Anonymous iterations of concurrent loops are not reported as runs, so an unfinished one would go unnoticed.
  const isReported = !holdsConcurrent(contract.term);
  return (
    verdicts.every(({ outcome }) => outcome === 'conforms' || (isReported && outcome === 'incomplete')) &&
    events.every(({ index }) => accounted.has(index))
  );
}

/** Whether the event is enough to create an instance. An event that only matches `ends` is not. */
const createsInstance = (event: MatchedEvent): boolean =>
  candidatesOfEvent(event).length > 0 ||
  (event.rules?.forbidden.length ?? 0) > 0 ||
  (event.rules?.failed.length ?? 0) > 0;
