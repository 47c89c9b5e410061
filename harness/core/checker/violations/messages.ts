import {
  forbiddenRule,
  GRPC_ERRORS,
  overtakenPairs,
  shownLabel,
  type Contract,
  type DrawnArrow,
} from '../../contract/index.ts';
import { eventPlace, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import { statusOf } from '../matching/matcher.ts';
import { outcomeOf } from '../matching/outcome.ts';
import type { RepeatedWrite, RuleMatch } from '../matching/rule-match.ts';
import { joined, sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';

/** Describes a violation in one sentence, naming arrows by label and source location. */
export function describeViolation(violation: Violation, arrows: readonly DrawnArrow[], waiting = 0): ShownText {
  // A violation that needs details from the binding already has its text.
  if (violation.text !== '') return violation.text;
  const arrow = nameArrow(arrows, violation.arrow);
  const other = nameArrow(arrows, violation.mustFollow);
  switch (violation.kind) {
    case 'out-of-order':
      if (violation.arrow === violation.mustFollow) return sentence`the parts of ${arrow} happened in the wrong order`;
      return sentence`${arrow} happened before ${other}, which must come first`;
    case 'missing': {
      const choices = violation.expected.map((index) => nameArrow(arrows, index));
      const missing =
        choices.length > 1 && violation.event === null ? sentence`one of ${joined(choices, ' or ')}` : arrow;
      const more =
        waiting === 0
          ? ''
          : sentence`; ${waiting} more arrow${waiting === 1 ? '' : 's'} drawn after it did not happen either`;
      return sentence`${missing} ${absenceText(violation, other)}${more}`;
    }
    case 'repeated':
      return sentence`${arrow} happened again, but the diagram does not repeat it`;
    case 'unexpected':
      return sentence`${arrow} is not possible here: another branch was chosen, or its fragment has ended${expectedText(violation, arrows)}`;
    case 'wrong-status':
      return sentence`${arrow} came with status ${statusText(violation.event?.status, labelOf(violation, arrows))}, which the diagram does not allow`;
    case 'wrong-value':
      return sentence`${arrow} has another value for a placeholder than ${other}`;
    case 'not-drawn':
      return notDrawnText(violation, arrows, 'true');
    case 'no-such-connection':
      return sentence`${nameEvent(violation, arrows)} has no connection in the architecture diagram`;
    case 'after-destruction':
      return sentence`${arrow} happened after ${other}, which had destroyed its participant`;
    case 'too-late':
      return sentence`${arrow} came too late after ${other}`;
    case 'wrong-branch':
      return sentence`${arrow} happened, although the guard of its branch is not true`;
    case 'forbidden':
      return sentence`${nameEvent(violation, arrows)} must never occur`;
    case 'wrong-participant':
      return sentence`${arrow} never happened; ${nameEvent(violation, arrows)} is similar, but has other participants`;
  }
}

/** `other` names the arrow that happened, although it must follow the missing one. */
function absenceText({ arrow, mustFollow }: Pick<Violation, 'arrow' | 'mustFollow'>, other: ShownText): ShownText {
  if (arrow === null || mustFollow === null) return sentence`never happened`;
  if (mustFollow === arrow) return sentence`happened only in part: an earlier message of it is missing`;
  // An arrow above can still be a successor: in the next iteration, by overtaking, or through an `ordered` pair.
  const waits = mustFollow < arrow ? 'which is drawn above it but must follow it here' : 'which must come after it';
  return sentence`never happened, though ${other} did, ${waits}`;
}

/** Formats an arrow as `"bind pod" (diagram.txt:24)`. An arrow without a label is named by its participants. */
export function nameArrow(arrows: readonly DrawnArrow[], index: number | null): ShownText {
  const arrow = index === null ? undefined : arrows[index];
  if (arrow === undefined) return sentence`a message that is not in the diagram`;
  const text =
    arrow.text === ''
      ? sentence`${showAsIs(arrow.from)} ${arrow.style === 'dashed' ? '-->' : '->'} ${showAsIs(arrow.to)}`
      : sentence`"${showAsIs(arrow.text)}"`;
  return sentence`${text} (${showAsIs(arrow.file)}:${arrow.line})`;
}

const labelOf = ({ event }: Violation, arrows: readonly DrawnArrow[]): ShownText | undefined =>
  event === null ? undefined : shownLabel(arrows, event);

const nameEvent = (violation: Violation, arrows: readonly DrawnArrow[]): ShownText =>
  sentence`${showAsIs(violation.event?.from)} -> ${showAsIs(violation.event?.to)}: ${labelOf(violation, arrows) ?? ''}`;

const nameMessage = ({ drawn, messages }: Contract, message: number): ShownText =>
  nameArrow(drawn, messages[message]?.drawn ?? null);

/** Describes a match of a `forbid` rule. */
export const forbiddenText = ({ forbidden }: Contract, index: number): ShownText =>
  sentence`"${showAsIs(forbidden?.[index]?.name)}" ${showAsIs(forbiddenRule(forbidden?.[index]))}`;

/** Describes an error reply. `message` is a reply drawn without a status, or a call drawn without a reply. */
export const errorReplyText = (contract: Contract, message: number, event: TraceEvent): ShownText => {
  const { kind, replyOf = message } = contract.messages[message] ?? {};
  const why =
    kind === 'reply'
      ? sentence`its reply ${nameMessage(contract, message)} names no status`
      : sentence`no reply is drawn`;
  const what = failureText(event) ?? sentence`got an error reply (${statusText(statusOf(event))})`;
  return sentence`${nameMessage(contract, replyOf)} ${what}${event.kind === 'reply' ? sentence`; ${why}` : ''}, and the binding sets errors: violate`;
};

function failureText(event: TraceEvent): ShownText | undefined {
  if (event.kind !== 'reply')
    return event.point === undefined ? sentence`could not be sent` : sentence`failed in its consumer`;
  const status = statusOf(event);
  if (status === undefined) return outcomeOf(event) === 'no-response' ? sentence`got no response` : undefined;
  return status === 0 || Math.floor(status / 100) !== 2 ? undefined : sentence`failed under status ${status}`;
}

/** Describes a call that exceeded its retry limit, or that was retried although it had succeeded. */
export const excessAttemptText = (contract: Contract, message: number, { followsSuccess }: RuleMatch): ShownText => {
  if (followsSuccess === true)
    return sentence`${nameMessage(contract, message)} was retried after it had succeeded, but a retry loop ends at the first success; if it may repeat, set idempotent: true for it in the binding`;
  const max = contract.messages[message]?.retry?.max ?? 0;
  return sentence`${nameMessage(contract, message)} was retried more than the ${max === 1 ? 'one time' : sentence`${max} times`} that the binding allows`;
};

/** Describes a write that succeeded in two attempts of a retried call. */
export const repeatedWriteText = (contract: Contract, { message, call }: RepeatedWrite): ShownText =>
  sentence`${nameMessage(contract, message)} succeeded again when ${nameMessage(contract, call)} was retried; if it cannot take effect twice, set idempotent: true for it in the binding`;

/** Describes an undrawn event, under this value of `closed`. */
export const notDrawnText = (
  violation: Violation,
  arrows: readonly DrawnArrow[],
  closed: 'true' | 'writes',
): ShownText => sentence`${nameEvent(violation, arrows)} is not in the diagram, and the binding sets closed: ${closed}`;

/** Describes a duplicate reply. */
export const duplicateReplyText = (contract: Contract, message: number): ShownText =>
  sentence`${nameMessage(contract, message)} is a second reply to the same call`;

/** Why the call that an event is nested in, or replies to, excludes the event from the current run. */
export type WrongCallReason = 'other-instance' | 'other-run' | 'answered' | 'served';

const CALL_DESCRIPTIONS: Readonly<Record<WrongCallReason, string>> = {
  'other-instance': 'the call of another instance',
  'other-run': 'a call of another run',
  answered: 'a call that already has its reply',
  served: 'a call in which it already happened',
};

/** Describes an event that belongs to the wrong call. */
export function wrongCallText(
  contract: Contract,
  message: number,
  { why, call }: { readonly why: WrongCallReason; readonly call: SourcedEvent | undefined },
): ShownText {
  const verb = contract.messages[message]?.kind === 'reply' ? 'replies to' : 'is nested in';
  const place = call === undefined ? '' : sentence` (${showAsIs(eventPlace(call))})`;
  return sentence`${nameMessage(contract, message)} ${verb} ${showAsIs(CALL_DESCRIPTIONS[why])}${place}`;
}

/** Describes two events of one arrow that arrived out of sending order. */
export const overtakingText = (contract: Contract, message: number): ShownText =>
  sentence`${nameMessage(contract, message)} overtook an earlier one of the same arrow, which must come first`;

/** Describes an arrow that arrived before the one that must overtake it. Returns null for any other pair. */
export function tooEarlyText(contract: Contract, arrow: number, mustFollow: number | null): ShownText | null {
  const { drawn, messages } = contract;
  const drawnOf = (message: number): number | undefined => messages[message]?.drawn;
  const isOvertaken = overtakenPairs(contract).some(
    ([one, other]) => drawnOf(one) === arrow && drawnOf(other) === mustFollow,
  );
  if (!isOvertaken) return null;
  return sentence`${nameArrow(drawn, arrow)} was received too early: ${nameArrow(drawn, mustFollow)} must happen while it is in flight`;
}

/** Describes the receipt of a message that must be lost. */
export const notLostText = (contract: Contract, message: number): ShownText =>
  sentence`${nameMessage(contract, message)} was received, though it must be lost`;

/** Describes a failed guard. If the message enters several branches, the innermost guard is the relevant one. */
export const guardText = (contract: Contract, message: number): ShownText => {
  const guard = contract.messages[message]?.entry?.guards.at(-1);
  const { reply, fragment = -1 } = contract.guards?.[guard ?? -1] ?? {};
  const { kind = '', file = '', line = 0 } = contract.fragments?.[fragment] ?? {};
  if (reply !== undefined)
    return sentence`no branch of the ${kind} (${showAsIs(file)}:${line}) allows the result of ${nameMessage(contract, message)}`;
  return sentence`${nameMessage(contract, message)} happened, although "${showAsIs(contract.guards?.[guard ?? -1]?.text)}" is not true of it`;
};

/**
 * Describes an arrow that happened, but fewer times than its loop's minimum. Returns null otherwise, and for nested
 * loops, where the total does not show which outer iteration fell short.
 */
export function tooFewIterationsText(
  { term, messages, drawn }: Contract,
  arrow: number,
  count: number,
): ShownText | null {
  const [, [loop, inner] = []] = [...enclosingLoops(term)].find(([one]) => messages[one]?.drawn === arrow) ?? [];
  if (loop === undefined || inner !== undefined || count === 0 || count >= loop.min) return null;
  return sentence`${nameArrow(drawn, arrow)} happened in ${count} of ${loop.min} iterations`;
}

/** Formats a duration such as `1.5 s` or `250 ms`. Four significant digits keep a small overrun visible. */
export function duration(ms: number): ShownText {
  if (ms < 1_000) return sentence`${Number(ms.toPrecision(4))} ms`;
  if (ms < 60_000) return sentence`${Number((ms / 1_000).toPrecision(4))} s`;
  return ms < 3_600_000
    ? sentence`${Number((ms / 60_000).toPrecision(4))} min`
    : sentence`${Number((ms / 3_600_000).toPrecision(4))} h`;
}

/** Describes a missing arrow for which a similar event was lost or had a different participant. */
export function misdirectedText(
  name: ShownText,
  arrow: DrawnArrow | undefined,
  { event, line }: SourcedEvent,
): ShownText {
  if (event.kind === 'lost') return sentence`${name} was sent (event in line ${line}), and never received`;
  return sentence`${name} never happened; the event in line ${line} is similar, but goes from ${showAsIs(event.from)} to ${showAsIs(event.to)}, not from ${showAsIs(arrow?.from)} to ${showAsIs(arrow?.to)}`;
}

/** Adds the location of the call to the text about its missing reply. */
export const missingReplyText = (text: ShownText, { line }: SourcedEvent): ShownText =>
  sentence`${text}; the call in line ${line} waits for it`;

/** Describes a missing arrow for which a similar event failed the binding's `when` condition. */
export function unmetText(name: ShownText, unmet: string, { event, line }: SourcedEvent): ShownText {
  const status = event.kind === 'reply' ? statusOf(event) : undefined;
  const problem =
    status === undefined ? sentence`never happened as the binding requires` : sentence`came with status ${status}`;
  return sentence`${name} ${problem}: "${showAsIs(unmet)}" is not true of the event in line ${line}`;
}

/** Describes a missing query for which a statement ran that lacks only a drawn `JOIN`. */
export const missingJoinText = (contract: Contract, name: ShownText, { event, line }: SourcedEvent): ShownText => {
  const joins = (event.span?.labels ?? []).filter((label) => label.startsWith('JOIN '));
  const statement = shownLabel(contract, event, [event.label, ...joins].join(' '));
  return sentence`${name} ran without a drawn JOIN: the event in line ${line} is "${statement}"`;
};

/** Describes a wrong status for a reply that is drawn as a solid arrow. */
export const wrongReplyText = (
  contract: Contract,
  call: ShownText,
  reply: ShownText,
  { event, line }: SourcedEvent,
): ShownText =>
  sentence`${call} got a reply with status ${statusText(statusOf(event), shownLabel(contract, event))} (event in line ${line}), where ${reply} is drawn`;

/** Names at most three expected arrows, to keep the message readable. */
export function expectedText({ expected }: Violation, arrows: readonly DrawnArrow[]): ShownText {
  if (expected.length === 0) return '';
  const named = expected.slice(0, 3).map((index) => nameArrow(arrows, index));
  const more = expected.length > 3 ? sentence`, or ${expected.length - 3} others` : '';
  return sentence`; expected ${joined(named, ', ')}${more}`;
}

/** A status code, with its gRPC name if it has one. A failed query or a timeout has only a label. */
export function statusText(status: number | null | undefined, label?: ShownText): ShownText {
  if (status === undefined || status === null) return label === undefined ? sentence`unknown` : sentence`"${label}"`;
  const name = GRPC_ERRORS.get(status)?.name;
  return name === undefined ? sentence`${status}` : sentence`${status} (${showAsIs(name)})`;
}
