import type { Span } from '../span.ts';
import { recordLength, RecordReader, recordTrace, RecordWriter } from './span-records.ts';
import { TemporaryFile } from './temporary-file.ts';
import { TraceGroups } from './trace-groups.ts';

/** Options for the external sort of spans. */
export interface StoreOptions {
  /** Where spans that do not fit in the buffer are kept. Default: the system's temporary folder. */
  readonly temporaryFolder?: string | undefined;
  /** The size of the sort buffer. Default: 16 MiB. */
  readonly bufferBytes?: number;
  /** The approximate number of spans in a batch. Default: 2,000. */
  readonly batchSpans?: number;
}

const BUFFER_BYTES = 16 * 1024 * 1024;
const BATCH_SPANS = 2000;

/** One buffer of records, sorted by batch. Batch `n` lies between `offsets[n]` and `offsets[n + 1]`. */
interface SortedRun {
  readonly offsets: Uint32Array;
  readonly read: (start: number, end: number) => Promise<Buffer> | Buffer;
}

/** The spans of a store, grouped by trace. */
export interface SortedSpans {
  readonly largestGroup: number;
  /** Yields batches of complete groups, in start order. Can be called repeatedly. */
  readonly batches: () => AsyncIterable<readonly (readonly Span[])[]>;
}

/**
 * An external sort of spans by trace. Span files have no order, and the spans of one trace may be spread over several
 * files. Memory holds one buffer and an index entry per trace; the rest is in a temporary file.
 */
export class SpanStore {
  spanCount = 0;
  readonly #groups = new TraceGroups();
  readonly #writer = new RecordWriter();
  readonly #spilled: { readonly file: TemporaryFile; readonly position: number; readonly length: number }[] = [];
  readonly #options: StoreOptions;
  #file: TemporaryFile | null = null;

  constructor(options: StoreOptions = {}) {
    this.#options = options;
  }

  get traceCount(): number {
    return this.#groups.traceIds.length;
  }

  /** Wait for each call before making the next. */
  async add(spans: readonly Span[]): Promise<void> {
    this.spanCount += spans.length;
    for (const span of spans) this.#writer.write(span, this.#groups.add(span));
    if (this.#writer.length < (this.#options.bufferBytes ?? BUFFER_BYTES)) return;
    const file = (this.#file ??= await TemporaryFile.create(this.#options.temporaryFolder));
    this.#spilled.push({ file, position: file.size, length: this.#writer.length });
    await file.write(this.#writer.take());
  }

  /** Call once, after the last `add`. */
  async sort(): Promise<SortedSpans> {
    const { groupOfTrace, sizes } = this.#groups.order();
    const batchOfGroup = assignBatches(sizes, this.#options.batchSpans ?? BATCH_SPANS);
    const batchOfTrace = groupOfTrace.map((group) => batchOfGroup[group] ?? 0);
    const batchCount = (batchOfGroup.at(-1) ?? -1) + 1;
    const runs: SortedRun[] = [];
    for (const { file, position, length } of this.#spilled) {
      const { sorted, offsets } = sortRecords(await file.read(position, length), batchOfTrace, batchCount);
      await file.write(sorted, position);
      runs.push({ offsets, read: (start, end) => file.read(position + start, end - start) });
    }
    const last = sortRecords(this.#writer.take(), batchOfTrace, batchCount);
    runs.push({ offsets: last.offsets, read: (start, end) => last.sorted.subarray(start, end) });
    return {
      largestGroup: sizes.reduce((a, b) => Math.max(a, b), 0),
      batches: () => this.#batches(runs, batchCount, groupOfTrace),
    };
  }

  async dispose(): Promise<void> {
    await this.#file?.remove();
  }

  async *#batches(runs: readonly SortedRun[], count: number, groupOfTrace: Uint32Array): AsyncGenerator<Span[][]> {
    let firstGroup = 0;
    for (let batch = 0; batch < count; batch++) {
      const parts: Buffer[] = [];
      for (const { offsets, read } of runs) {
        const [start = 0, end = 0] = offsets.subarray(batch, batch + 2);
        if (start < end) parts.push(await read(start, end));
      }
      const groups = this.#readGroups(Buffer.concat(parts), groupOfTrace, firstGroup);
      firstGroup += groups.length;
      yield groups;
    }
  }

  #readGroups(records: Buffer, groupOfTrace: Uint32Array, firstGroup: number): Span[][] {
    const reader = new RecordReader(records, this.#writer);
    const groups: Span[][] = [];
    for (let at = 0; at < records.length; at += recordLength(records, at)) {
      const trace = recordTrace(records, at);
      (groups[(groupOfTrace[trace] ?? 0) - firstGroup] ??= []).push(
        reader.read(at, this.#groups.traceIds[trace] ?? ''),
      );
    }
    return groups;
  }
}

function assignBatches(sizes: readonly number[], batchSpans: number): readonly number[] {
  let batch = 0;
  let spans = 0;
  return sizes.map((size) => {
    if (spans >= batchSpans) [batch, spans] = [batch + 1, 0];
    spans += size;
    return batch;
  });
}

/** A stable counting sort by batch. */
function sortRecords(
  records: Buffer,
  batchOfTrace: Uint32Array,
  batchCount: number,
): { readonly sorted: Buffer; readonly offsets: Uint32Array } {
  const batchAt = (at: number): number => batchOfTrace[recordTrace(records, at)] ?? 0;
  const offsets = new Uint32Array(batchCount + 1);
  for (let at = 0; at < records.length; at += recordLength(records, at)) {
    const slot = batchAt(at) + 1;
    offsets[slot] = (offsets[slot] ?? 0) + recordLength(records, at);
  }
  for (let batch = 1; batch <= batchCount; batch++) offsets[batch] = (offsets[batch] ?? 0) + (offsets[batch - 1] ?? 0);
  const next = offsets.slice();
  const sorted = Buffer.allocUnsafe(records.length);
  for (let start = 0, end = 0; start < records.length; start = end) {
    // Neighboring records usually belong to one batch, and are copied together.
    const batch = batchAt(start);
    while (end < records.length && batchAt(end) === batch) end += recordLength(records, end);
    const target = next[batch] ?? 0;
    next[batch] = target + records.copy(sorted, target, start, end);
  }
  return { sorted, offsets };
}
