/** Generated from specs/topology.mmd by specs/topology.test.ts. The traced names that exchange messages. */
export const CONNECTIONS: readonly string[] = [
  'apiserver - controllermanager',
  'apiserver - deploymentcontroller',
  'apiserver - etcd',
  'apiserver - garbagecollector',
  'apiserver - kubelet',
  'apiserver - replicasetcontroller',
  'apiserver - scheduler',
  'apiserver - user',
  'controllermanager - garbagecollector',
  'controllermanager - replicasetcontroller',
  'docker - kubelet',
];
