/** Makes a text that is past the limits small enough to tell whether it is a sequence diagram. */
import { COLUMNS_MAX, toCells } from '../cells/cells.ts';

const ROWS_KEPT = 400;
/** So many equal characters in a row keep the look of a gap or a shaft. */
const RUN_KEPT = 8;

/** The first rows, without the columns that only lengthen gaps and shafts. A text within the limits stays as it is. */
export function shrinkToLimits(text: string): string {
  if (!('tooLarge' in toCells(text))) return text;
  const rows = text.split('\n', ROWS_KEPT).map((row) => row.replaceAll('\t', ' '));
  const kept = new Set<number>();
  for (const row of rows) for (const column of columnsNearChanges(row)) kept.add(column);
  const columns = [...kept].sort((one, other) => one - other).slice(0, COLUMNS_MAX);
  return rows.map((row) => columns.map((column) => row.charAt(column)).join('')).join('\n');
}

/** The first columns of each run of equal characters. */
function columnsNearChanges(row: string): readonly number[] {
  const columns: number[] = [];
  for (let column = 0, start = 0; column < row.length && columns.length < COLUMNS_MAX; column++) {
    if (row[column] !== row[start]) start = column;
    if (column - start < RUN_KEPT) columns.push(column);
  }
  return columns;
}
