/** Warns about what a passing run did that its diagram neither checks nor explains. */
import { describesRefusal, mentionsError } from '../../base/words/index.ts';
import { callsOfReply, type Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { isOutage } from '../matching/handled-errors.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { outcomeOf } from '../matching/outcome.ts';
import { areSameValue, placeholderValues, withUncompared } from '../matching/placeholder-values.ts';
import { messageText, messageSubjects } from '../summary/arrow-names.ts';
import type { Findings } from '../summary/findings.ts';
import { isCountedElsewhere } from '../summary/reply-warnings.ts';
import type { FoundRuns } from '../../source.ts';

/** Warns about each call that did not succeed, without a drawn reason, in a request that then replied with success. */
export function warnOfSwallowedErrors({ plan, events, warnings }: FoundRuns, findings: Findings): void {
  const { contract, inside, unhandled = [] } = findings;
  const errors = [
    ...unhandled.filter((failure) => !isCountedElsewhere(findings, failure)),
    ...inside
      .filter((reply) => isOutageAsRefusal(contract, reply))
      .map((reply) => ({
        ...reply,
        messages: reply.messages.flatMap((one) => contract.messages[one] ?? []).flatMap(callsOfReply),
      })),
  ];
  if (errors.length === 0) return;
  const entries = new Set(
    inside.flatMap(({ messages, sourced }) =>
      messages.some((one) => plan.entries.has(one)) ? (sourced.event.id ?? []) : [],
    ),
  );
  const byId = new Map(events.map(({ event }) => [event.id, event]));
  const replies = new Map(events.map(({ event }) => [event.replyTo, event]));
  const entryReplyOf = ({ replyTo }: TraceEvent): TraceEvent | undefined => {
    const seen = new Set([byId.get(replyTo ?? '')?.parent]);
    for (const id of seen)
      if (id !== undefined && entries.has(id)) return replies.get(id);
      else if (id !== undefined) seen.add(byId.get(id)?.parent);
    return undefined;
  };
  for (const { sourced, messages } of errors) {
    const reply = entryReplyOf(sourced.event);
    if (reply === undefined || outcomeOf(reply) !== 'success' || reply.seq < sourced.event.seq) continue;
    const key = `${messageText(contract, messages[0])} did not succeed, but its request did, and the diagram shows no reason`;
    warnings.add(
      {
        key,
        fix: 'if that is intended, draw its reply with the status',
        kind: 'undrawn-error',
        subjects: messageSubjects(contract, messages[0]),
      },
      sourced,
    );
  }
}

/** Whether a 5xx or a timeout matched only replies such as `user or not found`. */
const isOutageAsRefusal = ({ messages, drawn }: Contract, reply: MatchedEvent): boolean =>
  reply.messages.length > 0 &&
  reply.sourced.event.kind === 'reply' &&
  isOutage(reply.sourced.event) &&
  reply.messages.every((one) => {
    const { match, drawn: arrow = -1 } = messages[one] ?? {};
    const choices = (drawn[arrow]?.text ?? '').split(/\bor\b|[/|]/iu).filter(mentionsError);
    return (
      (match?.status ?? match?.when ?? match?.label) === undefined &&
      choices.length > 0 &&
      choices.every(describesRefusal)
    );
  });

/** Warns if a placeholder that the diagram's title keeps from being compared has different values in one run. */
export function warnOfDifferentValues(
  { plan: { contract }, warnings }: FoundRuns,
  events: readonly MatchedEvent[],
): void {
  if (contract.uncompared === undefined) return;
  const extended = withUncompared(contract);
  const values = events.flatMap(({ messages, sourced }) =>
    messages.length === 1
      ? placeholderValues(extended, messages[0] ?? -1, sourced.event).map((value) => ({
          value,
          sourced,
          message: messages[0],
        }))
      : [],
  );
  const uncompared = values.filter(
    ({ value }) =>
      value.placeholder >= (contract.placeholders?.length ?? 0) && value.forms.length > 0 && !value.isOneOfSeveral,
  );
  for (const group of Map.groupBy(
    uncompared,
    ({ value, sourced }) => `${value.placeholder} ${sourced.event.traceId}`,
  ).values()) {
    const first = group.filter(({ message }) => message === group[0]?.message);
    const other = group.find(({ value }) => !first.some((one) => areSameValue(one.value, value)));
    if (other === undefined) continue;
    const key = `{${extended.placeholders?.[other.value.placeholder]?.name ?? ''}} has different values in one run, and was not compared because the title equals the first label`;
    const fix = 'change the title to have it compared, or rename the placeholder on one arrow';
    warnings.add({ key, fix, kind: 'changed-value' }, other.sourced);
  }
}
