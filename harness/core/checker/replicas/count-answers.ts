/** Counts the members that had answered when something went on. */
import { answersText, neededAnswers, type AnswerCount, type Contract } from '../../contract/index.ts';
import { baseMessage } from '../algebra/ordering.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import type { TraceOrder } from '../partial-order/decide.ts';
import { listMembers, nameMessage, violationOf, type Finding } from './findings.ts';
import { messageAt, pathTo } from './layout.ts';
import { endsOf, isBefore, type Consumed, type End, type Visit } from './visits.ts';

/** A visit, in a trace with this order. */
export interface VisitContext {
  readonly contract: Contract;
  readonly visit: Visit;
  readonly order: TraceOrder | null;
}

/** Whether a message is in the branch that waits for a count. */
export const isInBranch = (contract: Contract, branch: NonNullable<AnswerCount['branch']>, message: number): boolean =>
  pathTo(contract, message).some(
    ({ node, child }) => 'fragment' in node && node.fragment === branch.fragment && child === branch.operand,
  );

/** An error is no answer, unless the diagram draws it. */
function isAnswer(contract: Contract, { messages }: AnswerCount, { message, event }: Consumed): boolean {
  const { status, branch } = messageAt(contract, message).match;
  return messages.includes(message) && ((status ?? branch) !== undefined || !isUnsuccessful(event.sourced.event));
}

/** Whether a reply fits another reply to its call as well, such as `Vote no` beside `Vote yes`. */
const isAmbiguous = (contract: Contract, { messages }: AnswerCount, { message, event }: Consumed): boolean =>
  event.messages.some(
    (other) =>
      !messages.includes(baseMessage(contract, other)) &&
      (messageAt(contract, other).replyOf ?? -1) === messageAt(contract, message).replyOf,
  );

/** Checks that a count was reached before `step`, or else by the end of the run. */
export function checkCount(context: VisitContext, count: AnswerCount, step?: End): Finding[] {
  const { contract, visit, order } = context;
  const answers = [...visit.copies].map(([member, copy]) => ({
    member,
    ends: copy.flatMap((one) => endsOf(one, order)).filter(({ isReceipt }) => isReceipt === (count.end === 'receipt')),
  }));
  const isCertain = (end: End): boolean =>
    isAnswer(contract, count, end.of) &&
    !isAmbiguous(contract, count, end.of) &&
    (step === undefined ? end.position < Number.MAX_SAFE_INTEGER : isBefore(order, end, step));
  const arrived = answers.flatMap(({ member, ends }) =>
    ends
      .filter(isCertain)
      .slice(0, 1)
      .map(({ of }) => ({ member, index: of.event.index })),
  );
  const { needed } = neededAnswers(count, visit.members.length, visit.isHubMember);
  if (arrived.length >= needed) return [];
  const isPossible = (end: End): boolean =>
    step !== undefined &&
    !isBefore(order, step, end) &&
    end.of.event.messages.some((message) => isAnswer(contract, count, { ...end.of, message }));
  const isDoubt = answers.filter(({ ends }) => ends.some(isPossible)).length >= needed;
  const members = arrived.map(({ member }) => member);
  const violation = countViolation(context, count, members, step);
  return [
    {
      violation,
      status: step === undefined ? 'pending' : isDoubt ? 'doubt' : 'certain',
      arrived: arrived.map(({ index }) => index),
    },
  ];
}

function countViolation(
  context: VisitContext,
  count: AnswerCount,
  members: readonly string[],
  step: End | undefined,
): Finding['violation'] {
  const { contract, visit } = context;
  const [answer = 0] = count.messages;
  const { needed, own } = neededAnswers(count, visit.members.length, visit.isHubMember);
  const numbers = { answered: members.length + own, needed: needed + own, size: visit.members.length + own };
  const arithmetic = arithmeticText(contract, count, own === 0 ? members : [visit.hub, ...members], numbers);
  const details = { members, count: numbers };
  if (step === undefined)
    return violationOf(
      contract,
      'missing',
      { message: answer },
      { ...details, text: `${nameMessage(contract, answer)} stopped at ${arithmetic}` },
    );
  const text = `${nameMessage(contract, step.of.message)} was ${step.isReceipt ? 'received' : 'sent'} with ${arithmetic}`;
  return violationOf(contract, 'out-of-order', { ...step.of, after: answer }, { ...details, text });
}

/** `2 of 5 (Leader, follower-1); a majority is 3`. */
function arithmeticText(
  contract: Contract,
  count: AnswerCount,
  counted: readonly string[],
  { needed, size }: Record<'needed' | 'size', number>,
): string {
  const names = counted.length === 0 ? '' : ` (${listMembers(counted)})`;
  const rule =
    count.needed === 'majority'
      ? `a majority is ${needed}`
      : `it needs ${answersText(contract, count)} from ${count.needed === 'all' ? 'all' : needed}`;
  return `${counted.length} of ${size}${names}; ${rule}`;
}
