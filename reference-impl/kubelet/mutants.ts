/** Planted bugs of the kubelet, which the fuzzer must catch. One row per mutant. */
export const KUBELET_MUTANTS = [
  { name: 'status-before-start', does: 'reports Running before the containers are created and started' },
  { name: 'never-reports-running', does: 'starts the containers but never reports Running' },
  { name: 'delete-before-stop', does: 'removes the pod object while its containers still run' },
  { name: 'acts-on-unbound-pods', does: 'runs pods that are not bound to a node' },
  { name: 'forget-containers', does: 'does not adopt running containers after a restart' },
  { name: 'ignore-container-exit', does: 'does not restart a container that exits' },
  { name: 'keep-unstarted-pod', does: 'never completes the deletion of a pod that it had not started' },
  { name: 'pull-not-awaited', does: 'creates a container while its image is still being pulled' },
  { name: 'restart-kills-containers', does: 'removes all containers after a restart, before it has listed their pods' },
  { name: 'final-delete-without-uid', does: 'deletes a terminated pod by name alone' },
  { name: 'created-container-never-started', does: 'does not retry a failed start if the restart policy is Never' },
  { name: 'orphan-containers-kept', does: 'keeps the containers of pods that were deleted while it was down' },
  { name: 'ended-pod-keeps-running', does: 'does not stop the container of a pod that another client has ended' },
  { name: 'unknown-phase-kept', does: 'does not report a pod again that was marked as Unknown' },
  {
    name: 'unreported-container-rerun',
    does: 'runs a container again whose start it had not reported, under any policy',
  },
  { name: 'sidecar-never-stopped', does: 'stops only the first container of a deleted pod' },
  { name: 'final-phase-without-stop', does: 'reports a deleted pod as Failed, and leaves its containers running' },
  { name: 'exit-during-container-list-lost', does: 'misses an exit while its first list of containers is on its way' },
] as const;
