/** Some traces list each message twice: when it is sent, and when it is received. This pairs the two. */
import type { TraceEvent } from '../types.ts';
import type { End } from './fields.ts';

/** The most ends that may wait for their other end. */
export const UNPAIRED_MAX = 1_000_000;
/** How many equal messages in flight are searched for the one with the same details. */
const OVERTAKEN_MAX = 1_000;
/** How many equal sends before a lost one may have been lost in its place. */
const RESENDS_MAX = 20;

/** The fields of a message whose receipt is still to come. Its position is after every other. */
export const IN_FLIGHT = { point: 'send', receivedSeq: Number.MAX_SAFE_INTEGER } as const;

/** Whether a message was sent, and had not arrived when the trace was read. */
export const isInFlight = ({ point, receivedSeq }: TraceEvent): boolean =>
  point === IN_FLIGHT.point && receivedSeq === IN_FLIGHT.receivedSeq;

/** One end of a message. `details` are further values that its other end should have too. */
export interface RecordedEnd {
  readonly row: number;
  readonly end: End;
  readonly details: string;
}

/**
 * Pairs ends with the same sender, receiver, text and trace ID, whichever is listed first. Equal messages arrive in the
 * order in which they were sent, unless their details show otherwise.
 */
export class Receipts {
  pairCount = 0;
  /** Both ends of a message between two participants were recorded. One node's log has both only for a self-message. */
  showsDelivery = false;
  unpairedCount = 0;
  /** By end and message: the rows without a partner, oldest first. */
  readonly #unpaired = { send: new Map<string, number[]>(), receive: new Map<string, number[]>() };
  readonly #details = new Map<number, string>();
  /** By the row of a send: that of an equal one which had not been received yet. */
  readonly #repeated = new Map<number, number>();
  /** By message and details: the latest receipt that was listed before its send. */
  readonly #early = new Map<string, number>();
  /** By the row of a receipt that had to wait: such a receipt of an equal message before it. */
  readonly #earlyBefore = new Map<number, number>();
  /** The participants that recorded an end of their own. */
  readonly #recording = new Set<string>();

  /** Returns the row of the other end, if that was added before. */
  add({ from, to, label, traceId = '' }: TraceEvent, { row, end, details }: RecordedEnd): number | undefined {
    const message = [from, to, label, traceId].join('\0');
    this.#recording.add(end === 'send' ? from : to);
    const partner = this.#take(this.#unpaired[end === 'send' ? 'receive' : 'send'], message, details);
    this.#noteEarly(message, { row, end, details }, partner);
    if (partner !== undefined) {
      this.showsDelivery ||= from !== to;
      return partner;
    }
    const waiting = this.#unpaired[end].get(message);
    if (waiting === undefined) this.#unpaired[end].set(message, [row]);
    else this.#repeat(waiting, row, details);
    if (details !== '') this.#details.set(row, details);
    this.unpairedCount++;
    return undefined;
  }

  /** The participants whose messages were received, but that recorded nothing. Their receipts are unknown, not absent. */
  unrecorded(): ReadonlySet<string> {
    const senders = [...this.#unpaired.receive.keys()].map((message) => message.slice(0, message.indexOf('\0')));
    return new Set(senders.filter((sender) => !this.#recording.has(sender)));
  }

  /** Each send without a receipt, the last first, followed by the equal sends that it repeats. */
  *repeatedSends(): Generator<readonly number[]> {
    for (const row of [...this.#unpaired.send.values()].flatMap((rows) => rows.toReversed())) {
      const rows = [row];
      for (let at = this.#repeated.get(row); at !== undefined && rows.length < RESENDS_MAX; at = this.#repeated.get(at))
        rows.push(at);
      yield rows;
    }
  }

  /** Each receipt without a send, followed by the equal receipts before it that were listed before their sends. */
  *surplusReceipts(): Generator<readonly number[]> {
    for (const row of [...this.#unpaired.receive.values()].flat()) {
      const rows = [row];
      for (let at = this.#earlyBefore.get(row); at !== undefined; at = this.#earlyBefore.get(at)) rows.push(at);
      yield rows;
    }
  }

  #noteEarly(message: string, { row, end, details }: RecordedEnd, partner: number | undefined): void {
    if (end === 'send' && partner !== undefined && this.#early.size < OVERTAKEN_MAX)
      this.#early.set(message + details, partner);
    const early = end === 'receive' && partner === undefined ? this.#early.get(message + details) : undefined;
    if (early === undefined) return;
    this.#earlyBefore.set(row, early);
    this.#early.delete(message + details);
  }

  #repeat(waiting: number[], row: number, details: string): void {
    const last = waiting.at(-1) ?? row;
    if ((this.#details.get(last) ?? '') === details) this.#repeated.set(row, last);
    waiting.push(row);
  }

  /** An end without details prefers one that has none either, as the `OK` of a heartbeat does. Otherwise any may be its own. */
  #placeOfPartner(rows: readonly number[], details: string): number {
    const isSame = (row: number): boolean => (this.#details.get(row) ?? '') === details;
    if (rows.slice(0, 1).some(isSame)) return 0;
    const same = rows.slice(0, OVERTAKEN_MAX).findIndex(isSame);
    return details === '' ? Math.max(0, same) : same;
  }

  #take(unpaired: Map<string, number[]>, message: string, details: string): number | undefined {
    const rows = unpaired.get(message);
    if (rows === undefined) return undefined;
    const same = this.#placeOfPartner(rows, details);
    // The other end of this message lies outside the log, or is still to come.
    if (same < 0 && rows.length <= OVERTAKEN_MAX) return undefined;
    const [row = 0] = same > 0 ? rows.splice(same, 1) : [rows.shift()];
    if (rows.length === 0) unpaired.delete(message);
    this.#details.delete(row);
    this.unpairedCount--;
    this.pairCount++;
    return row;
  }
}
