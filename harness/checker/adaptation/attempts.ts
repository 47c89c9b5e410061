/** Finds the attempts of retried calls among span events, from their times. */
import type { Contract } from '../../contract/index.ts';
import { groupBy } from '../base/group-by.ts';
import { allowsRetries, isRetryable } from '../matching/retries.ts';
import type { Draft } from './batch.ts';

/** The most failed calls that wait for a retry at once. */
const WAITING_MAX = 100;

/** For each failed call that was retried, the next attempt. */
export function nextAttempts(contract: Contract, drafts: readonly Draft[]): ReadonlyMap<Draft, Draft> {
  const next = new Map<Draft, Draft>();
  if (!allowsRetries(contract)) return next;
  const failed = new Set(drafts.filter(isRetryableReply).map(({ cause }) => cause));
  if (failed.size === 0) return next;
  const calls = drafts.filter(({ event, messages }) => event.kind === 'call' && messages.some(({ retry }) => retry));
  const keyOf = (draft: Draft): string =>
    JSON.stringify([draft.event.traceId, enclosingOf(draft)?.event.id, operationKeyOf(draft)]);
  const startOf = ({ event }: Draft): number => event.span.sender.tickMs;
  for (const alike of groupBy(calls, keyOf).values()) {
    let waiting: Draft[] = [];
    // With whole milliseconds, several attempts may start at the same time. Those that failed at once came first.
    const sorted = alike.toSorted(
      (one, other) =>
        startOf(one) - startOf(other) ||
        (one.returnedMs ?? 0) - (other.returnedMs ?? 0) ||
        Number(failed.has(other)) - Number(failed.has(one)),
    );
    for (const call of sorted) {
      const earlier = waiting.find(({ returnedMs = Infinity }) => returnedMs <= startOf(call));
      if (earlier !== undefined) next.set(earlier, call);
      waiting = [...waiting.filter((one) => one !== earlier), ...(failed.has(call) ? [call] : [])].slice(-WAITING_MAX);
    }
  }
  return next;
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

/** For each attempt of a retried call, the one that comes first among the events. */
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

/** Equal for two calls of the same operation. */
export const operationKeyOf = ({ event: { from, to, label, attributes } }: Draft): string =>
  JSON.stringify([from, to, label, attributes?.['url.query']]);

/** The call or message that was being handled, past any internal spans. */
export function enclosingOf({ cause }: Draft): Draft | undefined {
  let found = cause;
  while (found?.event.kind === 'self') found = found.cause;
  return found;
}
