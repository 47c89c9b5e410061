import { type Line } from '../../core/diagram/index.ts';
import { headOfName } from './boxes/heads.ts';
import { cellAt, type Canvas, type Chunk, type Row } from './cells/canvas.ts';
import { quoted } from './leftovers/leftovers.ts';
import { lifelineOf, type Lifeline } from './lifelines/lifelines.ts';
import type { NoteBox } from './lifelines/notes.ts';
import { withOvertaken, type DrawnMessage } from './messages.ts';
import type { Reports } from './reports.ts';
import { unstackFlights } from './stacks.ts';

/** A diagram without lifelines: a row of names, with arrows between their columns. */
export interface ColumnDrawing {
  /** The row of the names. */
  readonly top: number;
  readonly lifelines: readonly Lifeline[];
  readonly messages: readonly DrawnMessage[];
  readonly notes: readonly NoteBox[];
}

/** A free-standing arrow, or the `...` of a message that is still in flight. */
interface Token {
  readonly from: number;
  readonly to: number;
  readonly leftHead: boolean;
  readonly rightHead: boolean;
  readonly line: Line;
}

type Side = 0 | 1;

interface Columns {
  readonly canvas: Canvas;
  readonly reports: Reports;
  readonly lifelines: readonly [Lifeline, Lifeline];
  readonly tokens: ReadonlyMap<number, readonly Token[]>;
  /** The columns between the two texts. */
  readonly gutter: { readonly from: number; readonly to: number };
  readonly lastArrow: number;
}

const HEADER_ROWS_MAX = 8;
const NAMES_MAX = 20;
/** The minimum number of spaces between the two names. */
const GUTTER_MIN = 8;
const ARROWS_MIN = 2;
/** How far a column of text may begin from the name above it. */
const SLACK = 2;

/**
 * Reads diagrams without lifelines, as in the TLS and TCP RFCs. A message is either a flight (rows of one column, with
 * an arrow in the gutter on the last row), or a label between two short arrows with states on both sides:
 *
 *     Client                     Server          Peer A                        Peer B
 *     hello                                      SENT  --> <SEQ=1><SYN>  -->  RECEIVED
 *     + key           -------->
 *
 * Returns null unless there are two names and at least two such arrows.
 */
export function readTextColumns(canvas: Canvas, reports: Reports): ColumnDrawing | null {
  const header = headerOf(canvas);
  if (header === null) return null;
  const [left, right] = header;
  const tokens = tokensByRow(canvas, left.row + 1);
  const rows = [...tokens.values()];
  if (rows.filter((row) => row.some(isArrow)).length < ARROWS_MIN) return null;
  // Within a row the tokens are sorted.
  const gutter = {
    from: rows.reduce((first, row) => Math.min(first, row[0]?.from ?? first), Infinity),
    to: rows.reduce((last, row) => Math.max(last, row.at(-1)?.to ?? last), -1),
  };
  const setting: Columns = {
    canvas,
    reports,
    lifelines: [toLifeline(canvas, left), toLifeline(canvas, right)],
    tokens,
    gutter,
    lastArrow: Math.max(...tokens.keys()),
  };
  // If an arrow extends past a name, there is no gutter, and this is another kind of picture.
  if (gutter.from <= left.from || gutter.to >= right.to) return null;
  reports.knowLifelines(setting.lifelines);
  canvas.claimChunks(header, 'head');
  claimUnderlines(canvas, left.row + 1);
  claimBrackets(setting);
  const isStubs = [...tokens.values()].some((row) => row.length >= 2);
  const phases = readPhases(setting);
  const { messages, notes } = isStubs
    ? readStubs(setting)
    : { messages: unstackFlights(readFlights(setting), setting), notes: [] };
  reportLeftovers(setting);
  return { top: left.row, lifelines: setting.lifelines, messages, notes: [...phases, ...notes] };
}

/** Reads `<~~~ validation ~~~>` as a note. It stands for a phase whose messages are not drawn. */
function readPhases({ canvas, reports, lifelines: [left, right], lastArrow }: Columns): NoteBox[] {
  const notes: NoteBox[] = [];
  for (let row = left.head.bottom + 1; row < lastArrow; row++) {
    const [, text] = /^<~{2,}([^~]+)~{2,}>$/.exec(canvas.text(row, 0, canvas.width).trim()) ?? [];
    const [chunk] = canvas.chunks(row);
    if (text === undefined || chunk === undefined) continue;
    canvas.claim(row, 0, canvas.width, 'note');
    reports.add('ASC143', chunk, 'this wavy line with two heads is read as a note, and not as a message');
    notes.push({ lines: [text.trim()], top: row, bottom: row, left: left.column, right: right.column });
  }
  return notes;
}

/** Finds the two names: the first row with two texts, if they are far apart and contain no lines. */
function headerOf(canvas: Canvas): readonly [Chunk, Chunk] | null {
  let seen = 0;
  for (let row = 0; row < canvas.height && seen < HEADER_ROWS_MAX; row++) {
    const chunks = canvas.chunks(row);
    if (chunks.length > 0) seen++;
    const [left, right] = chunks;
    if (chunks.length !== 2 || left === undefined || right === undefined) continue;
    return right.from - left.to > GUTTER_MIN && isName(canvas, left) && isName(canvas, right) ? [left, right] : null;
  }
  return null;
}

/** The first row that has several texts, all of them names. Empty if there is none near the top. */
export function namesOf(canvas: Canvas): readonly Chunk[] {
  const rows = canvas.rows.flatMap((_, row) => (canvas.isBlankRow(row) ? [] : row)).slice(0, HEADER_ROWS_MAX);
  const [names = []] = rows.map((row) => canvas.chunks(row)).filter(({ length }) => length > 1);
  return names.length <= NAMES_MAX && names.every((name) => isName(canvas, name)) ? names : [];
}

const isName = (canvas: Canvas, name: Chunk): boolean => /^[\p{L}\p{N}][^<>|│+=]*$/u.test(canvas.textOf([name]));

/** A row with one character for each cell, so that offsets are columns. */
export const cellsIn = ({ glyphs }: Pick<Row, 'glyphs'>): string =>
  glyphs.map((glyph) => glyph.slice(0, 1) || ' ').join('');

/** The same for a row of a canvas. */
export const cellsOf = (canvas: Canvas, row: number): string => cellsIn(canvas.rows[row] ?? { glyphs: [] });

/** A lifeline below the middle of a name. */
export const toLifeline = (canvas: Canvas, name: Chunk): Lifeline =>
  lifelineOf(headOfName(canvas, [name], null), Math.floor((name.from + name.to) / 2));

/** Claims the lines below the names. */
export function claimUnderlines(canvas: Canvas, row: number): void {
  for (const { from, to } of canvas.chunks(row))
    if (/^[-=~─═]{3,}$/.test(canvas.text(row, from, to))) canvas.claim(row, from, to, 'head');
}

/** Claims the `^ | v` brackets beside the columns, and their captions. They only group the texts. */
function claimBrackets({ canvas, reports, lifelines: [left, right], lastArrow }: Columns): void {
  const claimRun = (top: number, column: number): void => {
    let row = top + 1;
    while (row <= lastArrow && canvas.at(row, column) === '|') row++;
    if (canvas.at(row, column) !== 'v') return;
    const [from, to] = column < left.head.left ? [0, column] : [column, canvas.width];
    for (let at = top; at <= row; at++) canvas.claim(at, from, to, 'outside');
    reports.add('ASC142', cellAt(top, column), 'a bracket beside the columns is not read');
  };
  for (let row = left.head.bottom + 1; row <= lastArrow; row++) {
    canvas.rows[row]?.glyphs.forEach((glyph, column) => {
      if (glyph === '^' && (column < left.head.left || column > right.head.right)) claimRun(row, column);
    });
  }
}

// --------------------------------------------------------------------------------------------------------------- arrows

const TOKEN =
  /(?<=^|\s)(?:(?<dots>\.{3})|(?<left>[<◄◀◁←])?(?<shaft>[-─━═=╌┄┈]{2,}|[-─](?: [-─]){1,60} ?)(?<right>[>►▶▷→])?)(?=\s|$)/gu;

const isArrow = ({ leftHead, rightHead }: Token): boolean => leftHead || rightHead;

function tokensByRow(canvas: Canvas, top: number): ReadonlyMap<number, readonly Token[]> {
  const found = new Map<number, readonly Token[]>();
  for (let row = top; row < canvas.height; row++) {
    const tokens = [...cellsOf(canvas, row).matchAll(TOKEN)].flatMap((match): Token[] => {
      const { dots, left, shaft = '', right } = match.groups ?? {};
      if (dots === undefined && left === undefined && right === undefined) return [];
      const line = /[ ╌┄┈]/.test(shaft.trim()) ? 'dashed' : 'solid';
      const ends = { from: match.index, to: match.index + match[0].length - 1 };
      return [{ ...ends, leftHead: left !== undefined, rightHead: right !== undefined, line }];
    });
    if (tokens.length > 0) found.set(row, tokens);
  }
  return found;
}

function messageOf(
  { canvas, reports, lifelines }: Columns,
  side: Side,
  label: readonly Chunk[],
  cells: { readonly row: number; readonly from: number; readonly line: Line },
): DrawnMessage {
  canvas.claimChunks(label, 'label');
  const [first] = label;
  const rows = [...Map.groupBy(label, ({ row }) => row).values()];
  return {
    from: lifelines[side],
    to: lifelines[side === 0 ? 1 : 0],
    text: rows.map((chunks) => canvas.textOf(chunks)).join('\n'),
    line: cells.line,
    head: 'arrow',
    at: reports.placeOf(first?.row ?? cells.row, first?.from ?? cells.from),
    row: cells.row,
    labelTop: first?.row ?? cells.row,
    sentRow: cells.row,
    receivedRow: cells.row,
    received: null,
    together: null,
  };
}

// -------------------------------------------------------------------------------------------------------------- flights

function readFlights(setting: Columns): DrawnMessage[] {
  const { canvas, reports, lifelines, tokens, lastArrow } = setting;
  const messages: DrawnMessage[] = [];
  let pending: readonly [Chunk[], Chunk[]] = [[], []];
  for (let row = lifelines[0].head.bottom + 1; row <= lastArrow; row++) {
    const [token] = tokens.get(row) ?? [];
    if (token !== undefined) canvas.claim(row, token.from, token.to, 'shaft');
    claimStepNumber(canvas, row);
    for (const chunk of canvas.chunks(row)) {
      const side = columnOf(setting, chunk);
      if (side !== null) pending[side].push(chunk);
    }
    if (token === undefined) continue;
    const cells = { ...token, row };
    const there = token.rightHead ? [messageOf(setting, 0, pending[0], cells)] : [];
    const back = token.leftHead ? [messageOf(setting, 1, pending[1], cells)] : [];
    if (there.length + back.length === 2)
      reports.add('ASC118', cells, 'this arrow has two heads; read as one message each way, in either order');
    messages.push(
      ...[...there, ...back].map((message, index, both) => ({ ...message, together: togetherOf(index, both.length) })),
    );
    if (!isArrow(token)) reports.add('ASC111', cells, 'these dots are not an arrow');
    pending = [[], []];
  }
  return messages;
}

/** Claims a number such as `2.` or `(B)` that stands apart at the start of a row. */
function claimStepNumber(canvas: Canvas, row: number): void {
  const step = /^\s*\(?(?:\d{1,3}|[A-Z])[.)](?= {2})/u.exec(cellsOf(canvas, row));
  if (step !== null) canvas.claim(row, 0, step[0].length - 1, 'outside');
}

const togetherOf = (index: number, count: number): number | null => (count < 2 ? null : index === 0 ? count : 0);

/** The side of the gutter that a text is on, or null if neither. Text on the left must start below the left name. */
function columnOf({ canvas, lifelines: [left], gutter }: Columns, { row, from, to }: Chunk): Side | null {
  // This is a piece of an arrow with an inline label.
  if (/^[-─=]{2,}|[-─=]{2,}$/.test(canvas.text(row, from, to))) return null;
  // This is a piece of a bracket whose rows are out of line.
  if (/^[\^|](?: |$)/.test(canvas.text(row, from, to))) return null;
  if (from > gutter.to) return 1;
  return to < gutter.to && from >= left.head.left - SLACK && from <= left.head.right + SLACK ? 0 : null;
}

// ---------------------------------------------------------------------------------------------------------------- stubs

/** `SENT --> <SYN> --> RECEIVED`: two stubs that point the same way are one arrow, and the text between them is its label. */
function readStubs(setting: Columns): {
  readonly messages: readonly DrawnMessage[];
  readonly notes: readonly NoteBox[];
} {
  const { canvas, reports, lifelines, tokens } = setting;
  const parts: Part[] = [];
  const states: Chunk[] = [];
  for (let row = lifelines[0].head.bottom + 1; row < canvas.height; row++) {
    const here = tokens.get(row) ?? [];
    for (const { from, to } of here) canvas.claim(row, from, to, 'shaft');
    const [first, last] = [here[0], here.at(-1)];
    if (first !== undefined && last !== undefined) parts.push(...betweenStubs(setting, row, here));
    for (const chunk of canvas.chunks(row)) {
      if (isNumber(setting, chunk)) canvas.claim(row, chunk.from, chunk.to, 'outside');
      else if (isState(setting, chunk)) states.push(chunk);
    }
  }
  const [first] = states;
  if (first !== undefined) reports.add('ASC143', first, 'states beside the arrows are read as notes, here and below');
  const notes = states.map(({ row, from, to }) => {
    canvas.claim(row, from, to, 'note');
    return { lines: [canvas.text(row, from, to).replace(NUMBER, '')], top: row, bottom: row, left: from, right: to };
  });
  const messages = withOvertaken(joinParts(parts, reports), [], reports);
  return { messages, notes: notes.filter(({ lines: [text] }) => text !== '') };
}

/** What one row shows of a message. `--> SYN ...` is only its send, and `... SYN -->` only its receipt. */
interface Part {
  readonly kind: 'whole' | 'send' | 'receipt';
  readonly message: DrawnMessage;
  readonly cells: Chunk;
}

/** Joins each receipt with the first open send that has its text and direction. The result is in the order of receipt. */
function joinParts(parts: readonly Part[], reports: Reports): readonly DrawnMessage[] {
  const messages: DrawnMessage[] = [];
  const inFlight = new Map<string, Part[]>();
  for (const part of parts) {
    const { kind, message, cells } = part;
    const sends = inFlight.getOrInsertComputed(`${message.from?.column} ${message.text}`, (): Part[] => []);
    if (kind === 'send') {
      sends.push(part);
      continue;
    }
    const send = kind === 'whole' ? part : sends.shift();
    if (send === undefined) reports.add('ASC111', cells, 'this message arrives, but no row above sends the same text');
    else messages.push({ ...send.message, receivedRow: message.row });
  }
  for (const { cells } of [...inFlight.values()].flat())
    reports.add('ASC111', cells, 'this message is still in flight, and no row below receives the same text');
  return messages;
}

const NUMBER = /^\d+[.)]\s*/;

/** By the two stubs of a row: the side of the sender, and the part of the message. */
const STUB_PAIRS: Readonly<Partial<Record<string, readonly [Side, Part['kind']]>>> = {
  '> >': [0, 'whole'],
  '> ...': [0, 'send'],
  '... >': [0, 'receipt'],
  '< <': [1, 'whole'],
  '... <': [1, 'send'],
  '< ...': [1, 'receipt'],
};

const headsOf = ({ leftHead, rightHead }: Token): string => `${leftHead ? '<' : ''}${rightHead ? '>' : ''}` || '...';

function betweenStubs(setting: Columns, row: number, tokens: readonly Token[]): Part[] {
  const { canvas, reports } = setting;
  const cells = { row, from: tokens[0]?.from ?? 0, to: tokens.at(-1)?.to ?? 0 };
  const label = canvas.chunks(row).filter(({ from, to }) => from > cells.from && to < cells.to);
  const pair = STUB_PAIRS[tokens.map(headsOf).join(' ')];
  const arrow = tokens.find(isArrow);
  if (pair !== undefined && arrow !== undefined) {
    const [side, kind] = pair;
    return [{ kind, cells, message: messageOf(setting, side, label, { ...cells, line: arrow.line }) }];
  }
  canvas.claimChunks(label, 'label');
  reports.add('ASC111', cells, 'a split arrow needs two parts that point the same way');
  return [];
}

/** The number of a step, at the left edge. */
const isNumber = ({ canvas, lifelines }: Columns, { row, from, to }: Chunk): boolean =>
  /^\d+[.)]$/.test(canvas.text(row, from, to)) && to < lifelines[0].head.left;

/** Whether a text is below one of the two names. */
const isState = ({ lifelines }: Columns, { from, to }: Chunk): boolean =>
  lifelines.some(({ head }) => from <= head.right + SLACK && to >= head.left - SLACK);

// ------------------------------------------------------------------------------------------------------------ leftovers

/**
 * Reports text that belongs to no arrow. Below the last arrow, prose begins with text that spans the gutter.
 */
function reportLeftovers(setting: Columns): void {
  const { canvas, reports, gutter, lastArrow } = setting;
  let isOutside = false;
  for (let row = setting.lifelines[0].head.bottom + 1; row < canvas.height; row++) {
    const chunks = canvas.chunks(row);
    const [from, to] = [chunks[0]?.from ?? 0, chunks.at(-1)?.to ?? 0];
    isOutside ||= row > lastArrow && from < gutter.to && to > gutter.from;
    for (const chunk of chunks) {
      const text = canvas.text(row, chunk.from, chunk.to);
      if (isOutside) reports.add('ASC141', chunk, `this text is outside the diagram and is not read: ${quoted(text)}`);
      else reports.add('ASC120', chunk, `this text has no arrow to give its direction: ${quoted(text)}`);
      canvas.claim(row, chunk.from, chunk.to, 'outside');
    }
  }
}
