import { sentence, showAsIs } from '../../base/secrets/index.ts';
import { namesRead, shownLabel, type Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { TRACE_KEY, type Slice } from '../slicing/slices.ts';
import { quote } from '../violations/excerpt.ts';
import { wrongReplyText, misdirectedText, missingJoinText, nameArrow, unmetText } from '../violations/messages.ts';
import type { Misdirected } from '../violations/misdirected.ts';
import { arrowOf } from './message-lookup.ts';
import type { InstanceContext } from './trace-facts.ts';

/**
 * Refines a `missing` violation if an event matches the message except for a participant, status or condition.
 * `used` collects these events, so that each explains only one violation of the instance.
 */
export function explainByNearMatch(context: InstanceContext, violation: Violation, used: Set<SourcedEvent>): Violation {
  const { machine, slice, facts } = context;
  const { arrow } = violation;
  if (violation.kind !== 'missing' || arrow === null) return violation;
  const candidates = (facts.misdirected?.() ?? []).filter(
    (near) => arrowOf(machine, near.message) === arrow && !used.has(near.sourced) && belongsTo(slice, near),
  );
  const match = candidates.find(({ wanted }) => wanted === undefined);
  if (match === undefined) return withNearestLabel(violation, machine.contract, candidates);
  const { sourced, calls, unmet } = match;
  used.add(sourced);
  const { drawn } = machine.contract;
  const [name, event] = [nameArrow(drawn, arrow), quote(sourced)];
  if (match.lacksJoin)
    return {
      ...violation,
      event,
      mustFollow: null,
      expected: [arrow],
      text: missingJoinText(machine.contract, name, sourced),
    };
  if (match.difference !== undefined) {
    const text = sentence`${name} never happened as drawn: the message in line ${sourced.line} has ${match.difference}`;
    return { ...violation, event, mustFollow: null, expected: [arrow], text };
  }
  if (unmet !== undefined) {
    const kind = namesRead(unmet).some((field) => field.name === 'status') ? 'wrong-status' : 'missing';
    return { ...violation, kind, event, mustFollow: null, text: unmetText(name, unmet, sourced) };
  }
  const call = calls === null ? undefined : findCall(slice, calls, sourced);
  if (call !== undefined) {
    const text = wrongReplyText(machine.contract, nameArrow(drawn, arrowOf(machine, call)), name, sourced);
    return { ...violation, kind: 'wrong-status', event, mustFollow: null, text };
  }
  const kind = sourced.event.kind === 'lost' ? 'missing' : 'wrong-participant';
  return { ...violation, kind, event, text: misdirectedText(name, drawn[arrow], sourced) };
}

/** Adds the label that the binding asks for, and the most similar one that was sent between the same participants. */
function withNearestLabel(violation: Violation, contract: Contract, candidates: readonly Misdirected[]): Violation {
  const [nearest] = candidates.toSorted((a, b) => (b.wanted?.wordsShared ?? 0) - (a.wanted?.wordsShared ?? 0));
  if (nearest?.wanted === undefined) return violation;
  const { event, line } = nearest.sourced;
  // An index keeps few fields of a native event, so those do not decide what is shown.
  const sent = shownLabel(contract, event.span === undefined ? { ...event, attributes: {} } : event);
  const labels = sentence`the wanted label is "${showAsIs(nearest.wanted.label)}", and the nearest one sent is "${sent}" (trace line ${line})`;
  return { ...violation, text: sentence`${nameArrow(contract.drawn, violation.arrow)} never happened: ${labels}` };
}

/** Whether an event that nearly matches may be one of this instance. */
export function belongsTo(slice: Slice, { calls, values, sourced }: Misdirected): boolean {
  if ([...slice.key].some(([name, value]) => (values.get(name) ?? value) !== value)) return false;
  const { traceId } = sourced.event;
  if (traceId !== undefined && (slice.key.get(TRACE_KEY) ?? traceId) !== traceId) return false;
  if (calls === null) return true;
  // A reply with neither `replyTo` nor the full key cannot be attributed to an instance.
  const isCorrelated = sourced.event.replyTo !== undefined || [...slice.key.keys()].every((name) => values.has(name));
  return isCorrelated && findCall(slice, calls, sourced) !== undefined;
}

/** The message, among `calls`, of the instance's event that this reply belongs to. */
function findCall({ events }: Slice, calls: readonly number[], { event: reply }: SourcedEvent): number | undefined {
  const call = events.find(({ messages, sourced: { event } }) => {
    if (!messages.some((message) => calls.includes(message))) return false;
    return reply.replyTo === undefined ? event.seq < reply.seq : event.id === reply.replyTo;
  });
  return call?.messages.find((message) => calls.includes(message));
}
