/** Describes a count that was not reached. */
import { sentence, showAsIs } from '../../../base/secrets/index.ts';
import { answersText, neededAnswers, type Contract } from '../../../contract/index.ts';
import type { Violation } from '../../../verdict/index.ts';
import { listMembers, nameMessage, violationOf } from '../members/texts.ts';
import type { Obstacle } from './parts/part.ts';
import type { Step } from './steps.ts';

/** `waiting` is the step that came too early. Without it, the run ended. */
export function countViolation(
  contract: Contract,
  { gate: { count, fanOut }, answers, asked }: Extract<Obstacle, { kind: 'count' }>,
  waiting: (Pick<Step, 'event' | 'isReceipt'> & { readonly message: number }) | undefined,
): Violation {
  const answer = Math.min(...(count.messages.length > 0 ? count.messages : fanOut.first));
  const { needed, own } = neededAnswers(count, asked.count, asked.idleHub !== undefined);
  const members = answers.map(({ member }) => member);
  const numbers = { answered: members.length + own, needed: needed + own, size: asked.count + own };
  const counted = own === 0 ? members : [asked.hub, ...members];
  const names = counted.length === 0 ? '' : sentence` (${listMembers(counted)})`;
  const amount = count.needed === 'all' ? 'all' : numbers.needed;
  const rule =
    count.needed === 'majority'
      ? sentence`a majority is ${amount}`
      : sentence`it needs ${showAsIs(answersText(contract, count))} from ${amount}`;
  const arithmetic = sentence`${numbers.answered} of ${numbers.size}${names}; ${rule}`;
  const details = { members, count: numbers };
  if (waiting === undefined)
    return violationOf(
      contract,
      'missing',
      { message: answer },
      { ...details, text: sentence`${nameMessage(contract, answer)} stopped at ${arithmetic}` },
    );
  const text = sentence`${nameMessage(contract, waiting.message)} was ${waiting.isReceipt ? 'received' : 'sent'} with ${arithmetic}`;
  return violationOf(contract, 'out-of-order', { ...waiting, after: answer }, { ...details, text });
}
