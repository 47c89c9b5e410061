import { type Diagnostic, hasErrors, type Read } from '../../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { commentSignOf } from '../cells/cells.ts';
import { readFigures } from '../read-figures.ts';
import { looksLikeAscii } from '../read-ascii.ts';
import { withNarrowTabs } from '../redraw/redraw.ts';
import { type Cut, cutFigures, type DocumentRow, rowsOf } from './cut-figures.ts';
import { CODE, isMessage, resemblesSequence } from './resemblance.ts';
import { BARE_LIFELINES, type FigureCaption } from './rows.ts';
import { shrinkToLimits } from './shrink.ts';

/** A figure that was cut out of a document. It has errors if it could not be read, and no name yet. */
export interface Excerpt extends Read<Diagram> {
  readonly startLine: number;
  readonly endLine: number;
  readonly caption: FigureCaption | undefined;
}

/** The figures of a document, and the numbers of its lines of prose. */
export interface Excerpts {
  readonly figures: readonly Excerpt[];
  readonly proseLines: readonly number[];
  /** It has prose and page breaks, as an RFC has. */
  readonly isPagedProse: boolean;
}

/** Finds and reads the sequence diagrams among the paragraphs and comments of a document. */
export function readExcerpts(lines: readonly string[], file: string): Excerpts {
  const rows = rowsOf(withoutCommentSigns(lines.map((line) => line.replace(COMMENT_START, '$1 *'))));
  return {
    figures: cutFigures(rows)
      .filter(mayHaveMessages)
      .flatMap((cut) => readCut(cut, file)),
    proseLines: rows.filter(({ kind }) => kind === 'prose').map(({ line }) => line),
    isPagedProse: rows.some(({ isPageTop }) => isPageTop) && rows.some(({ kind }) => kind === 'prose'),
  };
}

/** Arrows with two heads measure something, unless some row shows bare lifelines. */
const mayHaveMessages = ({ rows }: Cut): boolean =>
  rows.some(({ text }) => isMessage(text) || BARE_LIFELINES.test(text));

const COMMENT_START = /^(\s*)\/\*(?=\s+\S)/;
/** A single line with a sign is a heading, a bullet or a part of a figure. */
const COMMENT_LINES_MIN = 2;

/** Replaces the signs of comments and quotes with spaces, and the lines around them with fences. */
function withoutCommentSigns(lines: readonly string[]): readonly string[] {
  const signs = lines.map(commentSignOf);
  const result = [...lines];
  let start = 0;
  for (const [index, sign] of signs.entries()) {
    if (sign === signs[index + 1]) continue;
    const comment = lines.slice(start, index + 1);
    if (sign !== null && comment.length >= COMMENT_LINES_MIN) {
      for (const [at, line] of comment.entries()) result[start + at] = line.replace(sign, ' '.repeat(sign.length));
      for (const at of [start - 1, index + 1]) if (isCode(lines[at])) result[at] = '```';
    }
    start = index + 1;
  }
  return result;
}

const isCode = (line: string | undefined): boolean => line !== undefined && !/\S\s{3}|--|──/u.test(line);

function readCut({ rows, caption }: Cut, file: string): readonly Excerpt[] {
  const { text, lines } = textOf(rows);
  const [startLine = 1] = lines;
  const endLine = lines.at(-1) ?? startLine;
  const outline = shrinkToLimits(text);
  const isAlike = [...new Set([outline, withNarrowTabs(outline)])].some(resemblesSequence);
  if (!isAlike && (CODE.test(outline) || !looksLikeAscii(outline))) return [];
  return readFigures(text, { file, name: '', place: (line, column) => ({ line: lines[line - 1] ?? endLine, column }) })
    .map(({ value, diagnostics }) => ({ value, diagnostics: [...diagnostics, ...doubtsAbout(value, startLine)] }))
    .filter(({ diagnostics }) => isAlike || !hasErrors(diagnostics) || outline !== text)
    .map((read) => ({ ...read, startLine, endLine, caption }));
}

/** Joins the rows, with an empty line between paragraphs but none at a page break. `lines` has the number of each. */
function textOf(rows: readonly DocumentRow[]): { readonly text: string; readonly lines: readonly number[] } {
  const all = rows.flatMap((row, index) => {
    const isJoined = index === 0 || row.isPageTop || rows[index - 1]?.line === row.line - 1;
    return isJoined ? [row] : [{ line: row.line - 1, text: '' }, row];
  });
  return { text: all.map(({ text }) => text).join('\n'), lines: all.map(({ line }) => line) };
}

/** No code block says that a cut is a diagram, so it must also have two participants and mostly labelled arrows. */
function doubtsAbout({ file, participants, messages }: Diagram, line: number): readonly Diagnostic[] {
  const labelled = messages.filter(({ text }) => text !== '');
  if (participants.length > 1 && 2 * labelled.length >= messages.length) return [];
  const message = 'its names or the labels of its arrows were not found';
  const hint = 'write a name above each lifeline, and a label above each arrow';
  return [{ code: 'ASC120', severity: 'error', message, hint, file, line, column: 1 }];
}
