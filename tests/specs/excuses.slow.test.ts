// A recorded cause excuses only the arrows that it can make needless.
import { expect, test } from '@jest/globals';
import { check } from '../../harness/checking/driver/index.ts';
import type { Step } from '../../harness/control-plane/scenario-runner/index.ts';
import type { SpecVerdict } from '../../harness/core/verdict/index.ts';
import { compileContract, readDocument, type Trace } from '../../harness/index.ts';
import { simulate } from './testing/simulation.ts';
import { stepPairsOf, withSwapped } from './testing/swap-steps.ts';

function verdictOf(arrows: string, trace: Trace): SpecVerdict {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll(' | ', '\n')}\n`, 'flow.mmd').value;
  return check(compileContract(diagram!, [], { vocabulary: true }).value, trace, { timelines: true });
}

const without = (trace: Trace, label: string): Trace => ({
  ...trace,
  events: trace.events.filter(({ event }) => event.label !== label),
});

const WEB = { kind: 'deployment', name: 'web' } as const;
const SETTLE: Step = { do: 'settle' };
const RUNNING: readonly Step[] = [{ do: 'create', ...WEB, replicas: 3 }, SETTLE];
const RC = 'ReplicaSet controller->>API';
const STOP = 'Kubelet->>Runtime: stop container';
const SCALE_DOWN = `kubectl->>API: scale the Deployment down | ${RC}: delete Pod | ${STOP} | Kubelet->>API: delete Pod`;

test("an overlap excuses neither the steps of the run's pod nor their order", async () => {
  const scale = (replicas: number): Step => ({ do: 'scale', ...WEB, replicas });
  const trace = await simulate([...RUNNING, scale(2), scale(1), SETTLE]);
  const verdict = verdictOf(SCALE_DOWN, trace);
  expect(verdict.outcome).toBe('conforms');
  expect(verdictOf(SCALE_DOWN, without(trace, 'StopContainer')).outcome).toBe('violates');
  const pairs = verdict.instances.flatMap((run) => stepPairsOf(run, trace));
  expect(pairs.map((pair) => verdictOf(SCALE_DOWN, withSwapped(trace, pair)).outcome)).toEqual(
    Array(4).fill('violates'),
  );
});

test('a pod that fits on no node is at rest, and excuses nothing about another', async () => {
  const evict: Step = { do: 'evict', ...WEB };
  const trace = await simulate([{ do: 'create', ...WEB, replicas: 3, cpu: 40 }, SETTLE, evict, SETTLE, evict, SETTLE]);
  const eviction = `kubectl->>API: delete Pod | ${RC}: create a replacement`;
  const verdict = verdictOf(eviction, trace);
  expect(verdict.instances.map(({ outcome, reason }) => [outcome, reason])).toEqual(
    Array(2).fill(['conforms', undefined]),
  );
  expect(verdictOf(`${eviction} | Scheduler->>API: delete the Pod`, trace).outcome).toBe('violates');
});

test('an update that leaves the count alone starts no run of scaling, and a real one is still checked', async () => {
  const trace = await simulate([
    ...RUNNING,
    { do: 'update', ...WEB },
    SETTLE,
    { do: 'scale', ...WEB, replicas: 4 },
    SETTLE,
  ]);
  const scaling = 'kubectl->>API: scale the Deployment | Deployment controller->>API: scale the ReplicaSet';
  expect(verdictOf(scaling, trace).instances.map(({ outcome }) => outcome)).toEqual(['conforms']);
  expect(verdictOf(`${scaling} | Deployment controller->>API: create Pod`, trace).outcome).toBe('violates');
});

test('a deletion by force excuses nothing about the replacement', async () => {
  const trace = await simulate([...RUNNING, { do: 'evict', ...WEB, force: true }, SETTLE]);
  const eviction = `kubectl->>API: delete Pod | ${RC}: create a replacement | Kubelet->>Runtime: start container`;
  expect(verdictOf(eviction, trace).outcome).toBe('conforms');
  expect(verdictOf(eviction, without(trace, 'StartContainer')).outcome).toBe('violates');
});

test('a paused Deployment must still stop the containers that scaling removes', async () => {
  const pause: Step = { do: 'pause-rollout', ...WEB };
  const trace = await simulate([...RUNNING, pause, SETTLE, { do: 'scale', ...WEB, replicas: 2 }, SETTLE]);
  expect(verdictOf(SCALE_DOWN, trace).outcome).toBe('conforms');
  expect(verdictOf(SCALE_DOWN, without(trace, 'StopContainer')).outcome).toBe('violates');
});

test('a rollout restart is no scaling', async () => {
  const trace = await simulate([...RUNNING, { do: 'rollout', ...WEB, restart: true }, SETTLE]);
  const rollout = 'Deployment controller->>API: create ReplicaSet';
  expect(verdictOf(`kubectl->>API: scale the Deployment | ${rollout}`, trace).outcome).toBe('vacuous');
  expect(verdictOf(`kubectl->>API: rollout restart | ${rollout}`, trace).outcome).toBe('conforms');
});
