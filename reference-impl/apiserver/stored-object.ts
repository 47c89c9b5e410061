import { isJsonObject, own } from '../api/index.ts';
import type { JsonObject } from '../api/index.ts';
import type { KeyValue } from '../store/index.ts';

/** An object with the revision that it was read at. */
export interface StoredObject {
  readonly object: JsonObject;
  readonly modRevision: number;
}

/** Serializes an object without its resourceVersion, which the store assigns. */
export function encode(object: JsonObject): string {
  return JSON.stringify({ ...object, metadata: { ...metadataOf(object), resourceVersion: undefined } });
}

/** The in-memory store returns the same immutable entry on every read, so lists need not parse it again. */
const decoded = new WeakMap<KeyValue, StoredObject>();

/** The object in a stored value, with the revision that wrote it. */
export function decode(kv: KeyValue): StoredObject {
  let stored = decoded.get(kv);
  if (stored === undefined) decoded.set(kv, (stored = parse(kv)));
  return stored;
}

function parse(kv: KeyValue): StoredObject {
  const object: unknown = JSON.parse(kv.value);
  if (!isJsonObject(object))
    throw new Error(`the value of ${kv.key} is not an object; only the API server writes there`);
  return { object: atRevision(object, kv.modRevision), modRevision: kv.modRevision };
}

/** A copy of the object with its resourceVersion set to this revision. */
export function atRevision(object: JsonObject, revision: number): JsonObject {
  return { ...object, metadata: { ...metadataOf(object), resourceVersion: String(revision) } };
}

function metadataOf(object: JsonObject): JsonObject {
  const metadata = own(object, 'metadata');
  return isJsonObject(metadata) ? metadata : {};
}
