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

/** The rows in the order of their sends, each with the position of its receipt. */
export function orderedRows(rows: readonly Excerpt[], routeOf: (row: Excerpt) => Route): readonly OrderedRow[] {
  const recorded = recordedEnds(rows, routeOf);
  const ends = isUntimedMerge(rows) ? afterDelays(withShortFlights(recorded)) : recorded;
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

/** Several logs without times order only the events of each node. The order between nodes is then the merge's choice. */
const isUntimedMerge = (rows: readonly Excerpt[]): boolean =>
  rows.every(({ event }) => event.time === undefined) && new Set(rows.map(({ event }) => event.source)).size > 1;

/** Leaves a message in flight only if a node's log says so: receipts move up, and then sends move down. */
const withShortFlights = (ends: readonly RowEnd[]): readonly RowEnd[] =>
  movedUp(movedUp(ends, 'receipt').toReversed(), 'sending').toReversed();

/** Moves each end of this kind up to the last one of its own node or message. */
function movedUp(ends: readonly RowEnd[], kind: RowEnd['end']): readonly RowEnd[] {
  const moved: RowEnd[] = [];
  for (const one of ends) {
    const bound = moved.findLastIndex(({ node, row }) => one.end !== kind || node === one.node || row === one.row);
    const splitsMessage = moved[bound + 1]?.row === moved[bound]?.row;
    moved.splice(bound + (splitsMessage ? 2 : 1), 0, one);
  }
  return moved;
}

/**
 * Chooses the order between nodes in which a slow message takes longest: all that leads to its send comes early, and all
 * that follows from its receipt comes late. Each node keeps its own order.
 */
function afterDelays(ends: readonly RowEnd[]): readonly RowEnd[] {
  const [before, after] = [delaysBefore(ends), delaysBefore(ends.toReversed())];
  const timeOf = (end: RowEnd): number => Number(before.get(end)) - Number(after.get(end));
  return ends.toSorted((one, other) => timeOf(one) - timeOf(other));
}

/** For each end, the longest sum of delays on a chain of messages that leads to it. */
function delaysBefore(ends: readonly RowEnd[]): ReadonlyMap<RowEnd, number> {
  const ofNodes = new Map<RowEnd['node'], number>();
  const ofRows = new Map<Excerpt, number>();
  return new Map(
    ends.map((end) => {
      const sum = Math.max(ofNodes.get(end.node) ?? 0, ofRows.get(end.row) ?? 0);
      ofNodes.set(end.node, sum);
      ofRows.set(end.row, sum + end.delayMs);
      return [end, sum];
    }),
  );
}
