/** A review in a terminal: it saves the answers on the command line, and prints what is left. */
import { printable, printableJson, withoutWorkflowCommands } from '../../base/diagnostics/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { problem, type Problem } from '../files.ts';
import { fail } from '../generate/sample-input.ts';
import type { Io } from '../io.ts';
import { isCurrent, type KeptRecording } from '../trace-sources/kept-recording.ts';
import { readAnswer, type GivenAnswer } from './given-answers.ts';
import { answerCommand, howToAnswer } from './how-to-answer.ts';
import { nextSteps } from './next-steps.ts';
import { foundLines } from './operation-text.ts';
import { questionsOf, type Question } from './questions.ts';
import { reviewText } from './review-text.ts';
import { changesLock, type Session, type View } from './session.ts';

/** Two screens. */
const LINES_MAX = 60;

export interface TerminalOptions {
  readonly answer?: readonly string[];
  readonly find?: string;
  readonly all?: boolean;
  readonly json?: boolean;
  readonly updateLock?: boolean;
}

/** Where a review prints, and the commands that repeat it. `print` does not mask. */
export interface Terminal {
  readonly io: Io;
  readonly print: Io['out'];
  readonly command: string;
  /** The recording, if it is a kept one. */
  readonly kept: KeptRecording | undefined;
}

const textOf = (lines: readonly string[]): string => lines.map((line) => `${printable(line)}\n`).join('');

/** Returns the exit code. */
export async function reviewInTerminal(
  terminal: Terminal,
  session: Session,
  options: TerminalOptions,
): Promise<number> {
  const { io, print } = terminal;
  if (options.find !== undefined) return printFound(terminal, session, options.find, options);
  const answered = await saveAnswers(session, options.answer ?? []);
  if ('problem' in answered) return fail(io, answered);
  const { view } = answered;
  const locked = options.updateLock === true ? await session.lock(view) : { lines: [] };
  if ('error' in locked) return fail(io, problem('CLI102', 'asdrawn.lock', locked.error, 'make it writable'));
  if (options.json === true) {
    print(`${printableJson(view.review)}\n`);
    io.err(textOf([...answered.lines, ...locked.lines]));
    return 0;
  }
  const isLockBehind = options.updateLock !== true && view.specs.some(changesLock);
  const footer = (asked: readonly Question[]): string[] =>
    footerOf(terminal, view, asked, { isLockBehind, locked: locked.lines });
  const room = LINES_MAX - footer(questionsOf(view.review)).length;
  const { lines, asked } = reviewText(view.review, options.all === true ? Infinity : room);
  print(withoutWorkflowCommands(textOf([...answered.lines, ...lines, ...footer(asked)])));
  return 0;
}

function printFound({ print, command }: Terminal, session: Session, text: string, options: TerminalOptions): number {
  const calls = session.search(text);
  const how = calls.length === 0 ? [] : [`To answer with one, give the text before "#": ${command} --answer LINE=CALL`];
  const lines = [...foundLines(calls, text, options.all === true), ...how];
  print(options.json === true ? `${printableJson({ v: 1, calls })}\n` : withoutWorkflowCommands(textOf(lines)));
  return 0;
}

/** Writes all the answers, or none. */
async function saveAnswers(
  session: Session,
  texts: readonly string[],
): Promise<{ readonly view: View; readonly lines: readonly string[] } | Problem> {
  const first = session.first;
  if (texts.length === 0) return { view: first, lines: [] };
  const given: GivenAnswer[] = [];
  for (const text of texts) {
    const read = readAnswer(first.review, text);
    if ('problem' in read) return read;
    given.push(read);
  }
  const written = await session.write(given.flatMap(({ answers }) => answers));
  if ('error' in written)
    return problem('CLI512', '--answer', written.error, 'correct that, and give the answers again');
  return { view: written.view, lines: [...given.map(({ echo }) => echo), ...written.lines, ''] };
}

function footerOf(
  { io, command, kept }: Terminal,
  { review, specs }: View,
  asked: readonly Question[],
  { isLockBehind, locked }: { readonly isLockBehind: boolean; readonly locked: readonly string[] },
): string[] {
  const isBehind = review.warnings.length === 0 && specs.some(({ verdict }) => lacksRecordedCalls(verdict));
  const source = kept !== undefined && !isCurrent(kept) ? ` ${kept.source}` : '';
  return [
    ...howToAnswer(command, asked),
    '',
    ...(isBehind && kept !== undefined ? [`to record again: ${command} ${kept.source}`] : []),
    ...review.warnings.map((one) => `warning: ${one}`),
    ...locked,
    ...nextSteps(io, specs, review.exitCode, {
      ifUnsettled: answerCommand(command, review, asked),
      ...(isLockBehind && { toLock: `${command} --update-lock${source}` }),
    }),
  ];
}

/** Whether a new recording may decide the verdict, as when an answer names a function that the last one left out. */
const lacksRecordedCalls = ({ isOfCalls, outcome, arrows }: SpecVerdict): boolean =>
  isOfCalls === true && outcome !== 'conforms' && arrows.some(({ callStatus }) => callStatus === 'not-recorded');
