/** Reads from an audit log which object each request is about, and which object owns it. */
import { append } from '../../../core/base/collections/index.ts';
import type { Attribute, SourcedEvent } from '../../../core/trace/index.ts';
import {
  EFFECTS,
  FINALIZERS,
  GROUP,
  KIND,
  LABEL_VALUES,
  LABELS,
  OWNER,
  STATES,
  stemOf,
  wordsIn,
} from '../audit/index.ts';
import { selects } from './selectors.ts';

/** The attributes that runs are found with. */
export const OBJECT_ATTRIBUTES = [
  'k8s.resource',
  'k8s.object.name',
  'url.query',
  'k8s.caller',
  EFFECTS,
  FINALIZERS,
  GROUP,
  KIND,
  LABEL_VALUES,
  LABELS,
  OWNER,
  STATES,
];

/** One object, from its creation until its name is used again. */
export interface ApiObject {
  readonly resource: string;
  /** Empty for Kubernetes' own kinds. */
  readonly group: string;
  readonly namespace: string;
  /** Empty for a collection, and for a generated name that was not logged. */
  readonly name: string;
  /** The index of its first request. */
  readonly since: number;
  kind?: string;
  owner?: ApiObject;
  /** Its Namespace, if the log has that. */
  readonly home: ApiObject | undefined;
  /** Each as `KEY=VALUE`. */
  labels: readonly string[];
  /** The values of its labels, or of the selector of a collection. */
  mentions: readonly string[];
  /** The next object with its name. */
  successor?: ApiObject;
  /** The number of its finalizers, if a body has shown it. */
  finalizers?: Attribute | undefined;
  /** The latest request that deleted it without a finalizer, or removed its last one. */
  release?: ObjectRequest;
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
  /** Its caller is a component of Kubernetes. */
  readonly isOfComponent: boolean;
  readonly time: number;
  /** Besides those of the log: `bodiless` if others of its kind have a body, and `empty` if it selects no known object. */
  readonly effects: string;
}

/** Whether a request has one of these effects. */
export const did = ({ effects }: ObjectRequest, ...any: readonly string[]): boolean =>
  any.some((effect) => effects.includes(` ${effect} `));

type Attributes = Readonly<Record<string, Attribute>>;

/** By event index. A reply has none, and a `deletecollection` has one for each object that it selects. */
export function objectRequestsOf(events: readonly SourcedEvent[]): readonly (readonly ObjectRequest[])[] {
  const objects = new Objects();
  const withBodies = new Set(
    events.map(({ event: { attributes = {} } }) => STATES in attributes && attributes['k8s.resource']),
  );
  return events.map(({ event: { kind, from, time, attributes = {} } }, index) => {
    if (kind === 'reply' || !('k8s.resource' in attributes)) return [];
    const effects = effectsOf(attributes, withBodies);
    const isDone = !effects.includes(' failed ');
    const object = objects.find(attributes, index, isDone && effects.includes(' create '));
    const isOfComponent = attributes['k8s.caller'] !== 'User';
    const request = { index, object, caller: from, isOfComponent, time: Number(time), effects };
    const requests = object.name === '' && did(request, 'delete') ? objects.selectedBy(request, attributes) : [request];
    if (isDone) for (const one of requests) objects.note(one, attributes);
    return requests;
  });
}

/** A write that has succeeded, and whose response is the object. */
const HAS_BODY = /^ (create|update|status) (?!.*failed)/;

/** The API server drops the bodies of an entry that is too large. */
function effectsOf(attributes: Attributes, withBodies: ReadonlySet<unknown>): string {
  const effects = String(attributes[EFFECTS]);
  const isBodiless = !(STATES in attributes) && withBodies.has(attributes['k8s.resource']) && HAS_BODY.test(effects);
  return isBodiless ? `${effects}bodiless ` : effects;
}

/** An object's kind, whether the log has its plural or only its name. */
export const kindOf = ({ group, resource }: Pick<ApiObject, 'group' | 'resource'>): string =>
  `${group}/${stemOf(resource)}`;

const keyOf = (object: Pick<ApiObject, 'group' | 'resource' | 'namespace' | 'name'>): string =>
  `${kindOf(object)}/${object.namespace}/${object.name}`;

const selectorOf = (attributes: Attributes, of: 'label' | 'field'): string =>
  new URLSearchParams(attributes['url.query']?.toString()).get(`${of}Selector`) ?? '';

/** The latest object of each name. */
class Objects {
  readonly #latest = new Map<string, ApiObject>();
  /** All objects, by the key of their collection. */
  readonly #collections = new Map<string, ApiObject[]>();

  /** The reads that did not find an object belong to the one that is created next. */
  find(attributes: Attributes, index: number, isCreation: boolean): ApiObject {
    const [resource = '', group = '', scope = '', name = ''] = NAMING.map((one) => attributes[one]?.toString());
    const named = { resource, group, name, namespace: resource === 'namespaces' ? '' : scope };
    const selector = name === '' ? selectorOf(attributes, 'label') : '';
    const key = keyOf(named) + selector;
    const known = this.#latest.get(key);
    if (known !== undefined && !(isCreation && known.exists)) return known;
    return this.#add(key, { ...named, since: index, mentions: selector.split(/[=,]/) });
  }

  /** The deletion of a collection, as one of each object. If none is known, it stays that of the collection. */
  selectedBy(request: ObjectRequest, attributes: Attributes): readonly ObjectRequest[] {
    const isSelected = ({ name, namespace, labels }: ApiObject): boolean =>
      selects(selectorOf(attributes, 'label'), labels) &&
      selects(selectorOf(attributes, 'field'), [`metadata.name=${name}`, `metadata.namespace=${namespace}`]);
    const selected = (this.#collections.get(keyOf(request.object)) ?? []).filter(
      (one) => one.exists && one === this.#latest.get(keyOf(one)) && one.name !== '' && isSelected(one),
    );
    // A repeat with the same selector is about the same objects. Without a selector, it may be another run's.
    const isAffected = (one: ApiObject): boolean =>
      selectorOf(attributes, 'label') !== '' || !one.changes.some((change) => did(change, 'delete'));
    const empty = selected.some(isAffected) ? [] : [{ ...request, effects: `${request.effects}unchanged empty ` }];
    return [...selected.map((object) => ({ ...request, object })), ...empty];
  }

  /** Learns from a request that has succeeded. */
  note(request: ObjectRequest, attributes: Attributes): void {
    const { object } = request;
    object.exists = true;
    if (did(request, 'create', 'spec', 'delete')) object.changes.push(request);
    object.finalizers = attributes[FINALIZERS] ?? object.finalizers;
    if (object.finalizers === 0 && did(request, 'delete', 'remove-finalizer')) object.release = request;
    if (LABELS in attributes)
      [object.labels, object.mentions] = [wordsIn(attributes[LABELS]), wordsIn(attributes[LABEL_VALUES])];
    if (KIND in attributes && object.kind === undefined) {
      object.kind = String(attributes[KIND]);
      this.#latest.set(keyOf({ ...object, resource: object.kind }), object);
    }
    if (OWNER in attributes && object.owner === undefined)
      adopt(this.#ownerOf(object, String(attributes[OWNER])), object);
  }

  /** An owner is in the same namespace or in none. It may be older than the log. */
  #ownerOf({ namespace, since }: ApiObject, reference: string): ApiObject {
    const [resource = '', name = '', group = ''] = reference.split('/');
    const named = { resource, group, namespace, name };
    const known = this.#latest.get(keyOf(named)) ?? this.#latest.get(keyOf({ ...named, namespace: '' }));
    return known ?? this.#add(keyOf(named), { ...named, since, mentions: [] });
  }

  #add(key: string, fields: Omit<ApiObject, 'exists' | 'changes' | 'home' | 'labels'>): ApiObject {
    const home = this.#latest.get(keyOf({ group: '', resource: 'namespaces', namespace: '', name: fields.namespace }));
    const object = {
      exists: false,
      changes: [],
      labels: [],
      home: fields.namespace === '' ? undefined : home,
      ...fields,
    };
    const earlier = this.#latest.get(key);
    if (earlier !== undefined) earlier.successor = object;
    this.#latest.set(key, object);
    append(this.#collections, keyOf({ ...fields, name: '' }), object);
    return object;
  }
}

const NAMING = ['k8s.resource', GROUP, 'k8s.namespace.name', 'k8s.object.name'];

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
