/** A reply arrow in prose takes any text. But `error` is not `charged`, even if no event has that name. */
import {
  NOT_WORDS,
  ERROR,
  MAY_BE_FAILURE,
  REFUSAL,
  partsOfName,
  suggestsError,
  FOREIGN_FAILURE,
} from '../../base/words/index.ts';
import {
  callsOfReply,
  errorBranches,
  namesRead,
  plainLabel,
  type Contract,
  type ContractMessage,
} from '../../contract/index.ts';
import { unqualified } from '../../operations/index.ts';
import { RPC_ERROR, type TraceEvent } from '../../trace/index.ts';
import { ALARMS_MARK, alarmsOf, claimsField, NO_ERROR, type Alarm } from './failure-fields.ts';
import { Fields } from './field-values.ts';
import { perContract } from './per-contract.ts';
import { canAgree, readStatus } from './status.ts';

/** An `error` is no result at all. A `refusal` may be one, as `reject` is for `the vote`. */
type Setback = 'error' | 'rpc-error' | 'refusal';

/** `no error`, `error: null` and `failed jobs: 0` report none, but `error: no stock` does. */
const NEGATION_BEFORE = new RegExp(String.raw`\b(?:${NOT_WORDS}|0|ok) `, 'u');
const NEGATION_AFTER = /^\S+ (?:false|null|nil|none|0)\b|^\S+ \S+ 0$/u;
/** Later words are details, which may mention anything. */
const LEADING_WORDS = 4;

const SUCCESS = /\b(?:ok|ack|success|accept|accepted|granted)\b/u;
/** `charged`, `order paid`. */
const ACHIEVEMENT = /\b(?:\p{L}{3,}ed|done|paid|sent)$/u;
/** These stand for either outcome. */
const EITHER = /\b(?:result|response|resp|res|reply|answer|status|outcome|decision)\b/u;
/** `copy_done`, `ServerHello`, `Server Hello` and `DHCPACK`. */
const NAME = /^(?:\w+_\w+|\p{L}\p{Ll}*(?: ?\p{Lu}\p{Ll}*)+)$/u;

/** The fields in which a plain reply may report an error. */
const ERROR_ATTRIBUTES: readonly string[] = ['error', 'error.message', 'error.code'];

/** The fields that the index of any large trace keeps, even if it never parses an event. */
export const FAILURE_ATTRIBUTES: readonly string[] = [
  ...ERROR_ATTRIBUTES,
  ...['success', 'ok', 'result', 'outcome', 'status', 'status.text', ALARMS_MARK],
];

/** The arrows that an event answers, and its own if it has one. */
interface Answered {
  readonly calls: readonly number[];
  readonly reply: ContractMessage | undefined;
}

/** The first field of a reply that reports a failure, unless the call asks for that or the diagram tests the field. */
export function undrawnAlarm(contract: Contract, event: TraceEvent, { calls, reply }: Answered): Alarm | undefined {
  const label = contract.drawn[reply?.drawn ?? -1]?.text ?? '';
  return alarmsOf(event)
    .filter(({ field, word }) => (word === undefined ? claimsField(label, field) : !isAskedFor(contract, calls, word)))
    .find(({ field }) => !testedFields(contract, { calls, reply }).isRead(field.replace(/^status\.text$/u, 'status')));
}

/** With `alt status == "paid"`, or a binding's condition on that reply's `status`, the diagram says what each value means. */
export function testedFields({ values, guards = [] }: Contract, { calls, reply }: Answered): Fields {
  const drawn = (values?.fragments ?? [])
    .flatMap((fragment) => fragment.values)
    .flatMap(({ sources }) => sources.flat())
    .filter(({ message }) => message === reply?.index || calls.includes(message));
  const conditions = [reply?.match, ...guards.filter((guard) => reply !== undefined && guard.reply === reply.index)];
  const bound = conditions.flatMap((one) => (one?.when === undefined ? [] : namesRead(one.when)));
  return new Fields([...drawn.map(({ field }) => field), ...bound.map(({ name }) => unqualified(name))]);
}

/** Whether a reply arrow cannot stand for an error. */
export const drawsSuccess = (contract: Contract, { index }: ContractMessage): boolean =>
  setbacksRuledOut(contract)[index]?.includes('error') === true;

/** Whether a reply arrow says that its call was granted, as `updated` does and `the number left` does not. */
export const drawsGrant = (contract: Contract, message: number): boolean =>
  setbacksRuledOut(contract)[message]?.includes('refusal') === true;

/** Whether an event says that its call failed, while the arrow draws a success. The rules for statuses come first. */
export function refusesDrawn(contract: Contract, message: ContractMessage, event: TraceEvent): boolean {
  const found = setbackOf(event);
  if (found === undefined || setbacksRuledOut(contract)[message.index]?.includes(found.kind) !== true) return false;
  const status = found.kind === 'rpc-error' ? undefined : readStatus(event);
  const isLeftToStatus = status !== undefined && (status.failed || message.match.status !== undefined);
  return !isLeftToStatus && !isAskedFor(contract, callsOfReply(message), found.word);
}

/** After `reject application`, `rejected` is the success. So is `timeout updated` after `set timeout`. */
export const isAskedFor = (
  { messages, drawn }: Contract,
  calls: readonly number[],
  word: string | undefined,
): boolean =>
  word !== undefined &&
  calls.some((call) =>
    partsOfName(drawn[messages[call]?.drawn ?? -1]?.text ?? '').some((own) => own.length > 3 && word.startsWith(own)),
  );

/** What a reply reports, and the word of its text that does so. */
export function setbackOf({ label, attributes = {} }: TraceEvent): { kind: Setback; word?: string } | undefined {
  if (attributes['status.text'] === RPC_ERROR) return { kind: 'rpc-error' };
  if (ERROR_ATTRIBUTES.some((name) => !NO_ERROR.test(String(attributes[name] ?? '')))) return { kind: 'error' };
  return setbackInText(label);
}

/** The word or the field with which a reply may report a setback, in any language. */
export function setbackWordOf(event: TraceEvent): string | undefined {
  const found = setbackOf(event);
  return (
    found?.word ??
    found?.kind ??
    alarmsOf(event).find(({ word }) => word !== undefined)?.word ??
    FOREIGN_FAILURE.exec(event.label)?.[0]
  );
}

/** In `timeout=30`, the word is only the name of a field. */
function setbackInText(label: string): { kind: Setback; word: string } | undefined {
  if (!MAY_BE_FAILURE.test(label)) return undefined;
  const words = partsOfName(label.replace(/\b(?!err)\w+=/giu, ''));
  const leading = words.slice(0, LEADING_WORDS).join(' ');
  const found = ERROR.exec(leading) ?? REFUSAL.exec(leading);
  if (found === null) return undefined;
  const isNegated =
    NEGATION_BEFORE.test(leading.slice(0, found.index)) || NEGATION_AFTER.test(words.join(' ').slice(found.index));
  return isNegated ? undefined : { kind: ERROR.test(leading) ? 'error' : 'refusal', word: found[0] };
}

const ALL: readonly Setback[] = ['error', 'rpc-error', 'refusal'];

/** By message. Prose may stand for an error if the diagram goes on to handle one. */
const setbacksRuledOut = perContract((contract): readonly (readonly Setback[])[] => {
  const isHandled = handledReplyTest(contract);
  return contract.messages.map((message) => {
    const words = wordsOf(contract, message);
    if (mayBeSetback(words)) return [];
    if (namesSuccess(message, words)) return ALL;
    // In JSON-RPC, a result is the opposite of an error.
    if (/result/u.test(words)) return ['rpc-error'];
    const name = partsOfName(contract.drawn[message.drawn]?.text.replace(/[({].*/su, '') ?? '').join(' ');
    if (name === '' || EITHER.test(name) || isHandled(message)) return [];
    // Beside `declined`, `the receipt` is the success. Of `printed` and `jammed`, either may be.
    const others = alternativesTo(contract, message);
    if (others.length > 0) return others.some(mayBeSetback) ? ALL : [];
    return ACHIEVEMENT.test(name) ? ALL : ['error', 'rpc-error'];
  });
});

const wordsOf = ({ drawn }: Contract, message: ContractMessage): string =>
  partsOfName(drawn[message.drawn]?.text ?? '').join(' ');

const mayBeSetback = (words: string): boolean =>
  [ERROR, REFUSAL, /\b(?:or|not?|blocked|dropped)\b/u].some((one) => one.test(words)) || suggestsError(words);

/** The words of the other replies to the same call. */
const alternativesTo = (contract: Contract, { drawn, replyOf }: ContractMessage): string[] =>
  contract.messages
    .filter((other) => other.kind === 'reply' && other.replyOf === replyOf && other.drawn !== drawn)
    .map((other) => wordsOf(contract, other));

/** A status of success, or the name of one certain message. */
function namesSuccess({ match: { status, orMessage = '' } }: ContractMessage, words: string): boolean {
  if (status !== undefined) return !canAgree(status, { kind: 'error' });
  const name = plainLabel(orMessage).replace(/\(.*/su, '');
  return SUCCESS.test(words) || (NAME.test(name) && !EITHER.test(words));
}

/** A reply in a retry loop, in a branch for an error, or directly above such a branch or a guard that tests it. */
function handledReplyTest(contract: Contract): (reply: ContractMessage) => boolean {
  const { messages, fragments = [], guards = [] } = contract;
  const { branches, retried } = errorBranches(contract);
  const handling = fragments
    .map(({ operands }) => operands.flatMap(({ arrows }) => arrows))
    .filter((arrows) => arrows.some((arrow) => branches.has(arrow)));
  return (reply) =>
    callsOfReply(reply).some((call) => retried.has(messages[call]?.drawn ?? -1)) ||
    branches.has(reply.drawn) ||
    guards.some((guard) => guard.reply === reply.index) ||
    handling.some(([first]) => first === reply.drawn + 1);
}
