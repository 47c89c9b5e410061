/** The answers that one pass through a fan-out has for one of its counts. */
import { neededAnswers } from '../../../../contract/index.ts';
import type { Gate } from '../orderings.ts';
import type { Candidate } from '../steps.ts';
import type { Answer, Asked, Move, Obstacle, Wait } from './part.ts';

/** A gate that nothing has passed yet. */
export interface Counter {
  readonly gate: Gate;
  readonly latest: AnswerList;
  /** The length of that list, which may have a member more than once. */
  readonly length: number;
}

type AnswerList = (Answer & { readonly earlier: AnswerList }) | undefined;

/** The counter after a move of this member. */
export function counted(counter: Counter, { step, candidate, evidence }: Move, member: string): Counter {
  const { gate, latest, length } = counter;
  const isCertain = (candidate.rivals & ~gate.answers) === 0n;
  if (!isAnswer(gate, candidate) || !(isCertain || evidence.isLenient)) return counter;
  if (!gate.accepts(step.event.sourced.event)) return counter;
  return { gate, latest: { member, step, earlier: latest }, length: length + 1 };
}

const isAnswer = ({ answers }: Gate, { countsAs }: Candidate): boolean => (countsAs & answers) !== 0n;

/** The first answer of each member. */
function answersOf({ latest }: Counter): Answer[] {
  const byMember = new Map<string, Answer>();
  for (let answer = latest; answer !== undefined; answer = answer.earlier) byMember.set(answer.member, answer);
  return [...byMember.values()].reverse();
}

/** Counters with equal keys allow the same future. */
export function counterKey(counter: Counter): string {
  const answers = answersOf(counter).map(({ member, step }) => `${JSON.stringify(member)}${step.time.key}`);
  return `${counter.gate.bit}:${answers.sort().join()}`;
}

const neededBy = ({ gate }: Counter, { count, idleHub }: Asked): number =>
  neededAnswers(gate.count, count, idleHub !== undefined).needed;

/** Whether enough members have answered. */
export const isReached = (counter: Counter, asked: Asked): boolean =>
  counter.length >= neededBy(counter, asked) && answersOf(counter).length >= neededBy(counter, asked);

/** Nothing, if enough members had answered before the wait. */
export function shortfall(counter: Counter, { move, evidence }: Wait, asked: Asked): Obstacle[] {
  const { gate } = counter;
  const needed = neededBy(counter, asked);
  const all = answersOf(counter);
  const answers = move === undefined ? all : all.filter(({ step }) => step.time.precedes(move.step.time));
  if (answers.length >= needed) return [];
  if (evidence.isLenient && move !== undefined && all.length + answersBeside(gate, move) >= needed) return [];
  return [{ kind: 'count', gate, answers, asked }];
}

/** How many later steps are answers that may have come before the move. */
const answersBeside = (gate: Gate, { step }: Move): number =>
  step.time.unorderedSteps().filter(({ candidates }) => candidates.some((one) => isAnswer(gate, one))).length;
