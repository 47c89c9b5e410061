import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { countWhile } from '../base/binary-search.ts';
import { candidatesOfEvent, statusOf, type MatchedEvent } from '../matching/matcher.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { BY_EVENTS, downgradeToInconclusive } from '../violations/downgrade.ts';

export interface Refusals {
  /** Ascending. */
  readonly indexes: readonly number[];
  /** Those of their calls, and of the replies to these. */
  readonly arrows: ReadonlySet<number | null>;
}

/** Replies after which a call may have been tried again, and of which nothing says whose they are. */
export function namelessRefusals({ key, messages }: Contract, inside: readonly MatchedEvent[]): Refusals {
  if (key.length === 0 || messages.every(({ retry }) => retry === undefined)) return { indexes: [], arrows: new Set() };
  const showsKey = ({ values }: MatchedEvent): boolean => key.every((name) => values.has(name));
  const named = new Set(
    inside.filter((one) => showsKey(one) || one.sourced.event.parent !== undefined).map(({ index }) => index),
  );
  const latest = new Map(inside.flatMap((one) => one.messages.map((message) => [message, one.index] as const)));
  const refusedBy = (reply: MatchedEvent): readonly number[] =>
    candidatesOfEvent(reply)
      .flatMap((message) => messages[message]?.replyOf ?? [])
      .filter((call) => messages[call]?.retry?.on.includes(statusOf(reply.sourced.event) ?? -1))
      .filter((call) => (latest.get(call) ?? -1) > reply.index);
  const isNamed = ({ call, answers = [] }: MatchedEvent): boolean =>
    answers.length < 2 && named.has(call ?? answers[0] ?? -1);
  const found = inside.filter((one) => refusedBy(one).length > 0 && !showsKey(one) && !isNamed(one));
  const calls = new Set(found.flatMap(refusedBy));
  const exchanged = messages.filter(({ index, replyOf = index }) => calls.has(replyOf));
  return { indexes: found.map(({ index }) => index), arrows: new Set(exchanged.map(({ drawn }) => drawn)) };
}

/**
 * Attempts are chained before events are given to instances. Where several were under way at one of the refusals, the call after it may be
 * another one's first attempt: what is wrong with these is a guess (testdata/unkeyed.txt).
 */
export function doubtRetried(
  instances: readonly InstanceVerdict[],
  slices: readonly Slice[],
  { indexes, arrows }: Refusals,
): readonly InstanceVerdict[] {
  if (indexes.length === 0) return instances;
  const spans = slices.map(spanOf);
  const firsts = spans.map(({ first }) => first).sort((a, b) => a - b);
  const lasts = spans.map(({ last }) => last).sort((a, b) => a - b);
  const before = (all: readonly number[], index: number): number => countWhile(all, (one) => one < index);
  const contested = indexes.filter((index) => before(firsts, index) - before(lasts, index) > 1);
  const names = new Set(
    spans.filter(({ first, last }) => before(contested, first) < before(contested, last)).map(({ name }) => name),
  );
  const why =
    'a retried call could belong to several instances (record the key on the call, and "replyTo" on its reply)';
  const isOfRetry = ({ violations: [first] }: InstanceVerdict): boolean =>
    first !== undefined && (arrows.has(first.arrow) || arrows.has(first.mustFollow));
  return instances.map((verdict) =>
    names.has(JSON.stringify(verdict.key)) && isOfRetry(verdict)
      ? downgradeToInconclusive(verdict, why, [...BY_EVENTS, 'wrong-status'])
      : verdict,
  );
}

/** From the first event that shows the instance to the last that does, or that may answer such a one; by index. */
function spanOf(slice: Slice): { readonly name: string; readonly first: number; readonly last: number } {
  const own = new Set(slice.events.filter((event) => hasFullKey(slice, event)).map(({ index }) => index));
  const [first = 0] = own;
  const last = slice.events.findLast(
    ({ index, answers = [] }) => own.has(index) || answers.some((one) => own.has(one)),
  );
  return { name: JSON.stringify(Object.fromEntries(slice.key)), first, last: last?.index ?? first };
}
