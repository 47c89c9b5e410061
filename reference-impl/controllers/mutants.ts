/** Planted bugs of the controllers, which the fuzzer must catch. One row per mutant. */
export const CONTROLLER_MUTANTS = [
  { name: 'create-before-list', does: "creates a new ReplicaSet's pods before listing the existing ones" },
  { name: 'create-one-too-many', does: 'creates one more pod than is missing' },
  { name: 'count-from-cache', does: 'counts pods in a cache that may not have its own creations yet' },
  { name: 'retry-create-blindly', does: 'repeats a pod creation whose reply was lost' },
  { name: 'leak-expectations', does: 'keeps waiting for pods that it never created after a failed request' },
  { name: 'trust-owner-cache', does: 'deletes an object whose owner is not in the cache yet' },
  { name: 'miss-late-dependents', does: 'does not collect an object that appears after its owner was deleted' },
  { name: 'slow-start-overshoot', does: 'rounds up to a full batch when more than 15 pods are missing' },
  { name: 'rollout-ignores-max-unavailable', does: 'scales old ReplicaSets down before the new pods are available' },
  { name: 'recreate-ignores-terminating', does: 'starts the new pods of a Recreate rollout while old ones terminate' },
  { name: 'unhealthy-old-blocks-rollout', does: 'does not scale down an old ReplicaSet that has no available pod' },
  { name: 'paused-does-not-scale', does: 'ignores the replica count of a paused deployment' },
  { name: 'min-ready-never-rechecked', does: 'does not sync again when minReadySeconds has passed' },
  { name: 'scale-down-kills-running', does: 'picks the pods to delete regardless of their state' },
  { name: 'expectations-outlive-owner', does: "lets a recreated ReplicaSet inherit its predecessor's expectations" },
  { name: 'deleted-owner-adopts', does: 'adopts a pod without confirming that the ReplicaSet still exists' },
] as const;
