/** Joins each request of a control plane's trace with its reply and the write that it caused. */
import { foldName } from '../../../core/contract/index.ts';
import { RECORDED_TEXT, type Attribute, type TraceEvent } from '../../../core/trace/index.ts';
import { statusOf } from '../../../core/checker/matching/status.ts';

const ATTRIBUTES = {
  namespace: 'k8s.namespace.name',
  deployment: 'k8s.deployment.name',
  replicaset: 'k8s.replicaset.name',
  pod: 'k8s.pod.name',
  uid: 'k8s.pod.uid',
  node: 'k8s.node.name',
  container: 'container.name',
  containerId: 'container.id',
  desired: 'k8s.replicas.desired',
  current: 'k8s.replicas.current',
  image: 'container.image.name',
  template: 'k8s.template.hash',
  strategy: 'k8s.deployment.strategy',
  maxSurge: 'k8s.deployment.max_surge',
  maxUnavailable: 'k8s.deployment.max_unavailable',
  reason: 'k8s.pod.status.reason',
  exitCode: 'process.exit.code',
  generation: 'k8s.object.generation',
  observed: 'k8s.object.observed_generation',
  paused: 'k8s.deployment.paused',
  phase: 'k8s.pod.phase',
  ready: 'k8s.pod.ready',
  grace: 'k8s.deletion.grace_seconds',
  dryRun: 'k8s.dry_run',
  revision: 'etcd.revision',
  ownText: RECORDED_TEXT,
} as const;

/** The attributes that the history reads. */
export const HISTORY_ATTRIBUTES: readonly string[] = Object.values(ATTRIBUTES);

/** Those attributes, by their short names. */
export type Values = Readonly<Partial<Record<keyof typeof ATTRIBUTES, Attribute>>>;

/** An event with the values of its reply and of the write that it caused. */
export interface Exchange {
  /** The index of its event. */
  readonly index: number;
  readonly values: Values;
  /** `sender>receiver label`, and then the label of the write. */
  readonly text: string;
  readonly isFailed: boolean;
  readonly status: number | undefined;
}

/** By event index. A reply has none. */
export function exchangesOf(events: readonly TraceEvent[]): readonly (Exchange | undefined)[] {
  const replies = new Map(events.filter(({ replyTo }) => replyTo !== undefined).map((one) => [one.replyTo, one]));
  const statusOfCall = (event: TraceEvent): number | undefined => statusOf(replies.get(event.id) ?? event);
  const succeeded = (event: TraceEvent): boolean =>
    !['reply', 'lost'].includes(event.kind) && (statusOfCall(event) ?? 0) < 400;
  const stored = events.filter((one) => /^(PUT|DELETE) \/registry\//.test(one.label) && succeeded(one));
  const writes = new Map(stored.filter(({ parent }) => parent !== undefined).map((one) => [one.parent, one]));
  return events.map((event, index) => {
    if (event.kind === 'reply') return undefined;
    const write = writes.get(event.id);
    const values = valuesOf([replies.get(write?.id), write, event, replies.get(event.id)]);
    const text = [`${foldName(event.from)}>${foldName(event.to)}`, event.label, write?.label].join(' ');
    return { index, values, text, isFailed: !succeeded(event), status: statusOfCall(event) };
  });
}

const NAMED_ATTRIBUTES = Object.entries(ATTRIBUTES);

function valuesOf(events: readonly (TraceEvent | undefined)[]): Values {
  const values: Record<string, Attribute> = {};
  for (const attributes of events.map((event) => event?.attributes ?? {}))
    for (const [name, attribute] of NAMED_ATTRIBUTES) {
      const value = attributes[attribute];
      if (value !== undefined) values[name] ??= value;
    }
  return values;
}
