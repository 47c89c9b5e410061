/** Reads from an audit log which object each request is about, and which object owns it. */
import type { Attribute, SourcedEvent } from '../../../core/trace/index.ts';
import { EFFECTS, KIND, LABELS, OWNER, stemOf, wordsIn } from '../audit/index.ts';

/** The attributes that runs are found with. */
export const OBJECT_ATTRIBUTES = ['k8s.resource', 'k8s.object.name', 'url.query', EFFECTS, KIND, LABELS, OWNER];

/** One object, from its creation until its name is used again. */
export interface ApiObject {
  readonly resource: string;
  readonly namespace: string;
  /** Empty for a collection, and for a generated name that was not logged. */
  readonly name: string;
  /** The index of its first request. */
  readonly since: number;
  kind?: string;
  owner?: ApiObject;
  /** The values of its labels, or of the selector of a collection. */
  labels: readonly string[];
  /** A request about it has succeeded. */
  exists: boolean;
  /** The requests that created it, changed its `spec` or deleted it. */
  readonly changes: ObjectRequest[];
}

export interface ObjectRequest {
  /** The index of its event. */
  readonly index: number;
  readonly object: ApiObject;
  readonly caller: string;
  readonly time: number;
  readonly effects: string;
}

/** Whether a request has one of these effects. */
export const did = ({ effects }: ObjectRequest, ...any: readonly string[]): boolean =>
  any.some((effect) => effects.includes(` ${effect} `));

type Attributes = Readonly<Record<string, Attribute>>;

/** By event index. A reply has none. */
export function objectRequestsOf(events: readonly SourcedEvent[]): readonly (ObjectRequest | undefined)[] {
  const objects = new Objects();
  return events.map(({ event: { kind, from, time, attributes = {} } }, index) => {
    if (kind === 'reply' || !('k8s.resource' in attributes)) return undefined;
    const effects = String(attributes[EFFECTS]);
    const isDone = !effects.includes(' failed ');
    const object = objects.find(attributes, index, isDone && effects.includes(' create '));
    const request = { index, object, caller: from, time: Number(time), effects };
    if (isDone) objects.note(request, attributes);
    return request;
  });
}

const keyOf = (kind: string, namespace: string, name: string): string => `${stemOf(kind)}/${namespace}/${name}`;

/** The latest object of each name. */
class Objects {
  readonly #latest = new Map<string, ApiObject>();

  /** The reads that did not find an object belong to the one that is created next. */
  find(attributes: Attributes, index: number, isCreation: boolean): ApiObject {
    const [resource = '', namespace = '', name = '', query] = NAMING.map((one) => attributes[one]?.toString());
    const scope = resource === 'namespaces' ? '' : namespace;
    const selector = name === '' ? (new URLSearchParams(query).get('labelSelector') ?? '') : '';
    const key = keyOf(resource, scope, name + selector);
    const known = this.#latest.get(key);
    if (known !== undefined && !(isCreation && known.exists)) return known;
    return this.#add(key, { resource, namespace: scope, name, since: index, labels: selector.split(/[=,]/) });
  }

  /** Learns from a request that has succeeded. */
  note(request: ObjectRequest, attributes: Attributes): void {
    const { object } = request;
    object.exists = true;
    if (did(request, 'create', 'spec', 'delete')) object.changes.push(request);
    if (LABELS in attributes) object.labels = wordsIn(attributes[LABELS]);
    if (KIND in attributes && object.kind === undefined) {
      object.kind = String(attributes[KIND]);
      this.#latest.set(keyOf(object.kind, object.namespace, object.name), object);
    }
    if (OWNER in attributes && object.owner === undefined)
      adopt(this.#ownerOf(object, String(attributes[OWNER])), object);
  }

  /** An owner is in the same namespace or in none. It may be older than the log. */
  #ownerOf({ namespace, since }: ApiObject, reference: string): ApiObject {
    const [kind = '', name = ''] = reference.split('/');
    const key = keyOf(kind, namespace, name);
    const known = this.#latest.get(key) ?? this.#latest.get(keyOf(kind, '', name));
    return known ?? this.#add(key, { resource: kind, namespace, name, since, labels: [] });
  }

  #add(key: string, fields: Omit<ApiObject, 'exists' | 'changes'>): ApiObject {
    const object = { exists: false, changes: [], ...fields };
    this.#latest.set(key, object);
    return object;
  }
}

const NAMING = ['k8s.resource', 'k8s.namespace.name', 'k8s.object.name', 'url.query'];

/** The most levels of owners above an object. */
export const OWNERS_MAX = 100;

/** An object and its owners, from the nearest to the topmost, or to the last one within the limit. */
export function lineageOf(object: ApiObject): readonly ApiObject[] {
  const lineage = [object];
  for (let { owner } = object; owner !== undefined && lineage.length <= OWNERS_MAX; { owner } = owner)
    lineage.push(owner);
  return lineage;
}

/** Whether an object has further owners above its lineage. */
export const hasTooManyOwners = (object: ApiObject): boolean => lineageOf(object).at(-1)?.owner !== undefined;

/** Kubernetes accepts a cycle of owners, which is cut here. */
function adopt(owner: ApiObject, object: ApiObject): void {
  if (!lineageOf(owner).includes(object)) object.owner = owner;
}
