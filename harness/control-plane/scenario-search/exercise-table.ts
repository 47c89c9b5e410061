/** The operations that can be played for a diagram which a run has not exercised. To add one, add a row. */
import type { Contract } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import type { Kind, Step } from '../scenario-runner/index.ts';

/** One operation, on an object of its own. */
export interface Exercise {
  /** It completes "the diagram needs …". */
  readonly operation: string;
  /** What it does to its object, as the vocabulary says it. The requests of scaling and of a rollout can look alike. */
  readonly change?: NonNullable<Contract['flow']>['steps'][number]['change'];
  /** It is played only for an arrow that names its change. A plain `delete Pod` asks no system for a forced deletion. */
  readonly isSpecialCase?: true;
  /** The IDs of the grid's actions that a server gets for such a diagram. */
  readonly actions: readonly string[];
  readonly steps: readonly Step[];
  /** Examples of the events that it causes. A diagram with an arrow for one of them gets these steps. */
  readonly causes: readonly TraceEvent[];
}

type Attributes = NonNullable<TraceEvent['attributes']>;
type Resource = keyof typeof OBJECTS;

const DEPLOYMENT = { 'k8s.namespace.name': 'default', 'k8s.deployment.name': 'web' };
const REPLICA_SET = { ...DEPLOYMENT, 'k8s.replicaset.name': 'web' };
const POD = { ...REPLICA_SET, 'k8s.pod.name': 'web', 'k8s.resource': 'pods' };

const OBJECTS = {
  pods: { path: '/api/v1/namespaces/default/pods/web', attributes: POD },
  replicasets: { path: '/apis/apps/v1/namespaces/default/replicasets/web', attributes: REPLICA_SET },
  deployments: { path: '/apis/apps/v1/namespaces/default/deployments/web', attributes: DEPLOYMENT },
  nodes: { path: '/api/v1/nodes/web', attributes: { 'k8s.node.name': 'web' } },
} as const;

function request(from: string, method: string, resource: Resource, more: Attributes = {}): TraceEvent {
  const object = OBJECTS[resource];
  const path = [object.path, more['k8s.subresource']].filter(Boolean).join('/');
  const http = { 'http.request.method': method, 'url.path': path };
  const attributes = { ...object.attributes, ...http, 'k8s.resource': resource, ...more };
  return { seq: 1, from, to: 'ApiServer', kind: 'call', label: `${method} ${path}`, attributes };
}

function aboutPod(from: string, to: string, label: string, more: Attributes = {}): TraceEvent {
  return { seq: 1, from, to, kind: 'async', label, attributes: { ...POD, ...more } };
}

const SETTLE: Step = { do: 'settle' };
const ROLLOUT = { do: 'rollout', kind: 'deployment', name: 'rolled-out' } as const;
const SCALE = { 'k8s.subresource': 'scale' };
const EXIT_ON_SIGKILL = 137;

/** Creates the step's object, and performs the step once its pods run. */
function onRunning(step: Extract<Step, { kind: Kind }>): readonly Step[] {
  const { kind, name } = step;
  return [{ do: 'create', kind, name, ...(kind !== 'pod' && { replicas: 2 }) }, SETTLE, step, SETTLE];
}

export const EXERCISES: readonly Exercise[] = [
  {
    operation: 'scaling a ReplicaSet up',
    actions: ['up'],
    change: 'scale-up',
    steps: onRunning({ do: 'scale', kind: 'replicaset', name: 'grown-set', replicas: 3 }),
    causes: [request('User', 'PATCH', 'replicasets', SCALE)],
  },
  {
    operation: 'scaling a Deployment up',
    actions: ['up'],
    change: 'scale-up',
    steps: onRunning({ do: 'scale', kind: 'deployment', name: 'grown', replicas: 3 }),
    causes: [request('User', 'PATCH', 'deployments', SCALE), request('DeploymentController', 'PATCH', 'replicasets')],
  },
  {
    operation: 'scaling a ReplicaSet down',
    actions: ['down'],
    change: 'scale-down',
    steps: onRunning({ do: 'scale', kind: 'replicaset', name: 'scaled-set', replicas: 1 }),
    causes: [request('User', 'PATCH', 'replicasets', SCALE)],
  },
  {
    operation: 'scaling a Deployment down',
    actions: ['up', 'down'],
    change: 'scale-down',
    steps: onRunning({ do: 'scale', kind: 'deployment', name: 'scaled', replicas: 1 }),
    causes: [
      request('User', 'PATCH', 'deployments', SCALE),
      request('DeploymentController', 'PATCH', 'replicasets'),
      request('ReplicaSetController', 'DELETE', 'pods'),
    ],
  },
  {
    operation: 'a rollout',
    actions: ['rollout'],
    change: 'image',
    // The second one returns to an earlier revision.
    steps: [...onRunning(ROLLOUT), ROLLOUT, SETTLE],
    causes: [request('User', 'PATCH', 'deployments')],
  },
  {
    operation: 'deleting a pod',
    actions: ['delete'],
    steps: onRunning({ do: 'delete', kind: 'pod', name: 'deleted-pod' }),
    causes: [request('User', 'DELETE', 'pods'), request('Kubelet', 'DELETE', 'pods')],
  },
  {
    operation: 'evicting a pod',
    actions: ['evict'],
    steps: onRunning({ do: 'evict', kind: 'deployment', name: 'evicted' }),
    causes: [request('User', 'DELETE', 'pods')],
  },
  {
    operation: 'deleting a pod by force',
    actions: ['force'],
    change: 'forced',
    isSpecialCase: true,
    steps: onRunning({ do: 'evict', kind: 'deployment', name: 'forced', force: true }),
    causes: [request('User', 'DELETE', 'pods')],
  },
  {
    operation: 'an eviction under node pressure',
    actions: ['pressure'],
    steps: onRunning({ do: 'disrupt', kind: 'deployment', name: 'disrupted', by: 'node-pressure' }),
    causes: [request('User', 'PATCH', 'pods', { 'k8s.subresource': 'status', 'k8s.pod.phase': 'Failed' })],
  },
  {
    operation: "changing a pod's labels",
    actions: ['relabel'],
    steps: onRunning({ do: 'relabel', kind: 'replicaset', name: 'relabelled' }),
    causes: [request('User', 'PATCH', 'pods'), request('ReplicaSetController', 'PATCH', 'pods')],
  },
  {
    operation: 'deleting a ReplicaSet',
    actions: ['delete'],
    steps: onRunning({ do: 'delete', kind: 'replicaset', name: 'deleted-set' }),
    causes: [request('User', 'DELETE', 'replicasets'), request('GarbageCollector', 'DELETE', 'pods')],
  },
  {
    operation: 'deleting a Deployment',
    actions: ['delete'],
    steps: onRunning({ do: 'delete', kind: 'deployment', name: 'deleted' }),
    causes: [request('User', 'DELETE', 'deployments'), request('GarbageCollector', 'DELETE', 'replicasets')],
  },
  {
    operation: 'a container that crashes',
    actions: ['crash'],
    change: 'crash',
    steps: [
      { do: 'fault', fault: 'container-exit', ms: 200, code: EXIT_ON_SIGKILL, skip: 0 },
      { do: 'create', kind: 'deployment', name: 'crashed', replicas: 1 },
      SETTLE,
      { do: 'wait', ms: 300 },
      SETTLE,
    ],
    causes: [aboutPod('Docker', 'Kubelet', 'ContainerDied', { 'process.exit.code': EXIT_ON_SIGKILL })],
  },
  {
    operation: 'a pod that fits on no node',
    actions: ['oversized'],
    steps: [{ do: 'create', kind: 'deployment', name: 'unschedulable', replicas: 1, unschedulable: true }, SETTLE],
    causes: [aboutPod('Scheduler', 'Scheduler', 'FailedScheduling')],
  },
  {
    operation: 'cordoning a node',
    actions: ['cordon'],
    steps: [{ do: 'cordon', node: 0 }, SETTLE, { do: 'uncordon', node: 0 }, SETTLE],
    causes: [request('User', 'PATCH', 'nodes')],
  },
];
