/**
 * Finds where the rows of a table end, and corrects the quotes that the CSV parser would misread. The parser's own line
 * numbers cost more than the parsing, and it lets one stray quote swallow the rows below.
 */
import { LINE_CHARS_MAX } from '../../core/trace/index.ts';
import { badTable, QUOTING_HINT } from './table-errors.ts';
import { EVENT_CELLS, LINE_BREAK, type Header } from './table-header.ts';

/** The text of a row, and the line on which it ends. */
export interface Row {
  readonly text: string;
  readonly line: number;
}

const TOO_LONG = `a row is longer than ${LINE_CHARS_MAX} characters`;
const QUOTED = '"[^"]*(?:""[^"]*)*"(?!")';
const QUOTED_IN_LINE = String.raw`"[^"\r\n]*(?:""[^"\r\n]*)*"(?!")`;
const CLOSED_CELL = new RegExp(`^ *${QUOTED}`);
const LINE = /([^\r\n]*)(?:\r\n?|\n)/y;

function patternsFor(delimiter: string): Record<'row' | 'wellQuoted' | 'quotedCell', RegExp> {
  const [gap, rest] = [`[${delimiter}]`, String.raw`[^${delimiter}\r\n]*`];
  const pad = delimiter === '\t' ? ' *' : '[ \t]*';
  const rowOf = (quoted: string): string => {
    const cell = `(?:${pad}(?:${quoted})|(?!${pad}")${rest})`;
    return `${cell}(?:${gap}${cell})*`;
  };
  return {
    row: new RegExp(String.raw`(${rowOf(QUOTED + rest)})(?:\r\n?|\n)`, 'y'),
    // Text may follow a closing quote, as in `"OK" twice`, but not if the cell has several lines.
    wellQuoted: new RegExp(`^${rowOf(`${QUOTED_IN_LINE}${rest}|(?!${QUOTED_IN_LINE})${QUOTED}${pad}`)}$`),
    quotedCell: new RegExp(`(^|${gap})${pad}(${QUOTED})(?:${pad}(?=${gap}|$))?`, 'g'),
  };
}

/** Splits a table's text, which arrives in chunks, into its header and the rows below. */
export class RowSplitter {
  readonly #file: string;
  readonly #header: Header;
  readonly #patterns: ReturnType<typeof patternsFor>;
  readonly #isTsv: boolean;
  #pending = '';
  /** The line on which the next row begins. */
  #line = 1;

  constructor(file: string, header: Header) {
    this.#file = file;
    this.#header = header;
    this.#isTsv = header.delimiter === '\t';
    this.#patterns = patternsFor(header.delimiter);
  }

  /** Returns the rows that are complete now. Call it without a chunk at the end. Throws `UnreadableTrace`. */
  push(chunk?: string): readonly Row[] {
    const all = this.#pending + (chunk ?? '\n');
    // A carriage return at the end may be half of a line break.
    const text = all.replace(/\r$/, '');
    const rows: Row[] = [];
    let at = 0;
    for (let match; (match = this.#next(text, at, chunk === undefined)) !== undefined; at += match.length) {
      if (match.text.length > LINE_CHARS_MAX) throw this.#tooLong();
      this.#line += match.lines;
      if (this.#line > this.#header.line) rows.push({ text: match.text, line: this.#line - 1 });
    }
    this.#pending = all.slice(at);
    if (this.#pending.length > LINE_CHARS_MAX + 1) throw this.#tooLong();
    return rows;
  }

  /** The row at this offset, or undefined if more text is needed. */
  #next(text: string, at: number, isEnd: boolean): Match | undefined {
    const line = matchAt(LINE, text, at);
    if (line?.text.includes('"') !== true || this.#line < this.#header.line) return line;
    const row = matchAt(this.#patterns.row, text, at);
    if (row !== undefined) return this.#quotedRow(row, line);
    const mayBeClosedLater = !isEnd && text.length - at <= LINE_CHARS_MAX;
    if (mayBeClosedLater) return undefined;
    return this.#strayQuote(line, isEnd ? 'a quote is never closed' : TOO_LONG);
  }

  #quotedRow(row: Match, line: Match): Match {
    const { wellQuoted, quotedCell } = this.#patterns;
    const lines = row.length === line.length ? 1 : row.text.split(LINE_BREAK).length;
    if (lines > 1 && !wellQuoted.test(row.text))
      return this.#strayQuote(
        line,
        `a quote is closed in the middle of a cell, on line ${this.#line + lines - 1} or above`,
      );
    if (this.#isTsv && (lines > 1 ? this.#hidesRows(row) : this.#hidesCells(line))) return withLiteralQuotes(line);
    const isPadded = /[ \t]"|"[ \t]/.test(row.text);
    return { text: isPadded ? row.text.replace(quotedCell, '$1$2') : row.text, length: row.length, lines };
  }

  /** Whether quotes in a line of TSV enclose cells, and not text. They do if the line has a cell for each column. */
  #hidesCells({ text }: Match): boolean {
    const quoted = text.split('\t').length === this.#header.width ? text.match(this.#patterns.quotedCell) : null;
    return quoted?.some((cell) => cell.trim().includes('\t')) === true;
  }

  /**
   * Whether quotes across lines of TSV enclose rows. They do if the first and another line could be rows, and the quotes
   * hold the tabs of an event or leave too many cells. A tab that indents a line, as in a stack trace, does not count.
   */
  #hidesRows({ text }: Match): boolean {
    const { width } = this.#header;
    const { quotedCell } = this.#patterns;
    const [isFirstRow, ...others] = text
      .split(LINE_BREAK)
      .map(cellCount)
      .map((count) => count >= EVENT_CELLS && count <= width);
    if (isFirstRow !== true || !others.includes(true)) return false;
    const holdsEvent = (cell: string): boolean => LINE_BREAK.test(cell) && cell.split(/\S *\t/).length >= EVENT_CELLS;
    return cellCount(text.replace(quotedCell, '$1x')) > width || text.match(quotedCell)?.some(holdsEvent) === true;
  }

  /** Most programs that write TSV do not quote, so there such a quote is text. */
  #strayQuote(line: Match, problem: string): Match {
    if (this.#isTsv) return withLiteralQuotes(line);
    throw badTable(this.#file, this.#line, problem, QUOTING_HINT);
  }

  #tooLong(): Error {
    return badTable(this.#file, this.#line, TOO_LONG, QUOTING_HINT);
  }
}

/** A row's text for the parser, and how many characters and lines of the file it takes. */
interface Match {
  readonly text: string;
  readonly length: number;
  readonly lines: number;
}

function matchAt(pattern: RegExp, source: string, at: number): Match | undefined {
  pattern.lastIndex = at;
  const text = pattern.exec(source)?.[1];
  return text === undefined ? undefined : { text, length: pattern.lastIndex - at, lines: 1 };
}

const cellCount = (tsv: string): number => tsv.trimEnd().split('\t').length;

/** Escapes the cells of a line of TSV that do not close their own quote. */
function withLiteralQuotes(line: Match): Match {
  const escaped = (cell: string): string => (CLOSED_CELL.test(cell) ? cell.trim() : `"${cell.replaceAll('"', '""')}"`);
  return { ...line, text: line.text.split('\t').map(escaped).join('\t') };
}
