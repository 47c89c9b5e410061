/** The commands that a terminal review prints. They select the same diagrams and recording as the one that ran. */
import { bindingLine, type Review } from '../../review/index.ts';
import { NOT_A_CALL } from '../../../core/contract/index.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';
import type { Io } from '../../../cli/io.ts';
import { flagsText, shellWord } from '../../../cli/hints/shell-word.ts';
import type { SpecOptions } from '../../../cli/input/specs.ts';
import { traceArguments } from '../../../cli/trace-sources/trace-input.ts';
import { PLACEHOLDER } from './given-answers.ts';
import { addressOf, questionsOf, type Question } from './questions.ts';

type Flags = Pick<SpecOptions, 'diagram' | 'binding'> & SampleOptions;

/** `review` with these diagrams. A test command is not repeated, since its recording is kept. */
export function reviewCommandLine(io: Io, named: readonly string[], flags: Flags): string {
  const { config, binding, diagram, sampleEvents, trace, endpoint } = flags;
  const settings = {
    binding,
    diagram,
    'no-config': config === false,
    config,
    'sample-events': sampleEvents,
  };
  const source = (trace ?? endpoint) === undefined ? '' : ` ${traceArguments(flags)}`;
  return [io.command, 'review', ...named.map(shellWord)].join(' ') + flagsText(settings) + source;
}

const NOTHING_TO_ASK = 'add a test that runs the flow of the diagram, and record again';

/**
 * The command that answers these questions. It has placeholders, since even a good guess may be wrong. If all their arrows
 * are known, one of them probably means another call.
 */
export function answerCommand(command: string, review: Review, asked: readonly Question[]): string {
  if (questionsOf(review).length === 0) return NOTHING_TO_ASK;
  const arrows = asked.map(([first]) => first);
  const unsettled = arrows.filter(({ arrow }) => arrow.state !== 'known');
  const words = (unsettled.length > 0 ? unsettled : arrows)
    .sort((one, other) => one.at - other.at)
    .map((one) => shellWord(`${addressOf(review, one)}=${PLACEHOLDER}`));
  return words.length === 0 ? `${command} --all` : `${command} --answer ${words.join(' ')}`;
}

/** What an answer may be, and how to see more. Empty if nothing is asked. */
export function howToAnswer(command: string, [question]: readonly Question[]): string[] {
  if (question === undefined) return [];
  const [{ arrow, diagram }] = question;
  const line = arrow.candidates[0]?.line ?? bindingLine(arrow.key, NOT_A_CALL);
  return [
    '',
    `Candidates are guesses, so read the code. Answer with LINE=${PLACEHOLDER}: a candidate's number, 0 for "${NOT_A_CALL}", or any recorded call.`,
    `Each answer becomes a line in ${diagram.binding}, such as: ${line}`,
    `To search the recorded calls: ${command} --find WORD`,
    `To see more: ${command} --all   (or, in a browser: --page)`,
  ];
}
