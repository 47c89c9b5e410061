/** Takes each call of a test through the first three stages. A call that an enclosing run has checked begins no run. */
import { hasBody, hasFailed, type CallNode } from './call-tree.ts';
import type { Cutter, Visit } from './cut/cutter.ts';
import type { Entry } from './cut/entries.ts';
import { recursionsOf, type Run } from './cut/run.ts';
import { startNameOf, type StartFunction, type StartFunctions } from './cut/start-functions.ts';
import type { Evidence } from './evidence.ts';
import { chosenAmong, descriptionOf, type Description } from './monitor/alternatives.ts';
import type { CheckedRun } from './monitor/checked-run.ts';
import type { Monitor } from './monitor/monitor.ts';
import type { Resolution, ResolvedCall } from './resolve/resolution.ts';

/** A checked run, before it is compared with the other diagrams. */
export interface FoundRun {
  readonly checked: CheckedRun;
  readonly description: Description;
  /** Another entry of the same diagram describes it better. */
  readonly isElsewhere: boolean;
  /** It belongs to a flow that began at the top of the diagram. */
  readonly isWhole: boolean;
  /**
   * Undrawn code called it in the middle of the diagram. Another caller may use a function in another way, so its violation
   * counts only if no run takes that arrow as drawn.
   */
  readonly isDoubtful: boolean;
}

/** The stages of one diagram. */
export interface Stages {
  readonly resolution: Resolution;
  readonly cutter: Cutter;
  readonly monitor: Monitor;
  readonly evidence: Evidence;
  /** The functions at which undrawn entries begin. Until they are chosen, this collects the candidates. */
  readonly starts: StartFunctions | readonly StartFunction[];
}

interface Place extends Visit {
  /** The participant that is executing. */
  readonly owner: number | undefined;
  /** An enclosing call ended with an error, or its run stopped with one. */
  readonly isInFailure: boolean;
}

/** All runs in a call whose recording was cut are inconclusive, and it may have 100,000. */
const CUT_RUNS_MAX = 100;

/** Finds the runs inside one outermost call. */
export class RunFinder {
  readonly #stages: Stages;
  readonly #checkedCalls = new Set<ResolvedCall>();
  /** By background call or recursive call: the run that made it. */
  readonly #outerRuns = new Map<ResolvedCall, FoundRun>();

  constructor(stages: Stages) {
    this.#stages = stages;
  }

  runsIn(call: ResolvedCall): FoundRun[] {
    const root: CallNode = call.node;
    const runsMax = root.call.gap === undefined ? Infinity : CUT_RUNS_MAX;
    const found: FoundRun[] = [];
    const pending: Place[] = [{ call, root, owner: call.callee.owner, depth: 0, isInRun: false, isInFailure: false }];
    for (let place = pending.pop(); place !== undefined && found.length < runsMax; place = pending.pop()) {
      const runs = hasBody(place.call.node) && !this.#checkedCalls.has(place.call) ? this.#runsAt(place) : [];
      for (const run of place.isInFailure ? runs.flatMap(inFailure) : runs) {
        found.push(run);
        this.#cover(run);
      }
      for (const inner of placesInside(place, runs)) pending.push(inner);
    }
    return found;
  }

  /** The calls of a run that stopped with an error begin runs of their own, which may still follow their layers. */
  #cover(found: FoundRun): void {
    const { run, instance, taken } = found.checked;
    if (instance === undefined || found.isElsewhere) return;
    const calls = run.calls.filter((one) => !one.isOptional || taken.has(one));
    for (const { resolved } of calls.filter(({ separate }) => separate === undefined)) this.#checkedCalls.add(resolved);
    // Where no run may stop early, the base case of a recursion must stay excusable.
    const recursions = this.#stages.resolution.policy.allowsOtherPaths ? recursionsOf(run) : [];
    for (const { resolved } of [...calls.filter(({ separate }) => separate === 'background'), ...recursions])
      this.#outerRuns.set(resolved, found);
  }

  #runsAt(place: Place): FoundRun[] {
    const { cutter, evidence } = this.#stages;
    const drawn = cutter.drawnRunsAt(place).map((run) => this.#check(run, place));
    if (drawn.length > 0) return this.#amongEntries(drawn, place);
    const undrawn = cutter.undrawnEntriesAt(place).flatMap((entry) => this.#undrawnRuns(entry, place));
    if (undrawn.length > 0) return undrawn.map((run) => this.#check(run, place));
    return [
      ...cutter.innerRunsAt(place, evidence).map((run) => this.#check(run, place)),
      ...cutter.adapterRunsAt(place).map((run) => ({ ...this.#check(run, place), isDoubtful: true })),
    ];
  }

  /** An inner layer in which everything drawn is hidden has checked nothing. */
  #amongEntries(runs: readonly FoundRun[], place: Place): FoundRun[] {
    const chosen = chosenAmong(runs);
    const isEmpty = ({ checked: { kind, run, taken } }: FoundRun): boolean =>
      kind === 'follows' && !run.entry.isFromOutside && taken.size < 2;
    return runs
      .filter((run) => !isEmpty(run))
      .flatMap((run) => (chosen.includes(run) ? this.#withHelper(run, place) : { ...run, isElsewhere: true }));
  }

  /** If the call may be an inner class of its participant, it lacks the earlier arrows only if no other run takes them. */
  #withHelper(found: FoundRun, place: Place): FoundRun[] {
    const helper = found.checked.kind === 'skips' ? this.#stages.cutter.asHelper(found.checked.run) : undefined;
    const partial = helper && this.#check(helper, place);
    return partial?.checked.kind === 'follows'
      ? [
          { ...found, isDoubtful: true },
          { ...partial, isWhole: found.isWhole },
        ]
      : [found];
  }

  #undrawnRuns(entry: Entry, place: Place): Run[] {
    const { cutter, monitor, starts, evidence } = this.#stages;
    if ('best' in starts) {
      for (const run of cutter.undrawnRunsAt(place, entry)) starts.add(monitor.check(run), evidence.group.count);
      return [];
    }
    const isChosen = starts.some((one) => one.entry === entry && one.name === startNameOf(place.call.node));
    return isChosen ? cutter.undrawnRunsAt(place, entry) : [];
  }

  #check(run: Run, { call, root }: Place): FoundRun {
    const { resolution, monitor } = this.#stages;
    const checked = monitor.check(run);
    const outer = this.#outerRuns.get(call);
    const isInnerLayer = call.node !== root && run.entry.arrow?.parent !== undefined;
    const isOtherPath = checked.kind === 'stops' && resolution.policy.allowsOtherPaths;
    return {
      checked,
      description: descriptionOf(resolution, checked),
      isElsewhere: false,
      isWhole: outer?.isWhole ?? (run.entry.isFromOutside || run.rule === 'job'),
      isDoubtful: !isOtherPath && (outer?.isDoubtful ?? (isInnerLayer || run.rule === 'job')),
    };
  }
}

/**
 * A run inside a call that failed may have handled that error, as a callback that is given one does. So it may leave out
 * calls. If it is an inner layer, it may also make them in another way.
 */
function inFailure(found: FoundRun): FoundRun[] {
  const { checked } = found;
  const { run, kind, instance } = checked;
  if (instance?.violations[0] === undefined) return [found];
  if (run.rule !== 'drawn entry' || run.entry.arrow?.parent !== undefined) return [];
  return [kind === 'differs' ? found : { ...found, checked: { ...checked, kind: 'stops', instance: undefined } }];
}

/** The places of a call's children, the last one first. */
function placesInside(place: Place, runs: readonly FoundRun[]): Place[] {
  const own = runs.filter(({ isElsewhere }) => !isElsewhere);
  const isInFailure =
    place.isInFailure || hasFailed(place.call.node) || own.some(({ checked }) => checked.instance === undefined);
  const isInRun = place.isInRun || runs.length > 0;
  return place.call.children.toReversed().map((call) => {
    const owner = call.callee.owner ?? place.owner;
    return { call, root: place.root, owner, depth: owner === place.owner ? place.depth + 1 : 0, isInRun, isInFailure };
  });
}
