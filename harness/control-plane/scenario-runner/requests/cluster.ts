/** The objects of a cluster at one time, and how they relate to each other. */
import { fieldAt } from '../field-at.ts';
import { ABSENT, differences, sameAs } from '../shape.ts';
import { canonical, listAt, objectAt } from './patches.ts';
import { FIELDS, keysOf, pathOf, type FieldName, type Resource } from './schema.ts';

export type Cluster = Readonly<Record<Resource, readonly unknown[]>>;

export const uidOf = (object: unknown): unknown => fieldAt(object, 'metadata', 'uid');
export const versionOf = (object: unknown): string => String(fieldAt(object, 'metadata', 'resourceVersion'));
export const namespaceOf = (object: unknown): unknown => fieldAt(object, 'metadata', 'namespace');
export const isDeleted = (object: unknown): boolean => fieldAt(object, 'metadata', 'deletionTimestamp') !== undefined;
export const finalizersOf = (object: unknown): readonly unknown[] => listAt(object, 'metadata', 'finalizers');
export const ownersOf = (object: unknown): readonly unknown[] => listAt(object, 'metadata', 'ownerReferences');

/** The UID of the object's controller. */
export const controllerOf = (object: unknown): unknown =>
  fieldAt(
    ownersOf(object).find((owner) => fieldAt(owner, 'controller') === true),
    'uid',
  );

export const controlledBy = (owner: unknown, objects: readonly unknown[]): readonly unknown[] =>
  objects.filter((object) => controllerOf(object) === uidOf(owner));

/** The pods of a ReplicaSet or a Deployment. */
export const podsOf = (workload: unknown, { pod, replicaset }: Cluster): readonly unknown[] =>
  [workload, ...controlledBy(workload, replicaset)].flatMap((owner) => controlledBy(owner, pod));

export const findTwin = (object: unknown, objects: readonly unknown[]): unknown =>
  objects.find((one) => uidOf(one) === uidOf(object));

/** `default/web`, or the name of a node. */
export const keyOf = (object: unknown): string =>
  [namespaceOf(object), fieldAt(object, 'metadata', 'name')].filter((part) => typeof part === 'string').join('/');

/** Whether the value meets one requirement of a selector. */
export function meets(value: unknown, operator: unknown, values: readonly unknown[]): boolean {
  const isIn = values.includes(value);
  const results = { In: isIn, NotIn: !isIn, Exists: value !== undefined, DoesNotExist: value === undefined };
  return fieldAt(results, String(operator)) === true;
}

/** Whether the workload's selector matches the pod. */
export function selects(workload: unknown, pod: unknown): boolean {
  const [selector, labels] = [fieldAt(workload, 'spec', 'selector'), objectAt(pod, 'metadata', 'labels')];
  return (
    namespaceOf(workload) === namespaceOf(pod) &&
    Object.entries(objectAt(selector, 'matchLabels')).every(([key, value]) => labels[key] === value) &&
    listAt(selector, 'matchExpressions').every((one) =>
      meets(labels[String(fieldAt(one, 'key'))], fieldAt(one, 'operator'), listAt(one, 'values')),
    )
  );
}

/** Kubernetes adds taints of its own to nodes, and tolerations for them to pods. */
const isSystemTaint = (entry: unknown): boolean => String(fieldAt(entry, 'key')).startsWith('node.kubernetes.io/');

/** The value of a field, or its default. Kubernetes writes an empty object for some absent fields. */
export function readField(object: unknown, resource: Resource, name: FieldName): unknown {
  const stored = fieldAt(object, ...pathOf(FIELDS[name], resource));
  const value = Array.isArray(stored) ? stored.filter((entry) => !isSystemTaint(entry)) : stored;
  return value === undefined || ['{}', '[]'].includes(canonical(value)) ? FIELDS[name].default : value;
}

export const fieldsOn = (resource: Resource): readonly FieldName[] =>
  keysOf(FIELDS).filter((name) => FIELDS[name].resources.includes(resource));

/** How the field differs from what was written. The server may add defaults inside a value. */
export const fieldDifference = (name: FieldName, actual: unknown, written: unknown): string | undefined =>
  differences(actual ?? null, written === undefined ? ABSENT : sameAs(written), name)[0]?.text;
