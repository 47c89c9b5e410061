/** Scales recordings up. Copies are patched in place, because rewriting gigabytes of text takes longer than checking them. */
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { toOtlpProtobuf } from '../../harness/extras/spans/testing/otlp.ts';
import type { Recording, System } from './systems.ts';
import { vary } from './varied.ts';

/** `varied` is JSON whose requests do not repeat (see `vary`). */
export type Encoding = 'json' | 'varied' | 'protobuf';

/** A sequence of recordings, each of which is written with its own IDs and times. */
export interface Workload {
  readonly copies: readonly Recording[];
  readonly requests: number;
  readonly violating: number;
}

/** About `size` requests, of which about `violatingShare` violate the diagram, evenly spread. */
export function planWorkload({ correct, short = correct, bugs }: System, size: number, violatingShare = 0): Workload {
  const copies: Recording[] = [];
  let [requests, violating, bugCopies] = [0, 0, 0];
  while (size - requests > short.requests / 2) {
    const bug = violating < (requests + 1) * violatingShare ? bugs[bugCopies++ % bugs.length] : undefined;
    const copy = bug ?? (size - requests < correct.requests ? short : correct);
    copies.push(copy);
    requests += copy.requests;
    violating += copy.violating;
  }
  return { copies, requests, violating };
}

/** Writes a workload as the Collector's file exporter does: JSON lines, or protobuf messages with a length prefix. */
export async function writeWorkload(path: string, workload: Workload, encoding: Encoding): Promise<void> {
  const file = openSync(path, 'w');
  try {
    for await (const requests of copiesOf(workload, encoding))
      writeFileSync(file, Buffer.concat(requests.flatMap((request) => framed(request, encoding))));
  } finally {
    closeSync(file);
  }
}

function framed(request: Buffer, encoding: Encoding): Buffer[] {
  if (encoding !== 'protobuf') return [request, Buffer.from('\n')];
  const length = Buffer.alloc(4);
  length.writeUInt32BE(request.length);
  return [length, request];
}

/** Yields the export requests of each copy. The buffers are valid until the next copy. */
export async function* copiesOf({ copies }: Workload, encoding: Encoding): AsyncGenerator<readonly Buffer[]> {
  const templates = new Map<Recording, readonly Template[]>();
  for (const [index, recording] of copies.entries()) {
    const requests =
      templates.get(recording) ??
      (await Promise.all(markedRequests(recording).map(encoding === 'protobuf' ? protobufTemplate : jsonTemplate)));
    templates.set(recording, requests);
    const copy = requests.map((template) => template(index + 1));
    yield encoding === 'varied' ? vary(copy, index + 1) : copy;
  }
}

/** Returns one export request with the IDs and times of a copy. */
type Template = (copy: number) => Buffer;

/** Replaces the start of each trace and span ID. */
const ID_MARK = 'c0ffeec0';
/** Follows each number in a URL path, and each message's ID or offset. */
const VALUE_MARK = '@#@#@';
const MESSAGE_ID = /("messaging\.(?:message\.id|kafka\.message\.offset)","value":\{)"\w+":"([^"]*)/gu;
const SECONDS_PER_COPY = 600;

const markedRequests = ({ file }: Recording): string[] =>
  gunzipSync(readFileSync(file))
    .toString()
    .replace(/("(?:traceId|spanId|parentSpanId)":")[0-9a-f]{8}/gu, `$1${ID_MARK}`)
    .replace(/\/(?:orders|reservations|events|shipments)\/\d+/gu, `$&${VALUE_MARK}`)
    .replace(MESSAGE_ID, `$1"stringValue":"$2${VALUE_MARK}`)
    .trim()
    .split('\n');

/** An odd factor gives each copy a different prefix, in no particular order. */
const idPrefix = (copy: number): number => Math.imul(copy, 0x9e3779b1) >>> 0;
const valueSuffix = (copy: number): string => String(copy).padStart(VALUE_MARK.length, '0');

function jsonTemplate(text: string): Promise<Template> {
  const bytes = Buffer.from(text);
  const [ids, values] = [offsetsOf(bytes, ID_MARK), offsetsOf(bytes, VALUE_MARK)];
  const times = [...bytes.toString('latin1').matchAll(/(?<=UnixNano":")\d{10}/gu)];
  return Promise.resolve((copy) => {
    const prefix = idPrefix(copy).toString(16).padStart(ID_MARK.length, '0');
    for (const at of ids) bytes.write(prefix, at, 'latin1');
    for (const at of values) bytes.write(valueSuffix(copy), at, 'latin1');
    for (const time of times) bytes.write(String(Number(time[0]) + copy * SECONDS_PER_COPY), time.index, 'latin1');
    return bytes;
  });
}

async function protobufTemplate(text: string): Promise<Template> {
  const bytes = await toOtlpProtobuf(text);
  const [ids, values] = [offsetsOf(bytes, Buffer.from(ID_MARK, 'hex')), offsetsOf(bytes, VALUE_MARK)];
  const times = [...new Set(text.match(/(?<=UnixNano":")\d+/gu))].map(BigInt).flatMap((time) => {
    const encoded = Buffer.alloc(8);
    encoded.writeBigUInt64LE(time);
    return offsetsOf(bytes, encoded).map((at) => ({ at, time }));
  });
  return (copy) => {
    const shift = BigInt(copy * SECONDS_PER_COPY) * 1_000_000_000n;
    for (const at of ids) bytes.writeUInt32BE(idPrefix(copy), at);
    for (const at of values) bytes.write(valueSuffix(copy), at, 'latin1');
    for (const { at, time } of times) bytes.writeBigUInt64LE(time + shift, at);
    return bytes;
  };
}

function offsetsOf(bytes: Buffer, mark: Buffer | string): number[] {
  const offsets: number[] = [];
  for (let at = bytes.indexOf(mark); at >= 0; at = bytes.indexOf(mark, at + mark.length)) offsets.push(at);
  return offsets;
}
