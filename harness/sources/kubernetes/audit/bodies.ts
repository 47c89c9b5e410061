/** The attributes that the bodies of a write give, whatever the kind of its object. */
import type { Attribute } from '../../../core/trace/index.ts';
import { EFFECTS, STATES, wordList } from './effects.ts';
import { customGroupIn } from './groups.ts';
import { listAt, textAt, valueAt } from './json.ts';
import { purposeOf } from './patches.ts';
import { SNAPSHOT, snapshotOf, statesOf } from './snapshots.ts';

/** The attributes of one entry. Those without a value are left out later. */
export type Fields = Readonly<Record<string, Attribute | undefined>>;

/** The owner of an object, as `KIND/NAME`, or `KIND/NAME/GROUP` if its kind is custom. */
export const OWNER = 'k8s.owner.reference';
/** The labels of an object, each as `KEY=VALUE`. */
export const LABELS = 'k8s.object.labels';
/** Their values, if it has no owner. */
export const LABEL_VALUES = 'k8s.object.label_values';
/** The number of an object's finalizers. */
export const FINALIZERS = 'k8s.object.finalizer_count';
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
  const [owner, labels] = [ownerOf(response), labelsOf(response)];
  return {
    [KIND]: textAt(response, 'kind'),
    [OWNER]: owner,
    [LABELS]: labels && wordList(labels.map((label) => label.join('='))),
    [LABEL_VALUES]: owner === undefined ? labels && wordList(labels.map(([, value]) => String(value))) : undefined,
    [FINALIZERS]: listAt(response, 'metadata', 'finalizers').length,
    [SERVICE_TYPES]: serviceTypesOf(response),
    [STATES]: wordList(statesOf(response)),
    [EFFECTS]: textAt(entry, 'verb') === 'patch' ? purposeOf(request) : undefined,
    [SNAPSHOT]: snapshot,
  };
}

/** The controller, or else the first owner. */
function ownerOf(object: unknown): string | undefined {
  const owners = listAt(object, 'metadata', 'ownerReferences');
  const owner = owners.find((reference) => valueAt(reference, 'controller') === true) ?? owners[0];
  if (owner === undefined) return undefined;
  return [textAt(owner, 'kind'), textAt(owner, 'name'), customGroupIn(textAt(owner, 'apiVersion'))]
    .filter(Boolean)
    .join('/');
}

function labelsOf(object: unknown): readonly (readonly [string, unknown])[] | undefined {
  const labels = valueAt(object, 'metadata', 'labels');
  if (labels == null || textAt(object, 'kind') === 'Secret') return undefined;
  return Object.entries(labels);
}

function serviceTypesOf(object: unknown): string | undefined {
  const type = textAt(object, 'spec', 'type')?.toLowerCase();
  if (type === undefined || textAt(object, 'kind') !== 'Service') return undefined;
  return wordList(textAt(object, 'spec', 'clusterIP') === 'None' ? [type, 'headless'] : [type]);
}
