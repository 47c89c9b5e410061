import type { Trace } from '../../../traces/trace/index.ts';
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
import { adoptionsByDeleted, replicasOutOfBounds, wrongVictims } from './replica-sets.ts';
import { ignoredFailures } from './refusals.ts';
import { hotLoops } from './retries.ts';
import { excessSurges, overlappingRevisions, rolloutsWhilePaused, unavailableRollouts } from './rollouts.ts';
import { unfitBindings } from './scheduling.ts';
import { compareValues, VALUE_INVARIANTS } from './values.ts';
import { wrongWatchVersions } from './watches.ts';

/** Of two invariants that the same event breaks, the one listed first is reported first. */
const CHECKS: Partial<Record<InvariantName, (history: History) => Iterable<Breach>>> = {
  'failures-respected': ignoredFailures,
  'watch-versions': wrongWatchVersions,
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
  const lacking = lackingEvidence(history, trace);
  const positions = new Map(history.events.map((event, index) => [event, index]));
  const positionOf = ({ events = [] }: Pick<BrokenInvariant, 'events'>): number =>
    Math.max(-1, ...events.map((event) => positions.get(event) ?? -1));
  const byPosition = (a: Pick<BrokenInvariant, 'events'>, b: typeof a): number => positionOf(a) - positionOf(b);
  const broken: BrokenInvariant[] = [];
  const notChecked: NotChecked[] = [];
  for (const invariant of HISTORY_INVARIANTS) {
    const { needs }: { readonly needs: readonly string[] } = INVARIANT_TABLE[invariant];
    // A gap in the trace prevents the check of most invariants. `bound-once` and `no-extra-pods` only look for too many
    // requests, so missing events cannot break them.
    const isCut = (trace.losses?.length ?? 0) > 0 && invariant !== 'bound-once' && invariant !== 'no-extra-pods';
    const missing = isCut
      ? ['a trace without gaps']
      : [...needs.filter((need) => lacking.has(need)), ...unknowns(history, invariant)];
    if (missing.length > 0) {
      notChecked.push({ name: invariant, needs: missing });
      continue;
    }
    const { breaches, lacks, isChecked } = compareValues(history, invariant);
    if (lacks.length > 0) notChecked.push({ name: isChecked ? `a part of ${invariant}` : invariant, needs: lacks });
    const [first, ...others] = [...breaches, ...(CHECKS[invariant]?.(history) ?? [])]
      .map(({ message, events }) => ({ message, events: [...new Set(events)].filter((event) => event !== undefined) }))
      .sort(byPosition);
    if (first === undefined) continue;
    const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
    broken.push({ invariant, message: first.message + more, events: first.events });
  }
  return { broken: broken.sort(byPosition), notChecked };
}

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
];

/** What `conformance` has, and `check` lacks. */
export const SCENARIO = 'the scenario that `conformance` plays';

/** What an invariant may assume of a scenario, but not of other users of a cluster. */
function unknowns({ hasScenario, objects }: History, invariant: InvariantName): readonly string[] {
  if (hasScenario) return [];
  if (NEED_SCENARIO.includes(invariant)) return [SCENARIO];
  const isOld = ({ kind, versions: [first] }: ClusterObject): boolean =>
    kind !== 'node' && first !== undefined && !isCreation(first.request);
  if (objects.some(isOld)) return ['a trace that has the creation of each object'];
  const { needs }: { readonly needs: readonly string[] } = INVARIANT_TABLE[invariant];
  const hasSeveral = ({ actions }: ClusterObject): boolean =>
    new Set(actions.flatMap(({ attributes }) => attributes['container.name'] ?? [])).size > 1;
  const isAboutContainers = needs.includes('runtime calls') || invariant === 'image-matches';
  return isAboutContainers && objects.some(hasSeveral) ? ['pods with one container'] : [];
}

/**
 * The attributes and events that the trace should have recorded but did not. A run without pods lacks no pod
 * attributes.
 */
function lackingEvidence({ versions, objects, steps }: History, { events }: Trace): ReadonlySet<string> {
  const lacking = new Set<string>();
  const expect = (attribute: string, isCarrier: (version: History['versions'][number]) => boolean): void => {
    const carriers = versions.filter(isCarrier);
    if (carriers.length > 0 && carriers.every(({ attributes }) => attributes[attribute] === undefined))
      lacking.add(attribute);
  };
  for (const attribute of ['k8s.replicas.desired', 'k8s.object.generation'])
    expect(attribute, ({ object }) => object.kind === 'replicaset' || object.kind === 'deployment');
  if (steps.some((step) => step.do === 'pause-rollout'))
    expect('k8s.deployment.paused', ({ object }) => object.kind === 'deployment');
  for (const attribute of ['k8s.pod.uid', 'k8s.pod.ready']) expect(attribute, ({ object }) => object.kind === 'pod');
  const hasPods = objects.some(({ kind }) => kind === 'pod');
  if (hasPods && !versions.some(({ attributes }) => attributes['k8s.node.cpu'] !== undefined))
    lacking.add('k8s.node.cpu');
  if (hasPods && !events.some(({ event }) => event.attributes?.['k8s.object.resource_version'] !== undefined))
    lacking.add('k8s.object.resource_version');
  const hasRun = versions.some(({ attributes }) => attributes['k8s.pod.phase'] === 'Running');
  const hasRuntime = events.some(({ event }) =>
    ['CreateContainer', 'StartContainer', 'docker run'].includes(event.label),
  );
  if (hasRun && !hasRuntime) lacking.add('runtime calls');
  if (versions.length === 0 && steps.some((step) => step.do === 'create'))
    for (const invariant of HISTORY_INVARIANTS) for (const need of INVARIANT_TABLE[invariant].needs) lacking.add(need);
  return lacking;
}
