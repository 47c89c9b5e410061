/** Redraws a figure in the plain style that the stages read. Each cell keeps its place in the source. */
import { Canvas, type Row } from '../cells/canvas.ts';
import type { Lifelines } from '../lifelines/lifelines.ts';
import { cellsIn } from '../text-columns.ts';
import { withoutBrackets, withoutDecoration } from './decoration.ts';
import { withLongArrows } from './short-arrows.ts';
import type { TextSource } from '../../../core/diagram/index.ts';

/** A wider drawing was made by a tool, and has no decoration. The limit keeps the patterns cheap. */
export const REDRAWN_WIDTH_MAX = 300;

/** The sides of a frame look like brackets, but must stay. */
const FRAME = /[-─+|│║] *\[?(?:alt|opt|loop|par|critical|break|group|ref)\b/iu;

/** Erases the decoration of the body, and extends its short arrows. */
export function withPlainBody({ rows }: Canvas, { lifelines, bodyTop, bodyBottom }: Lifelines): Canvas {
  const columns = lifelines.map(({ column }) => column);
  const hasFrame = rows.some((row) => FRAME.test(cellsIn(row)));
  const body = rows
    .slice(bodyTop, bodyBottom)
    .map((row) => withLongArrows(withoutDecoration(row, columns), columns))
    .map((row) => (hasFrame ? row : withoutBrackets(row, columns)));
  return new Canvas([...rows.slice(0, bodyTop), ...body, ...rows.slice(bodyBottom)]);
}

/** Continues the lifelines of the first row up to their names, and down through the rows that leave them out. */
export function withWholeLifelines({ rows }: Canvas): Canvas {
  const lines = rows.map(cellsIn);
  const top = lines.findIndex((line) => /[|│]/u.test(line));
  const first = lines[top] ?? '';
  const columns = [...first.matchAll(/[|│]/gu)].map(({ index }) => index);
  if (/[+┌][-─]/u.test(lines[top - 1] ?? '')) return new Canvas(rows);
  const start = lines.slice(0, top).findLastIndex((line) => line.trim() !== '') + 1;
  const end = lines.findLastIndex((line) => /[|│<>]/u.test(line)) + 1;
  return new Canvas(rows.map((row, index) => (index >= start && index < end ? withLines(row, columns) : row)));
}

/** How many columns on each side of a missing piece must be empty. Something nearer may be that piece, out of line. */
const CLEARANCE = 3;

function withLines(row: Row, columns: readonly number[]): Row {
  const cells = cellsIn(row);
  const isMissing = (at: number): boolean =>
    columns.includes(at) && cells.slice(Math.max(0, at - CLEARANCE), at + CLEARANCE + 1).trim() === '';
  const length = Math.max(cells.length, ...columns.map((column) => column + 1));
  return { ...row, glyphs: Array.from({ length }, (_, at) => (isMissing(at) ? '|' : (row.glyphs[at] ?? ' '))) };
}

const NARROW_TAB = 4;

/** Expands tabs as an editor with stops every four columns shows them. */
export const withNarrowTabs = (text: string): string =>
  text.replace(/(?<![^\t\n])[^\t\n]*\t/gu, (part) =>
    part.slice(0, -1).padEnd(NARROW_TAB * Math.ceil(part.length / NARROW_TAB)),
  );

/** The source of `withNarrowTabs(text)`, whose columns are those of the text with its tabs. */
export function sourceOfNarrowTabs(text: string, source: TextSource): TextSource {
  const rows = text.split('\n');
  return { ...source, place: (line, column) => source.place(line, columnWithTabs(rows[line - 1] ?? '', column)) };
}

function columnWithTabs(row: string, expanded: number): number {
  let width = 0;
  for (let offset = 0; offset < row.length; offset++) {
    width += row[offset] === '\t' ? NARROW_TAB - (width % NARROW_TAB) : 1;
    if (width >= expanded) return offset + 1;
  }
  return row.length + 1;
}
