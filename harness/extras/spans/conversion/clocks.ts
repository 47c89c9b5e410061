/** Rounds span times to the resolution of the clock that recorded them. */
import { TOLERANCES, type SpanEnd } from '../../../core/trace/index.ts';
import { hostOf, isExchange, isJavaScript, type Span } from '../../../sources/span-files/span.ts';

/**
 * The clocks of one trace. The JavaScript SDK starts spans on whole milliseconds but ends them on fractions, so with raw
 * times a call would seem to start before the previous one had ended.
 */
export class Clocks {
  /** For each process with millisecond resolution, the time of one of its ticks. Null for a finer clock. */
  readonly #origins = new Map<string, number | null>();

  constructor(spans: readonly Span[]) {
    for (const span of spans) {
      // The reader of a HAR file has rounded its times, and those of a capture are exact.
      if (isExchange(span)) continue;
      const { resource, startMs } = span;
      const origin = this.#origins.get(resource.process);
      if (origin === undefined) this.#origins.set(resource.process, startMs);
      else if (origin !== null && Math.abs(startMs - origin - Math.round(startMs - origin)) > TOLERANCES.roundingMs)
        this.#origins.set(resource.process, isJavaScript(resource) ? 0 : null);
    }
  }

  start(span: Span): SpanEnd {
    return this.at(span, span.startMs);
  }

  /** A server span's end counts one tick later: a truncated start makes it seem to end before its last child. */
  end(span: Span): SpanEnd {
    const end = this.at(span, span.endMs, span.kind === 'server' ? 1 : 0);
    return span.latestEndMs === undefined ? end : { ...end, latestTickMs: this.at(span, span.latestEndMs, 1).tickMs };
  }

  /** Any time on the clock of the span's process. */
  at({ resource }: Span, timeMs: number, extraTicks = 0): SpanEnd {
    const clock = resource.process;
    const origin = this.#origins.get(clock) ?? null;
    return {
      clock,
      host: hostOf(resource),
      tickMs: origin === null ? timeMs : origin + Math.floor(timeMs - origin + TOLERANCES.roundingMs) + extraTicks,
    };
  }
}
