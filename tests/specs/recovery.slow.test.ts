import { expect, test } from '@jest/globals';
import { PLAIN_START, type StartOptions, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { failedProperties, loadAllContracts } from './testing/simulation.ts';

const contracts = loadAllContracts();
const SHOP = { kind: 'replicaset', name: 'shop' } as const;
const FRONT = { kind: 'deployment', name: 'front-1' } as const;
const CREATE: Step = { do: 'create', ...SHOP, replicas: 1 };

test.each<[string, Partial<StartOptions>, Step[]]>([
  [
    'two deployments retry their ReplicaSets during one outage',
    { nodes: 1, latencyMs: { 'kubelet.reply': 191 } },
    [
      { do: 'fault', fault: 'restart', component: 'kubelet', skip: 1 },
      { do: 'create', kind: 'pod', name: 'bare-1' },
      { do: 'wait', ms: 882 },
      { do: 'fault', fault: 'api-restart', ms: 503, skip: 15 },
      { do: 'create', kind: 'pod', name: 'bare-3' },
      { do: 'create', kind: 'pod', name: 'bare-4' },
      { do: 'settle' },
      { do: 'fault', fault: 'restart', component: 'deployment-controller', skip: 0 },
      { do: 'create', kind: 'deployment', name: 'front-5', replicas: 0 },
      { do: 'create', kind: 'deployment', name: 'front-6', replicas: 0 },
    ],
  ],
  [
    'a deployment that was found by listing is deleted and created again before its pod runs',
    { nodes: 1, dispatch: 'respond-first', replyDelaysMs: [14], watchDelaysMs: [17], latencyMs: { 'store.watch': 25 } },
    [
      { do: 'fault', fault: 'restart', component: 'deployment-controller', skip: 0 },
      { do: 'create', ...FRONT, replicas: 1 },
      { do: 'wait', ms: 247 },
      { do: 'delete', ...FRONT },
      { do: 'create', ...FRONT, replicas: 0 },
    ],
  ],
  [
    'a ReplicaSet loses its label before a rollout',
    { nodes: 1 },
    [
      { do: 'request', verb: 'create', resource: 'deployment', object: 'front', selector: 'labels' },
      { do: 'request', verb: 'change', resource: 'replicaset', object: 'front', label: null, member: true },
      { do: 'request', verb: 'change', resource: 'deployment', object: 'front', resources: 'binary' },
    ],
  ],
  [
    'a deployment is created and deleted while the watch of the garbage collector is down',
    {},
    [
      { do: 'fault', fault: 'expire-watch', component: 'controller-manager', skip: 0 },
      { do: 'create', kind: 'deployment', name: 'front', replicas: 0 },
      { do: 'wait', ms: 66 },
      { do: 'delete', kind: 'deployment', name: 'front' },
    ],
  ],
  [
    'a pod is created and deleted while the watch of its controller is down',
    {},
    [
      { do: 'pause', component: 'scheduler' },
      { do: 'fault', fault: 'expire-watch', component: 'controller-manager', skip: 1 },
      CREATE,
      { do: 'wait', ms: 30 },
      { do: 'evict', ...SHOP },
      { do: 'wait', ms: 30 },
      { do: 'resume', component: 'scheduler' },
    ],
  ],
  [
    'a container exits while its restarted kubelet lists the pods',
    {},
    [
      { do: 'fault', fault: 'container-exit', ms: 1000, skip: 0 },
      { do: 'create', kind: 'pod', name: 'bare' },
      { do: 'wait', ms: 200 },
      { do: 'fault', fault: 'restart', component: 'kubelet', skip: 0 },
      { do: 'fault', fault: 'delay', channel: 'kubelet.request', ms: 2000, skip: 3 },
      { do: 'update', kind: 'pod', name: 'bare' },
    ],
  ],
  [
    'a container exits while its kubelet is down',
    { watchDelaysMs: [12] },
    [
      { do: 'fault', fault: 'restart', component: 'kubelet', skip: 5 },
      CREATE,
      { do: 'fault', fault: 'container-exit', ms: 45, skip: 0 },
    ],
  ],
  [
    'the kubelet reads a deleted pod before its watch catches up',
    { watchDelaysMs: [5, 0, 4], choices: [1] },
    [CREATE, { do: 'delete', ...SHOP }, { do: 'fault', fault: 'write-conflict', skip: 1 }],
  ],
  [
    'a ReplicaSet is scaled down during a long burst of creations',
    {},
    [
      { ...CREATE, replicas: 0 },
      { do: 'settle' },
      { do: 'scale', ...SHOP, replicas: 47 },
      { do: 'scale', ...SHOP, replicas: 0 },
    ],
  ],
  [
    'the delivery choices never pick the oldest message',
    { choices: [2, 3, 1] },
    [
      { do: 'create', kind: 'deployment', name: 'front', replicas: 2 },
      { do: 'wait', ms: 30 },
      { do: 'delete', kind: 'deployment', name: 'front' },
    ],
  ],
  [
    'the scheduler gets no reply to the binding of a pod that was just deleted',
    { watchDelaysMs: [7, 5, 8, 4], choices: [4] },
    [
      { do: 'create', ...FRONT, replicas: 3, cpu: 32, strategy: 'Recreate' },
      { do: 'settle' },
      { do: 'evict', ...FRONT },
      { do: 'settle' },
      { do: 'fault', fault: 'lose-reply', component: 'scheduler', skip: 0 },
      { do: 'evict', ...FRONT, force: true },
      { do: 'rollout', ...FRONT },
    ],
  ],
])(
  'the control plane recovers when %s',
  async (name, start, steps) => {
    const scenario = {
      name,
      start: { ...PLAIN_START, nodes: 1, ...start },
      steps: [...steps, { do: 'settle' } as const],
    };
    expect(await failedProperties(contracts, scenario, [])).toEqual([]);
  },
  60_000,
);
