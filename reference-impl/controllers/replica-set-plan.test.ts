import { describe, expect, test } from '@jest/globals';
import type { Pod, ReplicaSet } from '../api/index.ts';
import { isSameStatus, planReplicas, podOf, statusOf } from './replica-set-plan.ts';

const meta = (name: string, resourceVersion = '1', creationTimestamp = '2026-01-01T00:00:00Z') => ({
  name,
  namespace: 'default',
  uid: `uid-${name}`,
  resourceVersion,
  creationTimestamp,
});

function replicaSet(replicas: number, minReadySeconds = 0): ReplicaSet {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: { ...meta('web'), generation: 4 },
    spec: {
      replicas,
      minReadySeconds,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'pause' }] } },
    },
  };
}

interface PodTraits {
  readonly node?: string;
  readonly phase?: 'Pending' | 'Running';
  readonly readyAt?: string;
  readonly created?: string;
  readonly revision?: string;
}

function pod(name: string, traits: PodTraits = {}): Pod {
  const { node, phase = 'Pending', readyAt, created, revision } = traits;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...meta(name, revision, created), labels: { app: 'web' } },
    spec: { containers: [], ...(node === undefined ? {} : { nodeName: node }) },
    status: {
      phase,
      conditions: readyAt === undefined ? [] : [{ type: 'Ready', status: 'True', lastTransitionTime: readyAt }],
    },
  };
}

describe('planReplicas', () => {
  test('creates the missing pods', () => {
    expect(planReplicas(replicaSet(3), [pod('a')])).toEqual({ kind: 'create', count: 2 });
  });

  test('does nothing when the count is right', () => {
    expect(planReplicas(replicaSet(1), [pod('a')])).toEqual({ kind: 'none' });
  });

  test('limits the size of a burst', () => {
    expect(planReplicas(replicaSet(100_000), [])).toEqual({ kind: 'create', count: 500 });
  });

  test('deletes the least valuable pods first', () => {
    const ready = { node: 'n', phase: 'Running', readyAt: '2026-01-01T00:00:00Z' } as const;
    const pods = [
      pod('ready-old', { ...ready, created: '2026-01-01T00:00:00Z' }),
      pod('ready-young', { ...ready, created: '2026-01-02T00:00:00Z' }),
      pod('unready', { node: 'n', phase: 'Running' }),
      pod('pending', { node: 'n' }),
      pod('unassigned', {}),
    ];
    const plan = planReplicas(replicaSet(0), pods);
    expect(plan.kind === 'delete' ? plan.pods.map(({ metadata }) => metadata.name) : plan.kind).toEqual([
      'unassigned',
      'pending',
      'unready',
      'ready-young',
      'ready-old',
    ]);
  });

  test('deletes by cost before age, and by restarts before the time of creation', () => {
    const [old, young] = [pod('old', { node: 'n' }), pod('young', { node: 'n', created: '2026-01-02T00:00:00Z' })];
    const annotations = { 'controller.kubernetes.io/pod-deletion-cost': '-1' };
    const containerStatuses = [{ name: 'main', image: '', imageID: '', ready: false, restartCount: 2 }];
    for (const first of [
      { ...old, metadata: { ...old.metadata, annotations } },
      { ...old, status: { ...old.status, containerStatuses } },
    ])
      expect(planReplicas(replicaSet(1), [young, first])).toEqual({ kind: 'delete', pods: [first] });
  });

  test('deletes the later of two pods created in the same second', () => {
    const plan = planReplicas(replicaSet(1), [pod('first', { revision: '9' }), pod('second', { revision: '10' })]);
    expect(plan).toMatchObject({ kind: 'delete', pods: [{ metadata: { name: 'second' } }] });
  });
});

test('a new pod is named by the API server and managed by its replica set', () => {
  expect(podOf(replicaSet(1)).metadata).toEqual({
    generateName: 'web-',
    namespace: 'default',
    labels: { app: 'web' },
    ownerReferences: [
      {
        apiVersion: 'apps/v1',
        kind: 'ReplicaSet',
        name: 'web',
        uid: 'uid-web',
        controller: true,
        blockOwnerDeletion: true,
      },
    ],
  });
});

describe('statusOf', () => {
  const at = (time: string): number => Date.parse(time);
  const pods = [pod('a', { readyAt: '2026-01-01T00:00:00Z' }), pod('b')];

  test('counts existing, ready and available pods', () => {
    const counted = {
      terminatingReplicas: 0,
      replicas: 2,
      fullyLabeledReplicas: 2,
      readyReplicas: 1,
      observedGeneration: 4,
    };
    expect(statusOf(replicaSet(2, 10), pods, at('2026-01-01T00:00:09Z'))).toEqual({ ...counted, availableReplicas: 0 });
    expect(statusOf(replicaSet(2, 10), pods, at('2026-01-01T00:00:10Z'))).toEqual({ ...counted, availableReplicas: 1 });
  });

  test('an omitted count equals 0', () => {
    const status = statusOf(replicaSet(0), [], 0);
    expect(isSameStatus({ replicas: 0, observedGeneration: 4 }, status)).toBe(true);
    expect(isSameStatus({ replicas: 0, observedGeneration: 3 }, status)).toBe(false);
    expect(isSameStatus(undefined, status)).toBe(false);
  });
});
