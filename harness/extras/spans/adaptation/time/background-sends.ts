/** Moves the send of a `-)` arrow whose span starts after its sender has replied. It was sent when its work was handed off. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import type { Batch, Draft } from '../batch.ts';

/** No span records the hand-off, so the send moves to its drawn place within the request. Returns whether any moved. */
export function advanceBackgroundSends(_batch: Batch, drafts: readonly Draft[]): boolean {
  const sends = drafts.filter(
    ({ messages, cause, event }) =>
      cause !== undefined &&
      event.span.sender.aliases === undefined &&
      messages.length > 0 &&
      messages.every(({ oneWay }) => oneWay === true),
  );
  if (sends.length === 0) return false;
  const caused = Map.groupBy(drafts, ({ cause }) => cause);
  return sends.filter((send) => advance(send, caused.get(send.cause) ?? [])).length > 0;
}

/** `work` is what the sender did for the same request, with its reply. */
function advance({ event, messages }: Draft, work: readonly Draft[]): boolean {
  const { sender } = event.span;
  const earlier = work.filter(
    ({ event: { span } }) => span.sender.clock === sender.clock && span.sender.tickMs < sender.tickMs,
  );
  const isDrawnLater = (other: Draft): boolean =>
    other.messages.some(({ index }) => messages.every((own) => own.index < index));
  const overtaken = earlier.filter(isDrawnLater);
  if (!overtaken.some((other) => other.event.kind === 'reply')) return false;
  const nextMs = overtaken.reduce((first, other) => Math.min(first, other.event.span.sender.tickMs), Infinity);
  // If the reply has also overtaken an awaited call that is drawn before the send, the reply is what came early.
  const isBlocking = (other: Draft): boolean =>
    other.event.span.sender.tickMs > nextMs &&
    !isDrawnLater(other) &&
    other.messages.some(({ oneWay }) => oneWay !== true);
  if (earlier.some(isBlocking)) return false;
  // It must not pass an event of the same tick that is drawn before it. The diagram breaks such a tie.
  const isTied = earlier.some(
    (other) => !isDrawnLater(other) && [other.returnedMs, other.event.span.sender.tickMs].includes(nextMs),
  );
  event.span = { ...event.span, sender: { ...sender, tickMs: nextMs - (isTied ? 0 : TOLERANCES.tieBreakMs) } };
  return true;
}
