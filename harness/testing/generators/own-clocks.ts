import type { SourcedEvent } from '../../core/trace/index.ts';

/**
 * Gives each participant its own clock domain. With `hasReceipts`, receipts get a position in the receiver's domain.
 */
export function withOwnClocks(events: readonly SourcedEvent[], hasReceipts: boolean): readonly SourcedEvent[] {
  const clocks = new Map<string, number>();
  const next = (name: string): number => {
    const seq = (clocks.get(name) ?? 0) + 1;
    clocks.set(name, seq);
    return seq;
  };
  return events.map((sourced) => {
    const { from, to } = sourced.event;
    const sent = { ...sourced.event, domain: from, seq: next(from) };
    const event = hasReceipts ? { ...sent, receivedDomain: to, receivedSeq: next(to) } : sent;
    return { ...sourced, event };
  });
}
