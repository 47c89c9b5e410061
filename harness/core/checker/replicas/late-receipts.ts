import type { Contract } from '../../contract/index.ts';
import { isInFlight } from '../../trace/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { areAlternatives, isCounted, scopeOf } from './layout.ts';

/**
 * Where answers are counted, nothing waits for a message that is still in flight, or that a later round has overtaken
 * with the same arrow or an alternative. So the monitor gets only its send. The events must be those of one cast.
 */
export function withoutLateReceipts(contract: Contract, events: readonly MatchedEvent[]): MatchedEvent[] {
  const earliest = new Map<number, number>();
  const relaxed = events.toReversed().map((matched) => {
    const { event } = matched.sourced;
    const [message = -1] = candidatesOfEvent(matched);
    if (event.receivedSeq === undefined || !scopeOf(contract, message).some(isCounted)) return matched;
    const rivals = [...earliest].filter(([other]) => other === message || areAlternatives(contract, message, other));
    const isOvertaken = event.receivedSeq > Math.min(...rivals.map(([, received]) => received));
    if (isOvertaken || isInFlight(event)) return asSend(matched);
    earliest.set(message, event.receivedSeq);
    return matched;
  });
  return relaxed.reverse();
}

function asSend(matched: MatchedEvent): MatchedEvent {
  const event = { ...matched.sourced.event, point: 'send' as const };
  delete event.receivedSeq;
  return { ...matched, sourced: { ...matched.sourced, event } };
}
