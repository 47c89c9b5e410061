import { lifelineColumns } from './boxes/plain-names.ts';
import type { Canvas } from './cells/canvas.ts';
import { toCells } from './cells/cells.ts';
import { KIND, VERTICAL } from './cells/glyphs.ts';
import { Reports } from './reports.ts';
import { readTextColumns } from './text-columns.ts';

/**
 * Whether a text resembles a sequence diagram, even without names: it has two vertical lines and an arrow that ends at
 * one of them. Such a text is parsed, so that its author gets specific errors.
 */
export function seemsDrawn(text: string): boolean {
  const cells = toCells(text);
  if ('tooLarge' in cells) return false;
  const { canvas } = cells;
  const columns = lifelineColumns(canvas);
  if (columns.length < 2) return readTextColumns(canvas, new Reports(canvas)) !== null;
  const lines = new Set(columns);
  const isLine = (row: number, column: number): boolean => lines.has(column) && canvas.is(row, column, KIND.vertical);
  for (let row = 0; row < canvas.height; row++) {
    const isAtLine = headedShafts(canvas, row).some(
      ({ from, to }) => isLine(row, from - 1) || isLine(row, from - 2) || isLine(row, to + 1) || isLine(row, to + 2),
    );
    if (isAtLine) return true;
  }
  return false;
}

const DASHES = new Set('-─━═');
/** The minimum number of dashes in an arrow's line. */
const DASHES_MIN = 3;

/** The column ranges of the arrows on a row, including their heads. Dashes may be separated by single spaces. */
function headedShafts(canvas: Canvas, row: number): readonly { readonly from: number; readonly to: number }[] {
  const found: { from: number; to: number }[] = [];
  const kinds = canvas.kindsOf(row);
  const isDash = (column: number): boolean => DASHES.has(canvas.at(row, column));
  for (let column = 0; column < kinds.length; column++) {
    if (((kinds[column] ?? 0) & KIND.solid) === 0 || !isDash(column)) continue;
    let [end, dashes] = [column, 1];
    while (isDash(end + 1) || (canvas.isBlank(row, end + 1) && isDash(end + 2))) {
      end += isDash(end + 1) ? 1 : 2;
      dashes++;
    }
    const [from, to] = [headBeside(canvas, row, column, -1, '<◄◀←'), headBeside(canvas, row, end, 1, '>►▶→')];
    if (dashes >= DASHES_MIN && (from !== null || to !== null)) found.push({ from: from ?? column, to: to ?? end });
    column = end;
  }
  return found;
}

/** The column of an arrowhead directly next to the end of a line, or one space away. */
function headBeside(canvas: Canvas, row: number, end: number, step: 1 | -1, heads: string): number | null {
  const isTip = (column: number): boolean => canvas.at(row, column) !== '' && heads.includes(canvas.at(row, column));
  if (isTip(end + step)) return end + step;
  return canvas.isBlank(row, end + step) && isTip(end + 2 * step) ? end + 2 * step : null;
}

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
    const isRule =
      lines.length === gaps.length && !lines.some(({ from, to }) => /[\p{L}\p{N}]/u.test(canvas.text(row, from, to)));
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
    return above.some((row) => row >= 0 && /[\p{L}\p{N}]/u.test(canvas.text(row, column - 2, column + 2)));
  }).length;
}
