import { TRACE_SOURCES } from '../../table.ts';
import type { Span } from '../span.ts';

/** The order in which groups are converted. A group is a trace together with the traces that span links join to it. */
export interface GroupOrder {
  /** For each trace number, the position of its group. */
  readonly groupOfTrace: Uint32Array;
  /** For each position, the number of spans in that group. */
  readonly sizes: readonly number[];
}

/** Numbers the traces of a set of spans, and joins linked traces with union-find. */
export class TraceGroups {
  readonly traceIds: string[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #parents: number[] = [];
  readonly #sizes: number[] = [];
  readonly #starts: number[] = [];
  readonly #hasRoot: boolean[] = [];
  #latest = 0;

  /** Returns the number of the span's trace. */
  add(span: Span): number {
    const trace = this.#numberOf(span.traceId);
    this.#sizes[trace] = (this.#sizes[trace] ?? 0) + 1;
    // A trace starts with its root span, so that clock skew in an inner service cannot reorder traces.
    const isRoot = span.parentSpanId === undefined;
    if (isRoot === this.#hasRoot[trace] ? span.startMs < (this.#starts[trace] ?? 0) : isRoot) {
      this.#starts[trace] = span.startMs;
      this.#hasRoot[trace] = isRoot;
    }
    const { linkedTraceIds } = TRACE_SOURCES.spans();
    for (const linked of linkedTraceIds(span)) this.#parents[this.#find(trace)] = this.#find(this.#numberOf(linked));
    return trace;
  }

  /** Orders groups by start time, then by trace ID, so the result does not depend on the order of the input. */
  order(): GroupOrder {
    const starts = this.#starts;
    const ids = this.traceIds;
    const traces = [...ids.keys()].sort(
      (a, b) => (starts[a] ?? 0) - (starts[b] ?? 0) || ((ids[a] ?? '') < (ids[b] ?? '') ? -1 : 1),
    );
    const groupOfRoot = new Int32Array(ids.length).fill(-1);
    const groupOfTrace = new Uint32Array(ids.length);
    const sizes: number[] = [];
    for (const trace of traces) {
      const root = this.#find(trace);
      if (groupOfRoot[root] === -1) groupOfRoot[root] = sizes.length;
      const group = groupOfRoot[root] ?? 0;
      groupOfTrace[trace] = group;
      sizes[group] = (sizes[group] ?? 0) + (this.#sizes[trace] ?? 0);
    }
    return { groupOfTrace, sizes };
  }

  #numberOf(traceId: string): number {
    // Neighboring spans often belong to one trace, and a comparison is cheaper than a hash.
    if (this.traceIds[this.#latest] === traceId) return this.#latest;
    const known = this.#numbers.get(traceId);
    if (known !== undefined) return (this.#latest = known);
    const trace = (this.#latest = this.traceIds.push(traceId) - 1);
    this.#numbers.set(traceId, trace);
    this.#parents.push(trace);
    this.#sizes.push(0);
    this.#starts.push(Number.MAX_VALUE);
    this.#hasRoot.push(false);
    return trace;
  }

  #find(trace: number): number {
    const parents = this.#parents;
    let at = trace;
    while (parents[at] !== at) {
      const grandparent = parents[parents[at] ?? at] ?? at;
      parents[at] = grandparent;
      at = grandparent;
    }
    return at;
  }
}

/** Groups spans in memory, in the same way and order as `SpanStore`. */
export function groupSpans(spans: readonly Span[]): readonly (readonly Span[])[] {
  const grouping = new TraceGroups();
  const traces = spans.map((span) => grouping.add(span));
  const { groupOfTrace, sizes } = grouping.order();
  const groups = sizes.map((): Span[] => []);
  spans.forEach((span, at) => groups[groupOfTrace[traces[at] ?? 0] ?? 0]?.push(span));
  return groups;
}
