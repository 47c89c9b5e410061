/** Checks a control plane, or any system of nodes, against diagrams for many replica counts and timings. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { loadNodesWorkload, playWorkload } from '../../grid/index.ts';
import type { GridNodes, LoopOptions, LoopResult } from '../../grid/index.ts';
import type { Condition, SystemUnderTest } from '../scenario-runner/index.ts';
import { KubernetesWorkload, openPlane, type ControlPlane, type ControlPlaneOptions } from './kubernetes-workload.ts';
import type { AnyRecording, GridServer } from './types.ts';
import { UnreliableTrace } from './unreliable-trace.ts';

export interface GridOptions extends ControlPlaneOptions, Pick<LoopOptions<AnyRecording>, 'onProgress'> {
  readonly system: SystemUnderTest | GridServer | GridNodes;
}

export interface GridResult extends LoopResult<AnyRecording> {
  /** One condition of interest for each invariant that was put to the test. */
  readonly reached: readonly Condition[];
}

/** The options of the command, and of our own tests. */
export interface FullGridOptions
  extends ControlPlaneOptions, Omit<LoopOptions<AnyRecording>, keyof ControlPlaneOptions> {
  readonly system: ControlPlane | GridNodes;
}

/**
 * Plays what the diagrams draw, for each replica count and under each schedule. Throws `FuzzError` if the system cannot be
 * used; its `result` then has what was played before. The delays are ended, the objects deleted and the nodes stopped in any case.
 */
export async function playGrid(options: GridOptions): Promise<GridResult> {
  const { stoppedBy, ...result } = await playUntilStopped(options);
  if (stoppedBy === undefined) return result;
  throw stoppedBy instanceof FuzzError ? Object.assign(stoppedBy, { result }) : stoppedBy;
}

/** Like `playGrid`, but returns the results so far if the system fails or the signal fires. */
export async function playUntilStopped(options: FullGridOptions): Promise<GridResult> {
  const { system } = options;
  if ('nodes' in system) {
    const NodesWorkload = await loadNodesWorkload();
    return { ...(await playWorkload(new NodesWorkload(system, options), options)), reached: [] };
  }
  const workload = new KubernetesWorkload(await openPlane(system, options), options);
  const result = await playWorkload(workload, options);
  if (result.stoppedBy instanceof UnreliableTrace)
    return { ...result, outcome: 'inconclusive', diagrams: [], broken: undefined, reached: [] };
  return { ...result, reached: [...workload.reached.values()] };
}
