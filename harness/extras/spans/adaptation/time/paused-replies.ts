/** Delays the replies whose span may have ended later than recorded, because its process was paused (`SpanEnd.latestTickMs`). */
import type { Contract } from '../../../../core/contract/index.ts';
import type { SpanEnd } from '../../../../core/trace/index.ts';
import { messageText } from '../../../../core/checker/summary/arrow-names.ts';
import type { Batch, Draft } from '../batch.ts';
import { matchedEnds, type MatchedEnd } from './matched-ends.ts';
import { isDrawnBefore, isPartOf, loopsAround } from './ties.ts';
import { blockingCalls, isSentBeforeReceipt } from '../../../../core/checker/review/unawaited.ts';

/** Moves such a reply after the events that are drawn before it, if a pause can explain all of them. Returns whether any moved. */
export function delayPausedReplies(batch: Batch, drafts: readonly Draft[]): boolean {
  const isSuspect = ({ event: { span } }: Draft): boolean =>
    (span.sender.latestTickMs ?? span.receiver.latestTickMs) !== undefined;
  if (!drafts.some(isSuspect)) return false;
  const ends = matchedEnds(drafts);
  const suspects = ends.filter(({ draft, at }) => draft.event.kind === 'reply' && at.latestTickMs !== undefined);
  return suspects.filter((end) => delay(batch, end, overtakenBy(batch.plan.contract, end, ends, drafts))).length > 0;
}

type Overtaken = Pick<MatchedEnd, 'draft' | 'at'>;

/** The events that must precede this send or receipt of a reply, but have a later time on its host. */
function overtakenBy(
  contract: Contract,
  { draft: reply, at, isSend }: MatchedEnd,
  ends: readonly MatchedEnd[],
  drafts: readonly Draft[],
): Overtaken[] {
  const isAt = (name: string, end: MatchedEnd): boolean => end.draft.event[end.isSend ? 'from' : 'to'] === name;
  const isWork = (end: MatchedEnd): boolean => isAt(reply.event.from, end) && isPartOf(end.draft, reply.cause);
  // In a loop, the caller's later events may belong to the next iteration.
  const isOfCaller = (end: MatchedEnd): boolean =>
    !isSend &&
    isAt(reply.event.to, end) &&
    end.draft.entry === reply.entry &&
    loopsAround(contract, reply).length === 0;
  const drawn = ends.filter(
    (end) =>
      (end.at.host ?? end.at.clock) === (at.host ?? at.clock) &&
      end.at.tickMs > at.tickMs &&
      (isWork(end) || isOfCaller(end)) &&
      isDrawnBefore(contract, end.draft, reply),
  );
  // A solid call without a reply arrow must have returned too.
  const awaited = drafts.flatMap(({ cause: call, event }) =>
    isSend &&
    event.kind === 'reply' &&
    call?.messages.some(({ index }) => blockingCalls(contract).has(index)) === true &&
    isPartOf(call, reply.cause) &&
    isDrawnBefore(contract, call, reply) &&
    isSentBeforeReceipt(reply.event, event)
      ? { draft: call, at: event.span.receiver }
      : [],
  );
  return [...drawn, ...awaited].sort((one, other) => one.at.tickMs - other.at.tickMs);
}

function delay({ plan, warnings }: Batch, { draft, at, isSend }: MatchedEnd, overtaken: readonly Overtaken[]): boolean {
  const last = overtaken.at(-1);
  if (last === undefined || last.at.tickMs > (at.latestTickMs ?? at.tickMs)) return false;
  const { event } = draft;
  const moved: SpanEnd = { ...at, tickMs: last.at.tickMs };
  event.span = { ...event.span, [isSend ? 'sender' : 'receiver']: moved };
  if (isSend) event.time = moved.tickMs;
  else if (draft.cause !== undefined) draft.cause.returnedMs = moved.tickMs;
  // Causes prove that a reply is received after the work of another process.
  const assumed = overtaken.findLast((end) => end.at.clock === at.clock);
  if (assumed === undefined) return true;
  const [reply, other] = [draft, assumed.draft].map(({ messages }) => messageText(plan.contract, messages[0]?.index));
  const key = `the span of ${reply} ended before ${other}, but a pause of its process can explain that, so their order was not checked`;
  warnings.add({ key, fix: 'if this happens in every run, look for a missing `await`', kind: 'assumed' }, draft);
  return true;
}
