/** Adapts the HTTP response that opens a stream to the way that the diagram draws the stream. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import { isUnsuccessful } from '../../../../core/checker/matching/outcome.ts';
import { statusFits } from '../../../../core/checker/matching/status.ts';
import type { Batch, Draft } from '../batch.ts';

/**
 * If the dashed arrows after a request stand for stream messages, no arrow is left for the successful HTTP response.
 * This marks that response as out of scope.
 */
export function excludeStreamHeaders({ plan: { streamedCalls = [] } }: Batch, drafts: readonly Draft[]): void {
  if (streamedCalls.length === 0) return;
  for (const draft of drafts) {
    const { event, cause } = draft;
    if (event.kind !== 'reply' || isUnsuccessful(event)) continue;
    if (cause?.event.span.stream !== 'opening' || !cause.messages.some(({ index }) => streamedCalls.includes(index)))
      continue;
    if (draft.messages.some(({ match }) => statusFits(match, event))) continue;
    event.isOutOfScope = true;
    draft.messages = [];
  }
}

/**
 * The reply to a streaming request has the time of its headers. If no stream message is drawn, the reply arrow may
 * stand for the entire stream, so this moves the reply after the calls that are drawn inside the request. Returns
 * whether a reply moved.
 */
export function delayStreamReplies(_batch: Batch, drafts: readonly Draft[]): boolean {
  if (!drafts.some(({ event }) => event.span.stream === 'opening')) return false;
  const [lastMs, drawn] = [new Map<Draft | undefined, number>(), new Set<Draft | undefined>()];
  for (const { event, cause, messages, returnedMs } of drafts) {
    if (event.kind === 'reply' || messages.length === 0) continue;
    if (event.span.stream === 'message') drawn.add(cause);
    else if (messages.some(({ match: { inside } }) => inside.kind === 'caller' && inside.call !== null))
      lastMs.set(cause, Math.max(lastMs.get(cause) ?? -Infinity, returnedMs ?? event.span.sender.tickMs));
  }
  let isChanged = false;
  for (const { event, cause } of drafts) {
    const { sender, receiver } = event.span;
    const tickMs = (lastMs.get(cause) ?? -Infinity) + TOLERANCES.instantMs;
    if (event.kind !== 'reply' || cause?.event.span.stream !== 'opening' || drawn.has(cause) || tickMs <= sender.tickMs)
      continue;
    event.span = { ...event.span, sender: { ...sender, tickMs }, receiver: { ...receiver, tickMs } };
    isChanged = true;
  }
  return isChanged;
}
