/** Orders the sends and receipts of a run, so that its picture draws each message from one to the other. */
import { receivedFrom, type DrawnEnd, type Message } from '../../core/diagram/index.ts';
import type { Excerpt } from '../../core/verdict/index.ts';

/** A row whose `received` is set if another row is sent or received while it is in flight. */
export type OrderedRow = Excerpt & { readonly received?: Message['received'] | undefined };

/** The lifelines of a message, and the time by which the scenario is known to have delayed it. */
export interface Route {
  readonly from: string | null;
  readonly to: string | null;
  readonly delayMs: number;
}

interface RowEnd {
  readonly row: Excerpt;
  readonly end: DrawnEnd['end'];
  readonly node: string | null;
  readonly delayMs: number;
}

interface Knowledge {
  readonly routeOf: (row: Excerpt) => Route;
  /** The times of all nodes can be compared, as in a grid. */
  readonly hasOneClock: boolean;
}

/** The rows in the order of their sends, each with the position of its receipt. */
export function orderedRows(rows: readonly Excerpt[], { routeOf, hasOneClock }: Knowledge): readonly OrderedRow[] {
  const recorded = recordedEnds(rows, routeOf);
  const ends = isMergeOfLogs(rows, hasOneClock) ? likelyOrder(recorded) : recorded;
  const sent = ends.filter(({ end }) => end === 'sending').map(({ row }) => row);
  const late = receivedFrom(ends.map(({ row, end }) => ({ message: sent.indexOf(row), end })));
  return sent.map((row, at) => (late.has(at) ? { ...row, received: late.get(at) } : row));
}

/** A delay counts only in a round trip. Otherwise a sender that waited for an undrawn reply would seem to go on early. */
function recordedEnds(rows: readonly Excerpt[], routeOf: (row: Excerpt) => Route): readonly RowEnd[] {
  const routes = rows.map((row) => ({ row, ...routeOf(row) }));
  const ends = routes.flatMap(({ row, from, to, delayMs: ms }, at) => {
    const [sent, received] = row.ranks ?? [at, at];
    const delayMs = ms > 0 && routes.some((other) => other.from === to && other.to === from) ? ms : 0;
    return [
      { row, end: 'sending', node: from, delayMs, rank: sent },
      { row, end: 'receipt', node: to, delayMs, rank: received },
    ] as const;
  });
  return ends.sort((one, other) => one.rank - other.rank);
}

/** Whether the order between nodes is only the merge's choice. One that has faults, or may rest on several clocks, is kept. */
const isMergeOfLogs = (rows: readonly Excerpt[], hasOneClock: boolean): boolean =>
  !rows.some(({ isFault }) => isFault) &&
  new Set(rows.map(({ event }) => event.source)).size > 1 &&
  (hasOneClock || rows.every(({ event }) => event.time === undefined));

/** Each node keeps its own order. A message is left in flight only if a log, a time or its delay says so. */
function likelyOrder(recorded: readonly RowEnd[]): readonly RowEnd[] {
  const earlyReceipts = movedUp(recorded, ({ end }) => end === 'receipt');
  const lateSends = movedUp(earlyReceipts.toReversed(), ({ end }) => end === 'sending').toReversed();
  return movedUp(byTime(afterDelays(lateSends)), ({ end, delayMs }) => end === 'receipt' && delayMs === 0);
}

/** Moves these ends up to the last one of their own node or message. */
function movedUp(ends: readonly RowEnd[], moves: (end: RowEnd) => boolean): readonly RowEnd[] {
  const moved: RowEnd[] = [];
  for (const one of ends) {
    const bound = moved.findLastIndex(({ node, row }) => !moves(one) || node === one.node || row === one.row);
    const splitsMessage = moved[bound + 1]?.row === moved[bound]?.row;
    moved.splice(bound + (splitsMessage ? 2 : 1), 0, one);
  }
  return moved;
}

/** A merge keeps only the time of a send. A slow message arrives after its delay, but before its receiver's next send. */
function byTime(ends: readonly RowEnd[]): readonly RowEnd[] {
  const timeOf = ({ row, end, node, delayMs }: RowEnd, at: number): number => {
    const { time } = row.event;
    if (time === undefined || end === 'sending') return time ?? 0;
    const next = ends.slice(at).find((later) => later.node === node && later.end === 'sending');
    return Math.min(time + delayMs, next?.row.event.time ?? Infinity);
  };
  const times = earliestTimes(ends, (end, at) => ({ notBefore: timeOf(end, at), takesMs: 0 }));
  return ends.toSorted((one, other) => Number(times.get(one)) - Number(times.get(other)));
}

/**
 * Chooses the order between nodes in which a slow message takes longest: all that leads to its send comes early, and all
 * that follows from its receipt comes late.
 */
function afterDelays(ends: readonly RowEnd[]): readonly RowEnd[] {
  const [before, after] = [delaysBefore(ends), delaysBefore(ends.toReversed())];
  const timeOf = (end: RowEnd): number => Number(before.get(end)) - Number(after.get(end));
  return ends.toSorted((one, other) => timeOf(one) - timeOf(other));
}

/** For each end, the longest sum of delays on a chain of messages that leads to it. */
const delaysBefore = (ends: readonly RowEnd[]): ReadonlyMap<RowEnd, number> =>
  earliestTimes(ends, ({ delayMs }) => ({ notBefore: 0, takesMs: delayMs }));

/** The earliest time of each end that keeps the order on its node, and gives its message the time that it takes. */
function earliestTimes(
  ends: readonly RowEnd[],
  boundsOf: (end: RowEnd, at: number) => { readonly notBefore: number; readonly takesMs: number },
): ReadonlyMap<RowEnd, number> {
  const ofNodes = new Map<RowEnd['node'], number>();
  const ofRows = new Map<Excerpt, number>();
  return new Map(
    ends.map((end, at) => {
      const { notBefore, takesMs } = boundsOf(end, at);
      const time = Math.max(notBefore, ofNodes.get(end.node) ?? 0, ofRows.get(end.row) ?? 0);
      ofNodes.set(end.node, time);
      ofRows.set(end.row, time + takesMs);
      return [end, time];
    }),
  );
}
