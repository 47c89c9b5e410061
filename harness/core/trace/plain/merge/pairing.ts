/** Gives each receipt its send. Times play no part in this, so skew cannot change a pair. */
import { append } from '../../../base/collections/index.ts';
import type { EqualMessages } from './equal-messages.ts';
import type { Log } from './logs.ts';
import { cell } from './number-list.ts';
import { NO_ROW, type Rows } from './rows.ts';

/** The two ends of each message. */
export interface Pairs {
  /** By row: its other end, or `NO_ROW`. */
  readonly partners: Int32Array;
  /** The first receipt whose send can only come after it. It has no partner. */
  readonly circular: number | undefined;
}

/** A place in a log. */
interface Cursor {
  readonly rows: Int32Array;
  at: number;
}

/**
 * Replays the logs, in which a receipt waits for an equal send. Equal messages arrive in order. If some were lost, a
 * receipt belongs to the latest send that can have caused it, because a message is sent again after a loss.
 */
export function pairEnds(rows: Rows, logs: readonly Log[], messages: EqualMessages): Pairs {
  const replay = new Replay(rows, messages);
  replay.run(logs.map((log) => ({ rows: log.rows, at: 0 })));
  return { partners: replay.partners(), circular: replay.circular };
}

class Replay {
  circular: number | undefined;
  readonly #rows: Rows;
  readonly #classes: Int32Array;
  /** By class: how many sends and receipts have no partner yet. */
  readonly #sendsLeft: Int32Array;
  readonly #receiptsLeft: Int32Array;
  /** By class: the oldest send in flight, and the latest send. `#next` and `#previous` link the sends of a class. */
  readonly #oldest: Int32Array;
  readonly #latest: Int32Array;
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  /** By row: its place in the replay, and for a receipt the oldest send that was in flight. */
  readonly #ranks: Int32Array;
  readonly #sends: Int32Array;
  readonly #order: Int32Array;
  #count = 0;
  readonly #ready: Cursor[] = [];
  /** Logs at a receipt with several possible sends. They go last, so that all of those have happened. */
  readonly #deferred: Cursor[] = [];
  /** By class: the logs that wait for a send. */
  readonly #waiting = new Map<number, Cursor[]>();

  constructor(rows: Rows, { classes, classCount }: EqualMessages) {
    const noRows = (length: number): Int32Array => new Int32Array(length).fill(NO_ROW);
    this.#rows = rows;
    this.#classes = classes;
    this.#sendsLeft = new Int32Array(classCount);
    this.#receiptsLeft = new Int32Array(classCount);
    this.#oldest = noRows(classCount);
    this.#latest = noRows(classCount);
    this.#next = noRows(rows.size);
    this.#previous = noRows(rows.size);
    this.#sends = noRows(rows.size);
    this.#ranks = new Int32Array(rows.size);
    this.#order = new Int32Array(rows.size);
    classes.forEach((own, row) => {
      if (own !== NO_ROW) add(rows.endAt(row) === 'send' ? this.#sendsLeft : this.#receiptsLeft, own, 1);
    });
  }

  run(cursors: readonly Cursor[]): void {
    for (const cursor of cursors) this.#advance(cursor);
    while (this.#count < this.#rows.size) this.#advance(this.#ready.pop() ?? this.#force());
  }

  /** Goes backwards, and moves each receipt to the latest equal send that overtakes no message of its trace ID. */
  partners(): Int32Array {
    const partners = new Int32Array(this.#rows.size).fill(NO_ROW);
    const byChannel = new Map<object, Map<number | undefined, number>>();
    for (let rank = this.#count - 1; rank >= 0; rank--) {
      const receipt = cell(this.#order, rank);
      if (this.#sends[receipt] === NO_ROW) continue;
      const laterSends = byChannel.getOrInsertComputed(
        this.#rows.routeAt(receipt).channel,
        () => new Map<number | undefined, number>(),
      );
      const traceId = this.#rows.fields.traceIdOf(receipt);
      const send = this.#takeLatest(receipt, Math.min(rank, laterSends.get(traceId) ?? rank));
      laterSends.set(traceId, cell(this.#ranks, send));
      partners[receipt] = send;
      partners[send] = receipt;
    }
    return partners;
  }

  #takeLatest(receipt: number, rankMax: number): number {
    const own = cell(this.#classes, receipt);
    let send = cell(this.#latest, own);
    while (send !== this.#sends[receipt] && cell(this.#ranks, send) > rankMax) send = cell(this.#previous, send);
    this.#latest[own] = cell(this.#previous, send);
    return send;
  }

  #advance(cursor: Cursor): void {
    while (cursor.at < cursor.rows.length && !this.#setsAside(cursor)) this.#step(cursor);
  }

  /** Returns true if the log is at a receipt that has to wait. */
  #setsAside(cursor: Cursor): boolean {
    const row = cell(cursor.rows, cursor.at);
    if (this.#rows.endAt(row) !== 'receive') return false;
    const own = cell(this.#classes, row);
    if (this.#sendsLeft[own] === 0) return false;
    if (this.#oldest[own] === NO_ROW) append(this.#waiting, own, cursor);
    else if (this.#surplusOf(own) > 0) this.#deferred.push(cursor);
    else return false;
    return true;
  }

  /** No log can go on by itself, so one takes its next receipt as things are. */
  #force(): Cursor {
    const cursor = this.#deferred.shift() ?? this.#giveUpWaiting();
    this.#step(cursor);
    return cursor;
  }

  /** If more were received than sent, the first receipt is from before the sender's log. Otherwise there is a cycle. */
  #giveUpWaiting(): Cursor {
    const classes = [...this.#waiting.keys()];
    const unsent = classes.find((one) => this.#surplusOf(one) < 0);
    const own = unsent ?? this.#classOnCycle(classes);
    const [cursor, ...others] = this.#waiting.get(own) ?? [];
    if (cursor === undefined) throw new Error('A log that has not ended is ready, deferred or waiting.');
    this.#waiting.delete(own);
    this.#ready.push(...others);
    if (unsent === undefined) this.circular ??= cursor.rows[cursor.at];
    return cursor;
  }

  /** Other logs may wait for the cycle without being part of it. So this follows each log to the one that it waits for. */
  #classOnCycle(classes: readonly number[]): number {
    const routeOf = (own: number): { from: string; to: string } => {
      const { rows, at } = cell(this.#waiting.get(own) ?? [], 0);
      return this.#rows.routeAt(cell(rows, at));
    };
    const byReceiver = new Map(classes.map((own) => [routeOf(own).to, own]));
    return classes.reduce((own) => byReceiver.get(routeOf(own).from) ?? own);
  }

  #surplusOf(own: number): number {
    return cell(this.#sendsLeft, own) - cell(this.#receiptsLeft, own);
  }

  #step(cursor: Cursor): void {
    const row = cell(cursor.rows, cursor.at++);
    const end = this.#rows.endAt(row);
    this.#ranks[row] = this.#count;
    this.#order[this.#count++] = row;
    if (end === 'send') this.#send(row, cell(this.#classes, row));
    else if (end === 'receive') this.#receive(row, cell(this.#classes, row));
  }

  #send(row: number, own: number): void {
    const latest = cell(this.#latest, own);
    if (latest !== NO_ROW) this.#next[latest] = row;
    if (this.#oldest[own] === NO_ROW) this.#oldest[own] = row;
    this.#previous[row] = latest;
    this.#latest[own] = row;
    const woken = this.#waiting.get(own);
    if (woken === undefined) return;
    this.#ready.push(...woken);
    this.#waiting.delete(own);
  }

  #receive(row: number, own: number): void {
    const send = cell(this.#oldest, own);
    add(this.#receiptsLeft, own, -1);
    if (send === NO_ROW) return;
    add(this.#sendsLeft, own, -1);
    this.#sends[row] = send;
    this.#oldest[own] = cell(this.#next, send);
  }
}

function add(counts: Int32Array, index: number, amount: number): void {
  counts[index] = cell(counts, index) + amount;
}
