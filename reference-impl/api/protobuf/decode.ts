import protobuf from 'protobufjs/minimal.js';
import { numberAt, own, textAt } from '../json.ts';
import type { Parsed } from '../selectors.ts';
import type { Json, JsonObject } from '../types.ts';
import { KINDS, MESSAGES } from './messages.ts';

const MAGIC = Buffer.from('k8s\0');
const EMPTY = Buffer.alloc(0);
const VARINT = 0;
const LENGTH_DELIMITED = 2;

type WireValue = number | Buffer;

/** Whether a body starts with the prefix of Kubernetes' protobuf encoding. */
export function isProtobuf(body: Buffer): boolean {
  return body.subarray(0, MAGIC.length).equals(MAGIC);
}

/** Converts a protobuf body to the object's JSON form. A field that is set but not in the table is an error. */
export function decodeProtobuf(body: Buffer): Parsed<JsonObject> {
  try {
    const envelope = readFields(body.subarray(MAGIC.length));
    const type = decodeMessage('TypeMeta', bytesOf(envelope.get(1)?.[0]));
    const kind = textAt(type, 'kind') ?? '';
    if (!KINDS.includes(kind)) throw new Error(`the kind ${JSON.stringify(kind)} is not supported`);
    return { ok: true, value: { ...type, ...decodeMessage(kind, bytesOf(envelope.get(2)?.[0])) } };
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    return { ok: false, message: `cannot decode the protobuf body: ${problem}; send the object as JSON` };
  }
}

function decodeMessage(message: string, bytes: Buffer): JsonObject {
  const object: Record<string, Json> = {};
  for (const [number, values] of readFields(bytes)) {
    const [name, type = 'string'] = MESSAGES[message]?.[number]?.split(' ') ?? [];
    if (name === undefined) {
      // Go writes unset fields too, as zero values.
      if (values.every(isZero)) continue;
      throw new Error(`field ${number} of ${message} is not supported`);
    }
    const value = decodeField(type, values);
    if (value !== undefined) object[name] = value;
  }
  return object;
}

function decodeField(type: string, values: readonly WireValue[]): Json | undefined {
  const element = type.replace(/\W+$/, '');
  if (type.endsWith('[]')) return values.map((value) => decodeValue(element, value));
  if (type.endsWith('{}')) return Object.fromEntries(values.map((value) => decodeMapEntry(element, value)));
  const last = values.at(-1) ?? EMPTY;
  return isZero(last) && !type.endsWith('?') ? undefined : decodeValue(element, last);
}

function decodeMapEntry(type: string, entry: WireValue): readonly [string, Json] {
  const fields = readFields(bytesOf(entry));
  return [bytesOf(fields.get(1)?.[0]).toString(), decodeValue(type, bytesOf(fields.get(2)?.[0]))];
}

function decodeValue(type: string, value: WireValue): Json {
  if (type === 'string') return bytesOf(value).toString();
  if (type === 'int' || type === 'bool') {
    if (typeof value !== 'number') throw new Error('expected a number');
    return type === 'int' ? value : value !== 0;
  }
  const message = decodeMessage(type, bytesOf(value));
  return SCALAR_FORMS[type]?.(message) ?? message;
}

/** Messages whose JSON form is a single value. */
const SCALAR_FORMS: Readonly<Record<string, (message: JsonObject) => Json>> = {
  Time: (time) => new Date((numberAt(time, 'seconds') ?? 0) * 1000).toISOString().replace('.000', ''),
  Quantity: (quantity) => own(quantity, 'text') ?? '0',
  IntOrString: (value) => (own(value, 'isText') === true ? (own(value, 'text') ?? '') : (own(value, 'number') ?? 0)),
};

function readFields(bytes: Buffer): ReadonlyMap<number, readonly WireValue[]> {
  const fields = new Map<number, WireValue[]>();
  const reader = protobuf.Reader.create(bytes);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const values = fields.get(tag >>> 3) ?? [];
    if ((tag & 7) === VARINT) values.push(Number(reader.int64()));
    else if ((tag & 7) === LENGTH_DELIMITED) values.push(Buffer.from(reader.bytes()));
    else throw new Error(`unexpected wire type ${tag & 7}`);
    fields.set(tag >>> 3, values);
  }
  return fields;
}

function bytesOf(value: WireValue = EMPTY): Buffer {
  if (typeof value === 'number') throw new Error('expected a string or a message');
  return value;
}

function isZero(value: WireValue): boolean {
  return typeof value === 'number' ? value === 0 : value.length === 0;
}
