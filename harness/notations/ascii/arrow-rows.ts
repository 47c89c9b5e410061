/**
 * Reads diagrams that have a row of names, and then one labelled arrow on each row, without lifelines:
 *
 *     Sender                    Depot
 *     1.  --- ship ---------->
 *     2.  <-- shipped --------
 */
import { groupsOf } from '../../core/base/collections/index.ts';
import type { Canvas, Chunk } from './cells/canvas.ts';
import { reportKeyword } from './labels/local-texts.ts';
import { quoted } from './leftovers/leftovers.ts';
import type { Lifeline } from './lifelines/lifelines.ts';
import type { NoteBox } from './lifelines/notes.ts';
import type { DrawnMessage } from './messages.ts';
import type { Reports } from './reports.ts';
import { unstackLabels } from './stacks.ts';
import { cellsOf, claimUnderlines, namesOf, toLifeline, type ColumnDrawing } from './text-columns.ts';

/** An arrow, with the cells of its label. */
export interface RowArrow extends Chunk {
  readonly hasLeftHead: boolean;
  readonly hasRightHead: boolean;
  readonly isDashed: boolean;
  readonly label: readonly Chunk[];
}

interface Figure {
  readonly canvas: Canvas;
  readonly reports: Reports;
  readonly lifelines: readonly Lifeline[];
}

const ARROWS_MIN = 2;
/** A longer row has no arrow. The limit keeps the patterns below cheap. */
const ROW_LENGTH_MAX = 300;
const SHAFT = /(?<left>[<◄◀←])?[-─═=](?: ?[-─═=])+(?<right> ?[>►▶→])?/gu;
const STEP = /^\s*(?:\(?(?:\d{1,3}|[A-Za-z])[.):]|[FM]?\d{1,3})(?=\s|$)/u;
const STEP_MARK = /^(?:[([]?\w{1,2}[.):\]]|\d{1,2}|[^\p{L}\p{N}]+)$/u;
/** A piece of an arrow or of a lifeline. */
const LINE_WORK = /[-─═=][>►▶]|[<◄◀][-─═=]|[-─═=]{2}|[|│←→]/u;

/** Null unless there are names, and most of the arrows below them have a label inside or directly above. */
export function readArrowRows(canvas: Canvas, reports: Reports): ColumnDrawing | null {
  const names = namesOf(canvas);
  const [first] = names;
  if (first === undefined) return null;
  const rows = Array.from({ length: canvas.height - first.row - 1 }, (_, at) => first.row + 1 + at);
  const arrows = rows.flatMap((row) => arrowOn(canvas, row) ?? []).map((one) => withLabelAbove(canvas, one, first.row));
  if (!isExchange(canvas, arrows)) return null;
  canvas.claimChunks(arrows, 'shaft');
  return drawingOf(
    { canvas, reports },
    names,
    arrows.map((arrow) => withoutRemark(canvas, arrow)),
    first.row,
  );
}

/** Builds the diagram of some labelled arrows, and reads the other texts below row `top` as notes. */
export function drawingOf(
  { canvas, reports }: Omit<Figure, 'lifelines'>,
  names: readonly Chunk[],
  arrows: readonly RowArrow[],
  top: number,
): ColumnDrawing {
  const lifelines = names.map((name) => toLifeline(canvas, name));
  const figure = { canvas, reports, lifelines };
  reports.knowLifelines(lifelines);
  canvas.claimChunks(names, 'head');
  claimUnderlines(canvas, top + 1);
  const messages = arrows.flatMap((arrow) => messagesOf(arrow, figure));
  const lastRow = arrows.reduce((last, { row }) => Math.max(last, row), top);
  const notes = [...canvas.rows.keys()].slice(top).flatMap((row) => readRest(row, lastRow, figure));
  return { top, lifelines, messages: unstackLabels(messages, figure), notes };
}

/** A table such as `old --renamed--> new` has texts before its arrows, no step numbers and only one direction. */
function isExchange(canvas: Canvas, arrows: readonly RowArrow[]): boolean {
  const { length } = arrows.filter(({ label }) => label.length > 0);
  if (length < ARROWS_MIN || 2 * length <= arrows.length) return false;
  const margins = arrows.map(({ row, from }) => cellsOf(canvas, row).slice(0, from));
  const directions = new Set(arrows.map(({ hasLeftHead }) => hasLeftHead));
  return directions.size > 1 || margins.every((margin) => margin.trim() === '' || STEP.test(margin));
}

/** The pieces of line on a row are one arrow if it has a head at an end, and none elsewhere. */
export function arrowOn(canvas: Canvas, row: number, shaft = SHAFT): RowArrow | undefined {
  const cells = cellsOf(canvas, row).trimEnd();
  const pieces = cells.length > ROW_LENGTH_MAX ? [] : [...cells.matchAll(shaft)].map((match) => pieceOf(match, row));
  const [first] = pieces;
  const last = pieces.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const arrow = { ...first, to: last.to, hasRightHead: last.hasRightHead };
  const heads = pieces.reduce((sum, piece) => sum + headCount(piece), 0);
  if (heads === 0 || heads > headCount(arrow)) return undefined;
  const label = pieces.flatMap(({ to }, at) => textBetween(cells, to, pieces[at + 1]));
  return { ...arrow, label };
}

const headCount = ({ hasLeftHead, hasRightHead }: RowArrow): number => Number(hasLeftHead) + Number(hasRightHead);

const pieceOf = ({ 0: text, index, groups = {} }: RegExpExecArray, row: number): RowArrow => ({
  row,
  from: index,
  to: index + text.length - 1,
  hasLeftHead: groups['left'] !== undefined,
  hasRightHead: groups['right'] !== undefined,
  isDashed: /[-─] [-─]/u.test(text),
  label: [],
});

function textBetween(cells: string, end: number, next: Chunk | undefined): readonly Chunk[] {
  if (next === undefined) return [];
  const start = cells.slice(end + 1, next.from).search(/\S/u);
  return start < 0 ? [] : [{ row: next.row, from: end + 1 + start, to: next.from - 1 }];
}

/** An arrow without an inline label takes the rows of text directly above it that begin within its length. */
export function withLabelAbove(canvas: Canvas, arrow: RowArrow, namesRow: number): RowArrow {
  if (arrow.label.length > 0) return arrow;
  const label: Chunk[] = [];
  for (let row = arrow.row - 1; row > namesRow && !LINE_WORK.test(cellsOf(canvas, row)); row--) {
    const chunks = canvas.chunksFrom(row, arrow.from, arrow.to);
    if (chunks.length === 0) break;
    label.unshift(...chunks);
  }
  return { ...arrow, label };
}

/** The nearest text on each side of an arrow, beginning with the one at its tail. Step numbers do not count. */
export function textsBeside(canvas: Canvas, arrow: RowArrow): readonly Chunk[] {
  const texts = canvas.chunks(arrow.row).filter((chunk) => !STEP_MARK.test(canvas.textOf([chunk])));
  const sides = [
    ...texts.filter(({ to }) => to < arrow.from).slice(-1),
    ...texts.filter(({ from }) => from > arrow.to).slice(0, 1),
  ];
  return arrow.hasRightHead ? sides : sides.reverse();
}

/** A text in parentheses above an arrow is a remark if a name stands at the arrow's tail. */
export function withoutRemark(canvas: Canvas, arrow: RowArrow): RowArrow {
  const above = arrow.label.filter(({ row }) => row < arrow.row);
  const tail = textsBeside(canvas, arrow).filter(({ to }) => to < arrow.from === arrow.hasRightHead);
  return /^\([^()]*\)$/u.test(canvas.textOf(above)) && tail.length > 0 ? { ...arrow, label: tail } : arrow;
}

function messagesOf(arrow: RowArrow, figure: Figure): readonly DrawnMessage[] {
  const { canvas, reports, lifelines } = figure;
  canvas.claimChunks(arrow.label, 'label');
  const [left, right] = lifelines.length === 2 ? lifelines : [arrow.from, arrow.to].map((end) => nameAt(end, figure));
  if (left === undefined || right === undefined || left === right) {
    reports.add('ASC113', arrow, 'it is unclear which two names this arrow connects');
    return [];
  }
  if (arrow.label.length === 0) reports.add('ASC120', arrow, 'this arrow has no label inside it or directly above it');
  if (arrow.to < left.column || arrow.from > right.column)
    reports.add('ASC116', arrow, 'this arrow is not between the names; read as if it were');
  const rightwards = { ...contentOf(arrow, figure), from: left, to: right };
  const leftwards = { ...rightwards, from: right, to: left };
  if (headCount(arrow) === 1) return [arrow.hasRightHead ? rightwards : leftwards];
  reports.add('ASC118', arrow, 'this arrow has two heads; read as one message each way, in either order');
  return [
    { ...rightwards, together: 2 },
    { ...leftwards, together: 0 },
  ];
}

function contentOf(arrow: RowArrow, { canvas, reports }: Figure): Omit<DrawnMessage, 'from' | 'to'> {
  const { row, label, isDashed } = arrow;
  const [start = arrow] = label;
  const lines = groupsOf(label, (chunk) => chunk.row).map((chunks) =>
    canvas.textOf(chunks).replace(/\s+/gu, ' ').trim(),
  );
  return {
    // In `--(A)- ship -->`, the single dash is a piece of the line.
    text: lines.join('\n').replace(/^(\(\w+\))- /u, '$1 '),
    line: isDashed ? 'dashed' : 'solid',
    head: 'arrow',
    at: reports.placeOf(start.row, start.from),
    row,
    labelTop: start.row,
    sentRow: row,
    receivedRow: row,
    received: null,
    together: null,
  };
}

/** The name that is less than half as far from a column as any other. */
function nameAt(column: number, { lifelines }: Figure): Lifeline | undefined {
  const distanceTo = ({ head }: Lifeline): number => Math.max(0, head.left - column, column - head.right);
  const [nearest, next] = lifelines.toSorted((one, other) => distanceTo(one) - distanceTo(other));
  if (nearest === undefined || next === undefined) return nearest;
  return 2 * distanceTo(nearest) < distanceTo(next) ? nearest : undefined;
}

/** Reads the texts that the arrows have left on a row, such as states. A piece of an arrow among them is an error. */
function readRest(row: number, lastRow: number, { canvas, reports }: Figure): readonly NoteBox[] {
  const step = STEP.exec(cellsOf(canvas, row));
  if (step !== null) canvas.claim(row, 0, step[0].length - 1, 'outside');
  const notes: NoteBox[] = [];
  for (const chunk of canvas.chunks(row)) {
    const text = canvas.textOf([chunk]);
    canvas.claimChunks([chunk], 'note');
    if (LINE_WORK.test(text)) reports.add('ASC111', chunk, `this is not one arrow with a head: ${quoted(text)}`);
    else if (row > lastRow)
      reports.add('ASC141', chunk, `this text is outside the diagram and is not read: ${quoted(text)}`);
    else if (!reportKeyword(canvas, [chunk], reports)) {
      reports.add('ASC143', chunk, 'this text has no arrow; read as a note');
      notes.push({ lines: [text], top: row, bottom: row, left: chunk.from, right: chunk.to });
    }
  }
  return notes;
}
