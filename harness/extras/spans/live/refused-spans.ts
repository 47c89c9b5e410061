import type { Span } from '../../../sources/span-files/index.ts';

/** Tracks spans that were refused with a retryable error, until the client sends them again. */
export class RefusedSpans {
  readonly #byTraceId = new Map<string, Set<string>>();
  readonly #trackedMax: number;
  #tracked = 0;
  #forgotten = 0;

  constructor(trackedMax: number) {
    this.#trackedMax = trackedMax;
  }

  /** Spans that are not known to have been sent again. */
  get outstanding(): number {
    return this.#tracked + this.#forgotten;
  }

  hasTrace(traceId: string): boolean {
    return this.#byTraceId.has(traceId);
  }

  /** Returns false if older refusals had to be forgotten. Those count as outstanding for good. */
  add(spans: readonly Span[]): boolean {
    for (const { traceId, spanId } of spans) {
      const ids = this.#byTraceId.get(traceId) ?? new Set();
      if (!ids.has(spanId)) this.#tracked++;
      this.#byTraceId.set(traceId, ids.add(spanId));
    }
    const fits = this.#tracked <= this.#trackedMax;
    for (const [traceId, { size }] of this.#byTraceId) {
      if (this.#tracked <= this.#trackedMax) break;
      this.#byTraceId.delete(traceId);
      this.#tracked -= size;
      this.#forgotten += size;
    }
    return fits;
  }

  remove(spans: readonly Span[]): void {
    if (this.#tracked === 0) return;
    for (const { traceId, spanId } of spans) {
      const ids = this.#byTraceId.get(traceId);
      if (ids?.delete(spanId) === true) this.#tracked--;
      if (ids?.size === 0) this.#byTraceId.delete(traceId);
    }
  }
}
