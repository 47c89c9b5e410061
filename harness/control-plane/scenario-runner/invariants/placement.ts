/** Which nodes of a settled cluster can take a pod. */
import { HOSTNAME_LABEL, TOLERATIONS } from '../manifest.ts';
import type { Step } from '../scenario.ts';
import { differences } from '../shape.ts';
import { fieldAt } from '../field-at.ts';
import { hasEnded, isLive, isRunning, nameOf, nodeOf, type Snapshot } from './snapshot.ts';

const UNITS: Readonly<Record<string, number>> = { m: 1e-3, G: 1e9, Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40 };

/** Whether the pod is unbound because every node is cordoned, tainted, full or not the one that it selects. */
export const hasNoRoom = (pod: unknown, snapshot: Snapshot): boolean =>
  isLive(pod) && nodeOf(pod) === undefined && (snapshot.nodes ?? []).length > 0 && !nodeWithRoom(pod, snapshot);

/** Names the component that keeps the pod from running, if one does. */
export function describeDelay(pod: unknown, snapshot: Snapshot, steps: readonly Step[]): string[] {
  const { nodes = [] } = snapshot;
  const [name, bound] = [nameOf(pod), nodeOf(pod)];
  if (isRunning(pod) || hasNoRoom(pod, snapshot)) return [];
  if (!isLive(pod)) return hasEnded(pod) ? [`pod ${name} has ended`] : [`the deletion of pod ${name} is not finished`];
  if (typeof bound === 'string') return [`the kubelet of ${bound} has not reported pod ${name} as running`];
  const node = nodeWithRoom(pod, snapshot);
  const wasClosed = steps.some((step) => step.do === 'uncordon' && nodes[step.node % nodes.length] === node);
  const room = node === undefined ? '' : `, although ${nameOf(node)} ${wasClosed ? 'was uncordoned and ' : ''}has room`;
  return [`the scheduler has not bound pod ${name}${room}`];
}

function nodeWithRoom(pod: unknown, snapshot: Snapshot): unknown {
  const isClosed = (node: unknown): boolean =>
    fieldAt(node, 'spec', 'unschedulable') === true ||
    (fieldAt(node, 'spec', 'taints', 0) !== undefined && !toleratesTaint(pod)) ||
    (fieldAt(pod, 'spec', 'nodeSelector', HOSTNAME_LABEL) ?? nameOf(node)) !== nameOf(node) ||
    exhausted(node, [...podsOn(node, snapshot), pod]).length > 0;
  return snapshot.nodes?.find((node) => !isClosed(node));
}

/** Describes each node whose pods request more than it has. */
export const overfullNodes = (snapshot: Snapshot): string[] =>
  (snapshot.nodes ?? []).flatMap((node) =>
    exhausted(node, podsOn(node, snapshot)).map(
      ({ name, requested, offered }) =>
        `the pods on ${nameOf(node)} request more ${name} than it has: ${requested} of ${offered}`,
    ),
  );

const toleratesTaint = (pod: unknown): boolean =>
  Object.values(TOLERATIONS).some(
    ({ tolerates, toleration }) =>
      tolerates && differences(fieldAt(pod, 'spec', 'tolerations', 0), { effect: '', ...toleration }).length === 0,
  );

const podsOn = (node: unknown, { objects }: Snapshot): unknown[] =>
  objects.pod.filter((pod) => nodeOf(pod) === nameOf(node) && !hasEnded(pod));

/** The resources of which the pods together request more than the node has. */
function exhausted(
  node: unknown,
  pods: readonly unknown[],
): readonly { readonly name: string; readonly requested: number; readonly offered: number }[] {
  const requested = (name: string): number =>
    pods.reduce(
      (sum: number, pod) => sum + (amountAt(pod, 'spec', 'containers', 0, 'resources', 'requests', name) ?? 0),
      0,
    );
  return ['cpu', 'memory']
    .map((name) => ({
      name,
      requested: requested(name),
      offered: amountAt(node, 'status', 'allocatable', name) ?? Infinity,
    }))
    .filter((one) => one.requested > one.offered);
}

/** A quantity such as `500m` or `2Gi`, as a number. */
export function amountAt(object: unknown, ...path: readonly (string | number)[]): number | undefined {
  const [, digits, unit = ''] = /^([\d.]+)(m|G|[KMGT]i)?$/.exec(String(fieldAt(object, ...path))) ?? [];
  return digits === undefined ? undefined : Number(digits) * (UNITS[unit] ?? 1);
}
