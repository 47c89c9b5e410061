import type { SpanEnd } from '../../../../core/trace/index.ts';
import type { Draft } from '../batch.ts';

/** A recorded send or receipt of an event that matches an arrow. */
export interface MatchedEnd {
  readonly draft: Draft;
  readonly at: SpanEnd;
  readonly isSend: boolean;
  readonly position: number;
}

/** The recorded ends of the matching events, sorted by time. */
export function matchedEnds(drafts: readonly Draft[]): MatchedEnd[] {
  const ends: MatchedEnd[] = [];
  for (const draft of drafts) {
    if (draft.messages.length === 0) continue;
    const { seq, receivedSeq = seq, kind, span } = draft.event;
    if (span.sender.aliases === undefined) ends.push({ draft, at: span.sender, isSend: true, position: seq });
    if (span.receiver.aliases === undefined && kind !== 'self')
      ends.push({ draft, at: span.receiver, isSend: false, position: receivedSeq });
  }
  return ends.sort((one, other) => one.at.tickMs - other.at.tickMs || one.position - other.position);
}
