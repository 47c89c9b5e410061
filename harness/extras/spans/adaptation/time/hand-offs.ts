/** Delays the reply of a span that only marks the start of its work, as a durable workflow's does. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import { conventionOf, other } from '../../../../core/operations/index.ts';
import type { Batch, Draft } from '../batch.ts';

/**
 * Moves such a reply to the end of the work that is drawn before it, and returns whether any moved. A span of a known
 * protocol is left alone: its end is a response, so work after it is a missing `await`.
 */
export function delayHandOffs({ plan }: Batch, drafts: readonly Draft[]): boolean {
  const replies = drafts.filter(
    ({ event, messages, cause }) =>
      event.kind === 'reply' && messages.length > 0 && conventionOf(event.span) === other && isTracedCall(cause),
  );
  if (replies.length === 0) return false;
  const caused = Map.groupBy(drafts, ({ cause }) => cause);
  // Inner hand-offs come first, because the outer work ends with theirs.
  return replies.toReversed().filter((reply) => delay(plan.contract, reply, caused)).length > 0;
}

const isTracedCall = (call: Draft | undefined): boolean =>
  call !== undefined && (call.event.span.sender.aliases ?? call.event.span.receiver.aliases) === undefined;

function delay(
  { messages: all }: Contract,
  reply: Draft,
  caused: ReadonlyMap<Draft | undefined, readonly Draft[]>,
): boolean {
  const { cause: call, event } = reply;
  const { sender, receiver } = event.span;
  if (call === undefined) return false;
  const work = (caused.get(call) ?? []).filter((one) => one !== reply);
  for (const part of work) work.push(...(caused.get(part) ?? []));
  const arrows = all.filter(
    ({ replyOf, entry }) => entry === undefined && call.messages.some(({ index }) => index === replyOf),
  );
  const isDrawnBefore = ({ messages, cause, event: { kind } }: Draft): boolean =>
    (kind === 'reply' ? (cause?.messages ?? []) : messages).some(({ index }) =>
      arrows.some((one) => index < one.index),
    );
  const times = work
    .filter(isDrawnBefore)
    .flatMap(({ event: { span } }) => [span.sender, span.receiver])
    .flatMap(({ clock, tickMs }) => (clock === sender.clock ? tickMs : []));
  const endMs = times.reduce((latest, time) => Math.max(latest, time), -Infinity) + TOLERANCES.tieBreakMs;
  if (endMs < sender.tickMs || times.some((time) => time < sender.tickMs)) return false;
  // The work cannot have begun before it was asked for, so on another clock its duration gives the earliest receipt.
  const { sender: asked, receiver: begun } = call.event.span;
  const isSameClock = sender.clock === receiver.clock || (sender.host !== undefined && sender.host === receiver.host);
  const receivedMs = isSameClock ? endMs + TOLERANCES.tieBreakMs : asked.tickMs + (endMs - begun.tickMs);
  call.returnedMs = Math.max(receiver.tickMs, receivedMs);
  // The span ended before the outcome was known.
  const failed = event.span.failed === true || undefined;
  reply.messages = arrows;
  event.time = endMs;
  event.span = {
    ...event.span,
    failed,
    sender: { ...sender, tickMs: endMs },
    receiver: { ...receiver, tickMs: call.returnedMs },
  };
  return true;
}
