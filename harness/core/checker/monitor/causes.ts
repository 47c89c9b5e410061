/** Names the earlier event that explains a violation: the reply that chose a branch, the end of a loop, or a retry. */
import { sentence, type ShownText } from '../../base/secrets/index.ts';
import { shownLabel, type Contract } from '../../contract/index.ts';
import { effectOf } from '../../operations/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { statusOf, type MatchedEvent, type ScopedEvent } from '../matching/matcher.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { requestKeyOf } from '../retries/same-call.ts';
import { isQuoted, quote } from '../violations/excerpt.ts';
import { expectedText, nameArrow, statusText } from '../violations/messages.ts';

/** An event that a run consumed. */
export interface Consumed {
  readonly event: MatchedEvent;
  readonly arrow: number;
}

/**
 * Gives a violation a text that names its cause, if the run's events show one. If a failed call was retried and
 * repeated a write, that is returned first, as a further violation.
 */
export function withCause(contract: Contract, violation: Violation, consumed: () => readonly Consumed[]): Violation[] {
  const { kind, event, text } = violation;
  if (text !== '' || event === null) return [violation];
  if (kind === 'wrong-status') return [...repeatedWrites(contract, violation, consumed()), violation];
  if (kind !== 'unexpected' && kind !== 'repeated') return [violation];
  const earlier = consumed().filter((one) => one.event.sourced.event.seq < event.seq);
  const cause = otherBranchText(contract, violation, earlier) ?? endedLoopText(contract, violation, earlier);
  return [cause === undefined ? violation : { ...violation, kind: 'unexpected', text: cause }];
}

/** For each fragment around an arrow, the operand that holds it. The innermost comes first. */
function operandsAround({ fragments = [] }: Contract, arrow: number | null | undefined): ReadonlyMap<number, number> {
  const holds = ({ arrows }: { readonly arrows: readonly number[] }): boolean => arrows.includes(arrow ?? -1);
  const fragment = fragments.findIndex(({ operands }) => operands.some(holds));
  const around = new Map<number, number>();
  let place = fragment < 0 ? null : { fragment, operand: fragments[fragment]?.operands.findIndex(holds) ?? 0 };
  for (; place !== null; place = fragments[place.fragment]?.outer ?? null) around.set(place.fragment, place.operand);
  return around;
}

/** Describes a violation whose arrow is in a different branch than the one that an earlier reply's status selected. */
function otherBranchText(
  contract: Contract,
  violation: Violation,
  earlier: readonly Consumed[],
): ShownText | undefined {
  const { drawn, messages, guards = [], fragments = [] } = contract;
  const [taken, expected] = [
    operandsAround(contract, violation.arrow),
    operandsAround(contract, violation.expected[0]),
  ];
  const decides = ({ arrow }: Consumed, fragment: number): boolean =>
    guards.some((guard) => guard.fragment === fragment && messages[guard.reply ?? -1]?.drawn === arrow) ||
    (fragments[fragment]?.kind === 'alt' &&
      drawn[arrow]?.style === 'dashed' &&
      fragments[fragment].operands.some(({ arrows }, at) => arrows[0] === arrow && at !== taken.get(fragment)));
  const differing = [...taken.keys(), ...expected.keys()].filter((one) => taken.get(one) !== expected.get(one));
  const deciding = earlier.findLast(
    (one) =>
      (violation.kind !== 'repeated' || one.arrow < (violation.arrow ?? 0)) &&
      differing.some((fragment) => decides(one, fragment)),
  );
  const status = deciding && statusOf(deciding.event.sourced.event);
  if (deciding === undefined || status === undefined) return undefined;
  const reply = messages.find((message) => message.drawn === deciding.arrow);
  const call = nameArrow(drawn, messages[reply?.replyOf ?? -1]?.drawn ?? deciding.arrow);
  const why = sentence`${call} got status ${statusText(status)}, which leads to another branch`;
  return sentence`${nameArrow(drawn, violation.arrow)} is not possible here: ${why}${expectedText(violation, drawn)}`;
}

/** Describes an arrow that repeats after a later arrow has already ended its loop. */
function endedLoopText(contract: Contract, { arrow }: Violation, earlier: readonly Consumed[]): ShownText | undefined {
  const { drawn, fragments = [] } = contract;
  const loop = [...operandsAround(contract, arrow).keys()].findLast((one) => fragments[one]?.kind === 'loop');
  if (loop === undefined || arrow === null) return undefined;
  const isBelow = (other: number): boolean => other > arrow && !operandsAround(contract, other).has(loop);
  const since = earlier.slice(earlier.findLastIndex((one) => one.arrow === arrow) + 1);
  const ending = since.length < earlier.length ? since.find((one) => isBelow(one.arrow)) : undefined;
  if (ending === undefined) return undefined;
  return sentence`${nameArrow(drawn, arrow)} happened after ${nameArrow(drawn, ending.arrow)}, which must wait for the end of its loop`;
}

/** The drawn writes that succeeded in the call that got this error, and again when its caller retried it. */
function repeatedWrites(
  { drawn, messages }: Contract,
  violation: Violation,
  consumed: readonly Consumed[],
): Violation[] {
  const reply = consumed.find(({ event }) => isQuoted(event.sourced, violation.event))?.event.sourced.event;
  const first = consumed.find(({ event }) => reply?.replyTo !== undefined && event.sourced.event.id === reply.replyTo);
  if (reply === undefined || first === undefined || !isUnsuccessful(reply)) return [];
  const isSame = (one: Consumed, other: Consumed): boolean =>
    one.arrow === other.arrow && requestKeyOf(one.event.sourced.event) === requestKeyOf(other.event.sourced.event);
  const retry = consumed.find((one) => one.event.sourced.event.seq > reply.seq && isSame(one, first));
  if (retry === undefined) return [];
  const writesIn = (call: Consumed): Consumed[] =>
    consumed.filter(({ event: { call: parent, sourced }, arrow }) => {
      const isHarmless = messages.some((message) => message.drawn === arrow && message.idempotent === true);
      const { write, span }: ScopedEvent = sourced.event;
      return (
        parent === call.event.index &&
        effectOf(sourced.event) === 'write' &&
        !isHarmless &&
        write === undefined &&
        span?.failures === undefined
      );
    });
  const before = writesIn(first);
  const why = sentence`${nameArrow(drawn, first.arrow)} was retried after status ${statusText(statusOf(reply), shownLabel(drawn, reply))}`;
  return writesIn(retry)
    .filter((write) => before.some((one) => isSame(one, write)))
    .slice(0, 1)
    .map(({ arrow, event }) => {
      const text = sentence`${nameArrow(drawn, arrow)} happened twice, because ${why}`;
      return {
        kind: 'repeated',
        topic: 'retry',
        arrow,
        event: quote(event.sourced),
        mustFollow: null,
        expected: [],
        text,
      };
    });
}
