import type { Contract } from '../contract/index.ts';
import type { InstanceVerdict } from '../verdict/index.ts';
import { candidatesOfEvent } from './candidates.ts';
import { countWhile } from './count-while.ts';
import { BY_EVENTS, doubted } from './doubted.ts';
import { statusOf, type LabelledEvent } from './labels.ts';
import { hasWholeKey, type Slice } from './slices.ts';

/** Replies that let a call be tried again, and of which nothing says whose they are; by index, ascending. */
export function namelessRefusals({ key, messages }: Contract, inside: readonly LabelledEvent[]): readonly number[] {
  if (key.length === 0 || messages.every(({ retry }) => retry === undefined)) return [];
  const showsKey = ({ values }: LabelledEvent): boolean => key.every((name) => values.has(name));
  const named = new Set(
    inside.filter((one) => showsKey(one) || one.sourced.event.parent !== undefined).map(({ index }) => index),
  );
  const isRefusal = (reply: LabelledEvent): boolean =>
    candidatesOfEvent(reply).some((message) =>
      messages[messages[message]?.replyOf ?? -1]?.retry?.on.includes(statusOf(reply.sourced.event) ?? -1),
    );
  const isNamed = ({ call, answers = [] }: LabelledEvent): boolean =>
    answers.length < 2 && named.has(call ?? answers[0] ?? -1);
  return inside.filter((one) => isRefusal(one) && !showsKey(one) && !isNamed(one)).map(({ index }) => index);
}

/**
 * Attempts are chained before events are given to instances. Where several were under way at one of the `refusals`, the call after it may be
 * another one's first attempt: what is wrong with these is a guess (testdata/unkeyed.txt).
 */
export function doubtRetried(
  instances: readonly InstanceVerdict[],
  slices: readonly Slice[],
  refusals: readonly number[],
): readonly InstanceVerdict[] {
  if (refusals.length === 0) return instances;
  const spans = slices.map(spanOf);
  const firsts = spans.map(({ first }) => first).sort((a, b) => a - b);
  const lasts = spans.map(({ last }) => last).sort((a, b) => a - b);
  const before = (all: readonly number[], index: number): number => countWhile(all, (one) => one < index);
  const contested = refusals.filter((index) => before(firsts, index) - before(lasts, index) > 1);
  const names = new Set(
    spans.filter(({ first, last }) => before(contested, first) < before(contested, last)).map(({ name }) => name),
  );
  const why =
    'nothing says whose the call is that was tried again (let it show the parameter, and its reply "replyTo")';
  return instances.map((verdict) =>
    names.has(JSON.stringify(verdict.key)) ? doubted(verdict, why, [...BY_EVENTS, 'wrong-status']) : verdict,
  );
}

/** From the first event that shows the instance to the last that does, or that may answer such a one; by index. */
function spanOf(slice: Slice): { readonly name: string; readonly first: number; readonly last: number } {
  const own = new Set(slice.events.filter((event) => hasWholeKey(slice, event)).map(({ index }) => index));
  const [first = 0] = own;
  const last = slice.events.findLast(
    ({ index, answers = [] }) => own.has(index) || answers.some((one) => own.has(one)),
  );
  return { name: JSON.stringify(Object.fromEntries(slice.key)), first, last: last?.index ?? first };
}
