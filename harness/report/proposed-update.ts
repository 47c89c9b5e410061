/** The wording and the limits that the HTML and Markdown reports share for a proposed update. */
import { printable } from '../base/diagnostics/index.ts';
import { shortened } from './long-text.ts';
import type { ProposedUpdate } from './types.ts';

export const UPDATE_TITLE = 'If the diagram is out of date';
export const UPDATE_HINT = 'With this edit the trace conforms. To apply it, run `asdrawn update --write`';

const LINES_MAX = 200;
const LINE_LENGTH_MAX = 400;

/** The lines of the diff, without control characters. */
export function diffLines({ diff }: ProposedUpdate): string[] {
  const lines = diff.trimEnd().split(/\r?\n/);
  const shown = lines
    .slice(0, LINES_MAX)
    .map((line) => printable(shortened(line.replaceAll('\t', '    '), LINE_LENGTH_MAX)));
  return lines.length > LINES_MAX ? [...shown, `… and ${lines.length - LINES_MAX} more lines`] : shown;
}
