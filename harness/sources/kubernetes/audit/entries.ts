/** Reads the entries of a Kubernetes audit log. Each stage of a request becomes one span; bodies are not kept. */
import { createHash } from 'node:crypto';
import {
  createResource,
  type DecodedSpans,
  type Span,
  type SpanAttributes,
  type SpanOrigin,
} from '../../span-files/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';
import { listAt, numberAt, textAt, valueAt } from './json.ts';
import { customGroupIn, GROUP } from './groups.ts';
import { bodyFields, type Fields } from './bodies.ts';

/** The scope of spans that come from audit entries. */
export const AUDIT_SCOPE = 'audit.k8s.io';

const RESOURCE = createResource({ 'service.name': 'apiserver' });

const METHODS: ReadonlyMap<string, string> = new Map([
  ['list', 'GET'],
  ['watch', 'GET'],
  ['create', 'POST'],
  ['update', 'PUT'],
  ['deletecollection', 'DELETE'],
]);

/** Kinds whose name has an attribute in OpenTelemetry's conventions, such as `k8s.pod.name`. */
export const NAMED_KINDS = ['pod', 'replicaset', 'deployment', 'statefulset', 'daemonset', 'job', 'cronjob', 'node'];

/** Recognizes one line of the log backend, or one batch of the webhook backend. */
export function isAuditDocument(document: unknown): boolean {
  if (Array.isArray(document)) return isAuditDocument(document[0]);
  const hasVersion = textAt(document, 'apiVersion')?.startsWith('audit.k8s.io/') === true;
  return hasVersion || (textAt(document, 'auditID') !== undefined && textAt(document, 'stage') !== undefined);
}

/** Converts the entries of a document to spans. */
export function decodeAuditDocument(document: unknown, origin: SpanOrigin): DecodedSpans {
  const entries = textAt(document, 'kind') === 'EventList' ? listAt(document, 'items') : [document].flat();
  const results = entries.map((entry) => toSpan(entry, origin));
  return {
    spans: results.filter((result) => typeof result !== 'string'),
    rejected: results.filter((result) => typeof result === 'string'),
  };
}

const TIME_FIELDS = ['requestReceivedTimestamp', 'stageTimestamp'];
const NO_LINKS: Span['links'] = [];

function toSpan(entry: unknown, origin: SpanOrigin): Span | string {
  const times = TIME_FIELDS.map((field) => timeAt(entry, field));
  const invalid =
    ['auditID', 'stage', 'verb', 'requestURI'].find((field) => textAt(entry, field) === undefined) ??
    TIME_FIELDS.find((_, at) => Number.isNaN(times[at]));
  if (invalid !== undefined) return `an audit entry has no valid "${invalid}"`;
  const startMs = Number(times[0]);
  const stage = textAt(entry, 'stage') ?? '';
  // A client may choose the audit ID and reuse it, so the time of receipt is part of a request's identity.
  const traceId = hash([textAt(entry, 'auditID'), startMs].join(), 32);
  return {
    source: origin.source,
    line: origin.line,
    traceId,
    spanId: hash(traceId + stage, 16),
    name: String(shared(stage)),
    kind: 'server',
    startMs,
    endMs: Math.max(...times),
    status: 'unset',
    attributes: merge(
      requestFields(entry),
      objectFields(entry),
      specFields(entry),
      podFields(entry),
      bodyFields(entry),
    ),
    links: NO_LINKS,
    resource: RESOURCE,
    scope: AUDIT_SCOPE,
  };
}

function requestFields(entry: unknown): Fields {
  const verb = textAt(entry, 'verb') ?? '';
  const [path, query] = (textAt(entry, 'requestURI') ?? '').split(/\?(.*)/s);
  return {
    'http.request.method': METHODS.get(verb) ?? verb.toUpperCase(),
    'url.path': path,
    'url.query': query,
    [GROUP]: customGroupIn(path),
    'http.response.status_code': numberAt(entry, 'responseStatus', 'code'),
    'user_agent.original': textAt(entry, 'userAgent'),
    'user.name': textAt(entry, 'impersonatedUser', 'username') ?? textAt(entry, 'user', 'username'),
    'k8s.audit.id': textAt(entry, 'auditID'),
    'k8s.audit.level': hasLostBodies(entry) ? 'Metadata' : textAt(entry, 'level'),
    'k8s.verb': verb,
    'k8s.dry_run':
      new URLSearchParams(query).has('dryRun') || listAt(entry, 'requestObject', 'dryRun').length > 0 || undefined,
  };
}

/** The API server drops the bodies of an entry that is too large, and AKS replaces them with a text. */
const hasLostBodies = (entry: unknown): boolean =>
  (textAt(entry, 'annotations', 'audit.k8s.io/truncated') ?? textAt(entry, 'responseObject')) !== undefined;

function objectFields(entry: unknown): Fields {
  const resource = textAt(entry, 'objectRef', 'resource');
  const metadata = ['responseObject', 'requestObject']
    .map((body) => valueAt(entry, body, 'metadata'))
    .find((one) => (textAt(one, 'name') ?? textAt(one, 'generateName')) !== undefined);
  // A generated name is only in the response.
  const name = textAt(entry, 'objectRef', 'name') ?? textAt(metadata, 'name');
  return {
    'k8s.resource': resource,
    'k8s.subresource': textAt(entry, 'objectRef', 'subresource'),
    'k8s.namespace.name': textAt(entry, 'objectRef', 'namespace'),
    'k8s.object.name': name,
    'k8s.object.created': textAt(metadata, 'creationTimestamp'),
    'k8s.replicas.desired': desiredReplicas(valueAt(entry, 'responseObject')),
    ...ownerFields(metadata),
    ...nameField(resource?.slice(0, -1), name),
  };
}

function specFields(entry: unknown): Fields {
  const object = valueAt(entry, 'responseObject');
  const [container] = listAt(valueAt(object, 'spec', 'template') ?? object, 'spec', 'containers');
  const isPaused = valueAt(object, 'spec', 'paused') === true;
  return {
    'container.image.name': textAt(container, 'image'),
    'k8s.deployment.paused': textAt(object, 'kind') === 'Deployment' ? isPaused : undefined,
    'k8s.deployment.strategy': textAt(object, 'spec', 'strategy', 'type'),
    'k8s.deployment.max_surge': rolloutLimit(object, 'maxSurge'),
    'k8s.deployment.max_unavailable': rolloutLimit(object, 'maxUnavailable'),
  };
}

/** A number of pods, or a percentage. */
function rolloutLimit(object: unknown, name: string): string | number | undefined {
  const limits = valueAt(object, 'spec', 'strategy', 'rollingUpdate');
  return numberAt(limits, name) ?? textAt(limits, name);
}

function desiredReplicas(object: unknown): number | undefined {
  // A Scale omits a count of 0.
  return numberAt(object, 'spec', 'replicas') ?? (textAt(object, 'kind') === 'Scale' ? 0 : undefined);
}

function ownerFields(metadata: unknown): Fields {
  const owner = listAt(metadata, 'ownerReferences').find((reference) => valueAt(reference, 'controller') === true);
  const [kind, name] = [textAt(owner, 'kind')?.toLowerCase(), textAt(owner, 'name')];
  // A deployment names its replica sets DEPLOYMENT-HASH, and labels their pods with the hash.
  const suffix = `-${textAt(metadata, 'labels', 'pod-template-hash') ?? ''}`;
  const deployment =
    kind === 'replicaset' && name?.endsWith(suffix) === true ? name.slice(0, -suffix.length) : undefined;
  return { 'k8s.owner.kind': textAt(owner, 'kind'), ...nameField('deployment', deployment), ...nameField(kind, name) };
}

function nameField(kind: string | undefined, name: string | undefined): Fields {
  return kind !== undefined && NAMED_KINDS.includes(kind) ? { [`k8s.${kind}.name`]: name } : {};
}

function podFields(entry: unknown): Fields {
  if (textAt(entry, 'objectRef', 'resource') !== 'pods') return {};
  const [request, response] = [valueAt(entry, 'requestObject'), valueAt(entry, 'responseObject')];
  const jsonPatch = listAt(request).findLast(
    (step) => textAt(step, 'path') === '/status/phase' && textAt(step, 'op') !== 'test',
  );
  return {
    // The phase that the request sets. The response would also show a phase that an earlier request set.
    'k8s.pod.phase': textAt(request, 'status', 'phase') ?? textAt(jsonPatch, 'value'),
    'k8s.deletion.grace_seconds': numberAt(response, 'metadata', 'deletionGracePeriodSeconds'),
    'k8s.pod.uid': textAt(response, 'metadata', 'uid'),
    'k8s.node.name': textAt(request, 'target', 'name') ?? textAt(response, 'spec', 'nodeName'),
  };
}

/** V8 stores an object that gets this many keys one by one as a hash table, which is several times as large. */
function merge(...parts: readonly Fields[]): SpanAttributes {
  const entries: [string, Attribute][] = [];
  for (const part of parts)
    for (const key in part) {
      const value = part[key];
      if (value !== undefined) entries.push([key, shared(value)]);
    }
  return Object.fromEntries(entries);
}

const RECENT_MAX = 10_000;
const recent = new Map<Attribute, Attribute>();

/** Users, agents and names repeat, and each parsed line has its own copy of them. */
function shared(value: Attribute): Attribute {
  const known = recent.get(value);
  if (known !== undefined) return known;
  if (recent.size > RECENT_MAX) recent.clear();
  recent.set(value, value);
  return value;
}

/** `Date.parse` drops the microseconds, which order the requests within one millisecond. */
function timeAt(entry: unknown, field: string): number {
  const text = textAt(entry, field) ?? '';
  const fraction = /\.\d+/.exec(text)?.[0] ?? '';
  return Date.parse(text.replace(fraction, '')) + Number(fraction) * 1000;
}

function hash(text: string, digits: number): string {
  return createHash('sha256')
    .update(text)
    .digest()
    .toString('hex', 0, digits / 2);
}
