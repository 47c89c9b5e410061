/** Infers how precise the start times of a HAR file are. Some tools write whole seconds, or one time for all entries. */
import { GAPS, withGaps, type StatedGap } from '../exchanges/index.ts';
import type { Span } from '../../../sources/span-files/span.ts';

const SECOND_MS = 1000;
/** The distance at which the entries of one tick are placed. An epoch time in a double can still tell a quarter of it. */
const STEP_MS = 0.01;

const uncertain = (times: string): StatedGap => ({
  hides: 'order',
  reason: `the HAR file has ${times}, so requests with equal times were taken in the order of the file (record with a browser or --capture)`,
});

/** The clock of one file. Call `add` for every entry, and then `revise` for every span. */
export class HarClock {
  /** A browser's times are precise, even if they happen to be equal. */
  isPrecise = false;
  #hasWholeSeconds = true;
  readonly #counts = new Map<number, number>();
  /** By span ID: the place of an entry among those with the same start. */
  readonly #places = new Map<string, number>();

  add(startMs: number, spanId: string): void {
    if (this.isPrecise) return;
    const place = this.#counts.get(startMs) ?? 0;
    this.#counts.set(startMs, place + 1);
    this.#places.set(spanId, place);
    this.#hasWholeSeconds &&= startMs % SECOND_MS === 0;
    this.isPrecise = !this.#hasWholeSeconds && this.#counts.size > 1;
  }

  /** Rounds the end of a request down as its start was. Requests with one start follow each other in the file's order. */
  revise(span: Span): Span {
    const { spanId, startMs, endMs, attributes } = span;
    const place = this.isPrecise ? undefined : this.#places.get(spanId);
    if (place === undefined || this.#places.size === 1) return span;
    const hasOneTime = this.#counts.size === 1;
    const placedMs = startMs + place * STEP_MS;
    const endTickMs = hasOneTime ? startMs : endMs - (endMs % SECOND_MS);
    const placed = { ...span, startMs: placedMs, endMs: Math.max(placedMs + STEP_MS / 2, endTickMs - STEP_MS / 2) };
    if (this.#counts.get(startMs) === 1) return placed;
    const gap = uncertain(this.#hasWholeSeconds ? 'only whole seconds' : 'one time for all entries');
    return { ...placed, attributes: { ...attributes, [GAPS]: withGaps(attributes, [gap]) } };
  }
}
