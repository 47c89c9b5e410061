/** Plain events need no `seq`, so an event of a page is identified by its place in the list. */
import { objectOf, RowReader, textFor } from '../../core/trace/plain/index.ts';

/** The events that an endpoint has served so far. A response either repeats some of them, or goes on after the last. */
export class PlainPages {
  /** The highest `seq` so far, or null if the events have none. */
  cursor: number | null = null;
  /** A response had another event at a known place. */
  hasConflict = false;
  /** Whether each new event had a higher `seq` than all before it, or none. */
  isAscending = true;
  readonly #fingerprints: number[] = [];
  readonly #rows = new RowReader();
  readonly #jsonOf: (line: string) => string;
  /** The cursor that the current response was asked to follow. */
  #after: number | null = null;
  /** The place of the response's next event. Undefined before its first. */
  #place: number | undefined;
  #isContinued = false;

  /** `jsonOf` finds the record in a line. */
  constructor(jsonOf: (line: string) => string) {
    this.#jsonOf = jsonOf;
  }

  /** Begins a response. The pages that its links lead to continue it. */
  start(after: number | null): void {
    this.#after = after;
    this.#place = undefined;
  }

  /** Returns whether the event is new. */
  add(line: string): boolean {
    const fingerprint = hashOf(line);
    const place = this.#place ?? this.#firstPlace(line, fingerprint);
    this.#place = place + 1;
    const known = this.#fingerprints[place];
    if (known !== undefined) {
      this.hasConflict ||= known !== fingerprint;
      return false;
    }
    const seq = this.#seqOf(line);
    // A list with the newest event first begins like a continuation.
    if (this.#isContinued && seq <= (this.#after ?? -1)) {
      this.hasConflict = true;
      return false;
    }
    this.#fingerprints.push(fingerprint);
    if (seq <= (this.cursor ?? -1)) this.isAscending = false;
    if (seq > (this.cursor ?? -1)) this.cursor = seq;
    return true;
  }

  /** Passes over events that the previous response had at the same places. A negative count goes back. */
  skip(count: number): void {
    if (this.#place !== undefined) this.#place += count;
  }

  /** A server may follow `after`, ignore it, or repeat the event that it names. */
  #firstPlace(line: string, fingerprint: number): number {
    this.#isContinued = this.#after !== null && this.#seqOf(line) > this.#after;
    if (this.#isContinued) return this.#fingerprints.length;
    return this.cursor === null ? 0 : Math.max(0, this.#fingerprints.indexOf(fingerprint));
  }

  #seqOf(line: string): number {
    const row = this.#rows.read(objectOf(this.#jsonOf(line)));
    return Number(row && textFor('position', row));
  }
}

/** FNV-1a. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}
