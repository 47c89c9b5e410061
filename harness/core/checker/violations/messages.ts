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
import type { ShownText } from '../../base/secrets/index.ts';

/** Describes a violation in one sentence, naming arrows by label and source location. */
export function describeViolation(violation: Violation, arrows: readonly DrawnArrow[], waiting = 0): string {
  // A violation that needs details from the binding already has its text.
  if (violation.text !== '') return violation.text;
  const arrow = nameArrow(arrows, violation.arrow);
  const other = nameArrow(arrows, violation.mustFollow);
  switch (violation.kind) {
    case 'out-of-order':
      if (violation.arrow === violation.mustFollow) return `the parts of ${arrow} happened in the wrong order`;
      return `${arrow} happened before ${other}, which must come first`;
    case 'missing': {
      const choices = violation.expected.map((index) => nameArrow(arrows, index));
      const missing = choices.length > 1 && violation.event === null ? `one of ${choices.join(' or ')}` : arrow;
      const more =
        waiting === 0 ? '' : `; ${waiting} more arrow${waiting === 1 ? '' : 's'} drawn after it did not happen either`;
      return `${missing} ${absenceText(violation, other)}${more}`;
    }
    case 'repeated':
      return `${arrow} happened again, but the diagram does not repeat it`;
    case 'unexpected':
      return `${arrow} is not possible here: another branch was chosen, or its fragment has ended${expectedText(violation, arrows)}`;
    case 'wrong-status':
      return `${arrow} came with status ${statusText(violation.event?.status, labelOf(violation, arrows))}, which the diagram does not allow`;
    case 'wrong-value':
      return `${arrow} has another value for a placeholder than ${other}`;
    case 'not-drawn':
      return notDrawnText(violation, arrows, 'true');
    case 'no-such-connection':
      return `${nameEvent(violation, arrows)} has no connection in the architecture diagram`;
    case 'after-destruction':
      return `${arrow} happened after ${other}, which had destroyed its participant`;
    case 'too-late':
      return `${arrow} came too late after ${other}`;
    case 'wrong-branch':
      return `${arrow} happened, although the guard of its branch is not true`;
    case 'forbidden':
      return `${nameEvent(violation, arrows)} must never occur`;
    case 'wrong-participant':
      return `${arrow} never happened; ${nameEvent(violation, arrows)} is similar, but has other participants`;
  }
}

/** `other` names the arrow that happened, although it must follow the missing one. */
function absenceText({ arrow, mustFollow }: Pick<Violation, 'arrow' | 'mustFollow'>, other: string): string {
  if (arrow === null || mustFollow === null) return 'never happened';
  if (mustFollow === arrow) return 'happened only in part: an earlier message of it is missing';
  // An arrow above can still be a successor: in the next iteration, by overtaking, or through an `ordered` pair.
  const waits = mustFollow < arrow ? 'which is drawn above it but must follow it here' : 'which must come after it';
  return `never happened, though ${other} did, ${waits}`;
}

/** Formats an arrow as `"bind pod" (diagram.txt:24)`. An arrow without a label is named by its participants. */
export function nameArrow(arrows: readonly DrawnArrow[], index: number | null): string {
  const arrow = index === null ? undefined : arrows[index];
  if (arrow === undefined) return 'a message that is not in the diagram';
  const text =
    arrow.text === '' ? `${arrow.from} ${arrow.style === 'dashed' ? '-->' : '->'} ${arrow.to}` : `"${arrow.text}"`;
  return `${text} (${arrow.file}:${arrow.line})`;
}

const labelOf = ({ event }: Violation, arrows: readonly DrawnArrow[]): ShownText | undefined =>
  event === null ? undefined : shownLabel(arrows, event);

const nameEvent = (violation: Violation, arrows: readonly DrawnArrow[]): string =>
  `${violation.event?.from ?? ''} -> ${violation.event?.to ?? ''}: ${labelOf(violation, arrows) ?? ''}`;

const nameMessage = ({ drawn, messages }: Contract, message: number): string =>
  nameArrow(drawn, messages[message]?.drawn ?? null);

/** Describes a match of a `forbid` rule. */
export const forbiddenText = ({ forbidden }: Contract, index: number): string =>
  `"${forbidden?.[index]?.name ?? ''}" ${forbiddenRule(forbidden?.[index])}`;

/** Describes an error reply. `message` is a reply drawn without a status, or a call drawn without a reply. */
export const errorReplyText = (contract: Contract, message: number, event: TraceEvent): string => {
  const { kind, replyOf = message } = contract.messages[message] ?? {};
  const why = kind === 'reply' ? `its reply ${nameMessage(contract, message)} names no status` : 'no reply is drawn';
  const what = failureText(event) ?? `got an error reply (${statusText(statusOf(event))})`;
  return `${nameMessage(contract, replyOf)} ${what}${event.kind === 'reply' ? `; ${why}` : ''}, and the binding sets errors: violate`;
};

function failureText(event: TraceEvent): string | undefined {
  if (event.kind !== 'reply') return event.point === undefined ? 'could not be sent' : 'failed in its consumer';
  const status = statusOf(event);
  if (status === undefined) return outcomeOf(event) === 'no-response' ? 'got no response' : undefined;
  return status === 0 || Math.floor(status / 100) !== 2 ? undefined : `failed under status ${status}`;
}

/** Describes a call that exceeded its retry limit, or that was retried although it had succeeded. */
export const excessAttemptText = (contract: Contract, message: number, { followsSuccess }: RuleMatch): string => {
  if (followsSuccess === true)
    return `${nameMessage(contract, message)} was retried after it had succeeded, but a retry loop ends at the first success; if it may repeat, set idempotent: true for it in the binding`;
  const max = contract.messages[message]?.retry?.max ?? 0;
  return `${nameMessage(contract, message)} was retried more than the ${max === 1 ? 'one time' : `${max} times`} that the binding allows`;
};

/** Describes a write that succeeded in two attempts of a retried call. */
export const repeatedWriteText = (contract: Contract, { message, call }: RepeatedWrite): string =>
  `${nameMessage(contract, message)} succeeded again when ${nameMessage(contract, call)} was retried; if it cannot take effect twice, set idempotent: true for it in the binding`;

/** Describes an undrawn event, under this value of `closed`. */
export const notDrawnText = (violation: Violation, arrows: readonly DrawnArrow[], closed: 'true' | 'writes'): string =>
  `${nameEvent(violation, arrows)} is not in the diagram, and the binding sets closed: ${closed}`;

/** Describes a duplicate reply. */
export const duplicateReplyText = (contract: Contract, message: number): string =>
  `${nameMessage(contract, message)} is a second reply to the same call`;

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
): string {
  const verb = contract.messages[message]?.kind === 'reply' ? 'replies to' : 'is nested in';
  const place = call === undefined ? '' : ` (${eventPlace(call)})`;
  return `${nameMessage(contract, message)} ${verb} ${CALL_DESCRIPTIONS[why]}${place}`;
}

/** Describes two events of one arrow that arrived out of sending order. */
export const overtakingText = (contract: Contract, message: number): string =>
  `${nameMessage(contract, message)} overtook an earlier one of the same arrow, which must come first`;

/** Describes an arrow that arrived before the one that must overtake it. Returns null for any other pair. */
export function tooEarlyText(contract: Contract, arrow: number, mustFollow: number | null): string | null {
  const { drawn, messages } = contract;
  const drawnOf = (message: number): number | undefined => messages[message]?.drawn;
  const isOvertaken = overtakenPairs(contract).some(
    ([one, other]) => drawnOf(one) === arrow && drawnOf(other) === mustFollow,
  );
  if (!isOvertaken) return null;
  return `${nameArrow(drawn, arrow)} was received too early: ${nameArrow(drawn, mustFollow)} must happen while it is in flight`;
}

/** Describes the receipt of a message that must be lost. */
export const notLostText = (contract: Contract, message: number): string =>
  `${nameMessage(contract, message)} was received, though it must be lost`;

/** Describes a failed guard. If the message enters several branches, the innermost guard is the relevant one. */
export const guardText = (contract: Contract, message: number): string => {
  const guard = contract.messages[message]?.entry?.guards.at(-1);
  const { reply, fragment = -1 } = contract.guards?.[guard ?? -1] ?? {};
  const { kind = '', file = '', line = 0 } = contract.fragments?.[fragment] ?? {};
  if (reply !== undefined)
    return `no branch of the ${kind} (${file}:${line}) allows the result of ${nameMessage(contract, message)}`;
  return `${nameMessage(contract, message)} happened, although "${contract.guards?.[guard ?? -1]?.text ?? ''}" is not true of it`;
};

/**
 * Describes an arrow that happened, but fewer times than its loop's minimum. Returns null otherwise, and for nested
 * loops, where the total does not show which outer iteration fell short.
 */
export function tooFewIterationsText({ term, messages, drawn }: Contract, arrow: number, count: number): string | null {
  const [, [loop, inner] = []] = [...enclosingLoops(term)].find(([one]) => messages[one]?.drawn === arrow) ?? [];
  if (loop === undefined || inner !== undefined || count === 0 || count >= loop.min) return null;
  return `${nameArrow(drawn, arrow)} happened in ${count} of ${loop.min} iterations`;
}

/** Formats a duration such as `1.5 s` or `250 ms`. Four significant digits keep a small overrun visible. */
export function duration(ms: number): string {
  if (ms < 1_000) return `${Number(ms.toPrecision(4))} ms`;
  if (ms < 60_000) return `${Number((ms / 1_000).toPrecision(4))} s`;
  return ms < 3_600_000
    ? `${Number((ms / 60_000).toPrecision(4))} min`
    : `${Number((ms / 3_600_000).toPrecision(4))} h`;
}

/** Describes a missing arrow for which a similar event was lost or had a different participant. */
export function misdirectedText(name: string, arrow: DrawnArrow | undefined, { event, line }: SourcedEvent): string {
  if (event.kind === 'lost') return `${name} was sent (event in line ${line}), and never received`;
  return `${name} never happened; the event in line ${line} is similar, but goes from ${event.from} to ${event.to}, not from ${arrow?.from ?? ''} to ${arrow?.to ?? ''}`;
}

/** Adds the location of the call to the text about its missing reply. */
export const missingReplyText = (text: string, { line }: SourcedEvent): string =>
  `${text}; the call in line ${line} waits for it`;

/** Describes a missing arrow for which a similar event failed the binding's `when` condition. */
export function unmetText(name: string, unmet: string, { event, line }: SourcedEvent): string {
  const status = event.kind === 'reply' ? statusOf(event) : undefined;
  const problem = status === undefined ? 'never happened as the binding requires' : `came with status ${status}`;
  return `${name} ${problem}: "${unmet}" is not true of the event in line ${line}`;
}

/** Describes a missing query for which a statement ran that lacks only a drawn `JOIN`. */
export const missingJoinText = (contract: Contract, name: string, { event, line }: SourcedEvent): string => {
  const joins = (event.span?.labels ?? []).filter((label) => label.startsWith('JOIN '));
  const statement = shownLabel(contract, event, [event.label, ...joins].join(' '));
  return `${name} ran without a drawn JOIN: the event in line ${line} is "${statement}"`;
};

/** Describes a wrong status for a reply that is drawn as a solid arrow. */
export const wrongReplyText = (
  contract: Contract,
  call: string,
  reply: string,
  { event, line }: SourcedEvent,
): string =>
  `${call} got a reply with status ${statusText(statusOf(event), shownLabel(contract, event))} (event in line ${line}), where ${reply} is drawn`;

/** Names at most three expected arrows, to keep the message readable. */
export function expectedText({ expected }: Violation, arrows: readonly DrawnArrow[]): string {
  if (expected.length === 0) return '';
  const named = expected.slice(0, 3).map((index) => nameArrow(arrows, index));
  const more = expected.length > 3 ? `, or ${expected.length - 3} others` : '';
  return `; expected ${named.join(', ')}${more}`;
}

/** A status code, with its gRPC name if it has one. A failed query or a timeout has only a label. */
export function statusText(status: number | null | undefined, label?: ShownText): string {
  if (status === undefined || status === null) return label === undefined ? 'unknown' : `"${label}"`;
  const name = GRPC_ERRORS.get(status)?.name;
  return name === undefined ? String(status) : `${status} (${name})`;
}
