/** A table in CSV or TSV is a list of events. Its header has the names of their fields. */
import { contentOf, headOf, type ByteInput } from '../files/index.ts';
import {
  FIELDS_MAX,
  HEAD_CHARS,
  NumberSample,
  SAMPLE_CHARS,
  TextValues,
  type TextField,
  type TraceReadOptions,
} from '../../core/trace/index.ts';
import { badTable, QUOTING_HINT } from './table-errors.ts';
import { EVENT_CELLS, findHeader, findOtherHeader, rowAbove, type Header } from './table-header.ts';
import { RowSplitter, type Row } from './table-rows.ts';

/** The cells of a row, and the line on which it ends. */
interface Cells {
  readonly cells: readonly string[];
  readonly line: number;
}

interface Table {
  readonly input: ByteInput;
  readonly header: Header;
  /** The line of a row above the header. */
  readonly misplaced: number | undefined;
  readonly split: (rows: readonly Row[]) => readonly Cells[];
}

/** Small, because several readers want only the start of a trace. */
const CHUNK_BYTES = 32 * 1024;
const NOT_ASCII = /[\u0080-\u00ff]/;

/** The input as JSON lines with the same line numbers, if it is a table. Otherwise the input itself. */
export async function withTableAsEvents(input: ByteInput, options: TraceReadOptions = {}): Promise<ByteInput> {
  const head = await textAtStart(input, HEAD_CHARS);
  const header = findHeader(head) ?? findOtherHeader(head, input.name);
  if (header === undefined) return input;
  const { parse } = await import('csv-parse/sync');
  const syntax = { delimiter: header.delimiter, record_delimiter: '\n', relax_column_count: true, relax_quotes: true };
  const split = (rows: readonly Row[]): readonly Cells[] => cellsOf(rows, header, (quoted) => parse(quoted, syntax));
  const table = { input, header, misplaced: rowAbove(head, header), split };
  const start = await textAtStart(input, SAMPLE_CHARS);
  const sample = new NumberSample(() => entriesIn(start, table), header.delimiter);
  return { name: input.name, read: () => eventsOf(table, new TextValues(options, sample)) };
}

const textAtStart = async (input: ByteInput, length: number): Promise<string> =>
  (await headOf(contentOf(input), length)).toString('latin1', 0, length);

/** The cells at the start of a table, each with the name of its column. */
function entriesIn(start: string, { input, header, split }: Table): readonly (readonly [string, string])[] {
  const splitter = new RowSplitter(input.name, header);
  const [names, ...rows] = split([...splitter.push(start), ...(start.length < SAMPLE_CHARS ? splitter.push() : [])]);
  return rows.flatMap(({ cells }) => cells.map((cell, at) => [String(names?.cells[at]), cell] as const));
}

async function* eventsOf({ input, header, misplaced, split }: Table, values: TextValues): AsyncGenerator<Buffer> {
  if (misplaced !== undefined)
    throw badTable(
      input.name,
      misplaced,
      `this row is above the header, which is on line ${header.line}`,
      'move the header to the first line',
    );
  let columns: Columns | undefined;
  let reached = 1;
  for await (const rows of rowsOf(input, header)) {
    let text = '';
    for (const row of split(rows)) {
      columns ??= new Columns(input.name, row, values);
      if (columns.isHeader(row)) continue;
      text += '\n'.repeat(row.line - reached) + columns.eventOf(row);
      if (values.contradiction !== undefined)
        throw badTable(input.name, row.line, values.contradiction.message, values.contradiction.hint);
      reached = row.line;
    }
    yield Buffer.from(text);
  }
  yield Buffer.from('\n');
}

/** The rows in batches. Each byte is one character, which is fast, and only cells outside ASCII are decoded. */
async function* rowsOf(input: ByteInput, header: Header): AsyncGenerator<readonly Row[]> {
  const splitter = new RowSplitter(input.name, header);
  for await (const chunk of contentOf(input))
    for (let at = 0; at < chunk.length; at += CHUNK_BYTES)
      yield splitter.push(chunk.toString('latin1', at, at + CHUNK_BYTES));
  yield splitter.push();
}

/** The rows that have a value. The parser is slow, so it gets only the rows with quotes in the text of a cell. */
function cellsOf(rows: readonly Row[], { delimiter }: Header, parse: (text: string) => string[][]): readonly Cells[] {
  const simple = rows.map(({ text }) => simpleCells(text, delimiter));
  const others = rows.filter((_, at) => simple[at] === undefined).map(({ text }) => text);
  const parsed = parse(others.join('\n')).reverse();
  return rows
    .map(({ text, line }, at) => {
      const cells = simple[at] ?? parsed.pop();
      if (cells === undefined) throw new Error('the parser ends rows where RowSplitter does, so it has one for each');
      return { cells: (NOT_ASCII.test(text) ? cells.map(decoded) : cells).map((one) => one.trim()), line };
    })
    .filter(({ cells }) => cells.some(Boolean));
}

/** The cells of a row, unless a cell that begins with a quote has another before its end. */
function simpleCells(text: string, delimiter: string): string[] | undefined {
  const closed = text + delimiter;
  const cells: string[] = [];
  for (let at = 0; at < closed.length;) {
    const quotes = Number(closed[at] === '"');
    const end = closed.indexOf(quotes === 1 ? '"' : delimiter, at + quotes);
    if (end < 0 || closed[end + quotes] !== delimiter) return undefined;
    cells.push(closed.slice(at + quotes, end));
    at = end + quotes + 1;
  }
  return cells;
}

const decoded = (cell: string): string => Buffer.from(cell, 'latin1').toString();

/** The names of a table's columns. A column without a name, such as a row number, is left out. */
class Columns {
  readonly #file: string;
  readonly #names: readonly string[];
  readonly #places: ReadonlyMap<string, number>;
  /** The start of each field in JSON, and the position of its cell. */
  readonly #fields: readonly { readonly key: string; readonly at: number; readonly field: TextField }[];
  readonly #width: number;

  constructor(file: string, { cells: names, line }: Cells, values: TextValues) {
    if (names.findLastIndex(Boolean) >= FIELDS_MAX)
      throw badTable(file, line, `it has more than ${FIELDS_MAX} columns`, 'leave out those that no diagram reads');
    const places = new Map(names.map((name, at) => [name, at]));
    const repeated = names.find((name, at) => name !== '' && places.get(name) !== at);
    if (repeated !== undefined)
      throw badTable(
        file,
        line,
        `two columns are named ${JSON.stringify(repeated.slice(0, 60))}`,
        'rename or remove one of them',
      );
    this.#file = file;
    this.#names = names;
    this.#places = places;
    const first = names.findIndex(Boolean);
    const keyOf = (name: string, at: number): string => `${at === first ? '{' : ','}${JSON.stringify(name)}:`;
    this.#fields = names.flatMap((name, at) =>
      name === '' ? [] : [{ key: keyOf(name, at), at, field: values.fieldOf(name) }],
    );
    this.#width = names.findLastIndex(Boolean) + 1;
  }

  /** Joined files repeat their header. If its order differs, the rows below would be misread. */
  isHeader({ cells, line }: Cells): boolean {
    const names = this.#names;
    if (cells.every((cell, at) => cell === names[at])) return true;
    const known = cells.filter((cell) => cell !== '' && this.#places.has(cell));
    if (known.length < EVENT_CELLS || new Set(known).size < EVENT_CELLS) return false;
    if (known.every((name) => cells[this.#places.get(name) ?? -1] === name)) return false;
    throw badTable(this.#file, line, 'this is a second header, with other columns', 'save each table in its own file');
  }

  /** The row as a JSON object. Cells that are missing at its end are blank. */
  eventOf({ cells, line }: Cells): string {
    if (cells.findLastIndex(Boolean) >= this.#width)
      throw badTable(this.#file, line, `this row has more cells than the header's ${this.#width}`, QUOTING_HINT);
    let json = '';
    for (const { key, at, field } of this.#fields) {
      const cell = cells[at] ?? '';
      json += key + (field.isAbsent(cell) ? 'null' : field.jsonOf(cell));
    }
    return `${json}}`;
  }
}
