import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { statusOf, type LabelledEvent } from './matcher.ts';
import { NO_RULES } from './rule-match.ts';

/** The same call, tried again and again: indexes of the calls, in order. */
interface Chain {
  readonly message: number;
  readonly attempts: number[];
}

/**
 * Of a call that is tried again only the last attempt is the message: the earlier ones, their replies, and what was done
 * for them as far as the trace has parents, are taken out. An attempt may be followed by another while it is unanswered or
 * answered by a status that the binding names.
 */
export function withoutRetried(
  contract: Contract,
  labelled: readonly LabelledEvent[],
  trace: readonly SourcedEvent[],
  callOf: ReadonlyMap<number, number>,
): readonly LabelledEvent[] {
  if (!contract.messages.some(({ retry }) => retry !== undefined)) return labelled;
  const replyOf = new Map([...callOf].map(([reply, call]) => [call, reply]));
  const chains = chainsOf(contract, labelled, trace, replyOf);
  const excess = new Map<number, number>();
  const dropped = new Set<number>();
  for (const { message, attempts } of chains) {
    for (const attempt of attempts.slice(0, -1)) dropped.add(attempt);
    const last = attempts.at(-1);
    const max = contract.messages[message]?.retry?.max ?? 0;
    if (last !== undefined && attempts.length - 1 > max) excess.set(last, message);
  }
  if (dropped.size === 0) return labelled;
  const gone = withAllServed(dropped, trace, callOf);
  return labelled
    .filter(({ index }) => !gone.has(index))
    .map((event) => {
      const message = excess.get(event.index);
      return message === undefined ? event : { ...event, rules: { ...(event.rules ?? NO_RULES), excess: message } };
    });
}

function chainsOf(
  contract: Contract,
  labelled: readonly LabelledEvent[],
  trace: readonly SourcedEvent[],
  replyOf: ReadonlyMap<number, number>,
): readonly Chain[] {
  const alike = new Map<string, Chain[]>();
  const chains: Chain[] = [];
  for (const event of labelled) {
    const message = event.messages.find((index) => contract.messages[index]?.retry !== undefined);
    if (message === undefined || event.sourced.event.kind !== 'call') continue;
    const key = signatureOf(event);
    const on = contract.messages[message]?.retry?.on ?? [];
    const known = alike.get(key) ?? [];
    const stateOf = ({ attempts }: Chain): Standing =>
      standingOf(attempts.at(-1) ?? -1, event.index, { trace, replyOf, on });
    // One that failed waits for this more than one of which nobody knows.
    const chain =
      known.find((one) => stateOf(one) === 'failed') ?? known.findLast((one) => stateOf(one) === 'unanswered');
    if (chain !== undefined) {
      chain.attempts.push(event.index);
      continue;
    }
    const begun = { message, attempts: [event.index] };
    chains.push(begun);
    alike.set(key, [...known.filter((one) => stateOf(one) !== 'over').slice(1 - ALIKE_MAX), begun]);
  }
  return chains;
}

/** Calls that look alike, of which some instance may try each again. */
const ALIKE_MAX = 100;

/** How a call stands when a later one is made: it has no reply in this trace, it had one that lets it be tried again, or another one. */
type Standing = 'unanswered' | 'failed' | 'open' | 'over';

function standingOf(
  earlier: number,
  later: number,
  facts: {
    readonly trace: readonly SourcedEvent[];
    readonly replyOf: ReadonlyMap<number, number>;
    readonly on: readonly number[];
  },
): Standing {
  const reply = facts.replyOf.get(earlier);
  if (reply === undefined) return 'unanswered';
  const event = facts.trace[reply]?.event;
  const status = event === undefined ? undefined : statusOf(event);
  const isRetryable = status === undefined ? event?.span?.failed === true : facts.on.includes(status);
  if (!isRetryable) return 'over';
  return reply < later ? 'failed' : 'open';
}

/** What makes two calls the same: ends, text, request, values, and the call that they serve. */
function signatureOf({ messages, values, call, sourced: { event } }: LabelledEvent): string {
  const { from, to, label, attributes } = event;
  const request = ['http.request.method', 'url.path', 'url.query'].map((name) =>
    attributes !== undefined && Object.hasOwn(attributes, name) ? (attributes[name] ?? null) : null,
  );
  const known = [...values].sort(([one], [other]) => (one < other ? -1 : 1));
  return JSON.stringify([from, to, label, request, known, messages, call ?? null]);
}

/** The calls, all that was sent while serving them, and the replies to any of these. */
function withAllServed(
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
