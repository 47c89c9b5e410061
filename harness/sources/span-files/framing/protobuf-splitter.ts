/**
 * Cuts an OTLP protobuf file into messages. The file is either plain messages back to back, which is a series of
 * `resource_spans` fields, or messages that each follow a 4-byte big-endian length, as the Collector's file exporter writes.
 */
import { MalformedSpans } from '../formats/fields.ts';
import { FrameTooLarge, PendingBytes, type Splitter } from './frames.ts';

/** Field 1, length-delimited. It is also a newline, so the first byte alone does not rule out JSON. */
const FIELD_1 = 0x0a;
/** Field 2, length-delimited. Every span contains it, and JSON text never does. */
const FIELD_2 = 0x12;
const PREFIX_BYTES = 4;
const VARINT_BYTES_MAX = 5;

const hasLengthPrefix = (head: Buffer): boolean => (head[0] ?? 0) < 0x09 && head[PREFIX_BYTES] === FIELD_1;

export const isProtobuf = (head: Buffer): boolean =>
  (head[0] === FIELD_1 || hasLengthPrefix(head)) && head.includes(FIELD_2);

/** `head` is the start of the file. */
export function createProtobufSplitter(head: Buffer, bytesMax: number): Splitter {
  const [sizeOf, skipped] = hasLengthPrefix(head) ? [prefixedSize, PREFIX_BYTES] : [fieldSize, 0];
  const pending = new PendingBytes(Infinity);
  let needed = 1;
  let line = 1;
  return {
    *push(chunk) {
      pending.add(chunk);
      while (pending.length >= needed) {
        const bytes = pending.take();
        const size = sizeOf(bytes) ?? bytes.length + 1;
        if (size > bytesMax) throw new FrameTooLarge();
        const isComplete = size <= bytes.length;
        if (isComplete) yield { bytes: bytes.subarray(skipped, size), line: line++ };
        pending.add(isComplete ? bytes.subarray(size) : bytes);
        needed = isComplete ? 1 : size;
      }
    },
    end: () => (pending.length === 0 ? [] : [{ bytes: pending.take(), line, isOpenEnded: true }]),
  };
}

const prefixedSize = (bytes: Buffer): number | null =>
  bytes.length < PREFIX_BYTES ? null : PREFIX_BYTES + bytes.readUInt32BE();

function fieldSize(bytes: Buffer): number | null {
  let size = 0;
  for (let at = 1; bytes[0] === FIELD_1 && at <= VARINT_BYTES_MAX; at++) {
    const byte = bytes[at];
    if (byte === undefined) return null;
    size += (byte & 0x7f) * 128 ** (at - 1);
    if (byte < 0x80) return at + 1 + size;
  }
  throw new MalformedSpans('invalid OTLP protobuf (expected a "resource_spans" field)');
}
