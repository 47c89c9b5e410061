import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import { Evidence } from '../evidence.ts';
import { INVARIANT_TABLE, type BrokenInvariant, type InvariantName, type NotChecked } from '../invariant-table.ts';
import type { Step } from '../scenario.ts';
import {
  killedContainers,
  misplacedContainers,
  ungracefulDeletions,
  untrueStatuses,
  wrongRestarts,
} from './containers.ts';
import { isCreation, readHistory, type Breach, type ClusterObject, type History } from './history.ts';
import {
  extraPods,
  mistakenIdentities,
  podRegressions,
  repeatedBindings,
  wrongDeletions,
  wrongGenerations,
} from './objects.ts';
import { adoptionsByDeleted, replicasOutOfBounds } from './replica-sets.ts';
import { ignoredFailures } from './refusals.ts';
import { hotLoops } from './retries.ts';
import { excessSurges, overlappingRevisions, rolloutsWhilePaused, unavailableRollouts } from './rollouts.ts';
import { wrongVictims } from './scale-down-order.ts';
import { unfitBindings } from './scheduling.ts';
import { needsOfComparisons, VALUE_INVARIANTS, wrongValues } from './values.ts';
import { repeatedWatchEvents, wrongWatchVersions } from './watches.ts';

/** Of two invariants that the same event breaks, the one listed first is reported first. */
const CHECKS: Partial<Record<InvariantName, (history: History) => Iterable<Breach>>> = {
  'failures-respected': ignoredFailures,
  'watch-versions': wrongWatchVersions,
  'watch-once': repeatedWatchEvents,
  'live-owners-adopt': adoptionsByDeleted,
  'same-object': mistakenIdentities,
  'owned-objects-kept': wrongDeletions,
  'bound-once': repeatedBindings,
  'node-fits': unfitBindings,
  'replicas-bounded': replicasOutOfBounds,
  'no-extra-pods': extraPods,
  'scale-down-order': wrongVictims,
  'rollout-available': unavailableRollouts,
  'rollout-surge': excessSurges,
  'recreate-exclusive': overlappingRevisions,
  'pause-holds': rolloutsWhilePaused,
  'retries-back-off': hotLoops,
  'generations-count': wrongGenerations,
  'containers-kept': killedContainers,
  'containers-stopped': ungracefulDeletions,
  'one-container': misplacedContainers,
  'restart-policy': wrongRestarts,
  'pod-moves-forward': podRegressions,
  'pod-status-true': untrueStatuses,
};

const HISTORY_INVARIANTS = [...(Object.keys(CHECKS) as InvariantName[]), ...VALUE_INVARIANTS];

/** Whether the invariant is checked on the trace, and not on the settled state. */
export const isHistoryInvariant = (name: InvariantName): boolean => HISTORY_INVARIANTS.includes(name);

/** The result of the invariants that hold at every point of a run. */
export interface HistoryResult {
  /** In the order in which they broke. */
  readonly broken: readonly BrokenInvariant[];
  readonly notChecked: readonly NotChecked[];
}

/**
 * Checks the invariants that must hold throughout a run. The trace shows mistakes even if the cluster later repaired
 * them. `steps` is undefined for a trace whose scenario is not known.
 */
export function checkHistory(
  steps: readonly Step[] | undefined,
  trace: Trace,
  history = readHistory(steps, trace),
): HistoryResult {
  const check = new HistoryCheck();
  check.add(history, (at) => at);
  return check.result(trace.losses);
}

/** The earliest breach of an invariant, and how many there are. */
interface Finding {
  readonly message: string;
  readonly events: readonly TraceEvent[];
  /** The index of each of these events in the whole trace. */
  readonly positions: readonly number[];
  readonly count: number;
}

const positionOf = ({ positions }: Finding): number => Math.max(-1, ...positions);

/** Checks the history invariants on one part of a trace after another, and keeps only what the result needs. */
export class HistoryCheck {
  readonly #findings = new Map<InvariantName, Finding>();
  /** What kept an invariant from being checked on some part. */
  readonly #unknowns = new Map<InvariantName, readonly string[]>();
  readonly #attributes = new Evidence();
  readonly #comparisons = new Evidence();

  /** `positionAt` turns an index in the part into one in the whole trace. */
  add(history: History, positionAt: (at: number) => number): void {
    noteEvidence(history, this.#attributes);
    const unknownsOf = unknownsIn(history);
    let indexes: ReadonlyMap<TraceEvent, number> | undefined;
    const locate = (event: TraceEvent): number => {
      indexes ??= new Map(history.events.map((one, at) => [one, positionAt(at)]));
      return indexes.get(event) ?? -1;
    };
    for (const invariant of HISTORY_INVARIANTS) {
      const unknowns = unknownsOf(invariant);
      if (unknowns.length > 0) this.#unknowns.set(invariant, unknowns);
      else for (const breach of this.#breaches(history, invariant)) this.#note(invariant, breach, locate);
    }
  }

  /** Notes a part that no invariant could be checked on. */
  skip(need: string): void {
    for (const invariant of HISTORY_INVARIANTS)
      if (!this.#unknowns.has(invariant)) this.#unknowns.set(invariant, [need]);
  }

  /** The positions in the trace of the events that the result may quote. */
  quoted(): readonly number[] {
    return [...this.#findings.values()].flatMap(({ positions }) => positions);
  }

  result(losses: readonly string[] = []): HistoryResult {
    const found: (readonly [InvariantName, Finding])[] = [];
    const notChecked: NotChecked[] = [];
    for (const invariant of HISTORY_INVARIANTS) {
      const { needs }: { readonly needs: readonly string[] } = INVARIANT_TABLE[invariant];
      const isCut = losses.length > 0 && !UNHARMED_BY_GAPS.includes(invariant);
      const lacking = isCut ? [NO_GAPS] : needs.filter((need) => this.#attributes.lacks(need));
      const missing = isCut ? lacking : [...lacking, ...(this.#unknowns.get(invariant) ?? [])];
      notChecked.push(...(missing.length > 0 ? [{ name: invariant, needs: missing }] : this.#uncompared(invariant)));
      const finding = this.#findings.get(invariant);
      if (finding !== undefined && lacking.length === 0) found.push([invariant, finding]);
    }
    return { broken: found.sort(([, a], [, b]) => positionOf(a) - positionOf(b)).map(toBroken), notChecked };
  }

  #breaches(history: History, invariant: InvariantName): Iterable<Breach> {
    return CHECKS[invariant]?.(history) ?? wrongValues(history, invariant, this.#comparisons);
  }

  #note(invariant: InvariantName, breach: Breach, locate: (event: TraceEvent) => number): void {
    const events = [...new Set(breach.events)].filter((event) => event !== undefined);
    const found = { message: breach.message, events, positions: events.map(locate), count: 0 };
    const known = this.#findings.get(invariant) ?? found;
    const first = positionOf(found) < positionOf(known) ? found : known;
    this.#findings.set(invariant, { ...first, count: known.count + 1 });
  }

  /** The kinds of use that occur, but never with both their value and its source. */
  #uncompared(invariant: InvariantName): readonly NotChecked[] {
    const all = needsOfComparisons(invariant);
    const needs = all.filter((need) => this.#comparisons.lacks(need));
    const isPartlyChecked = all.some((need) => this.#comparisons.has(need));
    return needs.length === 0 ? [] : [{ name: isPartlyChecked ? `a part of ${invariant}` : invariant, needs }];
  }
}

function toBroken([invariant, { message, events, count }]: readonly [InvariantName, Finding]): BrokenInvariant {
  return { invariant, message: count === 1 ? message : `${message} (and ${count - 1} more)`, events };
}

const NO_GAPS = 'a trace without gaps';
/** These only look for too many requests, so missing events cannot break them. */
const UNHARMED_BY_GAPS: readonly InvariantName[] = ['bound-once', 'no-extra-pods'];

/** The invariants that depend on the settings or the operations of a scenario, which the trace does not record. */
const NEED_SCENARIO: readonly InvariantName[] = [
  'node-fits',
  'no-extra-pods',
  'rollout-available',
  'rollout-surge',
  'recreate-exclusive',
  'pause-holds',
  'restart-policy',
  'selector-matches',
  // The lists that it counts are in another part of a recorded trace than the events.
  'watch-once',
];

/** Whether the invariant can be checked on a trace whose scenario is not known. */
export const needsOnlyTrace = (name: InvariantName): boolean =>
  isHistoryInvariant(name) && !NEED_SCENARIO.includes(name);

/** What `conformance` has, and `check` lacks. */
export const SCENARIO = 'the scenario that `conformance` plays';

/** What an invariant may assume of a scenario, but not of other users of a cluster. */
function unknownsIn({ hasScenario, objects }: History): (invariant: InvariantName) => readonly string[] {
  if (hasScenario) return () => [];
  const hasOldObject = objects.some(
    ({ kind, versions: [first] }) => kind !== 'node' && first !== undefined && !isCreation(first.request),
  );
  const hasSidecar = objects.some(
    ({ actions }) => new Set(actions.flatMap(({ attributes }) => attributes['container.name'] ?? [])).size > 1,
  );
  return (invariant) => {
    if (NEED_SCENARIO.includes(invariant)) return [SCENARIO];
    if (hasOldObject) return ['a trace that has the creation of each object'];
    return hasSidecar && isAboutContainers(invariant) ? ['pods with one container'] : [];
  };
}

function isAboutContainers(invariant: InvariantName): boolean {
  const { needs }: { readonly needs: readonly string[] } = INVARIANT_TABLE[invariant];
  return needs.includes('runtime calls') || invariant === 'image-matches';
}

/** Notes the attributes and events that the trace should have recorded. A run without pods lacks no pod attributes. */
function noteEvidence({ versions, steps, events }: History, evidence: Evidence): void {
  const expect = (attribute: string, ...kinds: readonly ClusterObject['kind'][]): void => {
    for (const { object, attributes } of versions)
      if (kinds.includes(object.kind)) evidence.expect(attribute, attributes[attribute] !== undefined);
  };
  // These are on other events than those that call for them, and so may be in another part of the trace.
  const expectAnywhere = (need: string, isExpected: boolean, isFound: boolean): void => {
    if (isExpected || isFound) evidence.expect(need, isFound);
  };
  expect('k8s.replicas.desired', 'replicaset', 'deployment');
  expect('k8s.object.generation', 'replicaset', 'deployment');
  if (steps.some((step) => step.do === 'pause-rollout')) expect('k8s.deployment.paused', 'deployment');
  expect('k8s.pod.uid', 'pod');
  expect('k8s.pod.ready', 'pod');
  const hasPods = versions.some(({ object }) => object.kind === 'pod');
  const hasCapacity = versions.some(({ attributes }) => attributes['k8s.node.cpu'] !== undefined);
  expectAnywhere('k8s.node.cpu', hasPods, hasCapacity);
  const hasVersion = events.some(({ attributes }) => attributes?.['k8s.object.resource_version'] !== undefined);
  expectAnywhere('k8s.object.resource_version', hasPods, hasVersion);
  const hasRun = versions.some(({ attributes }) => attributes['k8s.pod.phase'] === 'Running');
  const hasRuntime = events.some(({ label }) => ['CreateContainer', 'StartContainer', 'docker run'].includes(label));
  expectAnywhere('runtime calls', hasRun, hasRuntime);
  if (versions.length === 0 && steps.some((step) => step.do === 'create'))
    for (const need of HISTORY_INVARIANTS.flatMap((name) => INVARIANT_TABLE[name].needs)) evidence.deny(need);
}
