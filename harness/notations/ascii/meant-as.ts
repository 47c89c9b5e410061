import { lifelineColumns } from './boxes/plain-names.ts';
import type { Canvas } from './cells/canvas.ts';
import { toCells } from './cells/cells.ts';
import { hasLetter, KIND, VERTICAL } from './cells/glyphs.ts';
import { headedLines, type LineStyle } from './cells/headed-lines.ts';
import { Reports } from './reports.ts';
import { readWithoutLifelines } from './without-lifelines.ts';

/**
 * Whether a text resembles a sequence diagram, even without names: it has two vertical lines and an arrow that ends at
 * one of them. Such a text is parsed, so that its author gets specific errors.
 */
export function seemsDrawn(text: string): boolean {
  const cells = toCells(text);
  if ('tooLarge' in cells) return false;
  const { canvas } = cells;
  const columns = lifelineColumns(canvas);
  if (columns.length < 2) return readWithoutLifelines(canvas, new Reports(canvas)) !== null;
  const lines = new Set(columns);
  const isLine = (row: number, column: number): boolean => lines.has(column) && canvas.is(row, column, KIND.vertical);
  for (let row = 0; row < canvas.height; row++) {
    const isAtLine = headedLines(canvas, row, SHAFTS).some(
      ({ from, to }) => isLine(row, from - 1) || isLine(row, from - 2) || isLine(row, to + 1) || isLine(row, to + 2),
    );
    if (isAtLine) return true;
  }
  return false;
}

const SHAFTS: LineStyle = {
  dashes: new Set('-─━═'),
  dashesMin: 3,
  leftHeads: new Set('<◄◀←'),
  rightHeads: new Set('>►▶→'),
};

/** The minimum number of arrows for an untagged text to count as a diagram. */
const ARROWS_MIN = 2;

/**
 * Whether an untagged text is clearly a sequence diagram: its arrows connect adjacent vertical lines, or lie between
 * named ones. This rules out tables, trees and boxes, which have no such arrows, and flowcharts, whose vertical lines
 * end in arrowheads.
 */
export function isClearlyDrawn(text: string, arrowsMin = ARROWS_MIN): boolean {
  const cells = toCells(text);
  if ('tooLarge' in cells) return false;
  const { canvas } = cells;
  const columns = lifelineColumns(canvas);
  if (columns.length < 2 || hasTips(canvas)) return false;
  const { touching, near } = arrowsBetween(canvas, columns);
  return touching >= arrowsMin || (near >= arrowsMin && namedColumns(canvas, columns) >= 2);
}

/** A line from one lifeline to the next without an arrowhead, possibly with an inline label. */
const HEADLESS = /^ ?[-─━═]{2,}(?![-─━═])(?:[^<>►◄▶◀→←]*[-─━═]{2})? ?$/u;

/**
 * Whether a text would clearly be a sequence diagram if its lines had arrowheads. A row of lines without text across
 * every gap does not count, because it could be a table's rule.
 */
export function lacksHeads(text: string): boolean {
  const cells = toCells(text);
  if ('tooLarge' in cells) return false;
  const { canvas } = cells;
  const columns = lifelineColumns(canvas);
  if (columns.length < 2 || hasTips(canvas) || namedColumns(canvas, columns) < 2) return false;
  let found = 0;
  for (let row = 0; row < canvas.height; row++) {
    const gaps = columns.slice(1).map((to, index) => ({ from: (columns[index] ?? 0) + 1, to: to - 1 }));
    const lines = gaps.filter(({ from, to }) => {
      if (to - from > GAP_MAX) return false;
      const ends = [canvas.at(row, from - 1), canvas.at(row, to + 1)];
      return ends.every((glyph) => VERTICAL.has(glyph)) && HEADLESS.test(canvas.text(row, from, to));
    });
    const isRule = lines.length === gaps.length && !lines.some(({ from, to }) => hasLetter(canvas.text(row, from, to)));
    if (!isRule) found += lines.length;
  }
  return found >= ARROWS_MIN;
}

/** Whether a vertical line ends in an arrowhead such as `v` or `^`, as in a flowchart. */
function hasTips(canvas: Canvas): boolean {
  for (let row = 0; row < canvas.height; row++) {
    const glyphs = canvas.rows[row]?.glyphs ?? [];
    const isTip = glyphs.some((glyph, column) => {
      const from = 'vV▼↓'.includes(glyph) ? row - 1 : '^▲↑'.includes(glyph) ? row + 1 : -1;
      const isAlone = canvas.isBlank(row, column - 1) && canvas.isBlank(row, column + 1);
      return glyph !== '' && from >= 0 && isAlone && VERTICAL.has(canvas.at(from, column));
    });
    if (isTip) return true;
  }
  return false;
}

/** Matches an arrow that points at the right side of a gap. `LEFT_END` does the same for a reversed gap. */
const RIGHT_END = /[-─━═]{2}[>►▶→] {0,2}$/u;
const LEFT_END = /[-─━═]{2}[<◄◀←] {0,2}$/u;

/** Whether an arrow spans the whole gap between two lifelines, with nothing else in it but an inline label. */
function touches(gap: string, end: RegExp): boolean {
  const match = end.exec(gap);
  if (match === null) return false;
  const before = gap.slice(0, match.index);
  if (/^[-─━═. ]*$/u.test(before)) return true;
  const begin = /^ ?[-─━═]+/u.exec(before)?.[0];
  return begin !== undefined && !/[<>]/.test(before[begin.length] ?? '<');
}

const reversed = (text: string): string => Array.from(text).reverse().join('');
const NEAR = /(?<![-─━═<])[-─━═]{2,}[>►▶→]|[<◄◀←][-─━═]{2,}(?![-─━═>])/u;
/** Wider gaps between lifelines are ignored. */
const GAP_MAX = 400;

/**
 * Counts the gaps between adjacent lines in which an arrow touches both lines (`touching`), and those with any arrow
 * (`near`).
 */
function arrowsBetween(
  canvas: Canvas,
  columns: readonly number[],
): { readonly touching: number; readonly near: number } {
  let [touching, near] = [0, 0];
  for (let row = 0; row < canvas.height; row++) {
    for (const [index, from] of columns.entries()) {
      const to = columns[index + 1];
      if (to === undefined || to - from > GAP_MAX) continue;
      if (!VERTICAL.has(canvas.at(row, from)) || !VERTICAL.has(canvas.at(row, to))) continue;
      const gap = canvas.text(row, from + 1, to - 1);
      if (!NEAR.test(gap)) continue;
      near++;
      if (touches(gap, RIGHT_END) || touches(reversed(gap), LEFT_END)) touching++;
    }
  }
  return { touching, near };
}

/** The maximum number of rows between a name and its lifeline. */
const NAME_ROWS_MAX = 3;

/** Counts the vertical lines that have a letter or digit above them, at most two columns to the side. */
function namedColumns(canvas: Canvas, columns: readonly number[]): number {
  return columns.filter((column) => {
    let top = 0;
    while (top < canvas.height && !VERTICAL.has(canvas.at(top, column))) top++;
    const above = Array.from({ length: NAME_ROWS_MAX }, (_, index) => top - 1 - index);
    return above.some((row) => row >= 0 && hasLetter(canvas.text(row, column - 2, column + 2)));
  }).length;
}
