import type { Span } from '../../../sources/span-files/index.ts';
import { linkedTraceIds } from '../conversion/index.ts';
import type { Group } from './trace-buffer.ts';

export interface DoubtOptions {
  readonly quietMs: number;
  readonly lateMs: number;
  /** Single spans may have been dropped upstream. */
  readonly isSampled: boolean;
}

/** Collects evidence that a message missing from a trace may only be a span that did not reach this listener. */
export class Doubts {
  readonly #options: DoubtOptions;
  readonly #startMs: number;
  #lastLossMs = -Infinity;
  #lastSplitMs = -Infinity;

  /** `startMs` is when the listener started, in milliseconds since the epoch. */
  constructor(options: DoubtOptions, startMs: number) {
    this.#options = options;
    this.#startMs = startMs;
  }

  /** Records that refused spans had to be forgotten, so that any recent trace may lack some. */
  noteLoss(nowMs: number): void {
    this.#lastLossMs = nowMs;
  }

  /**
   * Looks for span links to a producer that this listener has not seen. They suggest that traffic is split between
   * listeners, so the consumers of our own producers may be missing too.
   */
  noteLinks({ spans }: Group, nowMs: number): void {
    if (spans.every(({ links }) => links.length === 0)) return;
    const present = new Set(spans.map(({ traceId }) => traceId));
    if (
      spans
        .filter(({ kind }) => kind !== 'server')
        .flatMap(linkedTraceIds)
        .some((traceId) => !present.has(traceId))
    )
      this.#lastSplitMs = nowMs;
  }

  about({ spans, firstMs }: Group): string | undefined {
    const { isSampled, quietMs, lateMs } = this.#options;
    const sinceMs = firstMs - quietMs - lateMs;
    if (isSampled) return 'spans may have been sampled out (--sampled)';
    if (this.#lastLossMs >= sinceMs)
      return 'more spans were refused at the time of this trace than the listener can track';
    if (this.#lastSplitMs >= sinceMs && spans.some(({ kind }) => kind === 'producer'))
      return 'a linked trace may have gone to another listener';
    // Only spans that were running shortly before the listener started may have lost a part. Older spans are a replayed
    // recording, which is sent from its beginning.
    const wasRunning = ({ startMs, endMs }: Span): boolean =>
      startMs < this.#startMs && endMs > this.#startMs - quietMs;
    return spans.some(wasRunning) ? 'the trace began before the listener started' : undefined;
  }
}

/** The number of parent spans that are named but absent. */
export function countMissingParents(spans: readonly Span[]): number {
  const missing = new Set<string>();
  for (const { parentSpanId } of spans) if (parentSpanId !== undefined) missing.add(parentSpanId);
  for (const { spanId } of spans) missing.delete(spanId);
  return missing.size;
}
