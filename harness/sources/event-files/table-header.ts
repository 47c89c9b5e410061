/** Finds the header of a CSV or TSV table in the start of a file. */
import { resemblesEvent } from '../../core/trace/index.ts';

/** Where a table begins. Spreadsheets may have a title above it. */
export interface Header {
  readonly line: number;
  readonly delimiter: string;
  /** The number of its cells. */
  readonly width: number;
}

/** A sender, a receiver and a text. */
export const EVENT_CELLS = 3;
export const LINE_BREAK = /\r\n?|\n/;
const DELIMITERS = [',', ';', '\t', '|'];
const TITLE_LINES_MAX = 20;
const IDENTIFIER = /^[a-z_@][\w.@-]*$/i;
const WORDS = /^[^\d{[][^{]*$/;

/** The first line with names for a sender, a receiver and a text, or for two of them. */
export const findHeader = (head: string): Header | undefined =>
  firstLineThat(head, (cells) => resemblesEvent(Object.fromEntries(cells.map((cell) => [cell, '?']))));

/**
 * The first line, if it names the columns in words that we do not know. Unless the file is named as a table, they have
 * to be single words, so that the first line of a log is not taken for a header.
 */
export function findOtherHeader(head: string, file: string): Header | undefined {
  const name = /\.[ct]sv(?:\.gz)?$/i.test(file) ? WORDS : IDENTIFIER;
  const header = firstLineThat(head, (cells) => {
    const names = cells.filter(Boolean);
    return names.length >= EVENT_CELLS && names.every((cell) => name.test(cell));
  });
  return header?.line === 1 && !looksLikeRow(head, header, 1) ? header : undefined;
}

/** The first line above the header that is rather a row than a title, as in a file that was sorted with its header. */
export const rowAbove = (head: string, header: Header): number | undefined =>
  Array.from({ length: header.line - 1 }, (_, at) => at + 1).find((line) => looksLikeRow(head, header, line));

/** Whether a line has enough values for an event, and one of its names is also in a row below the header. */
function looksLikeRow(head: string, header: Header, line: number): boolean {
  const rows = head.split(LINE_BREAK).map((text) => roughCells(text, header.delimiter).filter(Boolean));
  const [cells = []] = rows.slice(line - 1);
  const below = new Set(
    rows
      .slice(header.line)
      .filter((row) => row.join() !== cells.join())
      .flat(),
  );
  return cells.length >= EVENT_CELLS && cells.some((cell) => WORDS.test(cell) && below.has(cell));
}

function firstLineThat(head: string, isHeader: (cells: readonly string[]) => boolean): Header | undefined {
  if (/^[\s\u001e]*[[{]/.test(head)) return undefined;
  const headers = head.split(LINE_BREAK, TITLE_LINES_MAX).flatMap((text, at) =>
    DELIMITERS.flatMap((delimiter) => {
      const cells = roughCells(text, delimiter);
      return isHeader(cells) ? [{ line: at + 1, delimiter, width: cells.length }] : [];
    }),
  );
  return headers[0];
}

/** Splits at every delimiter, also inside quotes. */
const roughCells = (text: string, delimiter: string): string[] =>
  text.split(delimiter).map((cell) => cell.replaceAll('"', '').trim());
