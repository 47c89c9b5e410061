/**
 * A server that ignores `after` repeats its whole trace in each response. Comparing that text with the previous response
 * costs far less than splitting it into events again.
 */

/** Consecutive events of a response. */
interface Stretch {
  /** From the start of the first event to the start of the last. */
  readonly text: string;
  /** The offset of the second event in `text`. */
  readonly secondAt: number;
  /** The number of events between the first and the last. */
  readonly innerCount: number;
}

/** A response without some of the events that the previous one had. */
export interface Shortened {
  readonly original: string;
  readonly text: string;
  /** How many events are left out. They come directly after the first, which stays because it decides the format. */
  readonly skipped: number;
}

const SEPARATOR = /[\s,\u001e]*/y;

/** Remembers the events of the latest response. */
export class RepeatedEvents {
  #known: Stretch | undefined;

  /** Leaves out the known events, if the response has exactly their text. */
  shorten(original: string): Shortened {
    const whole = { original, text: original, skipped: 0 };
    if (this.#known === undefined) return whole;
    const { text, secondAt, innerCount } = this.#known;
    const start = original.indexOf(text.slice(0, secondAt));
    if (start < 0 || original.slice(start, start + text.length) !== text) return whole;
    return {
      original,
      text: original.slice(0, start + secondAt) + original.slice(start + text.length),
      skipped: innerCount,
    };
  }

  /** `events` are the texts of the events that were found in the shortened response. */
  remember({ original, text, skipped }: Shortened, events: readonly string[]): void {
    const starts = startsOf(events, text);
    const [first, second] = starts;
    const last = starts.at(-1);
    this.#known = undefined;
    if (first === undefined || second === undefined || last === undefined) return;
    this.#known = {
      text: original.slice(first, last + original.length - text.length),
      secondAt: second - first,
      innerCount: skipped + events.length - 2,
    };
  }
}

/** The offset of each event. Empty if anything else, such as a marker, is between two of them. */
function startsOf(events: readonly string[], text: string): readonly number[] {
  const starts: number[] = [];
  let at = text.indexOf(events.slice(0, 1).join());
  for (const event of events) {
    if (at < 0 || !text.startsWith(event, at)) return [];
    starts.push(at);
    SEPARATOR.lastIndex = at + event.length;
    SEPARATOR.test(text);
    at = SEPARATOR.lastIndex;
  }
  return starts;
}
