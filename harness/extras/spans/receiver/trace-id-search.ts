import { SEARCH_MS } from './limits.ts';

/** A trace ID in OTLP/JSON or Zipkin JSON, or in protobuf, where the span ID follows it. */
const TRACE_ID = /"trace(?:Id|_id)"\s{0,4}:\s{0,4}"([\da-fA-F]{32})"|\n\x10([^]{16})\x12\x08/g;
const MATCH_CHARS_MAX = 64;
const SLICE_BYTES = 256 * 1024;
const TRACE_IDS_MAX = 50_000;

/** Finds the trace IDs in a request that cannot be decoded, so that its loss is attributed to those traces only. */
export class TraceIdSearch {
  readonly found = new Set<string>();
  readonly #deadlineMs = performance.now() + SEARCH_MS;
  #tail = '';

  get isOver(): boolean {
    return this.found.size >= TRACE_IDS_MAX || performance.now() > this.#deadlineMs;
  }

  /** Searches the next bytes of the request. */
  add(bytes: Buffer): this {
    for (let start = 0; start < bytes.length && !this.isOver; start += SLICE_BYTES) {
      const text = this.#tail + bytes.toString('latin1', start, start + SLICE_BYTES);
      for (const [, hex, binary = ''] of text.matchAll(TRACE_ID))
        this.found.add((hex === undefined ? Buffer.from(binary, 'latin1') : Buffer.from(hex, 'hex')).toString('hex'));
      this.#tail = text.slice(-MATCH_CHARS_MAX);
    }
    return this;
  }
}
