/** Says how the texts about replicas were read, for `explain` and for the notes of a verdict. */
import { quoted } from '../patterns/names.ts';
import type { Contract, Lifeline } from '../types.ts';
import { placeName } from '../walk-term.ts';
import { readThreshold, waitingClause } from './labels.ts';
import { nounOf } from './member-names.ts';
import type { AnswerCount, FanOut, UnreadText } from './types.ts';

/** `line 3`, for a fan-out or the branch of a count. */
export const operandPlace = (
  contract: Contract,
  { fragment, operand }: Pick<FanOut, 'fragment' | 'operand'>,
): string => {
  const drawn = contract.fragments?.[fragment];
  return placeName(contract, drawn && { file: drawn.file, line: drawn.operands[operand]?.line ?? drawn.line });
};

/** `"Vote yes" or "Vote no"`. */
export const answersText = ({ messages, drawn }: Contract, count: AnswerCount): string =>
  [...new Set(count.messages.map((message) => quoted(drawn[messages[message]?.drawn ?? -1]?.text ?? '')))].join(
    ' or ',
  ) + (count.field === undefined ? '' : ` with ${count.field.name}=${count.field.value}`);

/** What to write so that a text is checked. `lifeline` is the one that the text is probably about. */
export function unreadAdvice(
  contract: Contract,
  { kind, text, isOfValues, ...at }: UnreadText,
  lifeline: Lifeline | undefined,
): string {
  const noun = lifeline === undefined ? 'replica' : nounOf(lifeline);
  const subject = `${placeName(contract, at)} ${quoted(text)}`;
  const amount = readThreshold(waitingClause(text) ?? text)?.needed === 'all' ? 'all' : 'a majority';
  switch (kind) {
    case 'fan-out':
      return `${subject} is not read as a fan-out, so no ${noun} is required to take part; write "for each ${noun}${/^until\b/iu.test(text) ? `, ${text}` : ''}"`;
    case 'count':
      return `the count in ${subject} is not checked; write "loop for each ${noun}, until ${amount}", or "alt ${amount} sent ANSWER" directly below that loop`;
    case 'answer':
      if (isOfValues)
        return `${subject} counts answers whatever their values are; only a constant is checked, as in "${amount} sent ANSWER(FIELD=true)"`;
      return `${subject} names none of the answers, so each of them counts; write "sent" and the text of one arrow, as in "until ${amount} sent ANSWER"`;
    case 'prose':
      return `${subject} is not checked; to require a majority, put the arrows of ${lifeline?.label ?? 'the replicas'} in "loop for each ${noun}, until a majority sent ANSWER"`;
  }
}
