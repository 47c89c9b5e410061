import { holdsConcurrent, type Contract } from '../../contract/index.ts';
import { limitExceeded, type Finding, type InstanceVerdict } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import type { AnonymousRuns } from '../monitor/anonymous-runs.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { anonymousKey, withEvents, type Slice } from '../slicing/slices.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { CorrelationContext, filterSlice, type CorrelationInput } from './context.ts';
import { assignExhaustively } from './exhaustive.ts';
import { reportLeftovers } from './leftovers.ts';
import type { UnassignedEvent } from './partial-assignment.ts';
import { borrowedArrows, tryWithSharing } from './sharing.ts';
import { conforms, conformsSoFar, isUnordered, runTrial, type Trial } from './trial.ts';

/** The verdicts of instances that were checked together. */
export interface CheckedSlices {
  readonly instances: readonly InstanceVerdict[];
  /** The limit that was exceeded; null if all instances were checked. */
  readonly reason: Finding | null;
  /** By arrow: the number of instances that lacked the event and shared another instance's. */
  readonly sharedCounts?: ReadonlyMap<number, number>;
  /** The instance of some calls was guessed, and every assignment tried has a violation. */
  readonly isGuessed?: boolean;
}

type RunTest = (verdict: InstanceVerdict) => boolean;

const NONE: ReadonlySet<number> = new Set();

/**
 * Checks instances that may compete for events, in four stages:
 * 1. Accept each instance that conforms with its assigned events.
 * 2. With concurrent loops and few events, try every other assignment. In a partial trace, then accept unfinished ones.
 * 3. Check the remaining instances with the unclaimed events, sharing claimed ones if necessary.
 * 4. Report the events that no instance consumed.
 */
export class CorrelationResolver {
  readonly #context: CorrelationContext;
  /** The instances accepted in the first stage. */
  readonly #settled = new Set<number>();
  readonly #borrowedCounts = new Map<number, number>();
  #isExhaustiveSearchAborted = false;

  constructor(contract: Contract, facts: TraceFacts, input: CorrelationInput) {
    this.#context = new CorrelationContext(contract, facts, input);
  }

  resolve(runsMax: number): CheckedSlices {
    const context = this.#context;
    const { assignment, slices } = context.input;
    let runsLeft = this.#checkAssigned(runsMax, conforms);
    if (this.#tryAllAssignments()) return this.#finish(false);
    if (!context.facts.complete) runsLeft = this.#checkAssigned(runsLeft, conformsSoFar);
    for (const [instanceId, slice] of slices.entries()) {
      if (this.#settled.has(instanceId)) continue;
      if (runsLeft <= 0) {
        context.facts.anonymousRuns?.resolve();
        return { instances: context.verdicts.flat(), reason: limitExceeded(`${runsMax} runs`, 'runsMax') };
      }
      const trial = tryWithSharing(context, instanceId, slice, runsLeft);
      this.#countBorrowed(slice, trial);
      context.accept(instanceId, trial);
      runsLeft -= trial.verdicts.length;
    }
    // Settled instances were checked without the unassigned events, so the monitor recorded no skips for them.
    for (const { index, canStart, reasons } of assignment?.unassigned ?? [])
      for (const { instanceId, reason } of reasons)
        if (this.#settled.has(instanceId)) context.skipped?.record(instanceId, index, { reason, canStart });
    reportLeftovers(context);
    return this.#finish(assignment?.isGuessed === true);
  }

  /** Returns the number of runs that may still be reported. */
  #checkAssigned(runsMax: number, isAccepted: RunTest): number {
    const context = this.#context;
    const { assignment, slices, broadcast } = context.input;
    if (assignment === null) return runsMax;
    for (const { index } of assignment.anonymousRuns.flat()) context.claimAnonymously(index);
    // Under a partial order, skipped events are not recorded, so an unassigned event would never be reported. Its
    // likely owner is therefore left for stage 3, where it is checked with that event.
    const deferred = context.skipped === null ? assignment.unassigned.map(likelyOwner) : [];
    const skipped = new Set([...deferred, ...this.#settled]);
    let runsLeft = runsMax;
    for (const [instanceId, slice] of slices.entries()) {
      if (runsLeft <= 0 || skipped.has(instanceId)) continue;
      const assigned = assignment.eventsByInstance[instanceId] ?? NONE;
      const own = filterSlice(slice, ({ index }) => assigned.has(index) || !assignment.shared.has(index));
      const received = context.broadcastEvents(assigned);
      const surplus = broadcast?.surplusRepliesTo([...slice.events, ...received]) ?? [];
      const trial = context.runTrial(withEvents(own, [...received, ...surplus]), runsLeft);
      if (!this.#confirmsAssignment(trial, assigned, isAccepted)) continue;
      for (const index of assigned) context.claimed.add(index);
      context.accept(instanceId, trial);
      this.#settled.add(instanceId);
      runsLeft -= trial.verdicts.length;
    }
    return runsLeft;
  }

  /** Whether the instance conforms and consumes all assigned events. A partial order may leave this undecided. */
  #confirmsAssignment({ verdicts, consumed }: Trial, assigned: ReadonlySet<number>, isAccepted: RunTest): boolean {
    if (this.#context.facts.order !== null) return verdicts.every((run) => conformsSoFar(run) || isUnordered(run));
    const indexes = new Set(consumed.map(({ index }) => index));
    return verdicts.every(isAccepted) && [...assigned].every((index) => indexes.has(index));
  }

  /**
   * With concurrent loops, an event may belong to several instances or to an anonymous one. Returns true if an
   * exhaustive search found and accepted such an assignment in which all instances conform.
   */
  #tryAllAssignments(): boolean {
    const context = this.#context;
    const { contract, facts, input } = context;
    const { slices } = input;
    if (context.skipped === null || input.broadcast !== null || !holdsConcurrent(contract.term)) return false;
    const isConsumed = (event: MatchedEvent): boolean =>
      candidatesOfEvent(event).length === 0 || facts.accounted?.has(event.index) === true;
    if (this.#settled.size === slices.length && slices.every(({ events }) => events.every(isConsumed))) return false;
    const searchMonitor = withinLimits(input.createTrialMonitor);
    if (searchMonitor instanceof LimitExceeded) return false;
    const trials = assignExhaustively({
      slices,
      anonymous: { key: anonymousKey(contract), events: [] },
      complete: facts.complete,
      runTrial: (slice, mode) =>
        runTrial(slice, {
          // The final check needs further states to list the pending messages, so it gets a new monitor whose state
          // limit the search has not used up.
          monitor: mode.outcomeOnly === true ? searchMonitor : input.createTrialMonitor(),
          facts: { ...facts, ...mode, mayDecline: () => mode.isAnonymous !== true },
          recordsSkips: true,
        }),
    });
    this.#isExhaustiveSearchAborted = trials === 'limit';
    if (trials === null || trials === 'limit') return false;
    context.claimed.clear();
    for (const [instanceId, trial] of trials.entries()) {
      const slice = slices[instanceId];
      if (slice !== undefined) this.#countBorrowed(slice, trial);
      if (slice !== undefined || !trial.verdicts.every(conforms)) context.accept(instanceId, trial);
      else for (const index of trial.accounted) context.claimAnonymously(index);
    }
    return true;
  }

  #countBorrowed(slice: Slice, trial: Trial): void {
    for (const arrow of borrowedArrows(this.#context, slice, trial))
      this.#borrowedCounts.set(arrow, (this.#borrowedCounts.get(arrow) ?? 0) + 1);
  }

  #finish(isGuessed: boolean): CheckedSlices {
    const { contract, facts, input, verdicts } = this.#context;
    // Concurrent loops never end, so their anonymous iterations are not reported as runs.
    const runs = input.assignment === null || holdsConcurrent(contract.term) ? [] : input.assignment.anonymousRuns;
    const anonymous = runs.map((events) => withEvents({ key: anonymousKey(contract), events: [] }, events));
    for (const slice of [...input.orphaned, ...anonymous])
      input.monitor(slice, { ...facts, mayDecline: () => false, isAnonymous: true });
    const instances = this.#downgradeGuesses(mergeAnonymousRuns(verdicts.flat(), facts.anonymousRuns));
    return { instances, reason: null, sharedCounts: this.#borrowedCounts, isGuessed };
  }

  /** A violation becomes inconclusive if the instance might conform under an assignment that was not tried. */
  #downgradeGuesses(instances: readonly InstanceVerdict[]): readonly InstanceVerdict[] {
    const { verdicts, ambiguity } = this.#context;
    const reason = `limit exceeded: too many ways to choose ${ambiguity}`;
    // The feasibility analysis can cost more than the check itself, so run it only if it could change a verdict.
    if (instances.every((verdict) => downgradeToInconclusive(verdict, reason) === verdict)) return instances;
    const feasible = this.#feasibleInstances();
    if (feasible.size === 0) return instances;
    const certain = new Set(verdicts.flatMap((runs, instanceId) => (feasible.has(instanceId) ? [] : runs)));
    return instances.map((verdict) => (certain.has(verdict) ? verdict : downgradeToInconclusive(verdict, reason)));
  }

  /** A search or analysis that exceeds a limit rules out no instance. */
  #feasibleInstances(): ReadonlySet<number> {
    const { verdicts, input } = this.#context;
    if (this.#isExhaustiveSearchAborted) return new Set(verdicts.keys());
    const feasible = withinLimits(() => input.assignment?.findFeasible?.() ?? NONE);
    return feasible instanceof LimitExceeded ? new Set(verdicts.keys()) : feasible;
  }
}

/** The first instance that was active at the event, or else its first possible owner. */
const likelyOwner = ({ reasons }: UnassignedEvent): number =>
  (reasons.find(({ reason }) => reason === 'within') ?? reasons[0])?.instanceId ?? -1;

/** Reports each anonymous run once, after the runs of the keyed instances. */
function mergeAnonymousRuns(instances: readonly InstanceVerdict[], shared?: AnonymousRuns): readonly InstanceVerdict[] {
  const replacements = shared?.resolve();
  if (replacements === undefined || replacements.size === 0) return instances;
  const anonymous = [...replacements.values()].flatMap((verdict) => verdict ?? []);
  return [...instances.filter((verdict) => !replacements.has(verdict)), ...anonymous];
}
