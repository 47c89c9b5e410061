/** The attributes that the bodies of a write give, whatever the kind of its object. */
import type { Attribute } from '../../../core/trace/index.ts';
import { EFFECTS, STATES, wordList } from './effects.ts';
import { listAt, textAt, valueAt } from './json.ts';
import { SNAPSHOT, snapshotOf, statesOf } from './snapshots.ts';

/** The attributes of one entry. Those without a value are left out later. */
export type Fields = Readonly<Record<string, Attribute | undefined>>;

/** The owner of an object, as `KIND/NAME`. */
export const OWNER = 'k8s.owner.reference';
/** The values of the labels of an object that has no owner. */
export const LABELS = 'k8s.object.label_values';
/** The kind of an object, as its body spells it. */
export const KIND = 'k8s.object.kind';
/** The type of a Service in lower case, and `headless` if it has no cluster IP. */
export const SERVICE_TYPES = 'k8s.service.types';

/** Only the responses to these subresources describe the object. */
const OF_OBJECT: readonly unknown[] = [undefined, 'status', 'scale'];

/** Of a Secret, these have only the owner and the finalizers. */
export function bodyFields(entry: unknown): Fields {
  const subresource = textAt(entry, 'objectRef', 'subresource');
  const request = valueAt(entry, 'requestObject');
  const response = valueAt(entry, 'responseObject');
  if (textAt(entry, 'verb') === 'get' || !OF_OBJECT.includes(subresource)) return {};
  if (textAt(response, 'metadata', 'name') === undefined) return { [OWNER]: ownerOf(request) };
  const snapshot = JSON.stringify(snapshotOf(response, subresource));
  if (subresource === 'scale') return { [SNAPSHOT]: snapshot };
  const owner = ownerOf(response);
  const isPatchOfStatus = textAt(entry, 'verb') === 'patch' && isOnlyStatus(request);
  return {
    [KIND]: textAt(response, 'kind'),
    [OWNER]: owner,
    [LABELS]: owner === undefined ? labelsOf(response) : undefined,
    [SERVICE_TYPES]: serviceTypesOf(response),
    [STATES]: wordList(statesOf(response)),
    [EFFECTS]: isPatchOfStatus ? 'status' : undefined,
    [SNAPSHOT]: snapshot,
  };
}

/** An applied object often has an empty status beside its `spec`. */
const isOnlyStatus = (patch: unknown): boolean =>
  valueAt(patch, 'status') !== undefined && valueAt(patch, 'spec') === undefined;

/** The controller, or else the first owner. */
function ownerOf(object: unknown): string | undefined {
  const owners = listAt(object, 'metadata', 'ownerReferences');
  const owner = owners.find((reference) => valueAt(reference, 'controller') === true) ?? owners[0];
  return owner === undefined ? undefined : [textAt(owner, 'kind'), textAt(owner, 'name')].join('/');
}

function labelsOf(object: unknown): string | undefined {
  const labels = valueAt(object, 'metadata', 'labels');
  if (labels == null || textAt(object, 'kind') === 'Secret') return undefined;
  return wordList(Object.values(labels).map(String));
}

function serviceTypesOf(object: unknown): string | undefined {
  const type = textAt(object, 'spec', 'type')?.toLowerCase();
  if (type === undefined || textAt(object, 'kind') !== 'Service') return undefined;
  return wordList(textAt(object, 'spec', 'clusterIP') === 'None' ? [type, 'headless'] : [type]);
}
