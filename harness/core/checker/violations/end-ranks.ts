/** Records where the receipts of a run's messages lie among its sends, so that a report can draw a late one. */
import type { Excerpt } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';

/**
 * Adds `ranks` to every row if some message was still in flight at another's send or receipt. Positions that each clock
 * domain counts for itself may put a receipt before its send, or repeat. They give no order, so such rows get no ranks.
 */
export function withEndRanks(rows: Excerpt[], events: readonly MatchedEvent[]): Excerpt[] {
  const receipts = new Map(events.map(({ sourced: { event } }) => [event.seq, event.receivedSeq]));
  const spans = rows.map(({ event: { seq } }) => ({ sent: seq, received: receipts.get(seq) ?? seq }));
  const isOneCounter = spans.every(({ sent, received }, at) => sent <= received && sent > (spans[at - 1]?.sent ?? -1));
  const hasLateReceipt = spans.some(({ received }, at) => received > (spans[at + 1]?.sent ?? Infinity));
  if (!isOneCounter || !hasLateReceipt) return rows;
  const positions = spans.flatMap(({ sent, received }) => [sent, received]);
  const sorted = [...positions.entries()].sort(([, one], [, other]) => one - other).map(([end]) => end);
  return rows.map((row, at) => ({ ...row, ranks: [sorted.indexOf(2 * at), sorted.indexOf(2 * at + 1)] }));
}
