import {
  childrenOf,
  GRPC_ERRORS,
  overtakenPairs,
  type Contract,
  type DrawnArrow,
  type Node,
} from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { statusOf } from '../matching/matcher.ts';

/** One sentence that names the arrows by their drawn text and place. */
export function describeViolation(violation: Violation, arrows: readonly DrawnArrow[], waiting = 0): string {
  // What only the binding could say was said where it was found.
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
      // What is drawn above it waits for it in the next iteration, where it is overtaken, or by a promise of the binding.
      const isAbove = (violation.mustFollow ?? 0) < (violation.arrow ?? 0);
      const waits = isAbove ? 'which is drawn above it but must follow it here' : 'which must come after it';
      const despite = violation.mustFollow === null ? '' : `, though ${other} did, ${waits}`;
      const more =
        waiting === 0 ? '' : `; ${waiting} more arrow${waiting === 1 ? '' : 's'} drawn after it did not happen either`;
      return `${missing} never happened${despite}${more}`;
    }
    case 'repeated':
      return `${arrow} happened again, but the diagram does not repeat it`;
    case 'unexpected':
      return `${arrow} is not possible here: ${possibleInstead(violation, arrows)}`;
    case 'wrong-status':
      return `${arrow} came with status ${statusText(violation.event?.status, violation.event?.label)}, which the diagram does not allow`;
    case 'not-drawn':
      return `${ends(violation)} is not in the diagram, and the binding sets closed: true`;
    case 'no-such-connection':
      return `${ends(violation)} has no connection in the architecture diagram`;
    case 'after-destruction':
      return `${arrow} happened after ${other}, which had destroyed its participant`;
    case 'too-late':
      return `${arrow} came too late after ${other}`;
    case 'wrong-branch':
      return `${arrow} happened, although the guard of its branch is not true`;
    case 'forbidden':
      return `${ends(violation)} must never occur`;
    case 'wrong-participant':
      return `${arrow} never happened; ${ends(violation)} is similar, but has other participants`;
  }
}

/** `"bind pod" (diagram.txt:24)`; an arrow without text is named by its ends. */
export function nameArrow(arrows: readonly DrawnArrow[], index: number | null): string {
  const arrow = index === null ? undefined : arrows[index];
  if (arrow === undefined) return 'a message that is not in the diagram';
  const text =
    arrow.text === '' ? `${arrow.from} ${arrow.style === 'dashed' ? '-->' : '->'} ${arrow.to}` : `"${arrow.text}"`;
  return `${text} (${arrow.file}:${arrow.line})`;
}

const ends = ({ event }: Violation): string => `${event?.from ?? ''} -> ${event?.to ?? ''}: ${event?.label ?? ''}`;

const drawnText = ({ drawn, messages }: Contract, message: number): string =>
  nameArrow(drawn, messages[message]?.drawn ?? null);

/** The name that the binding gave to what must never occur. */
export const forbiddenText = ({ forbidden }: Contract, index: number): string =>
  `"${forbidden?.[index]?.name ?? ''}" must never occur`;

/** `message`: a reply that is drawn without a status, or a call that is drawn without a reply. */
export const failedText = (contract: Contract, message: number, status: number | undefined): string => {
  const { kind, replyOf = message } = contract.messages[message] ?? {};
  const why = kind === 'reply' ? `its reply ${drawnText(contract, message)} names no status` : 'no reply is drawn';
  return `${drawnText(contract, replyOf)} got an error reply (${statusText(status)}); ${why}, and the binding sets errors: violate`;
};

export const excessText = (contract: Contract, message: number): string => {
  const max = contract.messages[message]?.retry?.max ?? 0;
  return `${drawnText(contract, message)} was retried more than the ${max === 1 ? 'one time' : `${max} times`} that the binding allows`;
};

export const secondAnswerText = (contract: Contract, message: number): string =>
  `${drawnText(contract, message)} is a second reply to the same call`;

/** Why a message is none of the run in which it comes: the call that it serves or answers. */
export type WhyNotOf = 'other-instance' | 'other-run' | 'answered' | 'served';

const WHOSE: Readonly<Record<WhyNotOf, string>> = {
  'other-instance': 'the call of another instance',
  'other-run': 'a call of another run',
  answered: 'a call that already has its reply',
  served: 'a call in which it already happened',
};

export function servedText(
  contract: Contract,
  message: number,
  { why, call }: { readonly why: WhyNotOf; readonly call: SourcedEvent | undefined },
): string {
  const verb = contract.messages[message]?.kind === 'reply' ? 'replies to' : 'is nested in';
  const place = call === undefined ? '' : ` (${call.source}:${call.line})`;
  return `${drawnText(contract, message)} ${verb} ${WHOSE[why]}${place}`;
}

export const overtakingText = (contract: Contract, message: number): string =>
  `${drawnText(contract, message)} overtook an earlier one of the same arrow, which must come first`;

/** For an arrow that is received before what must happen while it is in flight; null where that is not what is wrong. */
export function tooEarlyText(contract: Contract, arrow: number, mustFollow: number | null): string | null {
  const { drawn, messages } = contract;
  const drawnOf = (message: number): number | undefined => messages[message]?.drawn;
  const isSo = overtakenPairs(contract).some(([one, other]) => drawnOf(one) === arrow && drawnOf(other) === mustFollow);
  if (!isSo) return null;
  return `${nameArrow(drawn, arrow)} was received too early: ${nameArrow(drawn, mustFollow)} must happen while it is in flight`;
}

export const receivedText = (contract: Contract, message: number): string =>
  `${drawnText(contract, message)} was received, though it must be lost`;

/** Of the copies that enter several operands the innermost guard is named: it is the one whose operand was meant. */
export const guardText = (contract: Contract, message: number): string => {
  const guard = contract.messages[message]?.entry?.guards.at(-1);
  return `${drawnText(contract, message)} happened, although "${contract.guards?.[guard ?? -1]?.text ?? ''}" is not true of it`;
};

/**
 * For what came in some iterations of a loop, and not in as many as the binding asks for; null: it is not so. Within another
 * loop nobody can say of which of its iterations one is missing.
 */
export function iterationsText({ term, messages, drawn }: Contract, arrow: number, count: number): string | null {
  const pending: { readonly node: Node; readonly min: number | null; readonly isNested: boolean }[] = [
    { node: term, min: null, isNested: false },
  ];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, min, isNested } = next;
    if (node.kind === 'message' && messages[node.message]?.drawn === arrow)
      return min === null || isNested || count === 0 || count >= min
        ? null
        : `${nameArrow(drawn, arrow)} happened in ${count} of ${min} iterations`;
    const isLoop = node.kind === 'loop' || node.kind === 'concurrent';
    const inner = { min: node.kind === 'loop' ? node.min : min, isNested: isNested || (isLoop && min !== null) };
    for (const child of childrenOf(node)) pending.push({ node: child, ...inner });
  }
  return null;
}

/** `30 s`, `1.5 s`, `250 ms`: four significant digits, so that a little too late shows. */
export function duration(ms: number): string {
  if (ms < 1_000) return `${Number(ms.toPrecision(4))} ms`;
  if (ms < 60_000) return `${Number((ms / 1_000).toPrecision(4))} s`;
  return ms < 3_600_000
    ? `${Number((ms / 60_000).toPrecision(4))} min`
    : `${Number((ms / 3_600_000).toPrecision(4))} h`;
}

/** Why an event that is like a missing arrow is not it. */
export function misdirectedText(name: string, arrow: DrawnArrow | undefined, { event, line }: SourcedEvent): string {
  if (event.kind === 'lost') return `${name} was sent (event in line ${line}), and never received`;
  return `${name} never happened; the event in line ${line} is similar, but goes from ${event.from} to ${event.to}, not from ${arrow?.from ?? ''} to ${arrow?.to ?? ''}`;
}

/** A reply is missing to this call. */
export const unansweredText = (text: string, { line }: SourcedEvent): string =>
  `${text}; the call in line ${line} waits for it`;

/** Why an event that is like a missing arrow is not it: an expression of the binding is not true of it. */
export function unmetText(name: string, unmet: string, { event, line }: SourcedEvent): string {
  const status = event.kind === 'reply' ? statusOf(event) : undefined;
  const came = status === undefined ? 'never happened as the binding requires' : `came with status ${status}`;
  return `${name} ${came}: "${unmet}" is not true of the event in line ${line}`;
}

/** For a reply drawn by a solid arrow, whose call was answered with another status. */
export const answeredText = (call: string, reply: string, { event, line }: SourcedEvent): string =>
  `${call} got a reply with status ${statusText(statusOf(event), event.label)} (event in line ${line}), where ${reply} is drawn`;

/** At most three arrows are named: more would hide the point. */
function possibleInstead({ expected }: Violation, arrows: readonly DrawnArrow[]): string {
  const why = 'another branch was chosen, or its fragment has ended';
  if (expected.length === 0) return why;
  const named = expected.slice(0, 3).map((index) => nameArrow(arrows, index));
  const more = expected.length > 3 ? `, or ${expected.length - 3} others` : '';
  return `${why}; expected ${named.join(', ')}${more}`;
}

/** A status code, with its gRPC name if it has one. A failed query or a timeout has only a label. */
function statusText(status: number | null | undefined, label?: string): string {
  if (status === undefined || status === null) return label === undefined ? 'unknown' : `"${label}"`;
  const name = GRPC_ERRORS.get(status)?.name;
  return name === undefined ? String(status) : `${status} (${name})`;
}
