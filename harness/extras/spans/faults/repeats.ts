/** Finds the retries of a failed call, and the writes that they repeat. */
import {
  compareWrites,
  isIdempotent,
  isSameCall,
  mayShareReceiver,
  tookEffect,
  undoes,
} from '../../../core/checker/index.ts';
import type { ContractMessage } from '../../../core/contract/index.ts';
import { effectOf, isConditionalWrite, isUndo } from '../../../core/operations/index.ts';
import { ancestorsOf, hasFailed, isDrawn, isUnsuccessful, laterSiblings, subtreeOf, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';

/** A write that took effect in two attempts. */
export interface Repeat {
  readonly first: Call;
  readonly second: Call;
}

/** The number of times that the caller made this call while it handled one request. */
export const timesMade = (call: Call): number => call.siblings.filter((one) => isSameCall(call, one)).length;

/**
 * The attempts of a failed call, in order. If the request makes the call `usual` times without faults, as in a loop, a
 * later call is a retry only if it exceeds that number, or if it repeats a read.
 */
export function attemptsOf(call: Call, usual: number): readonly Call[] {
  const same = call.siblings.filter((one) => isSameCall(call, one));
  if (usual <= 1) return same;
  const later = same.slice(same.indexOf(call) + 1);
  const identical = later.filter(({ event }) => event.label === call.event.label);
  // For a read, every identical call up to the first that does not fail counts as a retry.
  const rereads =
    effectOf(call.event) === 'read' ? identical.findIndex((one) => !hasFailed(one)) + 1 || identical.length : 0;
  const extra = Math.max(same.length - usual, rereads);
  const toSameReceiver = identical.filter((one) => mayShareReceiver(one, call));
  const likeliest = [toSameReceiver, identical].find(({ length }) => length > 0) ?? later;
  return [call, ...likeliest.slice(0, extra)];
}

/**
 * The caller's earlier calls that it made again after this call failed, because it retried a whole block and not just
 * the failed call.
 */
export function redoneWith(call: Call, drawing: Drawing): readonly (readonly Call[])[] {
  const later = laterSiblings(call);
  return call.siblings.slice(0, call.siblings.indexOf(call)).flatMap((earlier) => {
    const [message, other] = earlier.messages;
    if (message === undefined || other !== undefined || drawing.isInLoop(message) || isSameCall(earlier, call))
      return [];
    const again = later.filter((one) => isSameCall(earlier, one));
    return again.length === 0 ? [] : [[earlier, ...again]];
  });
}

/** The first drawn write that took effect in two of these attempts, and is not known to be idempotent. */
export function repeatIn(attempts: readonly Call[], drawing: Drawing): Repeat | undefined {
  return attempts
    .flatMap((first, index) => attempts.slice(index + 1).map((second) => repeatBetween(first, second, drawing)))
    .find((repeat) => repeat !== undefined);
}

export function repeatBetween(first: Call, second: Call, drawing: Drawing): Repeat | undefined {
  if (first.messages.some(({ idempotent }) => idempotent === true)) return undefined;
  if (goToOtherMembers(first, second, drawing)) return undefined;
  // If the callee's own writes are drawn, compare those instead of the request: they show whether it honours an
  // idempotency key.
  if (subtreeOf(first).slice(1).some(isDrawnWrite))
    return first.children
      .flatMap((one) =>
        second.children.filter((other) => isSameCall(one, other)).map((other) => repeatBetween(one, other, drawing)),
      )
      .find((repeat) => repeat !== undefined);
  const isTwice = isDrawnWrite(first) && tookEffect(first) && tookEffect(second) && !isUndone(first, second);
  return isTwice && !isSafeToRepeat(first, second) && !wasRecognized(first, second, drawing)
    ? { first, second }
    : undefined;
}

/** In a fan-out, each member has its own copy of a write. Elsewhere, a retry to another node may reach the same data. */
const goToOtherMembers = (first: Call, second: Call, drawing: Drawing): boolean =>
  first.event.to !== second.event.to && first.messages.some((message) => drawing.isFannedOut(message));

/**
 * The arrow of a conditional write, such as `INSERT … ON CONFLICT DO NOTHING`, that a callee made for this request and
 * for its retry. If the requests share no key, the callee may generate a new one each time, and no span shows that.
 */
export function assumedSafeIn(first: Call): ContractMessage | undefined {
  const second = laterSiblings(first).find((one) => isSameCall(first, one));
  const isDeclared = first.messages.some(({ idempotent }) => idempotent === true);
  if (first.fault !== 'lose-reply' || second === undefined || isDeclared || isSafeToRepeat(first, second))
    return undefined;
  const writesOf = (call: Call): Call[] =>
    call.children.filter((one) => isDrawn(one) && isConditionalWrite(one.event) && tookEffect(one));
  const [message] =
    writesOf(first).find((one) => writesOf(second).some((other) => isSameCall(one, other)))?.messages ?? [];
  return message?.idempotent === true ? undefined : message;
}

export const isDrawnWrite = (call: Call): boolean => isDrawn(call) && effectOf(call.event) !== 'read';

/** Whether the call's label suggests that it undoes a write. */
export const isUndoing = ({ event, messages: [message] }: Call, drawing?: Drawing): boolean =>
  isUndo(event) || isUndo({ label: drawing?.contract.drawn[message?.drawn ?? -1]?.text ?? '' });

/** Whether the first write was undone before the second, in the request of either. */
function isUndone(first: Call, second: Call): boolean {
  const isBefore = ({ event: one }: Call, { event: other }: Call): boolean =>
    one.traceId === other.traceId ? one.seq < other.seq : (one.time ?? 0) < (other.time ?? 0);
  return [first, second]
    .flatMap((call) => (ancestorsOf(call).at(-1) ?? call).siblings.flatMap(subtreeOf))
    .filter((one) => isBefore(first, one) && isBefore(one, second))
    .some((one) => undoes(one.event, first.event, { isCompensation: isUndoing(one) }) && tookEffect(one));
}

/** Whether the kind of the call, or its key, makes it safe to repeat. */
export function isSafeToRepeat(first: Call, second: Call): boolean {
  // An SDK's span has the name of its method, and hides the HTTP request below it.
  const { call, digest, idempotencyKey } = first.observed ?? {};
  const isPut = call?.protocol === 'http' && /^(?:PUT|DELETE) /u.test(call.label) && idempotencyKey === undefined;
  return (isPut && digest === second.observed?.digest) || isIdempotent(first, second, { allowsRepeatedPut: true });
}

/** Whether the callee treated the second call as a duplicate: it left out a write, or it gave a reply that is not drawn. */
function wasRecognized(first: Call, second: Call, drawing: Drawing): boolean {
  const hasDrawnStatus = second.messages.some((call) => drawing.repliesTo(call).some(({ match }) => match.status));
  const hasOtherStatus =
    !isUnsuccessful(second) && second.reply?.status !== undefined && second.replyMessages.length === 0;
  return (hasDrawnStatus && hasOtherStatus) || compareWrites(first, second).isRecognized;
}
