/** Warns about what a check left out, guessed or could not compare. */
import { AMBIGUOUS_REPLY } from '../../contract/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { placeholderValues } from '../matching/placeholder-values.ts';
import type { FoundRuns } from '../../source.ts';
import { arrowsText, messageText, arrowSubjects, messageSubjects } from '../summary/arrow-names.ts';

/** Warns about the arrows and rules that the plan leaves unchecked. */
export function warnOfPlan({ plan, warnings }: FoundRuns): void {
  const { contract, unobservable, shape, losses } = plan;
  const unpaired = contract.notes.flatMap((note) => (note.reason === AMBIGUOUS_REPLY.reason ? note.drawn : []));
  if (unpaired.length > 0)
    warnings.add({
      key: `these replies were not checked: ${arrowsText(contract, unpaired)}`,
      fix: 'draw them in each branch, after their call',
      kind: 'unchecked-reply',
      subjects: arrowSubjects(contract, unpaired),
    });
  for (const key of losses) warnings.add({ key, kind: 'unrecorded' });
  const silent = [...unobservable].filter(([, why]) => why.silent !== undefined);
  for (const [reason, messages] of Map.groupBy(silent, ([, why]) => why.reason)) {
    const arrows = arrowsText(
      contract,
      messages.flatMap(([message]) => contract.messages[message]?.drawn ?? []),
    );
    const fix =
      messages[0]?.[1].fix ??
      'export its spans, map its service name under `participants`, or mark these arrows `unobservable` in the binding';
    warnings.add({ key: `${reason}, so these arrows were not checked: ${arrows}`, fix, kind: 'unrecorded' });
  }
  if (contract.instance === 'traceId' && shape === 'flow')
    warnings.add({
      key: 'the binding has `instance: traceId`, but some events have no trace ID, so all were checked as one instance',
      fix: 'record "traceId" on every event',
      kind: 'unrecorded',
    });
  if (contract.entryStatus !== undefined && shape !== 'tree')
    warnings.add({
      key: '`entryStatus` was ignored',
      fix: 'it needs trace IDs and a diagram with one entry request',
      kind: 'advice',
    });
}

/** Warns about each write that a retry may have repeated. */
export function warnOfRepeatedWrites(
  { plan: { contract }, warnings }: FoundRuns,
  events: readonly MatchedEvent[],
): void {
  for (const { rules, sourced } of events) {
    if (rules?.repeatedWrite?.isCertain !== false) continue;
    const [write, call] = [rules.repeatedWrite.message, rules.repeatedWrite.call].map((one) =>
      messageText(contract, one),
    );
    const fact = write === call ? 'was sent again after it had succeeded' : `succeeded in two attempts of ${call}`;
    const key = `${write} ${fact}, and may have been repeated for the same item`;
    warnings.add(
      { key, kind: 'repeated-write', subjects: messageSubjects(contract, rules.repeatedWrite.message) },
      sourced,
    );
  }
}

/** Warns if an event lacks the value of a `same: true` placeholder. `gaps.ts` does the same for spans. */
export function warnOfUncomparedValues(
  { plan: { contract, spans }, warnings }: FoundRuns,
  events: readonly MatchedEvent[],
): void {
  const { placeholders = [] } = contract;
  if (spans !== null || !placeholders.some(({ isRequired }) => isRequired)) return;
  for (const {
    messages: [message = -1],
    sourced,
  } of events)
    for (const { placeholder, forms } of placeholderValues(contract, message, sourced.event))
      if (forms.length === 0 && placeholders[placeholder]?.isRequired === true)
        warnings.add({
          key: `{${placeholders[placeholder].name}} in ${messageText(contract, message)} was not compared, because the event has no value for it`,
          fix: 'capture it in the pattern, or read it with `from`',
          kind: 'unread-value',
          subjects: [placeholders[placeholder].name],
        });
}
