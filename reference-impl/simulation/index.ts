import type { SystemUnderTest } from '../../harness/control-plane/scenario-runner/index.ts';
import { startSimulation } from './cluster.ts';

/** The reference control plane as a deterministic simulation, for `--system`. */
export const system: SystemUnderTest = {
  name: 'simulated reference control plane',
  simulated: true,
  start: startSimulation,
};
