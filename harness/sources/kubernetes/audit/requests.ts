import type { Span, SpanAttributes } from '../../span-files/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';
import { callerOf, CLIENT, clientOf } from './callers.ts';
import { addEffects, type DraftRequest } from './effects.ts';
import { GROUP } from './groups.ts';
import { SNAPSHOT } from './snapshots.ts';
import { NAMED_KINDS } from './entries.ts';

/** One API request, assembled from the stages in the audit log. */
export interface AuditedRequest {
  /** The request's first entry. Every stage has the time of receipt, so a policy may omit `RequestReceived`. */
  readonly received: Span;
  /** The first entry of the response. Undefined if the request was still open when the log ended. */
  readonly responded: Span | undefined;
  readonly status: number | undefined;
  readonly attributes: SpanAttributes;
}

/** Attributes that describe the object rather than one request: its owners, its UID and its creation time. */
const OBJECT_ATTRIBUTES = [
  ...NAMED_KINDS.filter((kind) => kind !== 'node').map((kind) => `k8s.${kind}.name`),
  'k8s.namespace.name',
  'k8s.owner.kind',
  'k8s.pod.uid',
  'k8s.object.created',
];

type Draft = Omit<AuditedRequest, 'attributes'> & DraftRequest;

/** Groups audit entries into requests, in order of receipt. */
export function toRequests(entries: readonly Span[]): readonly AuditedRequest[] {
  const drafts = new Map<string, Draft>();
  for (const entry of entries.toSorted((a, b) => a.startMs - b.startMs || a.endMs - b.endMs))
    drafts.set(entry.traceId, withStage(entry, drafts.get(entry.traceId)));
  const requests = [...drafts.values()];
  for (const own of groupByObject(requests)) {
    addObjectAttributes(own);
    addEffects(own);
    for (const request of own) {
      addNames(request.attributes);
      request.attributes = compact(request.attributes);
    }
  }
  return requests;
}

function withStage(entry: Span, known: Partial<Draft> = {}): Draft {
  const { 'http.response.status_code': status, [SNAPSHOT]: snapshot, ...attributes } = entry.attributes;
  return {
    received: known.received ?? entry,
    responded: known.responded ?? (entry.name === 'RequestReceived' ? undefined : entry),
    status: known.status ?? (typeof status === 'number' ? status : undefined),
    snapshot: attributes['k8s.dry_run'] === true ? undefined : snapshot?.toString(),
    attributes: known.attributes === undefined ? attributes : compact(known.attributes, attributes),
  };
}

/** A name can be reused after a deletion, by an object with other owners. A request about a collection is alone. */
function groupByObject(requests: readonly Draft[]): ReadonlySet<readonly Draft[]> {
  const latest = new Map<string | undefined, Draft[]>();
  const groups = new Set<Draft[]>();
  for (const request of requests) {
    const key = storeKeyOf(request);
    const group = key === undefined || isCreation(request) ? [] : (latest.get(key) ?? []);
    group.push(request);
    latest.set(key, group);
    groups.add(group);
  }
  return groups;
}

/**
 * Adds the attributes of an object, such as its owners, to all its requests. A pod binding or a failed request has no
 * object in its bodies.
 */
function addObjectAttributes(requests: readonly Draft[]): void {
  for (const name of OBJECT_ATTRIBUTES) {
    const value = requests.find(({ attributes }) => name in attributes)?.attributes[name];
    if (value === undefined) continue;
    for (const { attributes } of requests) attributes[name] ??= value;
  }
}

/** Adds the caller, and `k8s.pod.key` and the like, as NAMESPACE/NAME. A name alone is not unique in a cluster. */
function addNames(attributes: Record<string, Attribute>): void {
  for (const kind of ['pod', 'replicaset', 'deployment']) {
    const name = attributes[`k8s.${kind}.name`];
    if (name !== undefined) attributes[`k8s.${kind}.key`] = [attributes['k8s.namespace.name'], name].join('/');
  }
  attributes['k8s.caller'] = callerOf(attributes);
  attributes[CLIENT] = clientOf(attributes);
}

/** The etcd key of the request's object, without the `/registry` prefix. Undefined for a collection. */
export function storeKeyOf({ attributes }: AuditedRequest): string | undefined {
  const { 'k8s.resource': resource, 'k8s.namespace.name': namespace, 'k8s.object.name': name } = attributes;
  if (resource === undefined || name === undefined) return undefined;
  const scope = resource === 'namespaces' ? undefined : namespace;
  return `/${[attributes[GROUP], resource, scope, name].filter(Boolean).join('/')}`;
}

/** Whether the request asked for a change, and succeeded. */
export function isSuccessfulWrite({ attributes, status }: AuditedRequest): boolean {
  return (
    attributes['http.request.method'] !== 'GET' &&
    attributes['k8s.dry_run'] !== true &&
    status !== undefined &&
    status < 300
  );
}

/** Whether the request created its object. */
export function isCreation(request: AuditedRequest): boolean {
  return isSuccessfulWrite(request) && request.status === 201 && request.attributes['k8s.subresource'] === undefined;
}

/** Merges attributes into an object that V8 does not store as a hash table. */
export const compact = (one: SpanAttributes, other: SpanAttributes = {}): Record<string, Attribute> =>
  Object.fromEntries([...Object.entries(one), ...Object.entries(other)]);
