/** Merges the logs of several nodes into one trace. */
import type { MergeDoubt, MergeFacts, SourcedEvent, TraceEvent } from '../../types.ts';
import type { Draft } from '../kinds.ts';
import { IN_FLIGHT } from '../receipts.ts';
import type { Arrangement } from '../timeline.ts';
import { findEqualMessages, type EqualMessages } from './equal-messages.ts';
import { interleave } from './interleave.ts';
import { formLogs, type Log, type Logs, type Report } from './logs.ts';
import { DOUBTS, unknownReceivers } from './messages.ts';
import { cell } from './number-list.ts';
import { pairEnds, type Pairs } from './pairing.ts';
import { NO_ROW, type Rows } from './rows.ts';
import { undelivered } from '../undelivered.ts';

/** How many doubtful events are kept for one route, and in all. Beyond the second limit, any diagram is in doubt. */
const ROUTE_DOUBTS_MAX = 20;
const DOUBTS_MAX = 2_000;

/**
 * Undefined if the events have their own positions, and no two of them are one message. `mayArrive`: the logs are still
 * being written.
 */
export function mergeRows(rows: Rows, report: Report, mayArrive: boolean): Merge | undefined {
  const messages = findEqualMessages(rows);
  if (rows.areNumbered && (rows.hasNativeReceipts || !messages.showsDelivery)) return undefined;
  return new Merge(rows, { messages, logs: formLogs(rows, messages.showsDelivery, report), report, mayArrive });
}

interface Setting {
  readonly messages: EqualMessages;
  readonly logs: Logs;
  readonly report: Report;
  readonly mayArrive: boolean;
}

/** The events of all logs on one counter. A message is the event of its send, with the position of its receipt. */
export class Merge implements Arrangement {
  readonly order: Int32Array;
  pairCount = 0;
  unpairedCount = 0;
  readonly #rows: Rows;
  readonly #setting: Setting;
  readonly #pairs: Pairs;
  readonly #positions: Int32Array;
  readonly #byPosition: Int32Array;
  /** By row: the number of its log. */
  readonly #logNumbers: Int32Array;
  /** Participants, such as an outside client, that have no log but sent something. Their receipts are unknown, not absent. */
  readonly #unlogged = new Set<string>();
  readonly #doubts: { readonly row: number; readonly reason: string; readonly field?: string }[] = [];
  readonly #doubtCounts = new Map<number, number>();

  constructor(rows: Rows, setting: Setting) {
    const { logs } = setting.logs;
    this.#rows = rows;
    this.#setting = setting;
    this.#pairs = pairEnds(rows, logs, setting.messages);
    this.#logNumbers = new Int32Array(rows.size);
    for (const [number, log] of logs.entries()) for (const row of log.rows) this.#logNumbers[row] = number;
    this.#positions = interleave(rows, logs, this.#pairs.partners, this.#logNumbers);
    const all = (this.#byPosition = new Int32Array(rows.size));
    this.#positions.forEach((position, row) => (all[position - 1] = row));
    this.order = all.filter((row) => rows.endAt(row) !== 'receive' || this.#partnerOf(row) === NO_ROW);
    for (const row of this.order) this.#review(row);
    if (setting.messages.showsDelivery) this.#reportUnknownReceivers();
  }

  readonly finish = (event: Draft, row: number): TraceEvent => {
    const receipt = this.#partnerOf(row);
    event.seq = cell(this.#positions, row);
    if (event.domain !== undefined) delete event.domain;
    if (this.#setting.logs.areUnordered) event.domain = this.#logAt(row).name;
    if (this.#rows.endAt(row) === undefined) return event;
    return receipt === NO_ROW ? this.#withOneEnd(event, row) : this.#withReceipt(event, row, receipt);
  };

  readonly detailsOf = (row: number): number => cell(this.#setting.messages.classes, row);

  readonly receiptToRead = (row: number): number | undefined => {
    const hasFields = this.#setting.messages.hasReceiptFields[this.#rows.routeNumberAt(row)] === 1;
    return hasFields && this.#partnerOf(row) !== NO_ROW ? this.#partnerOf(row) : undefined;
  };

  readonly factsOf = (eventAt: (row: number) => SourcedEvent): MergeFacts => {
    const { owners, areUnordered, joined, tiedTimes, tiedRows } = this.#setting.logs;
    const { circular } = this.#pairs;
    const differences = this.#setting.messages.differences
      .slice(0, DOUBTS_MAX)
      .map(({ row, field }) => ({ row, field, reason: DOUBTS.differing(this.#rows, row, field) }));
    const doubts = [...this.#doubts, ...differences].map(({ row, ...doubt }): MergeDoubt => ({
      ...doubt,
      event: eventAt(row),
    }));
    const general = [
      ...(circular === undefined ? [] : [DOUBTS.circular(this.#rows, circular)]),
      ...this.#doubts.slice(DOUBTS_MAX - 1).map(({ reason }) => reason),
    ];
    return {
      logs: new Map(areUnordered ? [] : [...owners].map(([participant, { name }]) => [participant, name])),
      unlogged: [...this.#unlogged],
      orderedByTime: joined,
      tiedTimes,
      ties: tiedRows.map(([earlier, later]) => [eventAt(earlier), eventAt(later)]),
      timeAt: (position) =>
        position > this.#rows.size ? NaN : this.#rows.timeAt(cell(this.#byPosition, position - 1)),
      clockAt: (position) =>
        position > this.#rows.size ? undefined : this.#rows.clockAt(cell(this.#byPosition, position - 1)),
      doubts: [...general.map((reason) => ({ reason })), ...doubts],
    };
  };

  /** The time of a receipt on another clock would give a wrong latency. */
  #withReceipt(event: Draft, send: number, receipt: number): TraceEvent {
    const time = this.#rows.timeAt(receipt);
    event.receivedSeq = cell(this.#positions, receipt);
    if (this.#setting.logs.areUnordered) event.receivedDomain = this.#logAt(receipt).name;
    if (!Number.isNaN(time) && this.#logAt(send) === this.#logAt(receipt)) event.receivedTime = time;
    return event;
  }

  #withOneEnd(event: Draft, row: number): TraceEvent {
    const point = this.#rows.endAt(row) === 'send' ? 'send' : 'receive';
    if (!this.#setting.messages.showsDelivery || event.from === event.to) return event;
    if (point === 'receive' || this.#unlogged.has(event.to)) return Object.assign(event, { point } as const);
    if (this.#setting.mayArrive) return Object.assign(event, IN_FLIGHT);
    return undelivered(event);
  }

  #review(row: number): void {
    const end = this.#rows.endAt(row);
    if (end === undefined) this.#reviewUndirected(row);
    else if (this.#partnerOf(row) !== NO_ROW) this.pairCount++;
    else this.#reviewUnpaired(row);
  }

  /** An event without a direction is on both lifelines, so it makes its log that of both participants. */
  #reviewUndirected(row: number): void {
    const { owners, areUnordered } = this.#setting.logs;
    const { from, to } = this.#rows.routeAt(row);
    const log = this.#logAt(row);
    if (!owners.has(from)) owners.set(from, log);
    if (!owners.has(to)) owners.set(to, log);
    if (!areUnordered && (owners.get(from) !== log || owners.get(to) !== log)) this.#doubt(row, DOUBTS.undirected);
  }

  #reviewUnpaired(row: number): void {
    const { from, to } = this.#rows.routeAt(row);
    this.unpairedCount++;
    if (this.#rows.endAt(row) === 'send' || from === to || !this.#setting.messages.hasSends) return;
    if (this.#setting.logs.owners.has(from)) this.#doubt(row, DOUBTS.unsent);
    else this.#unlogged.add(from);
  }

  #doubt(row: number, reasonOf: (rows: Rows, row: number) => string): void {
    const route = this.#rows.routeNumberAt(row);
    const count = this.#doubtCounts.get(route) ?? 0;
    if (count === ROUTE_DOUBTS_MAX || this.#doubts.length === DOUBTS_MAX) return;
    this.#doubtCounts.set(route, count + 1);
    this.#doubts.push({ row, reason: reasonOf(this.#rows, row) });
  }

  #reportUnknownReceivers(): void {
    const { logs, report, mayArrive } = this.#setting;
    const receiverAt = (row: number): string => this.#rows.routeAt(row).to;
    const isUnknown = (name: string): boolean => !logs.owners.has(name) && !this.#unlogged.has(name);
    const lost = this.order.filter((row) => this.#partnerOf(row) === NO_ROW && isUnknown(receiverAt(row)));
    if (lost.length > 0 && !mayArrive)
      report(cell(lost, 0), unknownReceivers([...new Set(Array.from(lost, receiverAt))]));
  }

  #partnerOf(row: number): number {
    return cell(this.#pairs.partners, row);
  }

  #logAt(row: number): Log {
    return cell(this.#setting.logs.logs, cell(this.#logNumbers, row));
  }
}
