// The reference's controllers send their requests in the order that Kubernetes does.
import { expect, test } from '@jest/globals';
import { PLAIN_START, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import type { TraceEvent } from '../../harness/index.ts';
import { simulate } from './testing/simulation.ts';

const WEB = { kind: 'deployment', name: 'web' } as const;
const SETTLE: Step = { do: 'settle' };

const writesOf = (events: readonly TraceEvent[], start: string): readonly TraceEvent[] =>
  events.filter(({ to, label }) => to === 'Etcd' && label.startsWith(start));

async function rollOut(strategy: 'Recreate' | 'RollingUpdate') {
  const trace = await simulate([
    { do: 'create', ...WEB, replicas: 2, strategy },
    SETTLE,
    { do: 'rollout', ...WEB },
    SETTLE,
  ]);
  const events = trace.events.map(({ event }) => event);
  const replicaSets = writesOf(events, 'PUT /registry/replicasets/');
  const created = replicaSets.find(({ label }) => label !== replicaSets[0]!.label)!;
  const removedBefore = writesOf(events, 'DELETE /registry/pods/').filter(
    (one) => events.indexOf(one) < events.indexOf(created),
  );
  return { oldPodsGone: removedBefore.length, replicas: created.attributes?.['k8s.replicas.desired'] };
}

test('a Recreate rollout creates the new ReplicaSet at full size, after the old pods are gone', async () => {
  expect(await rollOut('Recreate')).toEqual({ oldPodsGone: 2, replicas: 2 });
});

test('a rolling update creates the new ReplicaSet first, with the surge', async () => {
  expect(await rollOut('RollingUpdate')).toEqual({ oldPodsGone: 0, replicas: 1 });
});

test("a ReplicaSet's status counts only the running pods that its controller's watch has delivered", async () => {
  const start = { ...PLAIN_START, latencyMs: { 'controller-manager.watch': 200 } };
  const trace = await simulate([{ do: 'create', ...WEB, replicas: 3 }, SETTLE], start);
  const events = trace.events.map(({ event }) => event);
  const isDelivery = ({ to, attributes }: TraceEvent): boolean =>
    to === 'ControllerManager' && attributes?.['k8s.pod.phase'] === 'Running';
  const reports = writesOf(events, 'PUT /registry/replicasets/').map((write) => ({
    available: Number(write.attributes?.['k8s.replicas.available'] ?? 0),
    delivered: events.slice(0, events.indexOf(write)).filter(isDelivery).length,
  }));
  expect(reports.filter(({ available, delivered }) => available > delivered)).toEqual([]);
  expect(reports.at(-1)?.available).toBe(3);
});
