/** Counts the replies whose span ended before a call that they should have waited for, by however little. */
import type { Contract } from '../../../../core/contract/index.ts';
import { blockingCalls } from '../../../../core/checker/review/unawaited.ts';
import { messageSubjects, messageText } from '../../../../core/checker/summary/arrow-names.ts';
import type { Counted } from '../../../../core/checker/summary/counted.ts';
import type { Batch, Draft } from '../batch.ts';
import { isDrawnBefore } from './ties.ts';

/** One such reply may be due to rounding, so `isNoise` decides when all runs are known. It moves no event. */
export function countEarlyReplies({ plan: { contract }, warnings }: Batch, drafts: readonly Draft[]): boolean {
  const replies = new Map<Draft | undefined, Draft>();
  for (const draft of drafts) if (draft.event.kind === 'reply') replies.set(draft.cause, draft);
  for (const [call, result] of replies) {
    const reply = call?.cause && replies.get(call.cause);
    if (call === undefined || reply === undefined || !endsBefore(reply, result)) continue;
    const warning = warningOf(contract, { call, result, reply });
    if (warning !== undefined) warnings.add(warning, reply);
  }
  return false;
}

/** The time of a result is that of the caller's span only if the callee recorded none. */
function endsBefore({ event: reply }: Draft, { event: { span, time = NaN } }: Draft): boolean {
  const returnedMs = span.sender.aliases === undefined ? span.receiver.tickMs : time;
  return reply.span.sender.clock === span.receiver.clock && Number(reply.time) < returnedMs;
}

type Nesting = Readonly<Record<'call' | 'result' | 'reply', Draft>>;

function warningOf(contract: Contract, { call, result, reply }: Nesting): Omit<Counted, 'count'> | undefined {
  const [[asked], [answered]] = [call.messages, reply.messages];
  if (asked === undefined || answered === undefined) return undefined;
  const lacksReplyArrow = blockingCalls(contract).has(asked.index);
  if (!isDrawnBefore(contract, lacksReplyArrow ? call : result, reply)) return undefined;
  return {
    kind: lacksReplyArrow ? 'unawaited-call' : 'unchecked-order',
    key: `in every run, the span of ${messageText(contract, answered.index)} ended before that of ${messageText(contract, asked.index)}`,
    fix: 'rounding does not explain that, so look for a missing `await`',
    subjects: messageSubjects(contract, asked.index),
    inverted: [asked.drawn, answered.drawn],
  };
}
