import { sentence } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { endsOn } from '../algebra/occurrence.ts';
import { type MatchedEvent, candidatesOfEvent } from '../matching/matcher.ts';
import { nameArrow } from '../violations/messages.ts';
import type { MatchedLog } from './events.ts';
import type { LogModel } from './model.ts';

/**
 * The preconditions that cannot have held. One may have held if some log records it with no dependent message before
 * it, or if a truncated log records neither. Preconditions that no log can observe are not checked.
 */
function unmetPreconditions(
  { contract, logs, isTruncated }: LogModel,
  events: readonly MatchedEvent[],
): Contract['standing'] {
  return contract.standing.filter(({ message, before }) => {
    const observers = logs.filter((log) => canObserve(contract, log, message));
    const dependents = before === null ? [] : events.filter((event) => candidatesOfEvent(event).includes(before));
    if (observers.length === 0 || (before !== null && dependents.length === 0)) return false;
    return !observers.some((log) => {
      const dependentIndex = dependents.find(({ index }) => log.first <= index && index < log.end)?.index ?? null;
      const [recorded] = log.standing.get(message) ?? [];
      if (recorded === undefined) return isTruncated && dependentIndex === null;
      return dependentIndex === null || log.first + recorded.index < dependentIndex;
    });
  });
}

/** The preconditions for which neither the sender nor the receiver has a log. */
export const unobservablePreconditions = (contract: Contract, logs: readonly MatchedLog[]): readonly number[] =>
  contract.standing
    .map(({ message }) => message)
    .filter((message) => !logs.some((log) => canObserve(contract, log, message)));

const canObserve = ({ messages }: Contract, { lifelines }: MatchedLog, message: number): boolean =>
  messages[message] !== undefined && endsOn(messages[message], lifelines).length > 0;

/** Reports the preconditions that no log recorded in time. */
export function preconditionViolations(model: LogModel, events: readonly MatchedEvent[]): Violation[] {
  const { messages, drawn } = model.contract;
  const arrowOfMessage = (message: number | null): number | null =>
    message === null ? null : (messages[message]?.drawn ?? null);
  return unmetPreconditions(model, events).map(({ message, before }) => {
    const [arrow, mustFollow] = [arrowOfMessage(message), arrowOfMessage(before)];
    const late = mustFollow === null ? '' : sentence` before ${nameArrow(drawn, mustFollow)}`;
    const text = sentence`${nameArrow(drawn, arrow)} is missing: it is in none of the logs${late}`;
    return { kind: 'missing', arrow, event: null, mustFollow, expected: arrow === null ? [] : [arrow], text };
  });
}
