import type { SystemUnderTest } from '../harness/control-plane/scenario-runner/types.ts';
import { startCluster } from './cluster.ts';
import { isContainerKill } from './container-kills.ts';

/** The reference control plane on real HTTP, for `--system`. */
export const system: SystemUnderTest = {
  name: 'reference control plane',
  canInject: isContainerKill,
  start: startCluster,
};
