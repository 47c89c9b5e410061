/** Decides whether a change from outside begins a new episode, or overlaps the current one. */
import type { Values } from './exchanges.ts';
import { HELD, newEpisode, type Episode, type Family } from './family.ts';

/** Notes a change from outside. `spec` is that of the family's topmost owner. */
export function disturb(family: Family, spec: Values = {}): void {
  // Nothing shows when the last finalizer is gone.
  const isHeld = family.episode.excuse === HELD;
  if (!isHeld && hasActed(family, spec) && isAtRest(family, spec)) family.episode = newEpisode(family.runningCount);
  else family.episode.isMixed = true;
  if (spec.paused === true) family.episode.isPaused = true;
}

/** Whether the controllers have acted on every change. Their status says so, if the trace has it and the templates. */
function hasActed(family: Family, { template, desired }: Values): boolean {
  const { specs, observed } = family;
  if ([...observed.values()].every(Number.isNaN)) return hasReachedPods(family);
  const isObserved = [...specs].every(
    ([key, { generation }]) => generation === undefined || Number(generation) <= Number(observed.get(key)),
  );
  return isObserved && ((template !== undefined && desired !== 0) || hasReachedPods(family));
}

/** Otherwise only pods show that a workload's change is over. The trace lacks most of a template, so any change may need some. */
const hasReachedPods = ({ specs, episode }: Family): boolean =>
  specs.size === 0 || episode.active.size > 0 || endsWithoutPods(episode);

const endsWithoutPods = ({ replicas, hasNewReplicaSet, isMixed }: Episode): boolean =>
  replicas?.desired === 0 && hasNewReplicaSet === true && isMixed !== true;

/** Whether exactly the desired pods run, or wait for a node. */
function isAtRest({ pods, specs }: Family, spec: Values): boolean {
  const present = [...pods.values()].filter(({ state }) => !['ended', 'gone'].includes(state));
  const isCurrent = ({ image = spec.image }: Values): boolean => image === (spec.image ?? image);
  const owners = [...specs.values()].filter(({ replicaset }) =>
    present.some(({ values }) => values.replicaset === replicaset),
  );
  return (
    [spec, ...owners].every(({ desired = present.length }) => desired === present.length) &&
    owners.every(({ template = spec.template }) => template === spec.template) &&
    present.every(({ state, values }) => ['running', 'waiting'].includes(state) && isCurrent(values))
  );
}
