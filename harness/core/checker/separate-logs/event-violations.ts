import { sentence, type ShownText } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { statusOf, type MatchedEvent } from '../matching/matcher.ts';
import { quote } from '../violations/excerpt.ts';
import {
  repeatedWriteText,
  excessAttemptText,
  errorReplyText,
  forbiddenText,
  nameArrow,
  notLostText,
} from '../violations/messages.ts';

/** Violations of the binding's rules for single events. An event in two logs is reported once if it has an ID. */
export function ruleViolations(contract: Contract, events: readonly MatchedEvent[]): Violation[] {
  const found = new Map<string, Violation>();
  for (const { rules, sourced } of events) {
    if (rules === undefined) continue;
    const { id, replyTo } = sourced.event;
    const report = (kind: 'forbidden' | 'wrong-status' | 'repeated', message: number | null, text: ShownText): void => {
      const arrow = message === null ? null : (contract.messages[message]?.drawn ?? null);
      const name = JSON.stringify([text, id ?? replyTo ?? [sourced.source, sourced.line]]);
      if (!found.has(name))
        found.set(name, { kind, arrow, event: quote(sourced), mustFollow: null, expected: [], text });
    };
    for (const index of rules.forbidden) report('forbidden', null, forbiddenText(contract, index));
    for (const message of rules.failed)
      report('wrong-status', message, errorReplyText(contract, message, sourced.event));
    if (rules.excess !== null) report('repeated', rules.excess, excessAttemptText(contract, rules.excess, rules));
    const write = rules.repeatedWrite;
    if (write?.isCertain === true) report('repeated', write.message, repeatedWriteText(contract, write));
  }
  return [...found.values()];
}

/**
 * Reports events that have the wrong status, or that were received although they must be lost. An event in two logs is
 * reported once if it has an ID.
 */
export function wrongStatuses(contract: Contract, events: readonly MatchedEvent[]): Violation[] {
  const wrong = events.filter(({ messages, wrongStatus }) => messages.length === 0 && wrongStatus.length > 0);
  const duplicates = Map.groupBy(wrong, ({ index, wrongStatus, sourced: { event } }) =>
    JSON.stringify([event.id ?? event.replyTo ?? index, wrongStatus, statusOf(event)]),
  );
  return [...duplicates.values()]
    .flatMap((same) => same.slice(0, 1))
    .map(({ sourced, wrongStatus }): Violation => {
      const [message = -1] = wrongStatus;
      const arrow = contract.messages[message]?.drawn ?? null;
      const violation = { arrow, event: quote(sourced), mustFollow: null, expected: [] };
      if (contract.messages[message]?.receipt === 'never')
        return { ...violation, kind: 'unexpected', text: notLostText(contract, message) };
      const status = statusOf(sourced.event) ?? 'unknown';
      const text = sentence`${nameArrow(contract.drawn, arrow)} came with status ${status}, which the diagram does not allow`;
      const possible = wrongStatus.map((other) => contract.messages[other]?.drawn ?? -1);
      return { ...violation, kind: 'wrong-status', expected: [...new Set(possible)].sort((a, b) => a - b), text };
    });
}
