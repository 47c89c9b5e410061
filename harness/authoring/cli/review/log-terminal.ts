/** The review of a log in a terminal: it saves the answers on the command line, and prints what is left. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { printable, printableJson, withoutWorkflowCommands } from '../../../core/base/diagnostics/index.ts';
import { problem, type Problem } from '../../../cli/files/files.ts';
import { fail } from '../generate/sample-input.ts';
import { readLogAnswers } from './log-answers.ts';
import { foundLogLines, logReviewLines } from './log-text.ts';
import type { Session } from './session.ts';
import type { Terminal, TerminalOptions } from './terminal.ts';

const textOf = (lines: readonly string[]): string =>
  withoutWorkflowCommands(lines.map((line) => `${printable(line)}\n`).join(''));

/** The command that checks the log of a review. */
export const checkCommandOf = ({ command }: Terminal['io'], review: string): string =>
  review.replace(`${command} review`, `${command} check`).replace(/ --sample-events \d+/, '');

/** Returns the exit code. */
export async function reviewLogInTerminal(
  { io, print, command }: Terminal,
  session: Session,
  { find, answer = [], json, all }: TerminalOptions,
): Promise<number> {
  if (find !== undefined) {
    const calls = groupsOf(session.search(find), ({ value }) => value).map(([first]) => first);
    print(json === true ? `${printableJson({ v: 1, calls })}\n` : textOf(foundLogLines(calls, find)));
    return 0;
  }
  const saved = answer.length === 0 ? [] : await saveAnswers(session, answer);
  if ('problem' in saved) return fail(io, saved);
  const { review } = session.saved;
  if (json === true) {
    print(`${printableJson(review)}\n`);
    io.err(textOf(saved));
    return 0;
  }
  const check = checkCommandOf(io, command);
  print(textOf([...saved, ...logReviewLines(review, { review: command, check }, all === true)]));
  return 0;
}

/** Writes all the answers, or none. Each offer is made for the binding that the answers before it give. */
async function saveAnswers(session: Session, texts: readonly string[]): Promise<readonly string[] | Problem> {
  const { review, specs } = session.saved;
  const read = readLogAnswers(texts, review, session.proposals);
  if ('problem' in read) return read;
  const rounds = read.offers.map((rule, at) => ({ answers: at === 0 ? read.answers : [], diagram: 0, rule }));
  if (rounds.length > 0 && review.diagrams.length > 1)
    return problem(
      'CLI512',
      '--answer',
      `"${read.offers.join()}" is for one diagram`,
      'name it, as in: review FILE#NAME',
    );
  const written = await session.write({ rounds, answers: rounds.length === 0 ? read.answers : [] });
  if ('error' in written)
    return problem('CLI512', '--answer', written.error, 'correct that, and give the answers again');
  const echoes = read.answers.map(({ diagram, arrow, value }) => {
    const { line, text } = specs[diagram]?.verdict.arrows[arrow] ?? {};
    return `answered: line ${line}, ${text}: ${value}`;
  });
  return [...echoes, ...read.offers.map((name) => `added: ${name}`), ...written.lines, ''];
}
