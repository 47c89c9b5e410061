/** Reads what waits for the answers of a fan-out: its own label, and the branches below it. */
import type { Contract, ContractMessage, DrawnOperand, Node } from '../types.ts';
import { messagesIn } from '../walk-term.ts';
import { asksForValues, countedField, ownFields } from './counted-fields.ts';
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
import { areSameCount, branchesIn, excludedBy, isForShortfall, type Branch } from './waiting.ts';

type Drawn = Pick<Contract, 'messages' | 'drawn' | 'fragments'>;
type Found = Omit<FanOut, 'counts'>;
/** `unread`: the label seems to count. Undefined: it does not. */
type Count = AnswerCount | 'unread' | undefined;

/** The messages of a fan-out that a label may count. */
interface Answers extends Pick<AnswerCount, 'end'> {
  /** Those that finish a copy. */
  readonly last: readonly number[];
  /** Those have different texts, as `yes` and `no` do. */
  readonly areDifferent: boolean;
  /** A member still has a step of its own after its answer, so a count may mean either. */
  readonly hasLaterStep: boolean;
  /** Every copy has an answer that arrives. */
  readonly areRequired: boolean;
  /** The texts of the arrows above the first answer that members do not send. */
  readonly earlier: readonly string[];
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
  const read = (label: DrawnOperand, count: Count): AnswerCount[] => {
    const { text, line } = label;
    const kind = unreadPartOf(text, count, answers);
    if (kind !== undefined) unread.push({ kind, text, line });
    if (typeof count !== 'object') return [];
    const fields = fieldsOf(count, answers);
    const field = countedField(text, fields);
    const full = { ...count, ...(field && { field }) };
    if (kind === undefined && asksForValues(withoutNames(text, answers), fields, full))
      unread.push({ kind: 'answer', isOfValues: true, text, line });
    return [full];
  };
  const label = contract.fragments?.[fanOut.fragment]?.operands[fanOut.operand];
  const [own] = label === undefined ? [] : read(label, ownCount(label.text, answers));
  const branches = branchesIn(contract, below).filter((branch) => mayCount(contract, branch, fanOut, answers));
  const counts = branches.flatMap((one) => read(one.label, countOfBranch(contract, one, fanOut, answers)));
  if (own === undefined) return [...impliedCounts(counts, branches, answers), ...counts];
  const shortfall = branches.find((branch) => isForShortfall(branch, own));
  if (shortfall === undefined) return withOwnCount(own, counts);
  const waiting = excludedBy(shortfall, below);
  if (waiting.length === 0) read(shortfall.label, 'unread');
  return [{ ...own, waiting }, ...counts];
}

/** If the members answer only inside the branch, the fan-out has nothing to count. One answer there shows `at least one`. */
function countOfBranch(contract: Drawn, branch: Branch, fanOut: Found, answers: Answers): Count {
  const count = fullCount(branch, answers) ?? branchCount(branch.label, branch.place, fanOut, answers);
  const isOfMember = ({ drawn, from }: ContractMessage): boolean =>
    from === fanOut.lifeline && branch.label.arrows.includes(drawn);
  const isMisplaced = answers.end === 'send' && contract.messages.some(isOfMember);
  return typeof count === 'object' && isMisplaced && count.needed !== 1 ? 'unread' : count;
}

/** A branch that repeats the fan-out's count shows that it may not be reached, so only that branch waits. */
function withOwnCount(own: AnswerCount, counts: readonly AnswerCount[]): AnswerCount[] {
  if (!counts.some((count) => areSameCount(count, own))) return [own, ...counts];
  return counts.map((count) => (areSameCount(count, own) ? { ...own, ...count } : count));
}

/** The arrows between a fan-out and the first branch that counts still wait for every answer. */
function impliedCounts([first]: readonly AnswerCount[], branches: readonly Branch[], answers: Answers): AnswerCount[] {
  const isDistant = branches.some(({ place, between }) => place === first?.branch && between.length > 0);
  return isDistant && answers.areRequired ? [{ needed: 'all', messages: answers.last, end: answers.end }] : [];
}

/** Below later answers, `all succeeded` may be about those. A label must then name an arrow of this fan-out only. */
function mayCount({ messages, drawn }: Drawn, { label, between }: Branch, fanOut: Found, answers: Answers): boolean {
  const later = between.flatMap((index) => messages[index] ?? []).filter(({ from }) => from !== fanOut.hub);
  if (later.length === 0) return true;
  const texts = later.map((message) => drawn[message.drawn]?.text ?? '');
  const named = namedTexts(label.text, [...answers.texts.map(([, text]) => text), ...texts]);
  return named.length > 0 && !named.some((text) => texts.includes(text));
}

/** Beside `Vote(denied)`, the argument of `Vote(granted)` only tells the two arrows apart. */
function fieldsOf({ messages }: Pick<AnswerCount, 'messages'>, { texts, earlier }: Answers): string[] {
  const counted = texts.flatMap(([message, text]) => (messages.includes(message) ? text : []));
  const isAlone = (text: string): boolean =>
    texts.every(([, other]) => other === text || typeOf(other) !== typeOf(text));
  return ownFields(counted.filter(isAlone), earlier);
}

const typeOf = (text: string): string => text.replace(/\(.*/su, '');

const withoutNames = (label: string, { texts }: Answers): string =>
  withoutTexts(
    label,
    texts.map(([, text]) => typeOf(text)),
  );

/** With `Promise` and `Nack`, `until a majority accepts` counts both, which its author did not mean. */
function unreadPartOf(label: string, count: Count, answers: Answers): UnreadText['kind'] | undefined {
  if (count === undefined) return undefined;
  if (count === 'unread') return 'count';
  const clause = waitingClause(label) ?? label;
  if (count.branch !== undefined || readNames(clause, answers).named.length > 0) return undefined;
  const isOpen = answers.hasLaterStep ? !mentionsAnswers(clause) : answers.areDifferent && choosesAnswer(clause);
  return isOpen ? 'answer' : undefined;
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
  const arrives = (message: number): boolean => last.includes(message) && messages[message]?.receipt === undefined;
  const later = own.filter(({ index, from, to }) => from === lifeline && to === lifeline && index > Math.max(...last));
  const textOf = ({ drawn: arrow }: ContractMessage): string => drawn[arrow]?.text ?? '';
  return {
    end: waiter === undefined ? 'send' : 'receipt',
    last,
    hasLaterStep: later.length > 0,
    areRequired: !outerMessages(body, 'last', arrives).mayBeEmpty,
    earlier: messages
      .slice(0, Math.min(...counted))
      .filter(({ from }) => from !== lifeline)
      .map(textOf),
    areDifferent: new Set(own.filter(({ index }) => last.includes(index)).map(textOf)).size > 1,
    texts: [...sent, ...later].map((message) => [message.index, textOf(message)]),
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

function ownCount(label: string, answers: Answers): Count {
  const clause = waitingClause(label);
  if (clause === undefined) return undefined;
  const { named, rest } = readNames(clause, answers);
  const threshold = readThreshold(rest);
  return threshold === undefined
    ? 'unread'
    : { ...threshold, messages: named.length > 0 ? named : answers.last, end: answers.end };
}

const ALL_ANSWERED =
  /^all (?:\w+ ){0,2}(?:answered|replied|responded)(?:,|,? (?:but|and)) (?:no|without)\b(?!.*\bor\b)/iu;

/** `all answered, but no quorum` waits for an answer of any kind from every member. */
const fullCount = ({ label, place }: Branch, { last, end }: Answers): AnswerCount | undefined =>
  ALL_ANSWERED.test(label.text) ? { needed: 'all', messages: last, end, branch: place } : undefined;

/** `all items in stock` counts nothing, and neither does `no majority`. */
function branchCount(
  { text }: DrawnOperand,
  branch: NonNullable<AnswerCount['branch']>,
  { noun }: Found,
  answers: Answers,
): Count {
  const { named, rest } = readNames(text, answers);
  const threshold = readThreshold(rest);
  if (isNegated(rest.replace(/\bnot (?:including|counting)\b/u, ''))) return undefined;
  if (named.length === 0 && !speaksOfMembers(text, noun, answers)) return undefined;
  if (threshold === undefined) return mentionsMajority(text) || mentionsAmount(rest) ? 'unread' : undefined;
  if (named.length > 0) return { ...threshold, messages: named, end: 'receipt', branch };
  return answers.areDifferent ? 'unread' : { ...threshold, messages: answers.last, end: answers.end, branch };
}

const speaksOfMembers = (label: string, noun: string, answers: Answers): boolean =>
  countedField(label, fieldsOf({ messages: answers.last }, answers)) !== undefined ||
  mentionsMajority(label) ||
  mentionsAnswers(label) ||
  wordsOf(label).map(singular).includes(noun);
