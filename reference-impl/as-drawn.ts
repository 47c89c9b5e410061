import type { SystemUnderTest } from '../harness/control-plane/scenario-runner/types.ts';
import { startCluster } from './cluster.ts';
import { system as likeKubernetes } from './system.ts';

/** The reference control plane that follows the ReplicaSet diagram to the letter, for `--system`. */
export const system: SystemUnderTest = {
  ...likeKubernetes,
  name: 'reference control plane, as drawn',
  start: (options) => startCluster({ ...options, isAsDrawn: true }),
};
