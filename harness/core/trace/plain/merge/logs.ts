/** Forms the logs to merge. Each is a list of rows in a known order, and each participant belongs to one of them. */
import { groupsOf } from '../../../base/collections/index.ts';
import type { Finding } from '../../findings.ts';
import { sortedByTime } from '../messages.ts';
import { cell } from './number-list.ts';
import { lacksTime, repeatedPosition } from './messages.ts';
import type { Part, Rows } from './rows.ts';

/** Rows in the order in which they happened. */
export interface Log {
  readonly name: string;
  readonly rows: Int32Array;
}

/** The logs, and what their order rests on. */
export interface Logs {
  readonly logs: readonly Log[];
  /** The log in which each participant records its own ends. */
  readonly owners: Map<string, Log>;
  /** A participant is in several logs that nothing orders, so no single merge stands for all. */
  readonly areUnordered: boolean;
  /** The names of the parts that were joined by their times. */
  readonly joined: readonly string[];
  /** The times that events of several joined parts share. */
  readonly tiedTimes: ReadonlySet<number>;
  /** The first neighbours with such a time, of which the second is no reply to the first. */
  readonly tiedRows: readonly (readonly [number, number])[];
}

const TIED_ROWS_MAX = 1_000;

/** Reports a finding at a row. */
export type Report = (row: number, finding: Finding) => void;

/**
 * Parts that record the same participant, such as a rotated log, or that have one clock, are joined by their times. Unless receipts connect
 * the parts (`showsDelivery`), all are.
 */
export function formLogs(rows: Rows, showsDelivery: boolean, report: Report): Logs {
  const parts = [...rows.parts.values()]
    .sort((one, other) => Number(one.name > other.name) - Number(one.name < other.name))
    .map((part) => inOwnOrder(rows, part, report));
  const groups = showsDelivery ? groupsByParticipant(rows, parts) : [parts];
  const joined = groups.filter(({ length }) => length > 1).flat();
  const untimed = joined.flatMap((part) => part.rows.find((row) => Number.isNaN(rows.timeAt(row))) ?? []);
  for (const row of rows.areNumbered ? [] : untimed.slice(0, 1)) report(row, lacksTime());
  const tiedTimes = new Set<number>();
  const areUnordered = rows.areNumbered ? joined.length > 0 : untimed.length > 0;
  const logs = areUnordered ? parts : groups.map((group) => joinByTime(rows, group, tiedTimes));
  const owners = new Map(logs.flatMap((log) => [...recordersOf(rows, log)].map((name) => [name, log] as const)));
  const tiedRows = showsDelivery ? [] : logs.flatMap((log) => tiedRowsIn(rows, log, tiedTimes));
  return {
    logs,
    owners,
    areUnordered,
    joined: areUnordered ? [] : joined.map(({ name }) => name),
    tiedTimes,
    tiedRows,
  };
}

function tiedRowsIn(rows: Rows, { rows: sorted }: Log, tiedTimes: ReadonlySet<number>): [number, number][] {
  const isTied = (earlier: number, later: number): boolean => {
    if (!tiedTimes.has(rows.timeAt(later)) || rows.compareTimes(earlier, later) !== 0) return false;
    const [one, other] = [rows.routeAt(earlier), rows.routeAt(later)];
    return [one.from, one.to].includes(other.from) && !(other.from === one.to && other.to === one.from);
  };
  const pairs: [number, number][] = [];
  for (let at = 1; at < sorted.length && pairs.length < TIED_ROWS_MAX; at++)
    if (isTied(cell(sorted, at - 1), cell(sorted, at))) pairs.push([cell(sorted, at - 1), cell(sorted, at)]);
  return pairs;
}

/** A part is in the order of its positions, or else of its lines. A list with the newest event first is reversed. */
function inOwnOrder(rows: Rows, { name, rows: list }: Part, report: Report): Log {
  const own = list.toIntegers();
  if (rows.areNumbered) return { name, rows: byPosition(rows, own, report) };
  const stepAt = (at: number): number => rows.timeAt(cell(own, at)) - rows.timeAt(cell(own, Math.max(0, at - 1)));
  const earlier = own.every((_, at) => stepAt(at) <= 0) ? own.find((_, at) => stepAt(at) < 0) : undefined;
  if (earlier === undefined) return { name, rows: own };
  report(earlier, sortedByTime(rows.placeAt(earlier).line));
  return { name, rows: own.reverse() };
}

function byPosition(rows: Rows, own: Int32Array, report: Report): Int32Array {
  own.sort((one, other) => rows.seqAt(one) - rows.seqAt(other));
  const sent = own.filter((row) => rows.endAt(row) !== 'receive');
  const at = sent.findIndex((row, index) => index > 0 && rows.seqAt(row) === rows.seqAt(cell(sent, index - 1)));
  if (at > 0) report(cell(sent, at), repeatedPosition(rows.seqAt(cell(sent, at)), rows.placeAt(cell(sent, at - 1))));
  return own;
}

/** The participants whose sends, receipts or own steps are in a log. */
function recordersOf(rows: Rows, log: Log): ReadonlySet<string> {
  const names = new Set<string>();
  for (const row of log.rows) {
    const { from, to } = rows.routeAt(row);
    const end = rows.endAt(row);
    if (end !== undefined || from === to) names.add(end === 'receive' ? to : from);
  }
  return names;
}

function groupsByParticipant(rows: Rows, parts: readonly Log[]): readonly (readonly Log[])[] {
  const leaders = new Map<Log, Log>();
  const leaderOf = (part: Log): Log => {
    const leader = leaders.get(part);
    return leader === undefined ? part : leaderOf(leader);
  };
  const firsts = new Map<string, Log>();
  const clocks = new Map([...rows.parts.values()].map(({ name, clock }) => [name, clock && `\n${clock}`]));
  for (const part of parts)
    for (const name of [...recordersOf(rows, part), clocks.get(part.name) ?? []].flat()) {
      const [own, other] = [leaderOf(part), leaderOf(firsts.getOrInsertComputed(name, () => part))];
      if (own !== other) leaders.set(own, other);
    }
  return groupsOf(parts, leaderOf);
}

function joinByTime(rows: Rows, parts: readonly Log[], tiedTimes: Set<number>): Log {
  if (parts.length === 1) return cell(parts, 0);
  const partNumbers = new Map(parts.map((part, number) => [part, number]));
  const partOf = new Int32Array(rows.size);
  const all = new Int32Array(parts.reduce((sum, part) => sum + part.rows.length, 0));
  let start = 0;
  for (const [part, number] of partNumbers) {
    for (const row of part.rows) partOf[row] = number;
    all.set(part.rows, start);
    start += part.rows.length;
  }
  const sorted = Int32Array.from(Array.from(all).sort((one, other) => rows.compareTimes(one, other)));
  for (const [first, end] of tiesIn(rows, sorted)) {
    const queues = groupsOf([...sorted.subarray(first, end)], (row) => partOf[row]);
    if (queues.length === 1) continue;
    tiedTimes.add(rows.timeAt(cell(sorted, first)));
    sorted.set(followingMessages(rows, queues, sorted[first - 1]), first);
  }
  return { name: parts.map(({ name }) => name).join(', '), rows: sorted };
}

/** The stretches of several rows with one time. */
function* tiesIn(rows: Rows, sorted: Int32Array): Generator<readonly [first: number, end: number]> {
  let first = 0;
  for (let end = 1; end <= sorted.length; end++) {
    if (end < sorted.length && rows.compareTimes(cell(sorted, end), cell(sorted, first)) === 0) continue;
    if (end - first > 1) yield [first, end];
    first = end;
  }
}

/** Orders rows with one time. The node that has just got a message goes on, or else the one that sent it. */
function followingMessages(rows: Rows, lists: readonly (readonly number[])[], before: number | undefined): number[] {
  let queues = lists.map((list) => list.toReversed());
  const nextFrom = (name: string | undefined): number[] | undefined =>
    queues.find((queue) => rows.routeAt(cell(queue, queue.length - 1)).from === name);
  const ordered: number[] = [];
  while (queues.length > 0) {
    const last = ordered.at(-1) ?? before;
    const { from, to } = last === undefined ? { from: undefined, to: undefined } : rows.routeAt(last);
    ordered.push(...(nextFrom(to) ?? nextFrom(from) ?? cell(queues, 0)).splice(-1));
    queues = queues.filter(({ length }) => length > 0);
  }
  return ordered;
}
