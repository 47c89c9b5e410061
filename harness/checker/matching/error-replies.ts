import type { Contract, ContractMessage, Matcher } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { callsOfReplies } from './call-pairs.ts';
import type { LabelledEvent } from './matcher.ts';
import { withoutRetried } from './retries.ts';
import { NO_RULES } from './rule-match.ts';
import { readStatus, statusOf } from './status.ts';

/** By drawn arrow: the statuses of errors that answered a call whose reply is not drawn. */
export type FailedCalls = ReadonlyMap<number, readonly number[]>;

/**
 * What the replies say that the drawing does not show: which calls were tried again, and which were answered by an error.
 * With `errors: violate` such an answer is an event of the contract, and an error is wrong where a reply is drawn without a status.
 */
export function answers(
  contract: Contract,
  trace: readonly SourcedEvent[],
  inside: readonly LabelledEvent[],
): { readonly inside: readonly LabelledEvent[]; readonly failed: FailedCalls } {
  const isAsked =
    contract.messages.some(({ retry }) => retry !== undefined) || trace.some(({ event }) => errorOf(event) !== null);
  if (!isAsked) return { inside, failed: new Map() };
  const callOf = callsOfReplies(trace, mayBeOfOne(contract, inside));
  const kept = withoutRetried(contract, inside, trace, callOf);
  const labels = new Map(kept.map((labelled) => [labelled.index, labelled]));
  const failed = new Map<number, number[]>();
  const told: LabelledEvent[] = [];
  for (const [reply, call] of callOf) {
    const sourced = trace[reply];
    const called = labels.get(call);
    const status = sourced === undefined ? null : errorOf(sourced.event);
    if (sourced === undefined || called === undefined || status === null || labels.get(reply)?.messages.length)
      continue;
    const messages = called.messages.filter((message) => isUnanswered(contract, message));
    const [message] = messages;
    if (message === undefined) continue;
    const arrow = contract.messages[message]?.drawn ?? -1;
    failed.set(arrow, [...(failed.get(arrow) ?? []), status]);
    const rules = { ...NO_RULES, failed: [message] };
    told.push({ messages: [], wrongStatus: [], values: called.values, rules, index: reply, sourced });
  }
  if (contract.errors !== 'violate') return { inside: kept, failed };
  const open = new Set(
    contract.messages.flatMap((one) => (isAnswer(one) && namesNoStatus(contract, one) ? [one.index] : [])),
  );
  const all = [...kept.map((labelled) => asFailedReply(labelled, open)), ...told];
  return { inside: all.sort((a, b) => a.index - b.index), failed: new Map() };
}

/** Of two events, by index: do they show no different instances? */
function mayBeOfOne({ key }: Contract, inside: readonly LabelledEvent[]): (one: number, other: number) => boolean {
  const shown = new Map(inside.map(({ index, values }) => [index, values]));
  return (one, other) =>
    key.every((name) => {
      const [mine, theirs] = [shown.get(one)?.get(name), shown.get(other)?.get(name)];
      return mine === undefined || theirs === undefined || mine === theirs;
    });
}

/** A reply that is drawn in words which name no status, and is an error: what the words leave open, `errors` forbids. */
function asFailedReply(labelled: LabelledEvent, open: ReadonlySet<number>): LabelledEvent {
  const { messages, rules = NO_RULES, sourced } = labelled;
  const [reply] = messages;
  if (reply === undefined || errorOf(sourced.event) === null || !messages.every((one) => open.has(one)))
    return labelled;
  return { ...labelled, rules: { ...rules, failed: [reply] } };
}

/** Stands for the status of a failure that has no code, such as a timeout. */
export const NO_CODE = -1;

/** The status of an error reply, or null for any other event. */
export function errorOf(event: TraceEvent): number | null {
  return event.kind === 'reply' && readStatus(event)?.failed === true ? (statusOf(event) ?? NO_CODE) : null;
}

/** Drawn solid, without a reply. */
export function isUnanswered({ messages, drawn }: Contract, message: number): boolean {
  const found = messages[message];
  return found?.kind === 'send' && found.entry === undefined && drawn[found.drawn]?.style !== 'dashed';
}

/**
 * Replies whose text names no status, where no other reply to their call says more: any answer is as drawn, an error too. A text
 * that speaks of one (`not found`) is such an answer.
 */
export function statuslessAnswersOf(contract: Contract): ReadonlySet<number> {
  const answers = contract.messages.filter(isAnswer);
  const told = new Set(answers.filter((answer) => !namesNoStatus(contract, answer)).map(({ replyOf }) => replyOf));
  return new Set(answers.filter(({ replyOf }) => !told.has(replyOf)).map(({ index }) => index));
}

const isAnswer = ({ kind, replyOf }: ContractMessage): boolean => kind === 'reply' && replyOf !== undefined;

/** Neither does its text speak of an error, nor the binding ask more of it. */
const namesNoStatus = ({ drawn }: Contract, { drawn: arrow, match }: ContractMessage): boolean =>
  match.status === undefined &&
  match.when === undefined &&
  !readsLabel(match) &&
  !SPEAKS_OF_ERROR.test(drawn[arrow]?.text ?? '');

const SPEAKS_OF_ERROR =
  /\b(?:errors?|fail\w*|not ?found|declin\w*|den(?:y|ied|ies)|reject\w*|time(?:d )?-?out|refus\w*|conflict\w*|unavailable|invalid\w*|forbidden|unauthori[sz]ed|exception|no such|missing|abort\w*|cancel\w*|bad|nack)\b/iu;

const readsLabel = ({ label, words, template }: Matcher): boolean =>
  label !== undefined || words !== undefined || template !== undefined;
