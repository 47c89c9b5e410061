/** The limits on a receiver's memory and work. harness/large-traces/README.md lists them. */
import { getHeapStatistics } from 'node:v8';

export const REQUEST_TIMEOUT_MS = 30_000;
/** Requests that are decompressed, decoded and stored at the same time. Further complete requests wait. */
export const DECODERS_MAX = 4;
/** How long a refused request is searched for trace IDs before it is answered. */
export const SEARCH_MS = 400;

const MEBIBYTE = 1024 * 1024;
const REQUEST_BYTES_MAX = 64 * MEBIBYTE;
const UPLOAD_BYTES_MAX = 256 * MEBIBYTE;
/** The most heap that one byte of a request needs while it is decoded, with a margin. */
const HEAP_PER_BYTE = 32;
/** Real OTLP/JSON has about this many bytes for each value. */
const BYTES_PER_VALUE = 16;

export interface Limits {
  /** One request, before and after decompression. */
  readonly requestBytesMax: number;
  /** JSON values or protobuf fields in one request. Decoding takes time and memory for each, however short it is. */
  readonly valuesMax: number;
  /** All request bodies in memory. */
  readonly uploadBytesMax: number;
}

/** The defaults shrink with a small heap. A byte limit that the user chose is kept. */
export function limitsOf(chosen: { readonly [Name in keyof Limits]?: number | undefined }): Limits {
  const preset = Math.min(REQUEST_BYTES_MAX, Math.floor(getHeapStatistics().heap_size_limit / HEAP_PER_BYTE));
  const { requestBytesMax = preset } = chosen;
  return {
    requestBytesMax,
    valuesMax: chosen.valuesMax ?? Math.floor(Math.max(preset, requestBytesMax) / BYTES_PER_VALUE),
    uploadBytesMax: chosen.uploadBytesMax ?? Math.max(UPLOAD_BYTES_MAX, 2 * requestBytesMax),
  };
}
