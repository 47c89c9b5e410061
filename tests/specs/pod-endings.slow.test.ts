/** Each way in which a workload's pod ends, and which objects must remain. */
import { describe, expect, test } from '@jest/globals';
import {
  checkHistory,
  DISRUPTIONS,
  PLAIN_START,
  play,
  readScenario,
  type RunningSystem,
  type Settings,
  type Step,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { failedProperties, loadAllContracts, simulate } from './testing/simulation.ts';

const contracts = loadAllContracts();
const FRONT = { kind: 'deployment', name: 'front' } as const;
const SETTLE: Step = { do: 'settle' };
const RESTART: Step = { do: 'rollout', ...FRONT, restart: true };
const create = (settings: Settings & { replicas?: number } = {}): Step => ({ do: 'create', ...FRONT, ...settings });
const scenarioOf = (steps: Step[], mutants: string[] = []) => ({
  name: 'test',
  start: { ...PLAIN_START, nodes: 1, mutants },
  steps,
});

/** Plays the steps. `edit` changes each list that the user reads. */
async function played(steps: Step[], mutants: string[] = [], edit = (items: Item[]) => items) {
  const start = async (): Promise<RunningSystem> => {
    const running = await system.start(scenarioOf(steps, mutants).start);
    const fetch = async (url: string, init: RequestInit) => {
      const response = await running.fetch!(url, init);
      const body = (await response.json()) as { items?: Item[] };
      const items = body.items && edit(body.items);
      return new Response(JSON.stringify({ ...body, items }), { status: response.status });
    };
    return { ...running, fetch };
  };
  const result = await play({ ...system, start }, scenarioOf(steps));
  if (result.kind === 'failed') throw new Error(result.message);
  return result;
}
type Item = { metadata?: { labels?: { app?: string } }; status?: { phase?: string } };

test.each(DISRUPTIONS)('a pod can be disrupted by %s on a full node, and a Recreate rollout follows', async (by) => {
  const steps: Step[] = [
    create({ replicas: 3, cpu: 32, strategy: 'Recreate' }),
    SETTLE,
    { do: 'disrupt', ...FRONT, by },
    RESTART,
    SETTLE,
  ];
  expect(await failedProperties(contracts, scenarioOf(steps), [])).toEqual([]);
  const endings = (await played(steps)).reached.filter(({ name }) => name.startsWith("a workload's pod"));
  expect(endings.map(({ invariant }) => invariant)).toEqual(
    expect.arrayContaining(['replicas-running', 'recreate-exclusive']),
  );
});

test('a kubelet may report a pod again for each version that is Unknown', async () => {
  const conflict: Step = { do: 'fault', fault: 'write-conflict', skip: 2 };
  const steps: Step[] = [create(), SETTLE, conflict, { do: 'disrupt', ...FRONT, by: 'lost-contact' }];
  const { start, ...rest } = scenarioOf([...steps, { do: 'rollout', ...FRONT }, SETTLE]);
  expect(await failedProperties(contracts, { ...rest, start: { ...start, replyDelaysMs: [1, 13, 1] } }, [])).toEqual(
    [],
  );
});

test("a released pod that is reported again is not taken for a user's pod, which is still checked", async () => {
  const shop = { kind: 'replicaset', name: 'shop' } as const;
  const steps: Step[] = [
    { do: 'fault', fault: 'container-exit', ms: 1_453, skip: 0 },
    { do: 'create', ...shop, replicas: 1 },
    SETTLE,
    { do: 'relabel', ...shop },
    SETTLE,
    { do: 'fault', fault: 'restart', component: 'kubelet', skip: 0 },
    { do: 'create', kind: 'pod', name: 'own' },
    SETTLE,
  ];
  // With the bug the system never settles. Both runs have the limit, so the limit alone cannot cause the failure.
  const failedWith = (...mutants: string[]) => failedProperties(contracts, scenarioOf(steps), mutants, 30_000);
  expect(await failedWith()).toEqual([]);
  expect(await failedWith('reply-before-write')).toContain('create-pod/diagram.txt');
});

test('an unknown disruption is an error', () => {
  const text = JSON.stringify({ name: 'test', steps: [{ do: 'disrupt', ...FRONT, by: 'fire' }] });
  expect(readScenario(text)).toMatch(/^steps\[0\]: by: expected one of node-pressure, /);
});

test('a pod that has ended must remain while its ReplicaSet does', async () => {
  const steps: Step[] = [create(), SETTLE, { do: 'disrupt', ...FRONT, by: 'node-pressure' }, SETTLE, SETTLE];
  let seen = 0;
  const hideLater = (items: Item[]) => items.filter(({ status }) => status?.phase !== 'Failed' || seen++ === 0);
  expect((await played(steps, [], hideLater)).broken).toMatchObject([
    { invariant: 'owned-objects-kept', message: expect.stringContaining('had ended and is gone') },
  ]);
});

test('a ReplicaSet may delete a pod that ended while it was being adopted, but no other that has ended', async () => {
  const SHOP = { kind: 'replicaset', name: 'shop' } as const;
  const start: Step[] = [{ do: 'create', ...SHOP, replicas: 0 }, SETTLE];
  const slow: Step = { do: 'fault', fault: 'delay', channel: 'controller-manager.reply', ms: 400, skip: 0 };
  const exit: Step = { do: 'fault', fault: 'container-exit', ms: 3, skip: 0 };
  const stray: Step = { do: 'create', kind: 'pod', name: 'stray', app: 'shop', restartPolicy: 'Never' };
  const { broken, trace } = await played([...start, slow, exit, stray, SETTLE]);
  const removal = trace.events.find(({ event }) => /^DELETE .registry.*stray$/.test(event.label));
  expect({ broken, phase: removal?.event.attributes?.['k8s.pod.phase'] }).toEqual({ broken: [], phase: 'Failed' });
  const ended: Step[] = [create(), SETTLE, { do: 'disrupt', ...FRONT, by: 'shutdown' }, SETTLE];
  expect((await played(ended, ['ended-pods-deleted'])).broken).toMatchObject([{ invariant: 'replicas-bounded' }]);
});

describe('the history of a deployment', () => {
  const steps = [create({ revisionHistoryLimit: 1 }), SETTLE, RESTART, SETTLE, RESTART, SETTLE];

  test('keeps the newest revisions', async () => {
    expect((await played(steps)).broken).toEqual([]);
    expect((await played(steps, ['prune-newest-revisions'])).broken).toMatchObject([
      { invariant: 'revisions-tracked', message: expect.stringContaining('no ReplicaSet for its template 2 of 3') },
    ]);
  });

  test('may lack a template that the controller never saw', async () => {
    const [pause, resume] = (['pause', 'resume'] as const).map((verb) => ({
      do: verb,
      component: 'deployment-controller',
    }));
    expect((await played([create(), SETTLE, pause!, RESTART, RESTART, resume!, SETTLE])).broken).toEqual([]);
  });
});

test('a rollout that waits for room must have gone as far as its strategy allows', async () => {
  const bad: Step = { do: 'rollout', ...FRONT, unschedulable: true };
  const steps = [create({ replicas: 2, maxSurge: 1, maxUnavailable: 0 }), SETTLE, bad, SETTLE];
  expect((await played(steps)).broken).toEqual([]);
  const start = async (): Promise<RunningSystem> => {
    const running = await system.start(PLAIN_START);
    // The system gets a stricter strategy than the one that it shows.
    const fetch = async (url: string, init: RequestInit) => {
      const body = (init.body as string | undefined)?.replace('"maxUnavailable":1', '"maxUnavailable":0') ?? null;
      const response = await running.fetch!(url, { ...init, body });
      const text = (await response.text()).replace('"maxUnavailable":0', '"maxUnavailable":1');
      return new Response(text, { status: response.status });
    };
    return { ...running, fetch };
  };
  const lenient = steps.with(0, create({ replicas: 2, maxSurge: 1, maxUnavailable: 1 }));
  expect(await play({ ...system, start }, scenarioOf(lenient))).toMatchObject({
    stuck: 'deployment front waits for room, but it keeps 2 old pods, and needs only 1',
  });
});

test('a rollback does not count the pods that a scale-down has just deleted', async () => {
  const rollout: Step = { do: 'rollout', ...FRONT };
  const fault = { do: 'fault', component: 'deployment-controller' } as const;
  const steps: Step[] = [
    { ...fault, fault: 'restart', skip: 3 },
    create({ maxSurge: 1, maxUnavailable: 0 }),
    { do: 'wait', ms: 834 },
    { ...fault, fault: 'fail-request', status: 500, skip: 1 },
    { ...fault, fault: 'break-watch', skip: 2 },
    rollout,
    { do: 'wait', ms: 26 },
    rollout,
    { ...fault, fault: 'break-watch', skip: 0 },
    { ...fault, fault: 'expire-watch', skip: 9 },
    rollout,
    SETTLE,
  ];
  const start = { ...PLAIN_START, nodes: 6, choices: [2, 6, 1, 7, 3, 5, 0, 5, 5, 5, 1, 5] };
  expect(await play(system, { name: 'test', start, steps })).toMatchObject({ broken: [] });
});

test('a second container is reported with the one that still runs', async () => {
  const steps: Step[] = [{ do: 'fault', fault: 'container-exit', ms: 100, skip: 0 }, create(), SETTLE];
  const trace = await simulate(steps);
  const events = trace.events.filter(({ event }) => !['ContainerDied', 'RemoveContainer'].includes(event.label));
  expect(checkHistory(steps, { ...trace, events }).broken).toContainEqual(
    expect.objectContaining({
      invariant: 'one-container',
      message: expect.stringMatching(
        /should run one container, but the container \S+-2 on node-\d was started while the container \S+-1 on node-\d still ran$/,
      ),
    }),
  );
});

describe('a relabelled pod', () => {
  const SHOP = { kind: 'replicaset', name: 'shop' } as const;
  const steps: Step[] = [{ do: 'create', ...SHOP, replicas: 2 }, SETTLE, { do: 'relabel', ...SHOP }, SETTLE];

  test('is replaced, and outlives its ReplicaSet', async () => {
    const all: Step[] = [...steps, { do: 'delete', ...SHOP }, SETTLE];
    expect(await failedProperties(contracts, scenarioOf(all), [])).toEqual([]);
    const { reached, trace } = await played(all);
    expect(reached.map(({ name }) => name)).toContain('a ReplicaSet released a pod');
    expect(trace.events.filter(({ event }) => event.label === 'StopContainer' && event.kind === 'call')).toHaveLength(
      2,
    );
  });

  test('may not keep its owner', async () => {
    const withOwner = (pod: Item) =>
      pod.metadata?.labels?.app === 'asdrawn-relabelled'
        ? { ...pod, metadata: { ...pod.metadata, ownerReferences: [{ uid: 'old' }] } }
        : pod;
    const { broken } = await played(steps, [], (items) => items.map(withOwner));
    expect(broken.map(({ message }) => message).join()).toContain('but still has an owner');
  });
});
