import { ENDED_BY_STEP } from '../manifest.ts';
import type { Kind } from '../scenario.ts';
import type { RunningContainer } from '../types.ts';
import { fieldAt } from '../field-at.ts';

/** The state of a cluster, as its API returns it. */
export interface Snapshot {
  readonly objects: Readonly<Record<Kind, readonly unknown[]>>;
  /** Listed if the scenario can leave a pod without a node, and at the end for a system that follows Kubernetes. Undefined if that was forbidden. */
  readonly nodes?: readonly unknown[] | undefined;
  /** See `RunningSystem.followsKubernetes`. */
  readonly followsKubernetes?: boolean | undefined;
  /** See `RunningSystem.shared`. */
  readonly isShared?: boolean;
  /** The pods at the previous `settle` step. */
  readonly earlierPods?: readonly unknown[] | undefined;
  readonly images: readonly [string, string];
  /** Undefined if the system cannot list its containers. */
  readonly containers: readonly RunningContainer[] | undefined;
}

export const nameOf = (object: unknown): string => String(fieldAt(object, 'metadata', 'name'));
export const appOf = (object: unknown): unknown => fieldAt(object, 'metadata', 'labels', 'app');
export const imageOf = (pod: unknown): unknown => fieldAt(pod, 'spec', 'containers', 0, 'image');
export const nodeOf = (pod: unknown): unknown => fieldAt(pod, 'spec', 'nodeName');
export const ownerOf = (object: unknown): unknown => fieldAt(object, 'metadata', 'ownerReferences', 0, 'uid');

/** A numeric field, or 0 if it is missing, because Kubernetes leaves out a count of 0. */
export const numberAt = (object: unknown, ...path: readonly (string | number)[]): number =>
  Number(fieldAt(object, ...path) ?? 0);

export const isOwnedBy =
  (owner: unknown) =>
  (object: unknown): boolean =>
    ownerOf(object) === fieldAt(owner, 'metadata', 'uid');

export const hasEnded = (pod: unknown): boolean =>
  ['Succeeded', 'Failed'].includes(String(fieldAt(pod, 'status', 'phase')));
export const wasEndedByStep = (pod: unknown): boolean =>
  hasEnded(pod) && fieldAt(pod, 'status', 'message') === ENDED_BY_STEP;
export const isLive = (pod: unknown): boolean =>
  !hasEnded(pod) && fieldAt(pod, 'metadata', 'deletionTimestamp') === undefined;
export const isRunning = (pod: unknown): boolean => isLive(pod) && fieldAt(pod, 'status', 'phase') === 'Running';

/** Whether the object has this condition with the status True. */
export function hasCondition(object: unknown, type: string): boolean {
  const conditions = fieldAt(object, 'status', 'conditions');
  return (
    Array.isArray(conditions) &&
    conditions.some((one) => fieldAt(one, 'type') === type && fieldAt(one, 'status') === 'True')
  );
}
