/** A review in a terminal: it saves the answers on the command line, and prints what is left. */
import { printable, printableJson, withoutWorkflowCommands } from '../../../core/base/diagnostics/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { problem, type Problem } from '../../../cli/files/files.ts';
import { fail } from '../generate/sample-input.ts';
import type { Io } from '../../../cli/io.ts';
import { SET_ASIDE } from '../remedies/set-aside.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';
import { isCurrent, type KeptRecording } from '../../../extras/calls/cli/kept-recording.ts';
import { dueForRules } from './answered.ts';
import { readAnswer, type GivenAnswer } from './given-answers.ts';
import { answerCommand, howToAnswer } from './how-to-answer.ts';
import { nextSteps } from './next-steps.ts';
import { foundLines } from './operation-text.ts';
import { questionsOf, type Question } from './questions.ts';
import { reviewText } from './review-text.ts';
import { changesLock } from './lock.ts';
import { withRemedies } from './remedies.ts';
import type { Session } from './session.ts';
import type { View } from './views.ts';

/** Two screens. */
const LINES_MAX = 60;
/** The arrows get this many lines, however many the warnings and remedies need. */
const ROOM_MIN = 24;
const RULES_DUE = 'Every arrow has an answer. To add the stricter rules that the recording supports:';

export interface TerminalOptions {
  readonly answer?: readonly string[];
  readonly find?: string;
  readonly setAside?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
  readonly updateLock?: boolean;
}

/** Where a review prints, and the commands that repeat it. `print` does not mask. */
export interface Terminal {
  readonly io: Io;
  readonly print: Io['out'];
  readonly command: string;
  /** The lines of the warnings that were already printed. */
  readonly linesUsed: number;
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
  if (options.setAside === true) return setAside(terminal, session);
  const answered = await saveAnswers(session, options);
  if ('problem' in answered) return fail(io, answered);
  const locked = options.updateLock === true ? await session.lock() : { lines: [] };
  if ('error' in locked) return fail(io, problem('CLI102', 'asdrawn.lock', locked.error, 'make it writable'));
  const view = session.isCurrent ? await viewWithRemedies(session.saved) : session.saved;
  if (options.json === true) {
    print(`${printableJson(view.review)}\n`);
    io.err(textOf([...answered.lines, ...locked.lines]));
    return 0;
  }
  const footer = (asked: readonly Question[]): string[] =>
    footerOf(terminal, view, asked, { listsAll: options.all === true, locked: locked.lines });
  const room = Math.max(ROOM_MIN, LINES_MAX - terminal.linesUsed - footer(questionsOf(view.review)).length);
  const { lines, asked } = reviewText(view.review, options.all === true ? Infinity : room);
  print(withoutWorkflowCommands(textOf([...answered.lines, ...lines, ...footer(asked)])));
  return 0;
}

async function viewWithRemedies(view: View): Promise<View> {
  const specs = await withRemedies(view.project, view.specs);
  const diagrams = view.review.diagrams.map((diagram, at) => ({ ...diagram, remedies: specs[at]?.verdict.remedies }));
  return { ...view, specs, review: { ...view.review, diagrams } };
}

/** Lists the selected diagram under `exclude`. */
async function setAside({ io, print }: Terminal, session: Session): Promise<number> {
  const { specs } = session.saved;
  const addresses = specs.map(({ diagram }) => `${diagram.file}#${diagram.name}`);
  const refuse = (message: string, hint: string): number => fail(io, problem('CLI512', '--set-aside', message, hint));
  if (specs.length > 1)
    return refuse(
      'it takes one diagram',
      `name one, as in: ${io.command} review ${shellWord(addresses[0] ?? '')} --set-aside`,
    );
  const written = await session.write({ rounds: [{ answers: [], diagram: 0, rule: SET_ASIDE.name }], answers: [] });
  if ('error' in written) return refuse(written.error, `to draw its flow from the code: ${io.command} record --help`);
  print(
    withoutWorkflowCommands(
      textOf([`no longer checked: ${addresses.join()}`, ...written.lines, `next: ${io.command} review`]),
    ),
  );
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
  { answer: texts = [], updateLock }: TerminalOptions,
): Promise<{ readonly lines: readonly string[] } | Problem> {
  const addsRules = updateLock === true && dueForRules(session.saved).length > 0;
  if (texts.length === 0 && !addsRules) return { lines: [] };
  const given: GivenAnswer[] = [];
  for (const text of texts) {
    const read = readAnswer(session.saved.review, text);
    if ('problem' in read) return read;
    given.push(read);
  }
  const written = await session.write({ answers: given.flatMap(({ answers }) => answers) });
  if ('error' in written)
    return problem('CLI512', '--answer', written.error, 'correct that, and give the answers again');
  return { lines: [...given.map(({ echo }) => echo), ...written.lines, ''] };
}

const failedTestsLines = ({ calls }: View['project']['trace']): string[] =>
  calls?.failedTests === undefined
    ? []
    : ['The command failed, so only the tests that passed are used. Once it succeeds:'];

function footerOf(
  { io, command, kept }: Terminal,
  { review, specs, all, loaded, project }: View,
  asked: readonly Question[],
  { listsAll, locked }: { readonly listsAll: boolean; readonly locked: readonly string[] },
): string[] {
  const isBehind = review.warnings.length === 0 && specs.some(({ verdict }) => lacksRecordedCalls(verdict));
  const setAsideCommand = specs.length === 1 ? command : `${io.command} review FILE#NAME`;
  const source = kept !== undefined && !isCurrent(kept) ? ` ${kept.source}` : '';
  return [
    ...howToAnswer(command, asked),
    ...(asked.length > 0 && all.length > 1 ? [`To stop checking a diagram: ${setAsideCommand} --set-aside`] : []),
    '',
    ...(isBehind && kept !== undefined ? [`to record again: ${command} ${kept.source}`] : []),
    ...review.warnings.map((one) => `warning: ${one}`),
    ...locked,
    ...(dueForRules({ specs, loaded }).length > 0 ? [`${RULES_DUE} ${command} --update-lock`] : []),
    ...failedTestsLines(project.trace),
    ...nextSteps(specs, review.exitCode, {
      listsAll,
      ifPassing: `${io.command} ${specs.length < all.length ? 'review' : 'check'}`,
      ifUnsettled: answerCommand(command, review, asked),
      ...(specs.some(changesLock) && { toLock: `${command} --update-lock${source}` }),
    }),
  ];
}

/** Whether a new recording may decide the verdict, as when an answer names a function that the last one left out. */
const lacksRecordedCalls = ({ isOfCalls, outcome, arrows }: SpecVerdict): boolean =>
  isOfCalls === true && outcome !== 'conforms' && arrows.some(({ callStatus }) => callStatus === 'not-recorded');
