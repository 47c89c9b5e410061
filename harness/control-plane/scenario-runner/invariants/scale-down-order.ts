/**
 * The order in which a ReplicaSet deletes its pods: that of `ActivePodsWithRanks` in Kubernetes' controller_utils.go.
 * The trace does not show what the controller's cache held, so a pod has a range of values for each criterion.
 */
import type { Breach, ClusterObject, History, Version } from './history.ts';
import { lostPods, specsInEffect } from './replica-sets.ts';
import {
  childrenAt,
  desiredOf,
  eventOf,
  isActive,
  isReady,
  isScaleDown,
  nameOf,
  numberOf,
  phaseOf,
  versionAt,
  versionsOf,
} from './versions.ts';

/** The states in which the controller may have seen a pod, oldest first. */
type Views = readonly [Version, ...Version[]];

/** A deleted pod and one that was kept. */
interface Choice {
  readonly deletion: Version;
  readonly victim: Views;
  readonly kept: Views;
  /** The position from which the controller may have decided. */
  readonly from: number;
}

/**
 * How the two pods compare on one criterion. `wrong`: the kept pod had to go first. `next`: the deleted one did not, so
 * the next criterion decides. `allowed`: the deleted one may have had to.
 */
type Comparison =
  | { readonly kind: 'wrong'; readonly deleted: string; readonly kept: string }
  | { readonly kind: 'next' | 'allowed' };
type Criterion = (choice: Choice) => Comparison;

const NEXT: Comparison = { kind: 'next' };
const ALLOWED: Comparison = { kind: 'allowed' };

/** Finds a scale-down that deleted a pod although, in every state that the controller may have seen, another came first. */
export function* wrongVictims(history: History): Generator<Breach> {
  // A deletion cost comes second. No scenario sets one, but the trace of other users would not show it.
  const criteria = history.hasScenario ? [byStage, byCrowd, byReadyTime, byRestarts, byAge] : [byStage];
  const targeted = new Set(
    history.events
      .filter(({ from, label }) => from === 'ReplicaSetController' && label.startsWith('DELETE '))
      .map(({ label }) => label.slice(label.lastIndexOf('/') + 1)),
  );
  for (const deletion of versionsOf(history, 'pod').filter(isScaleDown)) {
    const { owner, at, object } = deletion;
    if (owner === undefined) continue;
    const others = childrenAt(owner, at).filter(isActive);
    const spec = specsInEffect(owner, at).find((one) => (desiredOf(one) ?? 0) <= others.length + lostPods(owner, at));
    const from = spec?.at ?? 0;
    const victim = viewsOf(object, from, at);
    for (const { object: other } of others.filter((pod) => !targeted.has(pod.object.name))) {
      const kept = viewsOf(other, from, at);
      const found = victim && kept && compare(criteria, { deletion, victim, kept, from });
      if (found?.kind !== 'wrong') continue;
      yield {
        message: `${nameOf(owner)} deleted pod ${object.name} (${found.deleted}) and kept pod ${other.name} (${found.kept})`,
        events: [eventOf(spec), eventOf(deletion)],
      };
      break;
    }
  }
}

function compare([criterion, ...later]: readonly Criterion[], choice: Choice): Comparison {
  const found = criterion?.(choice) ?? ALLOWED;
  return found.kind === 'next' ? compare(later, choice) : found;
}

const versionsDuring = (pod: ClusterObject, from: number, until: number): [Version | undefined, ...Version[]] => [
  versionAt(pod, from),
  ...pod.versions.filter(({ at }) => at > from && at < until),
];

/** Undefined if the controller may not have known the pod as its own. */
function viewsOf(pod: ClusterObject, from: number, until: number): Views | undefined {
  const [first, ...later] = versionsDuring(pod, from, until);
  return first?.owner === undefined || later.some(({ owner }) => owner === undefined) ? undefined : [first, ...later];
}

/** Compares by a number of which the highest goes first: the most of the deleted pod, and the least of the kept one. */
function byHighest(deleted: number, kept: number, describe: (value: number) => string): Comparison {
  if (kept > deleted) return { kind: 'wrong', deleted: describe(deleted), kept: describe(kept) };
  return kept === deleted ? NEXT : ALLOWED;
}

const byValue = (
  { victim, kept }: Choice,
  valueOf: (pod: Version) => number,
  describe: (value: number) => string,
): Comparison => byHighest(Math.max(...victim.map(valueOf)), Math.min(...kept.map(valueOf)), describe);

const nodeOf = (pod: Version | undefined): unknown => pod?.attributes['k8s.node.name'];

/** The last one that applies counts. */
const STAGES: readonly (readonly [string, (pod: Version) => boolean])[] = [
  ['ready', isReady],
  ['not ready', (pod) => !isReady(pod)],
  ['in the phase Unknown', (pod) => phaseOf(pod) === 'Unknown'],
  ['pending', (pod) => phaseOf(pod) === 'Pending'],
  ['unscheduled', (pod) => nodeOf(pod) === undefined],
];

const byStage: Criterion = (choice) =>
  byValue(
    choice,
    (pod) => STAGES.findLastIndex(([, applies]) => applies(pod)),
    (stage) => STAGES[stage]?.[0] ?? '',
  );

/** A node with more pods of the Deployment goes first. Kubernetes counts none for a ReplicaSet without an owner. */
function byCrowd({ deletion, victim, kept, from }: Choice): Comparison {
  const { owner, at } = deletion;
  const nodes = new Set([...victim, ...kept].map(nodeOf));
  const deployment = owner?.versions[0]?.owner;
  if (owner === undefined || deployment === undefined || nodes.size === 1) return NEXT;
  if (nodes.has(undefined)) return ALLOWED;
  const isBeside =
    ([pod]: Views) =>
    (other: Version | undefined): boolean =>
      isActive(other) && nodeOf(other) === nodeOf(pod);
  const own = [...owner.children].map((pod) => versionsDuring(pod, from, at));
  // The pods of other revisions come from a cache of any age, so each that ever was on the node may count.
  const others = [...deployment.children]
    .filter((one) => one !== owner)
    .flatMap(({ children }) => [...children].map((pod) => versionsDuring(pod, 0, at)));
  const most = [...own, ...others].filter((versions) => versions.some(isBeside(victim))).length;
  const least = own.filter((versions) => versions.every((pod) => pod?.owner === owner && isBeside(kept)(pod))).length;
  return byHighest(most, least, (count) => `on a node with ${count} of the deployment's pods`);
}

/** Timestamps are rounded down to seconds. */
const ROUNDING_MS = 1_000;

/**
 * The younger pod goes first. Kubernetes compares the binary logarithms of the ages, and picks by UID if they are equal.
 * So only twice the age is certain to count, and nothing is certain after it.
 */
function byYoungest(
  { deletion }: Choice,
  [victimLatest = NaN, keptEarliest = NaN]: readonly (number | undefined)[],
  words: string,
): Comparison {
  const now = deletion.request.event.time ?? NaN;
  const describe = (time: number): string => `${words} ${((now - time) / 1_000).toFixed(1)} s`;
  return now - victimLatest >= 2 * (now - keptEarliest + ROUNDING_MS)
    ? { kind: 'wrong', deleted: describe(victimLatest), kept: describe(keptEarliest) }
    : ALLOWED;
}

/** A pod became ready between the first start of its container and its last report. */
function byReadyTime(choice: Choice): Comparison {
  const { deletion, victim, kept } = choice;
  if (![...victim, ...kept].some(isReady)) return NEXT;
  if (![...victim, ...kept].every(isReady)) return ALLOWED;
  const { actions, versions } = kept[0].object;
  const start = actions.find(({ action }) => action === 'start')?.event ?? eventOf(versions[0]);
  return byYoungest(choice, [eventOf(deletion.before)?.time, start?.time], 'ready for');
}

const byRestarts: Criterion = (choice) =>
  byValue(
    choice,
    (pod) => numberOf(pod, 'k8s.pod.restarts') ?? NaN,
    (count) => `restart count ${count}`,
  );

/** A pod gets its timestamp between the request that creates it and the reply. */
function byAge(choice: Choice): Comparison {
  const [victim, kept] = [choice.victim, choice.kept].map(([{ object }]) => object.versions[0]);
  return byYoungest(choice, [victim?.request.reply?.time, eventOf(kept)?.time], 'aged');
}
