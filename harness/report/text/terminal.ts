/** Colours and columns for text reports. */
import { displayWidth, withoutWorkflowCommands } from '../../core/base/diagnostics/index.ts';
import type { Outcome } from '../../core/verdict/index.ts';
import { shortened } from '../disclosure/long-text.ts';

/** The maximum length of a line, in characters. */
const LINE_MAX = 2_000;

export const joinLines = (lines: readonly string[]): string =>
  lines.map((line) => `${withoutWorkflowCommands(shortened(line, LINE_MAX)).trimEnd()}\n`).join('');

export type Paint = (outcome: Outcome, text: string) => string;

export const plain: Paint = (_outcome, text) => text;

const ANSI: Readonly<Record<Outcome, string>> = {
  conforms: '32',
  violates: '31',
  incomplete: '33',
  inconclusive: '33',
  vacuous: '35',
};
export const ansi: Paint = (outcome, text) => `\u001b[${ANSI[outcome]}m${text}\u001b[39m`;

export const padded = (text: string, columns: number): string =>
  text + ' '.repeat(Math.max(0, columns - displayWidth(text)));

/** Indents each line that is not empty. */
export const indent = (columns: number, lines: readonly string[]): readonly string[] =>
  lines.map((line) => (line === '' ? '' : ' '.repeat(columns) + line));

/** Shortens a text to a number of columns, ending it with an ellipsis. */
export function cut(text: string, columns: number): string {
  // Measuring a label of a million characters would take long.
  if (text.length <= 10 * columns && displayWidth(text) <= columns) return text;
  let out = '';
  for (const character of text) {
    if (displayWidth(out) + displayWidth(character) > columns - 1) break;
    out += character;
  }
  return `${out}…`;
}

/** Joins pieces into lines of at most `columns`. A longer piece gets a line of its own. */
export function wrap(pieces: readonly string[], separator: string, columns: number): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    const joined = last === undefined ? piece : `${last}${separator}${piece}`;
    if (last !== undefined && displayWidth(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(piece);
  }
  return lines;
}
