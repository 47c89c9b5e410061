/** What the merge remembers of each line of the logs. It is kept in columns of numbers, outside the JavaScript heap. */
import type { TraceEvent } from '../../types.ts';
import type { End } from '../fields.ts';
import { FieldHashes } from './field-hashes.ts';
import { cell, NumberList } from './number-list.ts';

/** The rows with one sender, receiver and text. */
export interface Route {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** Equal for the routes with one sender and receiver. */
  readonly channel: object;
}

/** The rows of one file, or of one domain in it. */
export interface Part {
  readonly name: string;
  /** The times of parts with one clock can be compared. */
  readonly clock: string | undefined;
  readonly rows: NumberList;
}

/** Where a row was read, and what the event alone does not say. */
export interface RowOrigin {
  readonly file: string;
  readonly line: number;
  readonly end: End | undefined;
  /** The node that logged it, if the file has several. */
  readonly domain: string | undefined;
  /** Its `seq` was recorded, and is not just its place in the file. */
  readonly isNumbered: boolean;
  /** In place of the file: the list in which the row has its place, such as all files of a rotation. */
  readonly part?: Omit<Part, 'rows'>;
  /** Orders rows with equal times. */
  readonly fineTime?: number;
}

interface Stretch {
  readonly file: string;
  readonly clock: string | undefined;
  readonly first: number;
}

/** Stands for a row that does not exist. */
export const NO_ROW = -1;

const ENDS = [undefined, 'send', 'receive'] as const;

/** The events of all logs, numbered from 0 in the order in which they were read. */
export class Rows {
  size = 0;
  /** Every event has its own position. */
  areNumbered = true;
  /** Some event has both its ends already, in the native fields. */
  hasNativeReceipts = false;
  readonly routes: Route[] = [];
  readonly parts = new Map<string, Part>();
  readonly fields = new FieldHashes();
  /** Three times the number of the route, plus that of the end. */
  readonly #kinds = new NumberList(Uint32Array);
  readonly #times = new NumberList(Float64Array);
  readonly #fineTimes = new NumberList(Float64Array);
  readonly #seqs = new NumberList(Float64Array);
  readonly #lines = new NumberList(Uint32Array);
  /** Each stretch of rows with one file and one clock, with its first row. */
  readonly #stretches: Stretch[] = [];
  readonly #channels = new Map<string, Map<string, Map<string, number>>>();

  add(event: TraceEvent, origin: RowOrigin): void {
    const { file, line, end, isNumbered, fineTime = 0 } = origin;
    const { clock, rows } = this.#partOf(origin);
    this.#extend({ file, clock, first: this.size });
    rows.push(this.size++);
    this.#kinds.push(ENDS.length * this.#routeNumberOf(event) + ENDS.indexOf(end));
    this.#times.push(event.time ?? NaN);
    this.#fineTimes.push(fineTime);
    this.#lines.push(line);
    this.fields.add(end === undefined ? undefined : event);
    this.areNumbered &&= isNumbered;
    if (this.areNumbered) this.#seqs.push(event.seq);
    this.hasNativeReceipts ||= event.receivedSeq !== undefined;
  }

  routeNumberAt(row: number): number {
    return Math.floor(this.#kinds.at(row) / ENDS.length);
  }

  routeAt(row: number): Route {
    return cell(this.routes, this.routeNumberAt(row));
  }

  endAt(row: number): End | undefined {
    return ENDS[this.#kinds.at(row) % ENDS.length];
  }

  /** NaN if the row has no time. */
  timeAt(row: number): number {
    return this.#times.at(row);
  }

  /** Negative if the first row is earlier. */
  compareTimes(one: number, other: number): number {
    const step = this.timeAt(one) - this.timeAt(other);
    return step === 0 ? this.#fineTimes.at(one) - this.#fineTimes.at(other) : step;
  }

  /** Only if all rows `areNumbered`. */
  seqAt(row: number): number {
    return this.#seqs.at(row);
  }

  placeAt(row: number): { readonly file: string; readonly line: number } {
    return { file: this.#stretchAt(row).file, line: this.#lines.at(row) };
  }

  /** Undefined if only its file says which clock timed the row. */
  clockAt(row: number): string | undefined {
    return this.#stretchAt(row).clock;
  }

  #stretchAt(row: number): Stretch {
    return cell(
      this.#stretches,
      this.#stretches.findLastIndex(({ first }) => first <= row),
    );
  }

  #extend(stretch: Stretch): void {
    const last = this.#stretches.at(-1);
    if (last?.file !== stretch.file || last.clock !== stretch.clock) this.#stretches.push(stretch);
  }

  /** Positions continue from one file to the next, so only their domain separates numbered rows. */
  #partOf({ file: own, part = { name: own, clock: undefined }, domain, isNumbered }: RowOrigin): Part {
    const { name: file, clock } = part;
    const key = isNumbered ? `\n${domain ?? ''}` : domain === undefined ? file : `${file}\n${domain}`;
    return this.parts.getOrInsertComputed(key, () => ({
      name: key.trim().replace('\n', ': '),
      clock,
      rows: new NumberList(Uint32Array),
    }));
  }

  #routeNumberOf({ from, to, label }: TraceEvent): number {
    const byReceiver = this.#channels.getOrInsertComputed(from, () => new Map<string, Map<string, number>>());
    const channel = byReceiver.getOrInsertComputed(to, () => new Map<string, number>());
    return channel.getOrInsertComputed(label, () => this.routes.push({ from, to, label, channel }) - 1);
  }
}
