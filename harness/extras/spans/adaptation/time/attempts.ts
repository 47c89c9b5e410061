/** Finds the attempts of retried calls among span events, from their times. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import { repeatsWithin } from '../../../../core/checker/matching/arrow-places.ts';
import { allowsRetries, isRetryable } from '../../../../core/checker/retries/chains.ts';
import { callKeyOf } from '../../../../core/checker/retries/same-call.ts';
import type { Draft } from '../batch.ts';

/** The limit on failed calls that are waiting for a retry at the same time. */
const WAITING_MAX = 100;

/** For each failed call that was retried, the next attempt. */
export function nextAttempts(contract: Contract, drafts: readonly Draft[]): ReadonlyMap<Draft, Draft> {
  const next = new Map<Draft, Draft>();
  if (!allowsRetries(contract)) return next;
  const failed = new Set(drafts.filter(isRetryableReply).map(({ cause }) => cause));
  if (failed.size === 0) return next;
  const calls = drafts.filter(({ event, messages }) => event.kind === 'call' && messages.some(({ retry }) => retry));
  const keyOf = (draft: Draft): string =>
    JSON.stringify([draft.event.traceId, enclosingOf(draft)?.event.id, callKeyOf(draft.event)]);
  for (const alike of Map.groupBy(calls, keyOf).values()) {
    let waiting: Draft[] = [];
    // Timestamps may be whole milliseconds, so several attempts may have the same start time. Of those, the attempts
    // that returned first, and then those that failed, are sorted first.
    const sorted = alike.toSorted(
      (one, other) =>
        startOf(one) - startOf(other) ||
        (one.returnedMs ?? 0) - (other.returnedMs ?? 0) ||
        Number(failed.has(other)) - Number(failed.has(one)) ||
        one.event.span.receiver.tickMs - other.event.span.receiver.tickMs,
    );
    for (const call of sorted) {
      const earlier =
        waiting.find((one) => latenessOf(one, call) <= 0) ?? waiting.find((one) => hasEndedLate(contract, one, call));
      if (earlier !== undefined) next.set(earlier, call);
      waiting = [...waiting.filter((one) => one !== earlier), ...(failed.has(call) ? [call] : [])].slice(-WAITING_MAX);
    }
  }
  return next;
}

/**
 * Whether a failed call has another call of the same operation. Only the timestamps then decide if that call is a
 * retry.
 */
export function mayHaveRetries(contract: Contract, drafts: readonly Draft[]): boolean {
  const failed = allowsRetries(contract) ? drafts.filter(isRetryableReply).flatMap(({ cause }) => cause ?? []) : [];
  const isAlike = (one: Draft, other: Draft): boolean =>
    one !== other && callKeyOf(one.event) === callKeyOf(other.event);
  return failed.some((call) => drafts.some((other) => isAlike(call, other)));
}

const startOf = ({ event }: Draft): number => event.span.sender.tickMs;

const latenessOf = ({ returnedMs = Infinity }: Draft, later: Draft): number => returnedMs - startOf(later);

/**
 * Whether `later` is a retry although it starts shortly before the span of `earlier` ends. A caller may retry as soon
 * as it has the status, while the span stays open until the body is read. If the diagram allows several such calls,
 * they may be concurrent instead, so `later` must then start in the second half of that span.
 */
function hasEndedLate(contract: Contract, earlier: Draft, later: Draft): boolean {
  const [lateMs, arrows] = [latenessOf(earlier, later), later.messages.map(({ index }) => index)];
  if (lateMs > TOLERANCES.lateFailureMs) return false;
  const isDrawnOnce = arrows.length === 1 && enclosingOf(later) !== undefined && !repeatsWithin(contract, arrows, []);
  return isDrawnOnce || lateMs <= startOf(later) - startOf(earlier);
}

/** Moves the end of each failed attempt back to the start of its retry. Returns whether there is a retry. */
export function endFailedAttempts(contract: Contract, drafts: readonly Draft[]): boolean {
  const next = nextAttempts(contract, drafts);
  for (const { event, cause } of next.size === 0 ? [] : drafts) {
    const retry = event.kind === 'reply' && cause !== undefined ? next.get(cause) : undefined;
    if (cause === undefined || retry === undefined || latenessOf(cause, retry) <= 0) continue;
    const { sender, receiver } = event.span;
    const tickMs = (cause.returnedMs = startOf(retry));
    event.span = {
      ...event.span,
      receiver: { ...receiver, tickMs },
      sender: sender.aliases ? { ...sender, tickMs } : sender,
    };
  }
  return next.size > 0;
}

/** The attempts of each retried call, in order. */
export function attemptsOf(next: ReadonlyMap<Draft, Draft>): Draft[][] {
  const retries = new Set(next.values());
  return [...next.keys()]
    .filter((attempt) => !retries.has(attempt))
    .map((first) => {
      const attempts = [first];
      for (const attempt of attempts) attempts.push(...[next.get(attempt) ?? []].flat());
      return attempts;
    });
}

/** Maps each attempt of a retried call to the attempt of that call that is listed first in `drafts`. */
export function firstListedAttempts(
  next: ReadonlyMap<Draft, Draft>,
  drafts: readonly Draft[],
): ReadonlyMap<Draft, Draft> {
  const chains = new Map(attemptsOf(next).flatMap((attempts) => attempts.map((one) => [one, attempts] as const)));
  const firsts = new Map<Draft, Draft>();
  for (const draft of chains.size === 0 ? [] : drafts)
    if (!firsts.has(draft)) for (const attempt of chains.get(draft) ?? []) firsts.set(attempt, draft);
  return firsts;
}

const isRetryableReply = ({ event, cause }: Draft): boolean =>
  event.kind === 'reply' && cause?.messages.some(({ retry }) => retry && isRetryable(event, retry.on)) === true;

/**
 * The call or message that the sender was handling: the nearest ancestor that is not a self-message (an internal span).
 */
function enclosingOf({ cause }: Draft): Draft | undefined {
  let found = cause;
  while (found?.event.kind === 'self') found = found.cause;
  return found;
}
