/** Keeps of an object's body only what shows how a request changed it. Nothing below `data` or a message is read. */
import { listAt, numberAt, textAt, valueAt } from './json.ts';

/** An object as a response shows it. */
export interface Snapshot {
  readonly version: number | undefined;
  readonly finalizers: readonly unknown[];
  /** By field of `spec`: its number, or else a checksum of its value. */
  readonly spec: Readonly<Record<string, number | string>> | undefined;
  /** A checksum of its labels, annotations and owners. */
  readonly metadata?: number | string | undefined;
  /** Set if the response shows only the number of replicas. */
  readonly scale?: number;
}

/** The attribute in which a span carries its `Snapshot`, as JSON. No event has it. */
export const SNAPSHOT = 'k8s.object.snapshot';

/** The snapshot of an object. A write to a subresource cannot change the `spec`, so it is not compared. */
export function snapshotOf(object: unknown, subresource: string | undefined): Snapshot {
  const version = textAt(object, 'metadata', 'resourceVersion');
  const spec = subresource === undefined ? fieldsOf(valueAt(object, 'spec')) : [];
  return {
    version: version === undefined ? undefined : Number(version),
    // A Scale omits a count of 0.
    ...(subresource === 'scale' && { scale: numberAt(object, 'spec', 'replicas') ?? 0 }),
    finalizers: listAt(object, 'metadata', 'finalizers'),
    metadata: summarize(['labels', 'annotations', 'ownerReferences'].map((name) => valueAt(object, 'metadata', name))),
    spec: spec.length === 0 ? undefined : Object.fromEntries(spec.map(([name, value]) => [name, summarize(value)])),
  };
}

function summarize(value: unknown): number | string {
  if (typeof value === 'number') return value;
  const text = JSON.stringify(value);
  let sum = 0;
  for (let at = 0; at < text.length; at++) sum = (Math.imul(sum, 31) + text.charCodeAt(at)) | 0;
  return sum.toString(36);
}

const fieldsOf = (value: unknown): readonly (readonly [string, unknown])[] =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.entries(value) : [];

const PHASE_FIELD = /^(phase|state|stage|status|health)$/i;
const STATE = /^[a-z\d]+=[a-z]+$/;

/** The phase and conditions of an object, as in `phase=running`, `ready=true` and `reason=newreplicasetcreated`. */
export function statesOf(object: unknown): readonly string[] {
  const own = fieldsOf(valueAt(object, 'status'));
  // kopf stores the result of each handler in a field of its own.
  const fields = [...own, ...own.flatMap(([, value]) => fieldsOf(value))];
  const states = [
    ...fields.filter(([, value]) => typeof value === 'boolean').map((field) => field.join('=')),
    ...fields.flatMap(([name, value]) => (PHASE_FIELD.test(name) && typeof value === 'string' ? `phase=${value}` : [])),
    ...listAt(object, 'status', 'conditions').flatMap((one) => [
      [textAt(one, 'type'), textAt(one, 'status')].join('='),
      ['reason', textAt(one, 'reason')].join('='),
    ]),
    ...countedStates(object),
  ];
  return states.map((state) => state.toLowerCase().replace(/[ _-]/g, '')).filter((state) => STATE.test(state));
}

/** Kubernetes' own workloads report these states by a count. */
function countedStates(object: unknown): readonly string[] {
  const counts = COUNTS.get(textAt(object, 'kind'));
  if (counts === undefined) return [];
  const count = Math.max(...counts.fields.map((field) => numberAt(object, 'status', field) ?? 0));
  if (count <= 0) return [];
  const desired = numberAt(object, 'status', 'desiredNumberScheduled') ?? numberAt(object, 'spec', 'replicas') ?? 1;
  return counts === READY && count >= desired ? [counts.state, ALL_READY] : [counts.state];
}

/** The state of a Deployment, ReplicaSet, StatefulSet or DaemonSet that has as many ready pods as it asks for. */
export const ALL_READY = 'replicas=ready';

const READY = { fields: ['readyReplicas', 'availableReplicas', 'numberReady'], state: 'ready=true' };
const COUNTS: ReadonlyMap<string | undefined, typeof READY> = new Map([
  ['Job', { fields: ['succeeded'], state: 'succeeded=true' }],
  ['Deployment', READY],
  ['ReplicaSet', READY],
  ['StatefulSet', READY],
  ['DaemonSet', READY],
]);
