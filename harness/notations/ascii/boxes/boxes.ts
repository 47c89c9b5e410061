import { countWhile } from '../../../core/base/collections/index.ts';
import type { Canvas, Rectangle } from '../cells/canvas.ts';
import { BOTTOM_LEFT, BOTTOM_RIGHT, BOX_BORDER, BOX_SIDE, KIND, LIFELINE, TOP_RIGHT } from '../cells/glyphs.ts';

/** A closed rectangle with text in it. Activation bars have no text, so they are not boxes. */
export interface Box extends Rectangle {
  /** The non-empty lines of text inside the box, trimmed. */
  readonly lines: readonly string[];
  /** Column where a lifeline leaves the lower border. */
  readonly bottomTee: number | null;
}

const BOX_ROWS_MAX = 24;
/** In ASCII, a `+` in a border can be a corner or a junction. At most this many are tried as the corner. */
const CORNERS_MAX = 12;

/** All boxes, from top to bottom and left to right. */
export function findBoxes(canvas: Canvas): Box[] {
  const found = canvas.find(KIND.box, (row, column) => boxAt(canvas, row, column), { shared: true });
  return withoutGroups(found.flatMap(({ box }) => box ?? []));
}

/** The maximum number of rows from the top of a group to the participant boxes in it. */
const GROUP_TITLE_ROWS_MAX = 4;

/** Removes the boxes that contain other boxes. They group participants and are not participants themselves. */
function withoutGroups(boxes: readonly Box[]): Box[] {
  const byRow = Map.groupBy(boxes, ({ top }) => top);
  return boxes.filter((outer) => {
    for (let row = outer.top + 1; row <= outer.top + GROUP_TITLE_ROWS_MAX && row < outer.bottom; row++) {
      if (holdsOne(outer, byRow.get(row) ?? [])) return false;
    }
    return true;
  });
}

/** Whether `outer` contains one of `boxes`, which are on one row and sorted from left to right. */
function holdsOne(outer: Box, boxes: readonly Box[]): boolean {
  const first = countWhile(boxes, ({ left }) => left <= outer.left);
  const end = countWhile(boxes, ({ left }) => left < outer.right);
  return boxes.slice(first, end).some(({ right, bottom }) => right < outer.right && bottom < outer.bottom);
}

/**
 * The box whose top left corner is at this cell. `box` is null if lifelines cross the rectangle, which makes it a
 * frame.
 */
function boxAt(canvas: Canvas, top: number, left: number): { readonly box: Box | null; readonly right: number } | null {
  if (!canvas.is(top + 1, left, LIFELINE) || !isCorner(canvas, top, left)) return null;
  let box: Box | null = null;
  for (const right of rightCorners(canvas, top, left)) {
    const bottom = bottomOf(canvas, top, left, right);
    if (bottom === null) continue;
    if (isCrossed(canvas, { top, bottom, left, right })) return { box: null, right };
    box ??= describe(canvas, { top, bottom, left, right });
  }
  return box === null ? null : { box, right: box.right };
}

/** Some boxes use `|` as a corner, as in `|---|` above `|Bob|`. That counts only if no line continues from above. */
const isCorner = (canvas: Canvas, row: number, column: number): boolean =>
  canvas.at(row, column) !== '|' ||
  (canvas.at(row, column + 1) === '-' &&
    !canvas.is(row - 1, column, LIFELINE) &&
    !BOTTOM_LEFT.has(canvas.at(row - 1, column)));

const FRAME_WIDTH_MIN = 4;

/** Whether a lifeline runs through a closed rectangle, which makes it a frame around messages rather than a box. */
function isCrossed(canvas: Canvas, { top, bottom, left, right }: Rectangle): boolean {
  if (right - left < FRAME_WIDTH_MIN) return false;
  for (let column = left + 1; column < right; column++) {
    if (
      !canvas.is(top - 1, column, BOX_SIDE) &&
      !canvas.is(top, column, BOX_SIDE) &&
      !canvas.is(bottom + 1, column, BOX_SIDE)
    )
      continue;
    let drawn = 0;
    for (let row = top + 1; row < bottom; row++) if (canvas.is(row, column, LIFELINE)) drawn++;
    if (drawn > 0 && drawn * 2 >= bottom - top - 1) return true;
  }
  return false;
}

function rightCorners(canvas: Canvas, row: number, left: number): number[] {
  const corners: number[] = [];
  const length = canvas.rows[row]?.glyphs.length ?? 0;
  for (let column = left + 1; column < length && corners.length < CORNERS_MAX; column++) {
    const glyph = canvas.at(row, column);
    const isEnd = canvas.at(row, left) === '|' ? glyph === '|' : TOP_RIGHT.has(glyph);
    if (column > left + 1 && isEnd) corners.push(column);
    if (!canvas.is(row, column, BOX_BORDER)) break;
  }
  return corners;
}

function bottomOf(canvas: Canvas, top: number, left: number, right: number): number | null {
  for (let row = top + 1; row <= top + BOX_ROWS_MAX && row < canvas.height; row++) {
    const [start, end] = [canvas.at(row, left), canvas.at(row, right)];
    const isBare = canvas.at(top, left) === '|' && start === '|' && end === '|';
    const isFoot = isBare || (BOTTOM_LEFT.has(start) && BOTTOM_RIGHT.has(end));
    if (row > top + 1 && isFoot && canvas.isAll(row, left + 1, right - 1, BOX_BORDER)) return row;
    if (!canvas.is(row, left, LIFELINE) || !canvas.is(row, right, LIFELINE)) return null;
  }
  return null;
}

function describe(canvas: Canvas, extent: Rectangle): Box | null {
  const { bottom, left, right } = extent;
  const lines = linesIn(canvas, extent).filter((line) => line !== '');
  const bottomTee = teeOf(canvas, bottom, left, right);
  // In `-txt` output, PlantUML fills activation bars with the letter X.
  const isBar = right - left === 2 && bottomTee === null && lines.every((line) => line === 'X');
  return lines.length === 0 || isBar ? null : { ...extent, lines, bottomTee };
}

function teeOf(canvas: Canvas, row: number, left: number, right: number): number | null {
  for (let column = left + 1; column < right; column++) if (canvas.is(row, column, KIND.joint)) return column;
  return null;
}

/** The rows of text inside a rectangle, trimmed. */
export function linesIn(canvas: Canvas, { top, bottom, left, right }: Rectangle): string[] {
  const lines: string[] = [];
  for (let row = top + 1; row < bottom; row++) lines.push(canvas.text(row, left + 1, right - 1).trim());
  return lines;
}
