/** Reduces the findings of a partition to counted examples. */
import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { differenceKey } from '../matching/as-drawn.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { replyTextKey } from '../matching/reply-texts.ts';
import { readStatus } from '../matching/status.ts';
import { shownPartsKey } from '../summary/drawn-texts/shown-parts.ts';
import type { Findings } from '../summary/findings.ts';
import { statuslessReplyCount } from '../summary/reply-warnings.ts';
import type { MatchedExample, PartitionResult, Row } from './partition-result.ts';
import { ResultBuilder } from './result-builder.ts';

/**
 * The tables that are equal for all partitions with the same signature (see `Signatures`): everything but instances,
 * latencies and unmatched events.
 */
export function tabulate(findings: Findings): PartitionResult['tables'] {
  const { inside, ignored = [], foreign = [], failed, sharedCounts = [], counted = [], reason } = findings;
  const builder = new ResultBuilder();
  for (const { key, first } of inside.map((event) => matchedRow(findings.contract, event)))
    builder.count('matched', key, first);
  for (const event of ignored) builder.count('ignored', candidatesOfEvent(event).join(), exampleOf(event));
  for (const { event, cause } of foreign)
    builder.count('crossInstance', candidatesOfEvent(event).join(), {
      event: exampleOf(event),
      cause: exampleOf(cause),
    });
  for (const [arrow, statuses] of failed) for (const status of statuses) countErrorReply(builder, arrow, status);
  for (const [arrow, count] of sharedCounts) builder.count('shared', String(arrow), arrow, count);
  for (const warning of counted) builder.count('warnings', warning.key, warning, warning.count);
  if (reason !== null) builder.addReason(reason);
  builder.addTotal('surplus', findings.surplusCount ?? 0);
  builder.addTotal('guessed', Number(findings.isGuessed === true));
  builder.addTotal('statusless', statuslessReplyCount(findings));
  return builder.build().tables;
}

/** Matched events are counted together if no warning can tell them apart. */
export function matchedRow(contract: Contract, event: MatchedEvent): Row<MatchedExample> {
  const first = exampleOf(event);
  const { messages, wrongStatus, parameters, sourced } = first;
  const { kind, parent } = sourced.event;
  const status = readStatus(sourced.event);
  const differences = messages
    .map((message) => differenceKey(contract, message, sourced.event) + replyTextKey(contract, message, sourced.event))
    .join('');
  const shown = candidatesOfEvent(event).map((message) => shownPartsKey(contract, message, sourced.event));
  const key = `${messages.join()}${differences}${shown.join()} ${wrongStatus.join()} ${parameters.join()} ${kind} ${parent === undefined}${first.isHandled === true ? ' handled' : ''}`;
  return { key: status === undefined ? key : key + JSON.stringify(status), first, count: 1 };
}

export function countErrorReply(builder: ResultBuilder, arrow: number, status: number): void {
  builder.count('errorReplies', `${arrow} ${status}`, { arrow, status });
}

/** Drops whatever the adaptation of span events has attached. */
export const plainEvent = ({ event, source, line }: SourcedEvent): SourcedEvent => ({ event, source, line });

const exampleOf = ({ sourced, messages, wrongStatus, values, isHandled }: MatchedEvent): MatchedExample => ({
  sourced: plainEvent(sourced),
  messages,
  wrongStatus,
  parameters: [...values.keys()],
  ...(isHandled === true && { isHandled }),
});
