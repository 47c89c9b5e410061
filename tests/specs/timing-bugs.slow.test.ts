// Bugs that need a long delay or overlapping operations, and the correct runs next to them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { delayLines } from '../../harness/control-plane/cli/scenario-view.ts';
import {
  checkHistory,
  COMPONENTS,
  PLAIN_START,
  readScenario,
  type Scenario,
  type Step,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { fuzz } from '../../harness/control-plane/scenario-search/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { failedProperties, simulate } from './testing/simulation.ts';

const scenarioOf = (mutant: string) =>
  readScenario(readFileSync(join(import.meta.dirname, `testing/timing-bugs/${mutant}.json`), 'utf8')) as Scenario;

test.each([
  ['rollover-budget', 'rollout-available'],
  ['assumed-pod-expires', 'node-fits'],
  ['scale-down-ignores-ready-time', 'scale-down-order'],
  ['released-room-wakes-nobody', 'replicas-running'],
])('%s breaks %s in a scenario that passes without it', async (mutant, invariant) => {
  expect(await failedProperties([], scenarioOf(mutant), [mutant])).toContain(invariant);
  expect(await failedProperties([], scenarioOf(mutant), [])).toEqual([]);
});

const SETTLE: Step = { do: 'settle' };
const FRONT = { kind: 'deployment', name: 'front' } as const;
const ROLLOUT: Step = { do: 'rollout', ...FRONT };
const scenarioWith = (...steps: Step[]): Scenario => ({ name: 'test', start: { ...PLAIN_START, nodes: 1 }, steps });

test('a delay shrinks to the timer that it outlasts, and is printed', async () => {
  const scenario = scenarioWith(
    { do: 'fault', fault: 'slow', channel: 'scheduler.watch', ms: 58_000, forMs: 200_000, skip: 0 },
    { do: 'create', kind: 'pod', name: 'first', cpu: 40 },
    { do: 'wait', ms: 30_000 },
    { do: 'create', kind: 'pod', name: 'second', cpu: 40 },
    SETTLE,
  );
  const start = { mutants: ['assumed-pod-expires'] };
  const { failure } = await fuzz({ contracts: [], system, runs: 0, examples: [scenario], start });
  expect(delayLines(failure?.scenario)).toEqual([
    expect.stringMatching(/^shortest delays that still fail: 3[01]\.\d s \(scheduler.watch\)$/),
  ]);
}, 60_000);

test('a slow channel delays every message until its time is over', async () => {
  const create = (name: string): Step => ({ do: 'create', kind: 'pod', name });
  const { events } = await simulate([
    { do: 'fault', fault: 'slow', channel: 'scheduler.request', ms: 1_000, forMs: 1_500, skip: 0 },
    create('first'),
    create('second'),
    SETTLE,
  ]);
  const requests = events.filter(({ event }) => event.from === 'Scheduler' && event.label.includes('/namespaces/'));
  expect(requests.map(({ event }) => Math.round((event.receivedTime! - event.time!) / 1000))).toEqual([1, 1, 0, 0]);
});

test.each(COMPONENTS)('a %s that restarts while it is paused does nothing until it is resumed', async (component) => {
  const { events } = await simulate([
    { do: 'pause', component },
    { do: 'fault', fault: 'restart', component, skip: 0 },
    { do: 'create', ...FRONT },
    { do: 'wait', ms: 5_000 },
    { do: 'resume', component },
    SETTLE,
  ]);
  const start = events.find(({ event }) => event.label === 'StartContainer')!;
  expect(start.event.time! - events[0]!.event.time!).toBeGreaterThan(5_000);
});

describe('a long delay raises no alarm', () => {
  test('if the report of a ready pod arrives after its minReadySeconds', async () => {
    const scenario = scenarioWith(
      { do: 'create', ...FRONT, minReadySeconds: 10 },
      SETTLE,
      { do: 'fault', fault: 'slow', channel: 'kubelet.request', ms: 12_000, forMs: 60_000, skip: 0 },
      ROLLOUT,
      SETTLE,
    );
    expect(await failedProperties([], scenario, [])).toEqual([]);
    expect(await failedProperties([], scenario, ['rollout-ignores-max-unavailable'])).toContain('rollout-available');
  });

  test('if a slow runtime holds up the immediate restart of a ready pod', async () => {
    const scenario = scenarioWith(
      { do: 'fault', fault: 'container-exit', ms: 2_000, skip: 0 },
      { do: 'create', kind: 'pod', name: 'bare' },
      { do: 'wait', ms: 1_000 },
      { do: 'fault', fault: 'delay', channel: 'runtime', ms: 8_000, skip: 0 },
      SETTLE,
    );
    expect(await failedProperties([], scenario, [])).toEqual([]);
  });

  test('if a container exits while its kubelet is paused', async () => {
    const scenario = scenarioWith(
      { do: 'fault', fault: 'container-exit', ms: 2_000, skip: 0 },
      { do: 'create', kind: 'pod', name: 'bare' },
      { do: 'wait', ms: 1_000 },
      { do: 'pause', component: 'kubelet' },
      { do: 'wait', ms: 20_000 },
      { do: 'resume', component: 'kubelet' },
      SETTLE,
    );
    expect(await failedProperties([], scenario, [])).toEqual([]);
    expect(await failedProperties([], scenario, ['ignore-container-exit'])).not.toEqual([]);
  });

  test('if a restarted kubelet waits for the runtime about another pod', async () => {
    const steps: Step[] = [
      { do: 'create', kind: 'pod', name: 'bare-1' },
      { do: 'create', kind: 'replicaset', name: 'shop-2', replicas: 1 },
      SETTLE,
      { do: 'fault', fault: 'node-failure', ms: 1, skip: 0 },
      { do: 'fault', fault: 'slow', channel: 'runtime', ms: 5_250, forMs: 5_402, skip: 0 },
      { do: 'delete', kind: 'pod', name: 'bare-1', force: true },
      SETTLE,
    ];
    expect(await failedProperties([], scenarioWith(...steps), [])).toEqual([]);
  });

  test('if a rollout returns to a ReplicaSet that the cache still shows as scaled up', async () => {
    const rollout = { do: 'rollout', kind: 'deployment', name: 'front-1', unschedulable: true } as const;
    const steps: Step[] = [
      { do: 'create', kind: 'deployment', name: 'front-1', replicas: 1 },
      rollout,
      { do: 'fault', fault: 'slow', channel: 'deployment-controller.watch', ms: 55, forMs: 114, skip: 0 },
      rollout,
      { do: 'wait', ms: 71 },
      rollout,
      SETTLE,
    ];
    expect(await failedProperties([], scenarioWith(...steps), [])).toEqual([]);
  });
});

test('a ReplicaSet may give up an available pod on a crowded node for one that is only ready', async () => {
  const steps: Step[] = [
    { do: 'cordon', node: 1 },
    { do: 'create', ...FRONT, replicas: 3, minReadySeconds: 30 },
    SETTLE,
    { do: 'uncordon', node: 1 },
    { do: 'scale', ...FRONT, replicas: 4 },
    { do: 'wait', ms: 3_000 },
    { do: 'scale', ...FRONT, replicas: 3 },
    SETTLE,
  ];
  const trace = await simulate(steps);
  const stopped = trace.events.find(({ event }) => event.label === 'StopContainer');
  expect(stopped?.event.attributes?.['k8s.node.name']).toBe('node-1');
  expect(checkHistory(steps, trace).broken).toEqual([]);
});

describe('a replica count that the controller has left behind', () => {
  const settled = (...steps: Step[]): Step[] => steps.flatMap((step) => [step, SETTLE]);
  const scale = (replicas: number): Step => ({ do: 'scale', ...FRONT, replicas });

  test('excuses no surge, although the rollout was never completed', async () => {
    const create = { do: 'create', ...FRONT, replicas: 4 } as const;
    const changes = settled({ ...ROLLOUT, unschedulable: true }, scale(2), { ...ROLLOUT, restart: true });
    const trace = await simulate([...settled({ ...create, maxSurge: 2 }), ...changes]);
    expect(checkHistory([{ ...create, maxSurge: '50%' }, ...changes], trace).broken).toMatchObject([
      { invariant: 'rollout-surge', message: expect.stringContaining('may have 3 pods') },
    ]);
  });

  test('excuses no rollout later in the same pause', async () => {
    const steps = settled({ do: 'create', ...FRONT, replicas: 2 }, ROLLOUT, scale(1), scale(2), ROLLOUT);
    const trace = await simulate(steps);
    const events = trace.events.map((sourced) => {
      const { attributes } = sourced.event;
      const paused = { 'k8s.deployment.paused': Number(attributes?.['k8s.object.generation']) >= 3 };
      return { ...sourced, event: { ...sourced.event, attributes: { ...attributes, ...paused } } };
    });
    expect(checkHistory(steps, { ...trace, events }).broken).toMatchObject([{ invariant: 'pause-holds' }]);
  });
});
