/** A reply can be reported as missing although the trace has it, because it was taken for another call's. */
import { callsOfReply } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { TraceMatcher, type MatchedEvent } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';
import type { Findings } from '../summary/findings.ts';

const matcherOf = perContract((contract) => new TraceMatcher(contract, { hasParents: false }));

/** If a run's first violation is a missing reply: the replies that fit its arrow, from its call to that violation. */
export function overlookedReplies(
  { contract, trace, inside }: Findings,
  { key, violations: [first] }: InstanceVerdict,
): readonly SourcedEvent[] {
  const arrow = contract.messages.find(({ kind, drawn }) => kind === 'reply' && drawn === first?.arrow);
  if (arrow === undefined || first?.kind !== 'missing') return [];
  const end = first.event?.seq ?? Infinity;
  const hasKey = ({ values }: MatchedEvent): boolean =>
    Object.entries(key).every(([name, value]) => (values.get(name) ?? value) === value);
  const isCall = ({ messages }: MatchedEvent): boolean => callsOfReply(arrow).some((one) => messages.includes(one));
  const call = inside.findLast((one) => one.sourced.event.seq < end && isCall(one) && hasKey(one));
  if (call === undefined) return [];
  const fitsArrow = ({ event }: SourcedEvent): boolean =>
    matcherOf(contract)
      .candidates(event)
      .some(({ message, isAsDrawn }) => isAsDrawn && message === arrow);
  return trace.events.slice(call.index).filter((one) => one.event.seq < end && fitsArrow(one));
}
