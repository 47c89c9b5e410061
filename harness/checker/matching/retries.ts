import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { statusOf, type MatchedEvent } from './matcher.ts';
import { NO_RULES } from './rule-match.ts';

/** The event indexes of the attempts of one call, in order. */
interface Chain {
  readonly message: number;
  readonly attempts: number[];
}

/**
 * Keeps only the last attempt of each retried call, removing earlier attempts with their replies and descendants. An
 * attempt may be retried after no reply or a retryable status.
 */
export function withoutRetried(
  contract: Contract,
  matchedEvent: readonly MatchedEvent[],
  trace: readonly SourcedEvent[],
  callOf: ReadonlyMap<number, number>,
): readonly MatchedEvent[] {
  if (!contract.messages.some(({ retry }) => retry !== undefined)) return matchedEvent;
  const replyOf = new Map<number, number>();
  callOf.forEach((call, reply) => replyOf.set(call, reply));
  const chains = chainsOf(contract, matchedEvent, trace, replyOf);
  const excess = new Map<number, number>();
  const dropped = new Set<number>();
  for (const { message, attempts } of chains) {
    for (const attempt of attempts.slice(0, -1)) dropped.add(attempt);
    const last = attempts.at(-1);
    const max = contract.messages[message]?.retry?.max ?? 0;
    if (last !== undefined && attempts.length - 1 > max) excess.set(last, message);
  }
  if (dropped.size === 0) return matchedEvent;
  const gone = withDescendants(dropped, trace, callOf);
  return matchedEvent
    .filter(({ index }) => !gone.has(index))
    .map((event) => {
      const message = excess.get(event.index);
      return message === undefined ? event : { ...event, rules: { ...(event.rules ?? NO_RULES), excess: message } };
    });
}

function chainsOf(
  contract: Contract,
  matchedEvent: readonly MatchedEvent[],
  trace: readonly SourcedEvent[],
  replyOf: ReadonlyMap<number, number>,
): readonly Chain[] {
  const alike = new Map<string, Chain[]>();
  const chains: Chain[] = [];
  for (const event of matchedEvent) {
    const message = event.messages.find((index) => contract.messages[index]?.retry !== undefined);
    if (message === undefined || event.sourced.event.kind !== 'call') continue;
    const key = signatureOf(event);
    const on = contract.messages[message]?.retry?.on ?? [];
    const known = alike.get(key) ?? [];
    const stateOf = ({ attempts }: Chain): AttemptState =>
      attemptState(attempts.at(-1) ?? -1, event.index, { trace, replyOf, on });
    // Prefer an attempt that is known to have failed.
    const chain =
      known.find((one) => stateOf(one) === 'failed') ?? known.findLast((one) => stateOf(one) === 'unanswered');
    if (chain !== undefined) {
      chain.attempts.push(event.index);
      continue;
    }
    const begun = { message, attempts: [event.index] };
    chains.push(begun);
    alike.set(key, [...known.filter((one) => stateOf(one) !== 'over').slice(1 - RETRY_CANDIDATES_MAX), begun]);
  }
  return chains;
}

/** The most indistinguishable calls that are tracked as candidates for a retry. */
const RETRY_CANDIDATES_MAX = 100;

/** The state of an attempt at the time of a later one. */
type AttemptState = 'unanswered' | 'failed' | 'open' | 'over';

function attemptState(
  earlier: number,
  later: number,
  facts: {
    readonly trace: readonly SourcedEvent[];
    readonly replyOf: ReadonlyMap<number, number>;
    readonly on: readonly number[];
  },
): AttemptState {
  const reply = facts.replyOf.get(earlier);
  if (reply === undefined) return 'unanswered';
  const event = facts.trace[reply]?.event;
  const status = event === undefined ? undefined : statusOf(event);
  const isRetryable = status === undefined ? event?.span?.failed === true : facts.on.includes(status);
  if (!isRetryable) return 'over';
  return reply < later ? 'failed' : 'open';
}

/** Two attempts of one call have the same participants, label, request, values and enclosing call. */
function signatureOf({ messages, values, call, sourced: { event } }: MatchedEvent): string {
  const { from, to, label, attributes } = event;
  const request = ['http.request.method', 'url.path', 'url.query'].map((name) =>
    attributes !== undefined && Object.hasOwn(attributes, name) ? (attributes[name] ?? null) : null,
  );
  const known = [...values].sort(([one], [other]) => (one < other ? -1 : 1));
  return JSON.stringify([from, to, label, request, known, messages, call ?? null]);
}

/** The calls, their descendants, and the replies to any of them. */
function withDescendants(
  calls: ReadonlySet<number>,
  trace: readonly SourcedEvent[],
  callOf: ReadonlyMap<number, number>,
): ReadonlySet<number> {
  const gone = new Set(calls);
  const ids = new Set<string>();
  trace.forEach(({ event: { id, parent } }, index) => {
    const isServed = parent !== undefined && ids.has(parent);
    if (isServed || gone.has(callOf.get(index) ?? -1)) gone.add(index);
    if (gone.has(index) && id !== undefined) ids.add(id);
  });
  return gone;
}
