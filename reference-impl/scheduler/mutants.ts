/** Planted bugs of the scheduler, which the fuzzer must catch. One row per mutant. */
export const SCHEDULER_MUTANTS = [
  { name: 'bind-before-get', does: 'binds a pod before reading it' },
  { name: 'bind-twice', does: 'binds each pod twice' },
  { name: 'skip-pending-at-start', does: 'ignores pods that were already pending when it started' },
  { name: 'failed-bind-stays-assumed', does: 'never schedules a pod again whose binding failed' },
  { name: 'ended-pods-hold-capacity', does: 'counts finished pods against their node' },
  { name: 'in-flight-pod-misses-change', does: 'does not retry a pod if room appears while it reports that none fits' },
  { name: 'assumed-pod-expires', does: 'forgets a binding that its watch has not shown within 30 s' },
  { name: 'released-room-wakes-nobody', does: 'offers the room of a failed binding to no waiting pod' },
] as const;
