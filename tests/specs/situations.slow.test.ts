// Each situation that can be played has a true diagram that passes as in `npm test`, and a false one beside it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { playGrid } from '../../harness/control-plane/grid/index.ts';
import { onlyIfSure, type SpecVerdict } from '../../harness/core/verdict/index.ts';
import { compileContract, readBinding, readDocument } from '../../harness/index.ts';
import { SITUATIONS } from '../../harness/sources/kubernetes/situations/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { checkFolder, loadFolder, type FolderResult } from './testing/check-folder.ts';

const USER = 'kubectl->>API';
const DC = 'Deployment controller->>API';
const RC = 'ReplicaSet controller->>API';
const BIND = 'Scheduler->>API: bind Pod';
const REFUSAL = 'Scheduler->>API: set PodScheduled=False';
const STOP = 'Kubelet->>Runtime: stop container';
const START = 'Kubelet->>Runtime: start container';
const CRASH = 'Runtime-)Kubelet: container exits';

/** By row: its scenario, the arrows that both diagrams share, the true ending, and the false one. */
const PAIRS: Readonly<Record<string, readonly [scenario: string, shared: string, truth: string, fault: string]>> = {
  evict: [
    'replicaset=2,evict',
    `${USER}: evict Pod`,
    `${RC}: create a replacement`,
    'Scheduler->>API: bind the same Pod',
  ],
  up: ['replicaset=2,up=3', `${USER}: scale the ReplicaSet up`, `${RC}: create Pod`, `${RC}: delete Pod`],
  down: ['replicaset=2,down=1', `${USER}: scale the ReplicaSet down`, `${RC}: delete Pod`, `${RC}: create Pod`],
  delete: ['replicaset=2,delete', `${USER}: delete ReplicaSet`, 'GC->>API: delete Pod', `${RC}: delete Pod`],
  rollout: [
    'deployment=2,rollout',
    `${USER}: set image (rolling update)`,
    `${DC}: create ReplicaSet`,
    `${DC}: create Pod`,
  ],
  crash: ['replicaset=1,crash', CRASH, START, `${RC}: create Pod`],
  'crash-loop': [
    'pod,crash-loop',
    `${CRASH} | opt it has crashed before | Kubelet->>API: status CrashLoopBackOff | end`,
    START,
    'Kubelet->>API: delete Pod',
  ],
  pressure: [
    'replicaset=2,pressure',
    `Kubelet->>Kubelet: detect memory pressure | ${STOP}`,
    `Kubelet->>API: update status to Failed | ${RC}: create a replacement`,
    'Kubelet->>API: delete Pod',
  ],
  relabel: [
    'replicaset=2,relabel',
    `${USER}: update the labels of a Pod`,
    `${RC}: create a replacement`,
    `${RC}: delete Pod`,
  ],
  'stuck-rollout': [
    'deployment=2,stuck-rollout',
    `${USER}: set image | ${RC}: create Pod | ${REFUSAL}`,
    'API->>etcd: persist Pod',
    BIND,
  ],
  oversized: ['pod,oversized', `${USER}: create a Pod that fits on no node`, REFUSAL, BIND],
  full: [
    'replicaset=2,full,up=3',
    `${USER}: scale the ReplicaSet up | ${RC}: create Pod | ${REFUSAL}`,
    'API->>etcd: persist Pod',
    START,
  ],
  room: [
    'pod,room',
    `${USER}: create Pod | ${REFUSAL} | Note over API: a node joins | ${BIND}`,
    START,
    'Kubelet->>API: delete Pod',
  ],
  force: ['pod,force', `${USER}: delete Pod --force`, 'API->>etcd: remove Pod', 'Scheduler->>API: delete Pod'],
  cordon: [
    'pod,cordon',
    'User->>ApiServer: PATCH /api/v1/nodes/node-1 | Note over Kubelet: stays',
    'ApiServer-->>User: 200',
    'ApiServer-->>User: 403',
  ],
  recreate: [
    'deployment=2,recreate,rollout',
    `${USER}: set image (strategy: Recreate)`,
    `${DC}: scale the old ReplicaSet to 0 | ${STOP} | ${DC}: create ReplicaSet`,
    `${DC}: create ReplicaSet | ${DC}: scale the old ReplicaSet to 0`,
  ],
  'all-available': [
    'deployment=4,all-available,rollout',
    `${USER}: set image (replicas=4, maxUnavailable: 0)`,
    `${RC}: create Pod | Kubelet->>API: Pod is ready | ${RC}: delete an old Pod`,
    `${RC}: delete an old Pod | ${RC}: create Pod`,
  ],
  'no-surge': [
    'deployment=2,no-surge,rollout',
    `${USER}: set image (maxSurge: 0)`,
    `${RC}: delete an old Pod | ${RC}: create Pod`,
    `${RC}: create Pod | ${RC}: delete an old Pod`,
  ],
  rollback: [
    'deployment=2,rollback',
    `${USER}: rollout undo`,
    `${DC}: scale the old ReplicaSet up`,
    `${DC}: create ReplicaSet`,
  ],
  restart: [
    'deployment=2,restart',
    `${USER}: rollout restart`,
    `${DC}: create ReplicaSet`,
    'Kubelet->>Runtime: restart container',
  ],
  conflict: [
    'deployment=2,conflict',
    `${USER}: update Deployment with a stale resourceVersion`,
    `API-->>kubectl: 409 Conflict | ${USER}: update Deployment again | API-->>kubectl: 200 OK`,
    'API->>etcd: persist Deployment',
  ],
  grace: [
    'pod,grace,delete',
    `${USER}: delete a Pod that ignores SIGTERM | ${STOP}`,
    'Kubelet->>API: delete Pod',
    START,
  ],
  reboot: [
    'replicaset=2,reboot',
    `Note over Kubelet: the node reboots | ${START}`,
    'Kubelet->>API: status Running',
    `${RC}: create Pod`,
  ],
  lost: [
    'replicaset=2,lost',
    `Node controller->>API: mark the node NotReady | ${RC}: create a replacement`,
    `${BIND} | ${START}`,
    'Scheduler->>API: bind the old Pod to another node',
  ],
};

const textOf = (arrows: string): string => `sequenceDiagram\n${arrows.replaceAll(' | ', '\n')}\n`;

async function verdictOf(arrows: string, replay: string, binding = ''): Promise<SpecVerdict> {
  const [diagram] = readDocument(textOf(arrows), 'flow.mmd').value;
  const bindings = binding === '' ? [] : readBinding(binding, 'flow.bindings.yaml').value;
  const { value, diagnostics } = compileContract(diagram!, bindings, { vocabulary: true });
  expect(diagnostics).toEqual([]);
  const { diagrams } = await playGrid({ contracts: [value], system, replay });
  return onlyIfSure(diagrams[0]!.verdict);
}

function firstViolated({ arrows, instances }: SpecVerdict): string | undefined {
  const [violation] = instances.flatMap(({ violations }) => violations);
  return arrows.find(({ index }) => index === violation?.arrow)?.text;
}

test('each row that can be played has a pair', () => {
  expect(Object.keys(PAIRS)).toEqual(SITUATIONS.filter(({ production }) => production).map(({ id }) => id));
});

describe('a row', () => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-situations-'));
  let result: FolderResult;

  beforeAll(async () => {
    for (const [id, [, shared, truth]] of Object.entries(PAIRS))
      writeFileSync(join(folder, `${id}.mmd`), textOf(`${shared} | ${truth}`));
    result = await checkFolder(await loadFolder(folder), { html: join(folder, '.html'), randomCount: 0 });
  }, 600_000);

  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  test('breaks no invariant', () => {
    expect(result.failures.get('the simulated scenarios end, and the invariants hold')).toBe('');
  });

  test.each(Object.entries(PAIRS))('%s: the true diagram passes', async (id, [scenario, shared, truth]) => {
    expect(result.failures.get(join(folder, `${id}.mmd`))).toBe('');
    expect((await verdictOf(`${shared} | ${truth}`, scenario)).outcome).toBe('conforms');
  });
});

test.each(Object.entries(PAIRS))(
  '%s: the false diagram fails at its false arrow',
  async (_, [scenario, shared, , fault]) => {
    const verdict = await verdictOf(`${shared} | ${fault}`, scenario);
    expect(verdict.outcome).toBe('violates');
    expect(fault).toContain(`: ${firstViolated(verdict)}`);
  },
);

test.each([
  'recreate',
  'no-surge',
  'rollback',
  'restart',
  'conflict',
  'oversized',
  'pressure',
  'grace',
  'reboot',
  'lost',
])('no other situation is checked in place of %s', async (id) => {
  const [, shared, , fault] = PAIRS[id]!;
  const { outcome, reason } = await verdictOf(`${shared} | ${fault}`, 'deployment=2,rollout,evict');
  expect([outcome, reason]).toEqual([
    'vacuous',
    expect.stringContaining('never happens in the situation that is drawn'),
  ]);
});

test.each(SITUATIONS.filter(({ production }) => production === undefined))(
  'a diagram that begins with $name says that it cannot be played',
  async ({ example, name }) => {
    const { outcome, reason } = await verdictOf(`${USER}: create Pod (${example}) | ${BIND}`, 'pod');
    expect([outcome, reason]).toEqual(['vacuous', expect.stringMatching(`${name}.*no scenario can produce it`)]);
  },
);

test('a branch that cannot be reached gets a binding, with which a false neighbor still fails', async () => {
  const diagram = (arrow: string): string =>
    `${USER}: evict Pod | alt the budget allows it | API-->>kubectl: 200 OK | ${arrow} | else the budget is violated | API-->>kubectl: 429 Too Many Requests | end`;
  const { outcome, reason } = await verdictOf(diagram(STOP), 'replicaset=2,evict');
  expect(outcome).toBe('inconclusive');
  const binding = reason!.slice(reason!.indexOf('{ vocabulary'));
  expect(binding).toBe('{ vocabulary: kubernetes, messages: { "429 Too Many Requests": { unobservable: REASON } } }');
  expect((await verdictOf(diagram(STOP), 'replicaset=2,evict', binding)).outcome).toBe('conforms');
  expect((await verdictOf(diagram('Scheduler->>API: delete Pod'), 'replicaset=2,evict', binding)).outcome).toBe(
    'violates',
  );
});

test('of two updates with one resourceVersion, the second is refused', async () => {
  const update = `${USER}: PUT Deployment (resourceVersion 41)`;
  const diagram = (reply: string): string =>
    `${update} | API-->>kubectl: 200 OK | ${update} | API-->>kubectl: ${reply}`;
  expect((await verdictOf(diagram('409'), 'deployment=1,conflict')).outcome).toBe('conforms');
  expect(firstViolated(await verdictOf(diagram('200, stored'), 'deployment=1,conflict'))).toBe('200, stored');
});

test('a watch event may overtake a reply, but not its own cause', async () => {
  const creation = `${USER}: create ReplicaSet | ${RC}: create Pod | API-->>ReplicaSet controller: 201`;
  const [status, event] = ['Kubelet->>API: Pod is ready', 'API-)ReplicaSet controller: watch event: Pod is ready'];
  const slow = 'replicaset=1/controller-manager.reply=200';
  expect((await verdictOf(`${creation} | ${status} | ${event}`, slow)).outcome).toBe('conforms');
  expect((await verdictOf(`${creation} | ${event} | ${BIND}`, slow)).outcome).toBe('violates');
});
