/** Plays scenarios on a cluster that may have other users: one at a time, and each as a run of `conformance`. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { isUnmarkedAuditLog } from '../kubernetes/index.ts';
import {
  asError,
  play,
  type PlayOptions,
  type Scenario,
  type Step,
  type SystemUnderTest,
} from '../scenario-runner/index.ts';
import type { NotPlayed } from '../../grid/index.ts';
import type { Plane, Recording } from './types.ts';
import { errorOf } from './url/trace-window.ts';

const FIXED_TIMING = "a cluster's messages cannot be delayed through its API";

/** The steps that a cluster never gets, each with the reason. */
const LACKS: Partial<Record<Step['do'], string>> = {
  fault: 'faults need a simulated system',
  pause: "a cluster's components cannot be paused through its API",
  cordon: 'closing a node would affect other users of the cluster',
  relabel: 'the pod would outlive its owner',
};

/** Starting `cluster` opens a namespace, and stopping it deletes the scenario's objects. */
export function clusterPlane(cluster: SystemUnderTest, options: PlayOptions): Plane {
  const notes: string[] = [];
  const system = notingLeftovers(cluster, notes);
  return {
    isSimulated: false,
    async *play(scenarios, schedule) {
      if (Object.keys(schedule.delaysMs).length > 0 || schedule.order !== undefined)
        throw new FuzzError(`cannot replay: ${FIXED_TIMING}`, 'remove the "/" and what follows it from --replay');
      for (const scenario of scenarios) yield await playOne(system, scenario, options);
    },
    routesOf: () => Promise.resolve([]),
    fixedTiming: () => FIXED_TIMING,
    close: () => Promise.resolve({ notes, fixedTiming: FIXED_TIMING }),
  };
}

async function playOne(
  system: SystemUnderTest,
  scenario: Scenario,
  options: PlayOptions,
): Promise<Recording | NotPlayed> {
  const [lack] = scenario.steps.flatMap((step) => LACKS[step.do] ?? []);
  if (lack !== undefined) return { lack };
  const played = await play(system, scenario, options);
  if (played.kind === 'failed')
    throw new FuzzError(
      played.message,
      'check that the cluster is running, and that its permissions, quotas and admission rules allow the request',
    );
  requireWholeRun({ scenario, played });
  return { scenario, played };
}

/** Part of a run may end before a diagram's flow starts. Its square would be vacuous, and the other squares would pass. */
function requireWholeRun({ scenario, played: { diagnostics, stuck, trace } }: Recording): void {
  const problem = diagnostics.find(({ severity, code }) => severity === 'error' || code === 'KUB208');
  if (problem !== undefined) throw errorOf(problem);
  if (isUnmarkedAuditLog(trace))
    throw new FuzzError(
      'the audit log lacks the read of a pod that marks the end of each scenario, so it may be incomplete',
      'let the audit policy log the verb "get" for pods, at the level Metadata or above',
    );
  if (stuck !== null)
    throw new FuzzError(
      `the scenario "${scenario.name}" got stuck: ${stuck}`,
      'check that the nodes have room and can pull --image, or raise --wait-timeout',
    );
}

/** `play` reports only the first error, but the user must also learn of objects that could not be deleted after it. */
const notingLeftovers = (cluster: SystemUnderTest, notes: string[]): SystemUnderTest => ({
  ...cluster,
  async start(...args) {
    const running = await cluster.start(...args);
    const stop = (): Promise<void> =>
      running.stop().catch((error: unknown) => {
        notes.push(asError(error).message);
        throw error;
      });
    return { ...running, stop };
  },
});
