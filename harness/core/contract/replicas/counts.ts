/** Reads what waits for the answers of a fan-out: its own label, and the branches directly below it. */
import type { Contract, ContractMessage, DrawnOperand, Node } from '../types.ts';
import { messagesIn } from '../walk-term.ts';
import {
  choosesAnswer,
  isNegated,
  mentionsAmount,
  mentionsAnswers,
  mentionsMajority,
  namedTexts,
  readThreshold,
  waitingClause,
  withoutTexts,
} from './labels.ts';
import { singular, wordsOf } from './member-names.ts';
import { outerMessages } from './outer-messages.ts';
import type { AnswerCount, FanOut, UnreadText } from './types.ts';

type Drawn = Pick<Contract, 'messages' | 'drawn' | 'fragments'>;
type Found = Omit<FanOut, 'counts'>;

/** The messages of a fan-out that a label may count. */
interface Answers extends Pick<AnswerCount, 'end'> {
  /** Those that finish a copy. */
  readonly last: readonly number[];
  /** Those have different texts, as `yes` and `no` do. */
  readonly areDifferent: boolean;
  /** By its text, each message that a member sends. */
  readonly texts: readonly (readonly [message: number, text: string])[];
}

/** The counts of a fan-out. Labels that seem to count, and cannot be read, are added to `unread`. */
export function countsOf(
  contract: Drawn,
  fanOut: Found,
  { body, below }: { readonly body: Node; readonly below: readonly Node[] },
  unread: UnreadText[],
): AnswerCount[] {
  const answers = answersOf(contract, fanOut, body);
  const end = below.findIndex(({ kind }) => !['alt', 'opt', 'break'].includes(kind));
  const branches = below
    .slice(0, end < 0 ? undefined : end)
    .flatMap((node) => ('fragment' in node ? (node.fragment ?? []) : []));
  const readings = [fanOut.fragment, ...branches].flatMap((fragment) =>
    (contract.fragments?.[fragment]?.operands ?? []).map((label, operand) => ({
      label,
      count:
        fragment === fanOut.fragment
          ? ownCount(operand === fanOut.operand ? label.text : '', answers)
          : branchCount(label, { fragment, operand }, fanOut, answers),
    })),
  );
  for (const { label, count } of readings) {
    const kind = unreadPartOf(label.text, count, answers);
    if (kind !== undefined) unread.push({ kind, text: label.text, line: label.line });
  }
  return readings.flatMap(({ count }) => (typeof count === 'object' ? count : []));
}

/** With `Promise` and `Nack`, `until a majority accepts` counts both, which its author did not mean. */
function unreadPartOf(
  label: string,
  count: AnswerCount | 'unread' | undefined,
  answers: Answers,
): UnreadText['kind'] | undefined {
  if (count === undefined) return undefined;
  if (count === 'unread') return 'count';
  if (count.branch !== undefined || !answers.areDifferent) return undefined;
  const clause = waitingClause(label) ?? label;
  return readNames(clause, answers).named.length === 0 && choosesAnswer(clause) ? 'answer' : undefined;
}

/** The hub gets the answers. If nothing comes back to it, the last participant that a member sends to does. */
function answersOf({ messages, drawn }: Drawn, { lifeline, hub }: Found, body: Node): Answers {
  const own = messagesIn(body).flatMap((index) => messages[index] ?? []);
  const sent = own.filter(({ from, to }) => from === lifeline && to !== lifeline);
  const waiter = sent.some(({ to }) => to === hub) ? hub : sent.at(-1)?.to;
  const isAnswer = ({ from, to }: ContractMessage): boolean =>
    waiter === undefined ? to === lifeline : from === lifeline && to === waiter;
  const counted = new Set(own.filter(isAnswer).map(({ index }) => index));
  const last = outerMessages(body, 'last', (message) => counted.has(message)).messages;
  const textOf = ({ drawn: arrow }: ContractMessage): string => drawn[arrow]?.text ?? '';
  return {
    end: waiter === undefined ? 'send' : 'receipt',
    last,
    areDifferent: new Set(own.filter(({ index }) => last.includes(index)).map(textOf)).size > 1,
    texts: sent.map((message) => [message.index, textOf(message)]),
  };
}

/** The messages that a label names, and the rest of the label. */
function readNames(label: string, { texts }: Answers): { readonly named: number[]; readonly rest: string } {
  const names = namedTexts(
    label,
    texts.map(([, text]) => text),
  );
  return {
    named: texts.flatMap(([message, text]) => (names.includes(text) ? message : [])),
    rest: withoutTexts(label, names),
  };
}

function ownCount(label: string, answers: Answers): AnswerCount | 'unread' | undefined {
  const clause = waitingClause(label);
  if (clause === undefined) return undefined;
  const { named, rest } = readNames(clause, answers);
  const threshold = readThreshold(rest);
  return threshold === undefined
    ? 'unread'
    : { ...threshold, messages: named.length > 0 ? named : answers.last, end: answers.end };
}

/** `all items in stock` counts nothing, and neither does `no majority`. */
function branchCount(
  { text }: DrawnOperand,
  branch: NonNullable<AnswerCount['branch']>,
  { noun }: Found,
  answers: Answers,
): AnswerCount | 'unread' | undefined {
  const { named, rest } = readNames(text, answers);
  const threshold = readThreshold(rest);
  if (isNegated(rest.replace(/\bnot (?:including|counting)\b/u, ''))) return undefined;
  if (named.length === 0 && !speaksOfMembers(text, noun)) return undefined;
  if (threshold === undefined) return mentionsMajority(text) || mentionsAmount(rest) ? 'unread' : undefined;
  if (named.length > 0) return { ...threshold, messages: named, end: 'receipt', branch };
  return answers.areDifferent ? 'unread' : { ...threshold, messages: answers.last, end: answers.end, branch };
}

const speaksOfMembers = (label: string, noun: string): boolean =>
  mentionsMajority(label) || mentionsAnswers(label) || wordsOf(label).map(singular).includes(noun);
