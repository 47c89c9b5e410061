/** Colours and columns for text reports. */
import { displayWidth, withoutWorkflowCommands } from '../diagnostics/index.ts';
import type { Outcome } from '../verdict/index.ts';
import { shortened } from './long-text.ts';

/** In characters. */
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
