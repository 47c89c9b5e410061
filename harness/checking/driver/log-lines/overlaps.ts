/** Without a key, the guessed lines of overlapping runs look like one run that is out of order. */
import { enclosingOperands, type Contract } from '../../../core/contract/index.ts';
import type { LineFacts, MessageLines } from '../../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { named, type Question } from './questions.ts';

/** A question if every violation is a run that begins early, and each required arrow occurs once for each run. */
export function overlapQuestions(
  { instances }: SpecVerdict,
  contract: Contract,
  facts: LineFacts,
): readonly Question[] {
  const [first] = facts.messages;
  if (first === undefined || facts.messages.every(({ phrases }) => phrases.length > 0)) return [];
  const beginsEarly = ({ key, violations: [violation] }: InstanceVerdict): boolean =>
    Object.keys(key).length === 0 &&
    violation?.event !== undefined &&
    violation.event?.traceId === undefined &&
    first.arrows.includes(Number(violation.arrow));
  const violating = instances.filter(({ outcome }) => outcome === 'violates');
  if (violating.length === 0 || !violating.every(beginsEarly) || !areBalanced(facts, contract)) return [];
  const text = `the runs may overlap, since ${named(first.text)} comes again before the run above it has ended; draw the ID of a run, as in ${first.words}(id), or name it as "instance"`;
  return [{ prevents: 'violation', text }];
}

/** Whether each required arrow occurs as often as the first. */
export function areBalanced({ messages }: LineFacts, { fragments = [] }: Contract): boolean {
  const operandsOf = enclosingOperands(fragments);
  const depthOf = (arrow: number): number => operandsOf(arrow).filter(({ fragment }) => fragment.kind !== 'par').length;
  const runsIn = ({ wordings, arrows }: MessageLines): number =>
    wordings.reduce((sum, { count }) => sum + count, 0) / arrows.length;
  const depth = depthOf(Number(messages[0]?.arrows[0]));
  const required = messages.filter(({ arrows }) => arrows.every((arrow) => depthOf(arrow) <= depth));
  return new Set(required.map(runsIn)).size < 2;
}
