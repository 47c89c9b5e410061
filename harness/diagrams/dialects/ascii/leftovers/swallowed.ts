import type { Canvas, Owner } from '../cells/canvas.ts';
import { HEAD_LEFT, HEAD_RIGHT, isHead, KIND, TEE, VERTICAL } from '../cells/glyphs.ts';
import type { Lifelines } from '../lifelines/lifelines.ts';
import type { Reports } from '../reports.ts';

/** The elements that must not contain an arrow, with their descriptions for the diagnostic. */
const PLACES: Readonly<Partial<Record<Owner, string>>> = {
  note: 'a note',
  frame: 'the text or the border of a frame',
  head: 'the head of a participant',
  footer: 'the rows of the footers',
  divider: 'a divider',
  label: 'a label',
  outside: 'text around the diagram',
};

/**
 * The maximum number of spaces between an arrow's end and its lifeline. As in `readArrows`, a tail may be further away.
 */
const HEAD_BLANKS_MAX = 1;
const TAIL_BLANKS_MAX = 2;
/** The minimum length of an arrow's line. Shorter ones are usually text, as in `a->b`. */
const SHAFT_MIN = 2;

/**
 * A final check that no arrow was read as part of something else, such as a note, guard or footer. It reports any line
 * with an arrowhead that has a visible lifeline next to one end, or lifelines hidden by a box at both ends.
 */
export function reportSwallowed(canvas: Canvas, skeleton: Lifelines, reports: Reports): void {
  const columns = new Set(skeleton.lifelines.map(({ column }) => column));
  // Hand-drawn lines can be off by a column.
  const isLifeline = (column: number): boolean => [column, column - 1, column + 1].some((cell) => columns.has(cell));
  const isAt = (row: number, column: number): boolean =>
    isLifeline(column) && (VERTICAL.has(canvas.at(row, column)) || TEE.has(canvas.at(row, column)));
  // Skip a second diagram, which is already an error.
  const end = reports.has('ASC107') ? skeleton.bodyBottom : canvas.height;
  for (let row = skeleton.bodyTop; row < end; row++) {
    for (const { from, to, owner } of shaftsIn(canvas, row)) {
      const place = PLACES[owner];
      if (place === undefined) continue;
      const near = (column: number, step: 1 | -1, test: (cell: number) => boolean): boolean => {
        const reach = isHead(canvas.at(row, column)) ? HEAD_BLANKS_MAX : TAIL_BLANKS_MAX;
        for (let cell = column + step, left = reach; left >= 0; cell += step, left--) {
          if (test(cell)) return true;
          if (!canvas.isBlank(row, cell)) return false;
        }
        return test(column);
      };
      const shows = near(from, -1, (cell) => isAt(row, cell)) || near(to, 1, (cell) => isAt(row, cell));
      const covered = near(from, -1, isLifeline) && near(to, 1, isLifeline);
      if (shows || covered) {
        reports.add('ASC126', { row, from, to }, `this looks like an arrow, but it is inside ${place}`);
      }
    }
  }
}

/** Finds the lines with an arrowhead that were not read as arrows, with what each was read as. */
function shaftsIn(canvas: Canvas, row: number): { from: number; to: number; owner: Owner }[] {
  const found: { from: number; to: number; owner: Owner }[] = [];
  const isShaft = (column: number): boolean => canvas.is(row, column, KIND.horizontal);
  const kinds = canvas.kindsOf(row);
  let column = 0;
  while (column < kinds.length) {
    if (((kinds[column] ?? 0) & KIND.horizontal) === 0) {
      column++;
      continue;
    }
    const owner = canvas.ownerAt(row, column);
    if (owner === 'shaft') {
      column++;
      continue;
    }
    let end = column;
    let cells = 1;
    // A dashed line has single spaces between its dashes.
    while (isShaft(end + 1) || (canvas.isBlank(row, end + 1) && isShaft(end + 2))) {
      end += isShaft(end + 1) ? 1 : 2;
      cells++;
    }
    const from = headBeside(canvas, row, column, -1, HEAD_LEFT);
    const to = headBeside(canvas, row, end, 1, HEAD_RIGHT);
    if (cells >= SHAFT_MIN && (from !== null || to !== null))
      found.push({ from: from ?? column, to: to ?? end, owner });
    column = end + 1;
  }
  return found;
}

function headBeside(
  canvas: Canvas,
  row: number,
  column: number,
  step: 1 | -1,
  heads: ReadonlySet<string>,
): number | null {
  if (heads.has(canvas.at(row, column + step))) return column + step;
  const isApart = canvas.isBlank(row, column + step) && heads.has(canvas.at(row, column + 2 * step));
  return isApart ? column + 2 * step : null;
}
