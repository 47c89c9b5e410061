import { cellAt, type Canvas, type Chunk, type Rectangle } from '../cells/canvas.ts';
import { KIND } from '../cells/glyphs.ts';
import { quoted } from '../leftovers/leftovers.ts';
import type { Reports } from '../reports.ts';
import type { Lifelines } from './lifelines.ts';

/**
 * A column is a lifeline if it has a line in at least this fraction of the rows from its first line character to the
 * end.
 */
const SHARE_MIN = 0.5;
const ROWS_MIN = 3;

/** A name between the sides of a box, one of which may be missing. */
const WALLED = /^[|│┃║].*[\p{L}\p{N}]|[\p{L}\p{N}].*[|│┃║]$/u;
/** How many columns a box may extend to either side of its text. */
const BOX_MARGIN = 2;

/**
 * Reports each participant box that is not closed. Claims the box and its lifeline, so that they cause only one error.
 */
export function reportBrokenHeads(canvas: Canvas, skeleton: Lifelines, reports: Reports): void {
  const { lifelines, bodyTop, bodyBottom } = skeleton;
  const heads = lifelines.filter(
    ({ created, head }) => !created && head.top + 2 <= head.bottom && head.bottom < bodyTop,
  );
  if (heads.length === 0) return;
  const top = heads.reduce((least, { head }) => Math.min(least, head.top), bodyTop);
  for (let row = top + 1; row < bodyTop - 1; row++) {
    for (const inner of canvas.chunks(row)) {
      const chunk = withWalls(canvas, inner);
      const text = canvas.text(row, chunk.from, chunk.to).trim();
      if (!WALLED.test(text)) continue;
      const column = lineUnder(canvas, chunk, bodyTop);
      const box = { left: chunk.from - BOX_MARGIN, right: chunk.to + BOX_MARGIN };
      for (let at = top; at < bodyTop; at++)
        for (const piece of canvas.chunks(at))
          if (piece.from <= box.right && piece.to >= box.left) canvas.claim(at, piece.from, piece.to, 'head');
      reports.add('ASC106', chunk, `the box around ${quoted(text)} is not closed, so it is not read as a participant`);
      if (column !== null) claimNameless(canvas, column, { ...box, top: bodyTop, bottom: bodyBottom - 1 }, reports);
    }
  }
}

/** The maximum number of spaces between a name and the sides of its box. */
const PADDING_MAX = 6;

/** Extends a chunk to include the unclaimed box sides to its left and right. */
function withWalls(canvas: Canvas, { row, from, to }: Chunk): Chunk {
  const isWall = (column: number): boolean => canvas.is(row, column, KIND.vertical) && canvas.isFree(row, column);
  const reach = (start: number, step: 1 | -1): number => {
    let column = start + step;
    while (Math.abs(column - start) <= PADDING_MAX && canvas.isBlank(row, column)) column += step;
    return isWall(column) ? column : start;
  };
  return { row, from: isWall(from) ? from : reach(from, -1), to: isWall(to) ? to : reach(to, 1) };
}

/** The column of an unclaimed vertical line that starts directly below a box. */
function lineUnder(canvas: Canvas, { from, to }: Chunk, bodyTop: number): number | null {
  for (let row = bodyTop; row <= bodyTop + 1; row++)
    for (let column = from - 1; column <= to + 1; column++)
      if (canvas.is(row, column, KIND.vertical | KIND.tee) && canvas.isFree(row, column)) return column;
  return null;
}

/** Claims an unnamed lifeline, and suppresses the follow-on errors of the arrows that touch it. */
function claimNameless(
  canvas: Canvas,
  column: number,
  { top, bottom: end, left, right }: Rectangle,
  reports: Reports,
): void {
  let bottom = top;
  for (let row = top; row <= end; row++) {
    if (!canvas.is(row, column, KIND.vertical)) continue;
    canvas.claim(row, column, column, 'lifeline');
    bottom = row;
  }
  reports.knowNameless({ column, top, bottom, left, right });
}

/**
 * Reports and claims the lifelines that have no name above them. Otherwise each of their cells would be a separate
 * error.
 */
export function reportNameless(canvas: Canvas, { bodyTop, bodyBottom }: Lifelines, reports: Reports): void {
  const { first, counts } = canvas.linesDown(bodyTop, bodyBottom, KIND.vertical, { freeOnly: true });
  const found = Array.from(counts).flatMap((count, column) => {
    const top = first[column] ?? -1;
    return count < Math.max(ROWS_MIN, (bodyBottom - top) * SHARE_MIN) ? [] : [{ column, top }];
  });
  const byTop = Map.groupBy(found, ({ top }) => top);
  for (const { column, top } of found) {
    // Report lines that start on the same row only once, because they may be the sides of one box.
    const [leftmost, another] = byTop.get(top) ?? [];
    const others = another === undefined ? '' : `, nor has another one that begins on this row`;
    if (leftmost?.column === column)
      reports.add('ASC106', cellAt(top, column), `this lifeline has no name above it${others}`);
    claimNameless(canvas, column, { top, bottom: bodyBottom - 1, left: column, right: column }, reports);
  }
}
