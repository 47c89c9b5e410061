/** Keeps what only the end of a trace can settle: the order of its times, and whether each message arrived. */
import type { Findings } from '../findings.ts';
import type { MergeFacts, SourcedEvent, TraceEvent } from '../types.ts';
import type { End } from './fields.ts';
import type { Draft } from './kinds.ts';
import { hashOfText } from './merge/field-hashes.ts';
import { cell } from './merge/number-list.ts';
import { sortedByTime } from './messages.ts';
import { IN_FLIGHT, Receipts } from './receipts.ts';
import { undelivered } from './undelivered.ts';

/** The last changes to the events that were read. They are numbered from 0, in the order of the list. */
export interface Arrangement {
  readonly order: Iterable<number>;
  /** Gives the event its final position, and that of its receipt. It changes the given object, as copies are slow. */
  readonly finish: (event: TraceEvent, number: number) => TraceEvent;
  /** A number for the fields that both ends of a message repeat. It is equal for messages that they do not tell apart. */
  readonly detailsOf: (number: number) => number;
  /** The event that is this one's receipt, if it was read as an event and has further fields. */
  readonly receiptToRead?: (number: number) => number | undefined;
  /** Present if several logs were merged, or one was sorted. */
  readonly factsOf?: (eventAt: (number: number) => SourcedEvent) => MergeFacts;
}

/** The final form of an event, with the fields of both its ends. */
export function arrangedEvent(
  { finish, receiptToRead }: Arrangement,
  number: number,
  eventAt: (number: number) => SourcedEvent,
): SourcedEvent {
  const sourced = eventAt(number);
  const event: Draft = finish(sourced.event, number);
  const receipt = receiptToRead?.(number);
  if (receipt !== undefined) {
    const { attributes, status } = eventAt(receipt).event;
    event.attributes = { ...attributes, ...event.attributes };
    if (status !== undefined) event.status ??= status;
  }
  return event === sourced.event ? sourced : { ...sourced, event };
}

/** The numbers that are kept for each row, outside the JavaScript heap. */
const [TIME, SEQ, END, PARTNER, DETAILS, FINE_TIME, WIDTH] = [0, 1, 2, 3, 4, 5, 6];
const ENDS = [undefined, 'send', 'receive'] as const;
const NO_ROW = -1;

const ONE_LIST: MergeFacts = {
  logs: new Map(),
  unlogged: [],
  orderedByTime: [],
  tiedTimes: new Set(),
  doubts: [],
};

/** What the list says about a row, apart from its event. */
interface Listing {
  readonly line: number;
  readonly end: End | undefined;
  readonly details: string;
  /** Orders rows with equal times. */
  readonly fineTime: number;
}

/** The rows of a plain trace. A row is an event, or the second end of an earlier one. */
export class Timeline {
  readonly receipts = new Receipts();
  size = 0;
  /** Some record gave several rows, which have one position so far. */
  hasSharedPositions = false;
  readonly #hasPositions: boolean;
  #cells = new Float64Array(64 * WIDTH);
  readonly #domains: (string | undefined)[] = [];
  #hasAllTimes = true;
  #hasLaterTime = false;
  /** The line of the first event with an earlier time than the one before it. */
  #earlierLine: number | undefined;

  constructor(hasPositions: boolean) {
    this.#hasPositions = hasPositions;
  }

  /** Returns false if the row is the second end of an earlier event. */
  add(event: TraceEvent, { line, end, details, fineTime }: Listing): boolean {
    const row = this.size++;
    const partner = end === undefined ? undefined : this.receipts.add(event, { row, end, details });
    if (this.size * WIDTH > this.#cells.length) this.#grow();
    this.#cells[row * WIDTH + TIME] = event.time ?? NaN;
    this.#cells[row * WIDTH + FINE_TIME] = fineTime;
    this.#cells[row * WIDTH + SEQ] = event.seq;
    this.#cells[row * WIDTH + END] = ENDS.indexOf(end);
    this.#cells[row * WIDTH + PARTNER] = partner ?? NO_ROW;
    this.#cells[row * WIDTH + DETAILS] = hashOfText(details);
    if (partner !== undefined) this.#cells[partner * WIDTH + PARTNER] = row;
    if (event.domain !== undefined) this.#domains[row] = event.domain;
    this.#noteTime(row, line);
    return partner === undefined;
  }

  /** Undefined if the events are final as they were read. `mayArrive`: the trace is still being written. */
  arrange(findings: Findings, mayArrive: boolean): Arrangement | undefined {
    const earlierLine = this.#hasAllTimes && !this.#hasPositions ? this.#earlierLine : undefined;
    if (earlierLine === undefined && this.receipts.pairCount === 0 && !this.hasSharedPositions) return undefined;
    if (earlierLine !== undefined) findings.add(sortedByTime(earlierLine));
    for (const sends of mayArrive ? [] : this.receipts.repeatedSends()) this.#loseEarliest(sends);
    const rows = Array.from({ length: this.size }, (_, row) => row);
    this.#renumber(rows, earlierLine);
    const firsts = rows.filter((row) => this.#cell(row, PARTNER) === NO_ROW || this.#cell(row, PARTNER) > row);
    this.#moveSendsForward();
    const sentAt = Float64Array.from(firsts, (row) => this.#cell(this.#endsOf(row)[0], SEQ));
    const order = firsts.map((_, number) => number);
    if (!this.#hasPositions) order.sort((a, b) => (sentAt[a] ?? 0) - (sentAt[b] ?? 0));
    const unpaired = { unrecorded: this.receipts.unrecorded(), mayArrive };
    return {
      order,
      finish: (event, number) => this.#finish(event, cell(firsts, number), unpaired),
      detailsOf: (number) => this.#cell(cell(firsts, number), DETAILS),
      ...this.#factsOfSorting(earlierLine),
    };
  }

  /** A list that only runs backwards has no lines out of order. */
  #factsOfSorting(earlierLine: number | undefined): Pick<Arrangement, 'factsOf'> {
    if (earlierLine === undefined || !this.#hasLaterTime) return {};
    const rows = new Int32Array(this.size + 1);
    for (let row = 0; row < this.size; row++) rows[this.#cell(row, SEQ)] = row;
    return { factsOf: () => ({ ...ONE_LIST, rowAt: (position) => Number(rows[position]) }) };
  }

  /** A message is sent again because it was lost. So of equal sends, a later one gets the receipt that follows it. */
  #loseEarliest([last = NO_ROW, ...earlier]: readonly number[]): void {
    let lost = last;
    for (const send of earlier) {
      if (this.#cell(send, PARTNER) < lost) continue;
      this.#movePartner(send, lost);
      lost = send;
    }
  }

  /** If one of equal receipts has no send, it is the first, whose message was sent before the log began. */
  #moveSendsForward(): void {
    if (this.#hasPositions || this.#earlierLine !== undefined) return;
    for (const [last = NO_ROW, ...earlier] of this.receipts.surplusReceipts()) {
      let later = last;
      for (const receipt of earlier) {
        this.#movePartner(receipt, later);
        later = receipt;
      }
    }
  }

  #movePartner(from: number, to: number): void {
    const partner = this.#cell(from, PARTNER);
    this.#cells[to * WIDTH + PARTNER] = partner;
    this.#cells[partner * WIDTH + PARTNER] = to;
    this.#cells[from * WIDTH + PARTNER] = NO_ROW;
  }

  #finish(event: Draft, row: number, { unrecorded, mayArrive }: Unpaired): TraceEvent {
    const [send, receipt] = this.#endsOf(row);
    event.seq = this.#cell(send, SEQ);
    if (receipt !== NO_ROW) return this.#withEnds(event, send, receipt);
    const point = ENDS[this.#cell(row, END)];
    if (point === undefined || !this.receipts.showsDelivery || event.from === event.to) return event;
    if (point === 'receive' || unrecorded.has(event.to)) return Object.assign(event, { point });
    if (mayArrive) return Object.assign(event, IN_FLIGHT);
    return undelivered(event);
  }

  /** A receipt that comes before its send on one clock says nothing about the order. */
  #withEnds(event: Draft, send: number, receipt: number): TraceEvent {
    const [domain, receivedDomain] = [this.#domains[send], this.#domains[receipt]];
    const [time, receivedTime] = [this.#cell(send, TIME), this.#cell(receipt, TIME)];
    if (domain !== undefined) event.domain = domain;
    if (!Number.isNaN(time)) event.time = time;
    if (domain === receivedDomain && this.#cell(receipt, SEQ) <= event.seq) return event;
    event.receivedSeq = this.#cell(receipt, SEQ);
    if (domain !== receivedDomain) event.receivedDomain = receivedDomain ?? '';
    if (!Number.isNaN(receivedTime)) event.receivedTime = receivedTime;
    return event;
  }

  #endsOf(row: number): readonly [send: number, receipt: number] {
    const partner = this.#cell(row, PARTNER);
    return partner !== NO_ROW && ENDS[this.#cell(row, END)] === 'receive' ? [partner, row] : [row, partner];
  }

  /** A list with the newest event first is reversed, so that events with one time get their order too. */
  #renumber(rows: readonly number[], earlierLine: number | undefined): void {
    if (earlierLine === undefined && !this.hasSharedPositions) return;
    const byPosition = (a: number, b: number): number => this.#cell(a, SEQ) - this.#cell(b, SEQ);
    const byTime = (a: number, b: number): number => (this.#hasLaterTime ? this.#compareTimes(a, b) : byPosition(b, a));
    const sorted = rows.toSorted(earlierLine === undefined ? byPosition : byTime);
    sorted.forEach((row, rank) => (this.#cells[row * WIDTH + SEQ] = rank + 1));
  }

  #compareTimes(one: number, other: number): number {
    const step = this.#cell(one, TIME) - this.#cell(other, TIME);
    return step === 0 ? this.#cell(one, FINE_TIME) - this.#cell(other, FINE_TIME) : step;
  }

  #noteTime(row: number, line: number): void {
    const step = this.#compareTimes(row, Math.max(0, row - 1));
    this.#hasAllTimes &&= !Number.isNaN(step);
    this.#hasLaterTime ||= step > 0;
    if (step < 0) this.#earlierLine ??= line;
  }

  #cell(row: number, column: number): number {
    return this.#cells[row * WIDTH + column] ?? NaN;
  }

  #grow(): void {
    const cells = new Float64Array(4 * this.#cells.length);
    cells.set(this.#cells);
    this.#cells = cells;
  }
}

/** What becomes of a send without a receipt. */
interface Unpaired {
  readonly unrecorded: ReadonlySet<string>;
  readonly mayArrive: boolean;
}
