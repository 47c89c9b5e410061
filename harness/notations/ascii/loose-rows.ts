/**
 * Reads diagrams without lifelines whose labels stand beside their arrows, or that repeat the names on each row:
 *
 *     Meter          Collector          Meter --- open ----> Collector
 *     open ->                           Meter <-- granted -- Collector
 *                    <- granted
 */
import { arrowOn, drawingOf, type RowArrow, textsBeside, withLabelAbove, withoutRemark } from './arrow-rows.ts';
import type { Canvas, Chunk } from './cells/canvas.ts';
import { isWrapped } from './labels/wrapped.ts';
import type { Reports } from './reports.ts';
import { cellsIn, type ColumnDrawing } from './text-columns.ts';

/** Also the shortest arrows, `->` and `←`. */
const SHAFT =
  /(?=[<◄◀][-─═=]|[←→]|[-─═=](?: ?[-─═=]|[>►▶](?!\w)))(?<left>[<◄◀←])?(?:[-─═=](?: ?[-─═=])*)?(?<right>[>►▶→])?/gu;

/** A piece of a lifeline or a box. In `a | b`, the bar is text. */
const VERTICAL_LINE = /(?:^| {2}|[->] ?)[|│]|[|│](?:$| {2}| ?[-<])/u;
/** A remark, a heading, a step mark or a computation. */
const NO_MESSAGE = /^(?:[(.*#/]|\P{L}*$|Flight \d)|:$| :?= /u;

interface Figure {
  readonly canvas: Canvas;
  readonly reports: Reports;
  readonly arrowRows: ReadonlySet<number>;
}

/** Null unless there are names, and arrows in both directions. */
export function readLooseRows(canvas: Canvas, reports: Reports): ColumnDrawing | null {
  const arrows = canvas.rows.flatMap((_, row) => arrowOn(canvas, row, SHAFT) ?? []);
  if (new Set(arrows.map(({ hasLeftHead }) => hasLeftHead)).size < 2) return null;
  const bodyTop = Math.min(...arrows.map(({ row }) => row));
  if (canvas.rows.slice(bodyTop).some((row) => VERTICAL_LINE.test(cellsIn(row)))) return null;
  canvas.claimChunks(arrows, 'shaft');
  const repeated = claimRepeatedNames(canvas, arrows);
  const names = repeated ?? namesAbove(canvas, bodyTop);
  const [first] = names;
  if (first === undefined) return null;
  canvas.claimChunks(names, 'head');
  const figure = { canvas, reports, arrowRows: new Set(arrows.map(({ row }) => row)) };
  const labelled = arrows.map((arrow) =>
    withLabelBeside(withoutRemark(canvas, withLabelAbove(canvas, arrow, -1)), figure),
  );
  for (const { label } of labelled) canvas.claimChunks(label, 'label');
  const whole = labelled.map((arrow) => withRows(arrow, -1, figure)).map((arrow) => withRows(arrow, 1, figure));
  if (whole.some((arrow) => labelBeside(arrow) !== undefined)) reportUndirected(first.row, figure);
  return drawingOf({ canvas, reports }, names, whole, first.row);
}

const HEADER_LINES = /[-─=═+.,'`┌┐└┘╭╮╰╯]{3,}|(?<!\S)[|│]|[|│](?!\S)/gu;
const NAME = /^[[(]?\p{L}[^<>=]*$/u;

/** The first row of several texts above the arrows, if they are names. Their boxes and underlines are claimed. */
function namesAbove(canvas: Canvas, bodyTop: number): readonly Chunk[] {
  const header = canvas.rows.slice(0, bodyTop);
  for (const [row, cells] of header.map(cellsIn).entries())
    for (const { 0: line, index } of cells.matchAll(HEADER_LINES))
      canvas.claim(row, index, index + line.length - 1, 'head');
  const names = header.map((_, row) => canvas.chunks(row)).find(({ length }) => length > 1) ?? [];
  const below = header.slice((names[0]?.row ?? bodyTop) + 2).map(cellsIn);
  const isPlain = names.every((name) => NAME.test(canvas.textOf([name]))) && !/[-─=═]{3}|[|│]/u.test(below.join());
  return isPlain ? names : [];
}

const labelBeside = ({ label, row, from, to }: RowArrow): Chunk | undefined =>
  label.find((chunk) => chunk.row === row && (chunk.from < from || chunk.from > to));

/** Where labels stand in columns, another text there may be a message that lacks its arrow. */
function reportUndirected(top: number, { canvas, reports, arrowRows }: Figure): void {
  const rows = [...canvas.rows.keys()].slice(top).filter((row) => !arrowRows.has(row));
  for (const chunk of rows.flatMap((row) => canvas.chunks(row)))
    if (!NO_MESSAGE.test(canvas.textOf([chunk])))
      reports.add('ASC120', chunk, 'this text has no arrow to give its direction');
}

/** The two names, if the same ones stand at the ends of every arrow. */
function claimRepeatedNames(canvas: Canvas, arrows: readonly RowArrow[]): readonly Chunk[] | undefined {
  const ends = arrows.map((arrow) => textsBeside(canvas, arrow).toSorted((a, b) => a.from - b.from));
  if (new Set(ends.map((pair) => canvas.textOf(pair))).size > 1 || ends[0]?.length !== 2) return undefined;
  canvas.claimChunks(ends.flat(), 'head');
  return ends[0];
}

function withLabelBeside(arrow: RowArrow, { canvas, reports }: Figure): RowArrow {
  const texts = textsBeside(canvas, arrow);
  const label = arrow.label.length > 0 ? arrow.label : texts.slice(0, 1);
  for (const other of texts.filter((text) => canvas.textOf([text]) !== canvas.textOf(label)))
    reports.add('ASC148', other, 'this text may be a message or the label of its arrow; read as a note');
  return { ...arrow, label };
}

/** Extends a label beside its arrow by the texts directly above it (-1) or below it (1). */
function withRows(arrow: RowArrow, step: 1 | -1, figure: Figure): RowArrow {
  const { canvas, reports } = figure;
  const label = [...arrow.label];
  let edge = labelBeside(arrow);
  while (edge !== undefined) {
    const next = textNextTo(edge, step, figure);
    if (next === undefined) break;
    const [upper, lower] = step < 0 ? [next, edge] : [edge, next];
    if (!isWrapped(canvas.textOf([upper]), canvas.textOf([lower])))
      reports.add('ASC148', next, 'this text may be a note or another message; read as a part of the label next to it');
    canvas.claimChunks([next], 'label');
    label.push(next);
    edge = next;
  }
  return { ...arrow, label: label.sort((a, b) => a.row - b.row) };
}

/** The text on the next row up or down. One that lies between two labels continues the upper one. */
function textNextTo(edge: Chunk, step: 1 | -1, { canvas, arrowRows }: Figure): Chunk | undefined {
  const row = edge.row + step;
  const next = canvas.chunkIn(row, edge.from, edge.to);
  if (next === null || arrowRows.has(row) || !/[\p{L}\p{N}]/u.test(canvas.textOf([next]))) return undefined;
  const isTaken = step < 0 && canvas.holds(row - 1, next.from, next.to, 'label');
  return isTaken ? undefined : next;
}
