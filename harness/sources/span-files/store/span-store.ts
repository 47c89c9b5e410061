import type { Span } from '../span.ts';
import { recordLength, RecordReader, recordTrace, RecordWriter } from './span-records.ts';
import { TemporaryFile } from '../../files/index.ts';
import { TraceGroups } from './trace-groups.ts';

/** Options for the external sort of spans. */
export interface StoreOptions {
  /** Where spans that do not fit in the buffer are kept. Default: the system's temporary folder. */
  readonly temporaryFolder?: string | undefined;
  /** The size of the sort buffer. Default: 16 MiB. */
  readonly bufferBytes?: number;
  /** The approximate number of spans in a batch. Default: 250. */
  readonly batchSpans?: number;
}

const BUFFER_BYTES = 16 * 1024 * 1024;
/**
 * Batches are small, so that their objects are already garbage when the garbage collector runs, and need not be copied.
 */
const BATCH_SPANS = 250;
/** A block is the unit in which records are sorted and read. */
const BATCHES_PER_BLOCK = 8;

/** One buffer of records, sorted by block. Block `n` lies between `offsets[n]` and `offsets[n + 1]`. */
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
  readonly #batchSpans: number;
  #file: TemporaryFile | null = null;

  constructor(options: StoreOptions = {}) {
    this.#options = options;
    this.#batchSpans = options.batchSpans ?? BATCH_SPANS;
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
    const blockOfGroup = assignBlocks(sizes, this.#batchSpans * BATCHES_PER_BLOCK);
    const blockOfTrace = groupOfTrace.map((group) => blockOfGroup[group] ?? 0);
    const blockCount = (blockOfGroup.at(-1) ?? -1) + 1;
    const runs: SortedRun[] = [];
    for (const { file, position, length } of this.#spilled) {
      const { sorted, offsets } = sortRecords(await file.read(position, length), blockOfTrace, blockCount);
      await file.write(sorted, position);
      runs.push({ offsets, read: (start, end) => file.read(position + start, end - start) });
    }
    const last = sortRecords(this.#writer.take(), blockOfTrace, blockCount);
    runs.push({ offsets: last.offsets, read: (start, end) => last.sorted.subarray(start, end) });
    return {
      largestGroup: sizes.reduce((a, b) => Math.max(a, b), 0),
      batches: () => this.#batches(runs, blockCount, groupOfTrace),
    };
  }

  async dispose(): Promise<void> {
    await this.#file?.remove();
  }

  async *#batches(runs: readonly SortedRun[], count: number, groupOfTrace: Uint32Array): AsyncGenerator<Span[][]> {
    let firstGroup = 0;
    for (let block = 0; block < count; block++) {
      const parts: Buffer[] = [];
      for (const { offsets, read } of runs) {
        const start = offsets[block] ?? 0;
        const end = offsets[block + 1] ?? 0;
        if (start < end) parts.push(await read(start, end));
      }
      const records = (parts.length === 1 ? parts[0] : undefined) ?? Buffer.concat(parts);
      const groups: number[][] = [];
      for (let at = 0; at < records.length; at += recordLength(records, at))
        (groups[(groupOfTrace[recordTrace(records, at)] ?? 0) - firstGroup] ??= []).push(at);
      firstGroup += groups.length;
      yield* this.#readBatches(records, groups);
    }
  }

  /** `groups` has the positions of each group's records. */
  *#readBatches(records: Buffer, groups: readonly (readonly number[])[]): Generator<Span[][]> {
    const reader = new RecordReader(records, this.#writer, this.#groups.traceIds);
    let batch: Span[][] = [];
    let spanCount = 0;
    for (const positions of groups) {
      const spans: Span[] = [];
      for (const at of positions) spans.push(reader.read(at));
      batch.push(spans);
      spanCount += spans.length;
      if (spanCount < this.#batchSpans) continue;
      yield batch;
      [batch, spanCount] = [[], 0];
    }
    if (batch.length > 0) yield batch;
  }
}

function assignBlocks(sizes: readonly number[], blockSpans: number): readonly number[] {
  let block = 0;
  let spans = 0;
  return sizes.map((size) => {
    if (spans >= blockSpans) [block, spans] = [block + 1, 0];
    spans += size;
    return block;
  });
}

/** A stable counting sort by block. */
function sortRecords(
  records: Buffer,
  blockOfTrace: Uint32Array,
  blockCount: number,
): { readonly sorted: Buffer; readonly offsets: Uint32Array } {
  const blockAt = (at: number): number => blockOfTrace[recordTrace(records, at)] ?? 0;
  const offsets = new Uint32Array(blockCount + 1);
  for (let at = 0; at < records.length; at += recordLength(records, at)) {
    const slot = blockAt(at) + 1;
    offsets[slot] = (offsets[slot] ?? 0) + recordLength(records, at);
  }
  for (let block = 1; block <= blockCount; block++) offsets[block] = (offsets[block] ?? 0) + (offsets[block - 1] ?? 0);
  const next = offsets.slice();
  const sorted = Buffer.allocUnsafe(records.length);
  for (let start = 0, end = 0; start < records.length; start = end) {
    // Neighboring records usually belong to one block, and are copied together.
    const block = blockAt(start);
    while (end < records.length && blockAt(end) === block) end += recordLength(records, end);
    const target = next[block] ?? 0;
    next[block] = target + records.copy(sorted, target, start, end);
  }
  return { sorted, offsets };
}
