import { foldName, type Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { append } from '../../base/collections/index.ts';
import { callsWithReplyArrow } from './reply-limits.ts';
import { parameterReaders } from './selectors.ts';
import type { Values } from './value-sets.ts';

/**
 * The messages without a reply arrow. If the trace has no reply to such a call either, the call counts as finished at
 * once. Otherwise everything that its receiver sends later would seem nested in it (../testdata/nested-calls.txt). A
 * call is excluded if a message of its receiver must be nested (`inside`) in a call that has no reply arrow.
 */
export function oneWayMessages(contract: Contract): ReadonlySet<number> {
  const { messages } = contract;
  const answered = callsWithReplyArrow(contract);
  const serving = new Set(
    messages.flatMap(({ from, match: { inside } }) =>
      inside.kind === 'caller' && inside.call !== null && !answered.has(inside.call) ? [from] : [],
    ),
  );
  return new Set(messages.flatMap(({ index, to }) => (answered.has(index) || serving.has(to) ? [] : [index])));
}

/**
 * The indexes of calls that have no reply: none refers to them, and no reply without `replyTo` follows in the opposite
 * direction.
 */
export function unansweredCalls(events: readonly SourcedEvent[]): ReadonlySet<number> {
  const named = new Set(events.map(({ event }) => event.replyTo).filter((id) => id !== undefined));
  const lastReplies = new Map<string, number>();
  const pair = (caller: string, called: string): string => `${foldName(caller)}>${foldName(called)}`;
  events.forEach(({ event: { kind, replyTo, from, to } }, index) => {
    if (kind === 'reply' && replyTo === undefined) lastReplies.set(pair(to, from), index);
  });
  const found = new Set<number>();
  events.forEach(({ event: { kind, id, from, to } }, index) => {
    if (kind !== 'call' || (id !== undefined && named.has(id))) return;
    if ((lastReplies.get(pair(from, to)) ?? -1) < index) found.add(index);
  });
  return found;
}

/**
 * Maps the index of each reply to that of its call: by `replyTo` or `likelyReplyTo`, else the latest compatible open call in the opposite
 * direction.
 */
export function callsOfReplies(
  events: readonly SourcedEvent[],
  mayAnswer: (reply: number, call: number) => boolean = () => true,
): ReadonlyMap<number, number> {
  const byId = new Map<string, number>();
  const open = new Map<string, number[]>();
  const calls = new Map<number, number>();
  const pair = (from: string, to: string, traceId = ''): string =>
    JSON.stringify([foldName(from), foldName(to), traceId]);
  const needsOpenCalls = events.some(({ event }) => event.kind === 'reply' && event.replyTo === undefined);
  events.forEach(({ event: { kind, id, from, to, likelyReplyTo, replyTo = likelyReplyTo, traceId } }, index) => {
    if (kind === 'reply') {
      const waiting = needsOpenCalls ? (open.get(pair(to, from, traceId)) ?? []) : [];
      const call = replyTo === undefined ? waiting.findLast((one) => mayAnswer(index, one)) : byId.get(replyTo);
      if (call === undefined) return;
      calls.set(index, call);
      const place = waiting.lastIndexOf(call);
      if (place >= 0) waiting.splice(place, 1);
      return;
    }
    if (id !== undefined) byId.set(id, index);
    if (kind === 'call' && needsOpenCalls) append(open, pair(from, to, traceId), index);
  });
  return calls;
}

/** Like `callsOfReplies`, but a reply without `replyTo` never answers a call that carries another instance's key. */
export function callsByInstance(
  contract: Contract,
  events: readonly SourcedEvent[],
  matched: readonly { readonly index: number; readonly values: Values }[],
): ReadonlyMap<number, number> {
  let values: ReadonlyMap<number, Values> | undefined;
  const readers = contract.key.map((name) => {
    const read = parameterReaders(contract).find((parameter) => parameter.name === name)?.read;
    return (at: number): string | undefined => {
      values ??= new Map(matched.map((one) => [one.index, one.values]));
      const event = events[at]?.event;
      return values.get(at)?.get(name) ?? (event && read?.(event)) ?? undefined;
    };
  });
  return callsOfReplies(events, (reply, call) =>
    readers.every((read) => {
      const [own, other] = [read(reply), read(call)];
      return own === undefined || other === undefined || own === other;
    }),
  );
}
