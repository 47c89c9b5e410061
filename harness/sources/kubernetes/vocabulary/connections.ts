/** Generated from specs/topology.mmd by specs/topology.test.ts. The pairs of traced names, folded and sorted, that exchange messages. */
export const CONNECTIONS: readonly string[] = [
  'apiserver - controllermanager',
  'apiserver - deploymentcontroller',
  'apiserver - etcd',
  'apiserver - garbagecollector',
  'apiserver - kubelet',
  'apiserver - replicasetcontroller',
  'apiserver - scheduler',
  'apiserver - user',
  'controllermanager - replicasetcontroller',
  'docker - kubelet',
];
