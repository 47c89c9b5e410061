/** The text of a reply gives values to placeholders, and chooses between arrows such as `approved` and `declined`. */
import { describesError, partsOfName, isHeartbeatAnswer } from '../../base/words/index.ts';
import {
  callsOfReply,
  foldLabel,
  plainLabel,
  readStatusRule,
  statusOfPhrase,
  type Contract,
  type ContractMessage,
  type Matcher,
} from '../../contract/index.ts';
import { KIND_WORDS, type TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { argumentsTest, foldSpaces, hasDrawnConstant, nameOfLabel } from './arguments.ts';
import { contentOf, messageContentOf, type ContentTest } from './content.ts';
import { perContract } from './per-contract.ts';
import { LEADING_STATUS, readStatus, statusFits } from './status.ts';
import { isStatusUnconfirmed } from './status-words.ts';
import { NO_VALUES } from './value-sets.ts';
import { allowsMessage } from './value-marks.ts';
import { refusesDrawn, undrawnAlarm, drawsGrant, drawsSuccess, setbackWordOf } from './refusals.ts';
import { subjectOf } from '../../verdict/index.ts';

/** A label without its status code, markup and case. */
const proseOf = (label: string): string =>
  proseByLabel.getOrInsertComputed(label, () => foldLabel(plainLabel(label).replace(LEADING_STATUS, '').trim()));

/** Cached, because most replies of a trace have one of a few labels. */
const proseByLabel = new BoundedMap<string>(10_000);

/** Whether a reply arrow accepts any text, because the binding does not say what it matches. */
export const acceptsAnyText = ({ kind, match }: ContractMessage): boolean =>
  kind === 'reply' && [match.label, match.words, match.template, match.when].every((test) => test === undefined);

/** Whether a reply arrow says more than a status code. */
export const hasOwnText = ({ replyWords, orMessage = '' }: Matcher): boolean =>
  replyWords !== undefined || proseOf(orMessage) !== '';

/** Tests whether an event has the text of a reply arrow, with or without a status before it. */
export function replyTextOf(match: Matcher): ContentTest {
  const { replyWords, orMessage = '', usedAs, inside } = match;
  const byText = replyWords === undefined ? messageContentOf(match) : contentOf({ words: replyWords, inside });
  const prose = proseOf(orMessage);
  const hasName = usedAs === 'verbatim' ? undefined : nameTest(orMessage);
  const isAlike = (label: string): boolean => (prose !== '' && proseOf(label) === prose) || hasName?.(label) === true;
  return (event) => byText(event) ?? (isAlike(event.label) ? NO_VALUES : null);
}

/** `Ballot(term)` is also `Ballot(5)`, and a bare `Ballot`. A drawn `Ballot` is that with any arguments. */
function nameTest(text: string): (label: string) => boolean {
  const name = nameOfLabel(plainLabel(text));
  const hasArguments = argumentsTest(text);
  if (hasArguments === undefined) return (label) => name !== '' && nameOfLabel(label) === name;
  return (label) => foldSpaces(label) === name || hasArguments(label);
}

const textTestsOf = perContract(({ messages }) =>
  messages.map(({ kind, match }) => (kind === 'reply' ? replyTextOf(match) : undefined)),
);

/** Whether an event has the text of this reply arrow. */
export const hasReplyText = (contract: Contract, { index }: ContractMessage, event: TraceEvent): boolean =>
  textTestsOf(contract)[index]?.(event) != null;

/** Whether a reply has the text of this arrow, or of its pattern in the binding. The labels of spans are generated. */
export const repeatsText = (contract: Contract, message: ContractMessage, event: TraceEvent): boolean =>
  event.span === undefined && (hasBoundText(message) || hasReplyText(contract, message, event));

/** Whether the binding says which text a reply has. */
export const hasBoundText = ({ kind, match }: ContractMessage): boolean =>
  kind === 'reply' && (match.label ?? match.words) !== undefined;

/** Whether a reply says at most how its call ended, as `201 Created`, `OK` and `response` do. Any call may get such a reply. */
export function isGeneric(event: TraceEvent): boolean {
  const prose = proseOf(event.label);
  if (prose === '' || (isStatusPhrase(prose) && readStatus(event) !== undefined)) return true;
  return /^\p{L}+$/u.test(prose) && (readStatusRule(prose) !== undefined || isKindWord(event));
}

/**
 * How an event that matches a reply arrow compares with its text.
 * - `same`: it has all that the arrow says.
 * - `other`: it has another text, which is right only if the arrow is prose, or it lacks the arrow's constants.
 * - `uncompared`: a status or the binding decides.
 */
export type TextFit = 'same' | 'other' | 'uncompared';

export function textFitOf(contract: Contract, index: number, event: TraceEvent): TextFit {
  const message = event.span === undefined ? repliesWithText(contract).get(index) : undefined;
  if (message === undefined) return 'uncompared';
  if (!hasReplyText(contract, message, event))
    return isDecidedByText(message, event) && !isKindWord(event) ? 'other' : 'uncompared';
  const { orMessage = '' } = message.match;
  if (!event.label.includes('(') && hasDrawnConstant(orMessage)) return 'other';
  // `Created` lacks the code of `201 Created`.
  return LEADING_STATUS.test(orMessage) ? 'uncompared' : 'same';
}

/** Whether a reply that matches an arrow does so by its text. The fields of `Saved(id)` are no part of that text. */
export const isNamedByReply = (contract: Contract, message: ContractMessage, event: TraceEvent): boolean =>
  hasDrawnFields(message)
    ? repeatsText(contract, message, event)
    : textFitOf(contract, message.index, event) === 'same';

/** A plain event of the type `reply` says no more than one without a text. */
export const isKindWord = ({ label }: TraceEvent): boolean => KIND_WORDS.get(label.toLowerCase()) === 'reply';

const repliesWithText = perContract(({ messages }): ReadonlyMap<number, ContractMessage> => {
  const replies = messages.filter((message) => acceptsAnyText(message) && hasOwnText(message.match));
  return new Map(replies.map((message) => [message.index, message]));
});

/** Tells apart the events that get different notes about their text. Empty if that is not compared. */
export function replyTextKey(contract: Contract, index: number, event: TraceEvent): string {
  const fit = { same: '=', other: '~', uncompared: '' }[textFitOf(contract, index, event)];
  const doubt = isStatusUnconfirmed(contract, index, event) ? '?' : '';
  return `${isInOtherWords(contract, index, event) ? '!' : fit}${doubt}${undrawnFailureField(contract, index, event) ?? ''}`;
}

/** The field in which a plain reply reports an error, as `success: false` does, while its arrow draws a success. */
export function undrawnFailureField(contract: Contract, index: number, event: TraceEvent): string | undefined {
  const message = contract.messages[index];
  if (message === undefined || event.span !== undefined || !acceptsAnyText(message)) return undefined;
  const { field, word } = undrawnAlarm(contract, event, { calls: callsOfReply(message), reply: message }) ?? {};
  if (field === undefined || readStatus(event)?.failed === true || !drawsSuccess(contract, message)) return undefined;
  return word !== undefined && partsOfName(contract.drawn[message.drawn]?.text ?? '').includes(field)
    ? undefined
    : field;
}

/** In `accept`, this allows one text for a reply arrow. */
export const textSubjectOf = (contract: Contract, index: number, label: string): string =>
  `${subjectOf(contract.drawn[contract.messages[index]?.drawn ?? -1])} = ${label}`;

const GENERAL_SUCCESS =
  /^(?:ok|okay|success(?:ful)?|succeeded|done|complete[d]?|ack|acknowledged|noerrors?|error(?:null|none|false))$/u;
/** A number with its unit, an ID, a path, a quoted text, JSON, or `key=value` pairs. A saved result has `•••` for a value. */
const DATA = /^(?:\S*[\d/@•]\S*|[-+]?[\d.,•]+ ?\p{L}{1,5}|[[{"].*|(?:\w+=\S+(?: |$))+|\P{L}*)$/su;

/**
 * Whether a reply that counts as an arrow in prose may say something else, as `busy` does for `granted`. Other
 * punctuation, a general success and data do not.
 */
export function isInOtherWords(contract: Contract, index: number, event: TraceEvent): boolean {
  if (textFitOf(contract, index, event) !== 'other') return false;
  if (contract.written?.accept['other-words']?.includes(textSubjectOf(contract, index, event.label)) === true)
    return false;
  const drawn = proseOf(contract.drawn[contract.messages[index]?.drawn ?? -1]?.text ?? '');
  const said = proseOf(event.label);
  if (GENERAL_SUCCESS.test(lettersOf(said))) return describesError(drawn);
  return !isHarmlessData(contract, index, event) && lettersOf(said) !== lettersOf(drawn);
}

/** `0`, `0 rows` and `-1`. */
const NOT_POSITIVE = /^(?:[-−][\d.,]+|0+(?:[.,]0+)?)(?: ?\p{L}+)?$/u;

/** Any number may be `the number left`, but zero is no sign of `updated`. */
function isHarmlessData(contract: Contract, index: number, event: TraceEvent): boolean {
  if (NOT_POSITIVE.test(event.label.trim()) && drawsGrant(contract, index)) return false;
  return DATA.test(proseOf(event.label)) && setbackWordOf(event) === undefined;
}

const lettersOf = (text: string): string => text.replace(/[^\p{L}\p{N}]+/gu, '');

/** Whether the text of a reply rules out this arrow. */
export const hasOtherText = (contract: Contract, message: ContractMessage, event: TraceEvent): boolean =>
  event.kind === 'reply' &&
  event.span === undefined &&
  (lacksUsedText(contract, message, event) ||
    namesOtherReply(contract, message, event) ||
    isRefusal(contract, message, event));

const isRefusal = (contract: Contract, message: ContractMessage, event: TraceEvent): boolean =>
  (refusesDrawn(contract, message, event) || answersOtherHeartbeat(contract, message, event)) &&
  acceptsAnyText(message) &&
  !hasReplyText(contract, message, event);

/** A `pong` may be the drawn `alive` of a `health check`, but it is not `charged`. */
const answersOtherHeartbeat = (
  { messages, drawn }: Contract,
  { replyOf }: ContractMessage,
  event: TraceEvent,
): boolean =>
  event.isKindInferred === true &&
  isHeartbeatAnswer(event.label) &&
  !/beat|alive|ping|health|probe|check|live|there/iu.test(drawn[messages[replyOf ?? -1]?.drawn ?? -1]?.text ?? 'ping');

const isStatusPhrase = (prose: string): boolean => prose === 'ok' || statusOfPhrase(prose) !== undefined;

/** `vote no` is not the `vote yes` that the trace has elsewhere. */
const lacksUsedText = (contract: Contract, message: ContractMessage, event: TraceEvent): boolean =>
  message.kind === 'reply' &&
  message.match.usedAs !== undefined &&
  !hasReplyText(contract, message, event) &&
  isDecidedByText(message, event);

/** The rules for statuses decide on `200 OK` and on errors. */
function isDecidedByText(message: ContractMessage, event: TraceEvent): boolean {
  const prose = proseOf(event.label);
  const status = readStatus(event);
  if (status === undefined) return prose !== '';
  return prose !== '' && !isStatusPhrase(prose) && !status.failed && message.match.status === undefined;
}

/**
 * Whether a reply repeats the text of an alternative to this arrow. The phrase of a status is generated:
 * a server calls every 200 `OK`, whichever branch it took.
 */
function namesOtherReply(contract: Contract, message: ContractMessage, event: TraceEvent): boolean {
  const { index, match } = message;
  const alternatives = alternativesOf(contract).get(index);
  if (alternatives === undefined) return false;
  const prose = proseOf(event.label);
  if (isStatusPhrase(prose) && (readStatus(event) ?? match.status) !== undefined) return false;
  // An arrow with another status stays a candidate, so that the report can name that status.
  if (!statusFits(match, event)) return false;
  const isNamed = (other: (typeof alternatives)[number]): boolean =>
    other.prose === prose || (hasReplyText(contract, other, event) && !hasReplyText(contract, message, event));
  return alternatives.some((other) => isNamed(other) && statusFits(other.match, event));
}

/** By reply: those with another text that answer its call, or an equal call in another branch. */
const alternativesOf = perContract((contract) => {
  const textOf = (message: ContractMessage | undefined): string =>
    (message && contract.drawn[message.drawn]?.text) ?? '';
  const replies = contract.messages
    .filter((one) => acceptsAnyText(one) || hasDrawnFields(one))
    .map((message) => ({
      ...message,
      prose: proseOf(textOf(message)),
      call: [message.from, message.to, textOf(contract.messages.find(({ index }) => index === message.replyOf))].join(),
    }));
  const pairs = replies.filter(acceptsAnyText).map((one) => {
    const others = replies
      .filter(({ prose, call }) => call === one.call && prose !== one.prose && prose !== '')
      .filter((other) => other.replyOf === one.replyOf || areInOtherBranches(contract, one.drawn, other.drawn));
    return [one.index, others] as const;
  });
  return new Map(pairs.filter(([, others]) => others.length > 0));
});

/** Whether a reply arrow is matched by its type and its fields, as `Saved(id)` is. */
export const hasDrawnFields = ({ kind, index, match }: ContractMessage): boolean =>
  kind === 'reply' && match.when === allowsMessage(index);

/** Whether two arrows are in different branches of one `alt`. */
export const areInOtherBranches = ({ fragments = [] }: Contract, one: number, other: number): boolean =>
  fragments.some(
    ({ kind, operands }) =>
      kind === 'alt' && operands.filter(({ arrows }) => arrows.includes(one) || arrows.includes(other)).length === 2,
  );
