import { readArrowRows } from './arrow-rows.ts';
import type { Canvas } from './cells/canvas.ts';
import type { Reports } from './reports.ts';
import { readTextColumns, type ColumnDrawing } from './text-columns.ts';

/** Reads names with arrows below them, whose labels are either on the arrows or in the columns. */
export const readWithoutLifelines = (canvas: Canvas, reports: Reports): ColumnDrawing | null =>
  readArrowRows(canvas, reports) ?? readTextColumns(canvas, reports);
