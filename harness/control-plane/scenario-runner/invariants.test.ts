import { expect, test } from '@jest/globals';
import { readShorthand } from '../../testing/index.ts';
import { checkHistory, checkState, type Snapshot } from './invariants/index.ts';
import { readScenario, type Step } from './scenario.ts';

const SHOP = { kind: 'replicaset', name: 'shop' } as const;
const CREATE: Step = { do: 'create', ...SHOP, replicas: 1 };
const spec = { containers: [{ image: 'one' }], nodeName: 'n1' };
const pod = {
  metadata: { name: 'p', labels: { app: 'shop' }, ownerReferences: [{ uid: 'u' }] },
  spec,
  status: { phase: 'Running' },
};
const replicaSet = { metadata: { name: 'shop', uid: 'u' }, spec: { replicas: 1, template: { spec } } };

const cluster = (pods: object[], nodes = ['n1']): Snapshot => ({
  objects: { pod: pods, replicaset: [replicaSet], deployment: [] },
  images: ['one', 'two'],
  containers: nodes.map((node) => ({ pod: 'p', node })),
});

test.each<[string, string[], Step[], Snapshot]>([
  ['the desired state', [], [], cluster([pod])],
  ['a missing pod', ['replicas-running'], [], cluster([], [])],
  [
    'a pod with the wrong image',
    ['replicas-running'],
    [],
    cluster([{ ...pod, spec: { ...spec, containers: [{ image: 'two' }] } }]),
  ],
  ['a lost increment', ['no-lost-update'], [{ do: 'update', ...SHOP }], cluster([pod])],
  ['a lost scale', ['no-lost-update', 'replicas-running'], [{ do: 'scale', ...SHOP, replicas: 2 }], cluster([pod])],
  ['a pod of a deleted workload', ['no-orphans'], [{ do: 'delete', ...SHOP }], cluster([pod])],
  ['a pod on two nodes', ['containers-match'], [], cluster([pod], ['n1', 'n2'])],
  ['a Running pod without a container', ['containers-match'], [], cluster([pod], [])],
])('%s breaks %j', (_, expected, steps, snapshot) => {
  expect(checkState([CREATE, ...steps], snapshot).map(({ invariant }) => invariant)).toEqual(expected);
});

test.each([
  [201, ['bound-once']],
  [409, []],
])('a second binding with status %i breaks %j', (status, expected) => {
  const bind = (id: number, reply: number) =>
    `S -> A POST /api/v1/pods/p/binding call=${id}\nA -> S ${reply} reply=${id}\n`;
  expect(
    checkHistory([], readShorthand(bind(1, 201) + bind(2, status))).broken.map(({ invariant }) => invariant),
  ).toEqual(expected);
});

test.each([
  [{ steps: [{ do: 'fault', fault: 'fire' }] }, 'steps[0]: fault: expected one of'],
  [{ steps: [{ do: 'fault', fault: 'restart', component: 'etcd' }] }, 'steps[0]: component: expected one of'],
  [{ steps: [{ do: 'wait', ms: -1 }] }, 'steps[0]: ms: expected'],
  [{ steps: [{ do: 'rollout', ...SHOP }] }, 'steps[0]: rollout needs kind (deployment)'],
  [{ steps: [], start: { latencyMs: { disk: 1 } } }, 'start.latencyMs: expected'],
  [{ steps: [], start: { choices: [0.5] } }, 'start.choices: expected'],
])('the scenario %j is rejected with the location of the mistake', (scenario, message) => {
  expect(readScenario(JSON.stringify({ name: 's', ...scenario }))).toContain(message);
});
