/** Puts the rows of all logs in one order. */
import TinyQueue from 'tinyqueue';
import { clockOffsets } from './clock-offsets.ts';
import type { Log } from './logs.ts';
import { cell } from './number-list.ts';
import { NO_ROW, type Rows } from './rows.ts';

interface Cursor {
  readonly log: number;
  readonly rows: Int32Array;
  readonly offset: number;
  at: number;
  /** The time of its next row, without the offset of its clock. A row without one is as early as the row before it. */
  time: number;
}

/** The next row of a log. It is outdated once that row has a position. */
interface Turn {
  readonly cursor: Cursor;
  readonly row: number;
  readonly urgency: number;
  readonly time: number;
}

/**
 * Messages spend as little time in flight as the logs allow. Otherwise a timer, which never waits, might send its
 * message for the second run during the first, and runs without a key would seem to overlap.
 */
const URGENCY = { receipt: 0, other: 1, unawaitedSend: 2 };

/** Returns the position of each row, from 1. Each log keeps its order, a receipt waits for its send, and times break ties. */
export function interleave(rows: Rows, logs: readonly Log[], partners: Int32Array, logNumbers: Int32Array): Int32Array {
  const offsets = clockOffsets(rows, logs, partners, logNumbers);
  const cursors = logs.map((one, log) => ({ log, rows: one.rows, offset: cell(offsets, log), at: 0, time: 0 }));
  const opening = openingRow(rows, cursors);
  const positions = new Int32Array(rows.size);
  const turns = new TinyQueue<Turn>([], byPrecedence);
  /** The log that is at the other end of a row's message, if there is one. */
  const partnerAt = (row: number): Cursor | undefined => {
    const partner = cell(partners, row);
    const cursor = partner === NO_ROW ? undefined : cell(cursors, cell(logNumbers, partner));
    return cursor?.rows[cursor.at] === partner ? cursor : undefined;
  };
  /** By route: the receipt of its latest send. */
  const latestReceipts = new Map<number, number>();
  // If two equal answers may be on their way at once, the search must see both, so that either may arrive first.
  const mayOvertake = ({ rows: own, at }: Cursor, row: number): boolean => {
    const [cause, receipt = NO_ROW] = [own[at - 1], latestReceipts.get(rows.routeNumberAt(row))];
    return cause !== undefined && rows.endAt(cause) === 'receive' && positions[receipt] === 0;
  };
  const urgencyOf = (cursor: Cursor, row: number): number | undefined => {
    const partner = cell(partners, row);
    if (partner === NO_ROW) return URGENCY.other;
    if (rows.endAt(row) === 'receive') return positions[partner] === 0 ? undefined : URGENCY.receipt;
    if (mayOvertake(cursor, row)) return URGENCY.receipt;
    const isAwaited = logNumbers[partner] === logNumbers[row] || partnerAt(row) !== undefined;
    return isAwaited || row === opening ? URGENCY.other : URGENCY.unawaitedSend;
  };
  const enqueue = (cursor: Cursor | undefined): void => {
    const row = cursor?.rows[cursor.at];
    if (cursor === undefined || row === undefined) return;
    if (!Number.isNaN(rows.timeAt(row))) cursor.time = rows.timeAt(row) - cursor.offset;
    const urgency = urgencyOf(cursor, row);
    if (urgency === undefined) enqueue(partnerAt(row));
    else turns.push({ cursor, row, urgency, time: cursor.time });
  };
  cursors.forEach(enqueue);
  let count = 0;
  while (count < rows.size) {
    const { cursor, row } = turns.pop() ?? noTurn();
    if (positions[row] !== 0) continue;
    positions[row] = ++count;
    if (rows.endAt(row) === 'send') latestReceipts.set(rows.routeNumberAt(row), cell(partners, row));
    cursor.at++;
    enqueue(cursor);
    enqueue(partnerAt(row));
  }
  return positions;
}

/**
 * The earliest of the sends with which a log begins. If it were late, the trace would seem to begin within a run. The
 * first send of another log may belong to any run.
 */
function openingRow(rows: Rows, cursors: readonly Cursor[]): number | undefined {
  return cursors
    .flatMap(({ rows: [row], offset }) => (row === undefined ? [] : { row, time: rows.timeAt(row) - offset }))
    .filter(({ row, time }) => rows.endAt(row) === 'send' && !Number.isNaN(time))
    .sort((one, other) => one.time - other.time)[0]?.row;
}

const byPrecedence = (one: Turn, other: Turn): number =>
  one.urgency - other.urgency || one.time - other.time || one.cursor.log - other.cursor.log;

function noTurn(): never {
  throw new Error('The pairs come from a replay of the logs, so they form no cycle.');
}
