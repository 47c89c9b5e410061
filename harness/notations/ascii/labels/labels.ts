import type { Arrow } from '../arrows/arrows.ts';
import type { Loop } from '../arrows/loops.ts';
import { boundsOf, cellAt, type Canvas, type Chunk } from '../cells/canvas.ts';
import type { NoteBox } from '../lifelines/notes.ts';
import type { Setting } from '../setting.ts';
import { isHttpMessage } from './http-message.ts';
import { isWrapped } from './wrapped.ts';
import { isArrowOfSigns, reportKeyword, reportStrayLine } from './local-texts.ts';

/** The text of an arrow and the cell where it starts. Several rows are joined with newlines. */
export interface Label {
  readonly text: string;
  readonly row: number;
  readonly column: number;
  /** The first row of the label, or the arrow's row if the label is not above it. */
  readonly top: number;
}

/** The label of each message. `remarks` are texts above an arrow that are read as notes instead. */
export interface Labels {
  readonly of: ReadonlyMap<Arrow | Loop, Label>;
  readonly remarks: readonly NoteBox[];
}

interface Labelling extends Setting {
  readonly remarks: NoteBox[];
  readonly byRow: ReadonlyMap<number, readonly Arrow[]>;
}

const LABEL_ROWS_MAX = 200;

type LabelRow = Omit<Label, 'top'>;

/**
 * Reads and claims the labels of all arrows: first the text above them, then inline text, then what remains directly
 * below.
 */
export function readLabels(given: Setting, arrows: readonly Arrow[], loops: readonly Loop[]): Labels {
  const remarks: NoteBox[] = [];
  const setting = { ...given, remarks, byRow: Map.groupBy(arrows, ({ row }) => row) };
  const rows = new Map<Arrow | Loop, LabelRow[]>();
  for (const loop of loops) rows.set(loop, rowsBeside(setting, loop));
  const areBelow = loops.length === 0 && standBelow(setting, arrows);
  const labelledBelow = runsLabelledBelow(setting, arrows);
  for (const arrow of arrows) {
    const above = areBelow || labelledBelow.has(arrow) ? [] : rowsAbove(setting, arrow);
    rows.set(arrow, [...above, ...rowInside(setting, arrow)]);
  }
  for (const loop of loops) if (rows.get(loop)?.length === 0) rows.set(loop, rowsAbove(setting, loop));
  for (const arrow of arrows) {
    const own = rows.get(arrow) ?? [];
    own.push(...rowsBelow(setting, arrow, own.at(-1)));
    reportBetween(setting, arrow, rows);
  }
  if (loops.length === 0 && [...rows.values()].every(({ length }) => length === 0)) readMargin(setting, arrows, rows);
  return { of: new Map([...rows].map(([message, lines]) => [message, toLabel(message, lines)])), remarks };
}

/**
 * Whether the diagram puts labels below arrows: every arrow has text below it, and any text above it is directly below
 * another arrow.
 */
function standBelow(setting: Labelling, arrows: readonly Arrow[]): boolean {
  if (arrows.length < 2) return false;
  return arrows.every((arrow) => {
    if (arrow.inline !== null || !hasText(setting, arrow, arrow.row + 1)) return false;
    let row = arrow.row - 1;
    while (hasText(setting, arrow, row) && arrow.row - row < LABEL_ROWS_MAX) row--;
    return row === arrow.row - 1 || hasShaft(setting.canvas, row, ...span(setting, arrow));
  });
}

/** In a shorter run, the first arrow may simply have no label. */
const RUN_MIN = 3;

/** Finds runs of arrows between the same lifelines that alternate with rows of text, from an arrow at the top to a text at the bottom. */
function runsLabelledBelow(setting: Labelling, arrows: readonly Arrow[]): ReadonlySet<Arrow> {
  const found = new Set<Arrow>();
  for (const first of arrows) {
    if (hasText(setting, first, first.row - 1)) continue;
    const run: Arrow[] = [];
    let next: Arrow | undefined = first;
    while (next?.inline === null && hasText(setting, next, next.row + 1)) {
      run.push(next);
      next = setting.byRow.get(next.row + 2)?.find(({ left, right }) => left === first.left && right === first.right);
    }
    if (next === undefined && run.length >= RUN_MIN && !hasText(setting, first, first.row + 2 * run.length))
      for (const arrow of run) found.add(arrow);
  }
  return found;
}

/** Whether a row has text, and no other arrow, between the ends of this arrow. */
function hasText(setting: Labelling, arrow: Arrow, row: number): boolean {
  const { canvas, skeleton } = setting;
  if (row < skeleton.bodyTop || row >= skeleton.bodyBottom) return false;
  return !hasShaft(canvas, row, ...span(setting, arrow)) && textOf(setting, arrow, row).length > 0;
}

/**
 * Text between two arrows labels the lower one. Warns if it could belong to either: the upper one has no label, or it
 * has an inline label that the text may continue, while the lower one has text below it.
 */
function reportBetween(setting: Labelling, arrow: Arrow, rows: ReadonlyMap<Arrow | Loop, readonly LabelRow[]>): void {
  const [first, last] = [rows.get(arrow)?.[0], rows.get(arrow)?.at(-1)];
  const { canvas, reports } = setting;
  if (first === undefined || first.row >= arrow.row || !hasShaft(canvas, first.row - 1, arrow.from, arrow.to)) return;
  const upper = setting.byRow
    .get(first.row - 1)
    ?.find(({ left, right }) => left === arrow.left && right === arrow.right);
  if (upper === undefined || upper.refused) return;
  const mayContinue = upper.inline !== null && (last?.row ?? 0) > arrow.row;
  if (rows.get(upper)?.length !== 0 && !mayContinue) return;
  const cells = { row: first.row, from: first.column, to: first.column + first.text.length - 1 };
  reports.add(
    'ASC148',
    cells,
    'this text may belong to the arrow above it or below it; read as the label of the lower one',
  );
}

/** Reads the texts to the right of all lifelines as labels, if every arrow has exactly one on its row. */
function readMargin(setting: Labelling, arrows: readonly Arrow[], rows: ReadonlyMap<Arrow | Loop, LabelRow[]>): void {
  const { canvas, skeleton, bars, reports } = setting;
  const last = skeleton.lifelines.at(-1);
  if (last === undefined || arrows.length < 2 || new Set(arrows.map(({ row }) => row)).size < arrows.length) return;
  const texts = arrows.map((arrow) => ({
    arrow,
    chunks: canvas.chunks(arrow.row).filter(({ from }) => from > Math.max(bars.extent(last, arrow.row)[1], arrow.to)),
  }));
  if (texts.some(({ chunks }) => chunks.length !== 1 || isRemark(canvas, [chunks]))) return;
  for (const { arrow, chunks } of texts) {
    const line = claimed(setting, chunks);
    reports.add('ASC122', cellAt(line.row, line.column), 'this text is next to its arrow; read as its label');
    rows.get(arrow)?.push(line);
  }
}

function toLabel(message: Arrow | Loop, lines: readonly LabelRow[]): Label {
  const [first] = lines;
  if (first === undefined) return { text: '', row: message.row, column: message.from, top: message.row };
  const text = lines.map((line) => line.text).join('\n');
  return { text: withPlainDigits(text), row: first.row, column: first.column, top: Math.min(first.row, message.row) };
}

/** PlantUML writes automatic numbers in mathematical bold digits (U+1D7CE to U+1D7D7). */
const withPlainDigits = (text: string): string =>
  text.replace(/[\u{1d7ce}-\u{1d7d7}]/gu, (digit) => digit.normalize('NFKC'));

/**
 * How far to search for the label of an invalid arrow. The search is bounded because a row can have many such arrows.
 */
const REFUSED_REACH = 200;

/** The columns in which an arrow's label may start: between its two lifelines, excluding their activation bars. */
function span({ bars, canvas }: Labelling, message: Arrow | Loop): readonly [number, number] {
  if ('corner' in message) return [message.from, message.to];
  const [first, last] = message.refused
    ? [message.from - REFUSED_REACH, message.to + REFUSED_REACH]
    : [0, canvas.width];
  const left = message.left === null ? Math.max(0, first) : bars.extent(message.left, message.row)[1] + 1;
  const right = message.right === null ? last : bars.extent(message.right, message.row)[0] - 1;
  return [Math.min(left, message.from), Math.max(right, message.to)];
}

/** The consecutive rows of text over a message that end just above `below`, and the row above them. */
function textAbove(setting: Labelling, message: Arrow | Loop, below: number) {
  const { canvas, skeleton } = setting;
  const [from, to] = span(setting, message);
  const rows: (readonly Chunk[])[] = [];
  let row = below - 1;
  for (; row >= Math.max(skeleton.bodyTop, message.row - LABEL_ROWS_MAX); row--) {
    const chunks = textOf(setting, message, row);
    if (chunks.length === 0 || hasShaft(canvas, row, from, to) || isBreak(setting, message, row)) break;
    if (isStateOf(setting, message, chunks)) break;
    rows.unshift(chunks);
  }
  return { rows, row };
}

/** The start line and headers above the empty row `gap`, if `body` is the body of an HTTP message. */
function httpHeadAbove(setting: Labelling, message: Arrow | Loop, gap: number, body: readonly (readonly Chunk[])[]) {
  const { canvas } = setting;
  const [from, to] = span(setting, message);
  if ('corner' in message || canvas.text(gap, from, to).replace(/[|│]/g, '').trim() !== '') return [];
  const { rows, row } = textAbove(setting, message, gap);
  // Text right under another arrow may be that arrow's label, unless that one has a label already.
  const isTaken = (upper: Arrow): boolean =>
    upper.inline === null && !canvas.holds(row - 1, ...span(setting, upper), 'label');
  if (hasShaft(canvas, row, from, to) && setting.byRow.get(row)?.some(isTaken) !== false) return [];
  const linesOf = (block: typeof body): string[] => block.map((chunks) => canvas.textOf(chunks));
  return isHttpMessage(linesOf(rows), linesOf(body)) ? rows : [];
}

function rowsAbove(setting: Labelling, message: Arrow | Loop): LabelRow[] {
  const { canvas } = setting;
  const [from, to] = span(setting, message);
  const { rows, row } = textAbove(setting, message, message.row);
  const head = httpHeadAbove(setting, message, row, rows);
  if (head.length > 0) return [...head, ...rows].map((chunks) => claimed(setting, chunks));
  if (isRemark(canvas, rows) && hasShaft(canvas, row, from, to)) return [];
  if (goesOnUnder(setting, message, row)) return [];
  reportUnclearTop(setting, message, rows);
  const apart = Math.max(remarkRows(rows, [from, to]), rowsAtTip(setting, message, rows));
  if (apart > 0) claimRemark(setting, rows.slice(0, apart));
  // A frame keyword above the actual label, such as `alt [ok]`, is not part of it.
  const hasMore =
    rows.length > apart + 1 || ('inline' in message && message.inline !== null) || isElse(canvas, rows[apart] ?? []);
  if (hasMore) reportKeyword(canvas, rows.slice(apart).flat(), setting.reports);
  return rows.slice(apart).map((chunks) => claimed(setting, chunks));
}

/**
 * Counts the rows above an inline label that are a remark, because they begin at the tip of another arrow. Warns about
 * any other text there that punctuation does not join to the label.
 */
function rowsAtTip(setting: Labelling, message: Arrow | Loop, rows: readonly (readonly Chunk[])[]): number {
  const { canvas, reports } = setting;
  const [first] = rows.flat();
  if ('corner' in message || message.inline === null || first === undefined) return 0;
  const inline = canvas.text(message.row, message.inline.from, message.inline.to).trim();
  const isOnLine = /[-─]/u.test(canvas.at(first.row, first.from - 2));
  if (isOnLine || isWrapped(canvas.textOf(rows.flat()), inline)) return 0;
  if (reportKeyword(canvas, rows.flat(), reports)) return 0;
  const isRemark = isAtTip(setting, first);
  const reading = isRemark ? 'a note' : 'a part of that label';
  reports.add('ASC148', first, `this text may be a note, or begin the label below it; read as ${reading}`);
  return isRemark ? rows.length : 0;
}

/** Warns if a label may begin on another row: text from the next gap lies above it, or it opens with a detail of the arrow above. */
function reportUnclearTop(setting: Labelling, message: Arrow | Loop, rows: readonly (readonly Chunk[])[]): void {
  const { canvas, reports } = setting;
  const [first] = rows.flat();
  if (first === undefined) return;
  const [from, to] = span(setting, message);
  const isCut = canvas.chunksFrom(first.row - 1, 0, from - 1).some((chunk) => chunk.to >= first.to);
  const isDetail = rows.length > 1 && DETAIL.test(canvas.textOf([first])) && hasShaft(canvas, first.row - 1, from, to);
  if (isCut || isDetail) reports.add('ASC148', first, 'it is unclear where this label begins; read as beginning here');
}

/** Words in parentheses, or a header field. */
const DETAIL = /^\([^()]{4,}\)$|^\p{Lu}[\p{L}-]+: /u;

/** Whether an arrow points at a text, with only a lifeline between them. */
const isAtTip = ({ canvas }: Labelling, { row, from, to }: Chunk): boolean =>
  /[>►▶→] ?[|│] {0,2}$/u.test(canvas.text(row, from - TIP_REACH, from - 1)) ||
  /^ {0,2}[|│] ?[<◄◀←]/u.test(canvas.text(row, to + 1, to + TIP_REACH));
const TIP_REACH = 5;

/** Whether a row marks a delay, with `~` on a lifeline. Its text describes the delay and is not a label. */
function isBreak({ canvas }: Labelling, message: Arrow | Loop, row: number): boolean {
  if ('corner' in message) return false;
  return [message.left, message.right].some((end) => end !== null && canvas.at(row, end.column) === '~');
}

/** How many columns the center of a state's name may be from its lifeline. */
const STATE_REACH = 4;

/**
 * Whether a text such as `SYN-RCVD` is a state: it is centered on the arrow's right lifeline and far from the left one.
 */
function isStateOf({ bars }: Labelling, message: Arrow | Loop, [chunk, more]: readonly Chunk[]): boolean {
  if ('corner' in message || message.left === null || message.right === null) return false;
  if (chunk === undefined || more !== undefined) return false;
  const [left, right] = [bars.extent(message.left, chunk.row)[1], message.right.column];
  const isOver = chunk.from < right && right <= chunk.to;
  const isCentred = Math.abs((chunk.from + chunk.to) / 2 - right) <= STATE_REACH;
  return isOver && isCentred && chunk.from - left > 2 * (right - chunk.from);
}

/** Whether a row is just `else`, which is never a message's label. */
const isElse = (canvas: Canvas, [first]: readonly Chunk[]): boolean =>
  first !== undefined && /^\[?else\]?$/i.test(canvas.text(first.row, first.from, first.to));

/** Whether the text between two arrows with inline labels continues the upper arrow's label. */
function goesOnUnder(setting: Labelling, message: Arrow | Loop, above: number): boolean {
  if ('corner' in message || message.inline === null) return false;
  const upper = setting.byRow.get(above) ?? [];
  return upper.some(({ from, to, inline }) => inline !== null && from <= message.to && to >= message.from);
}

/**
 * A text is next to a lifeline if at most `HUG_MAX` spaces away, and mid-gap if at least `MIDDLE_MIN` away from both.
 */
const HUG_MAX = 3;
const MIDDLE_MIN = 4;
/** How far a mid-gap text may be off center. */
const OFF_CENTRE_MAX = 4;

/**
 * Counts the rows above an arrow that are a note rather than its label: centered text above, and not aligned with, text
 * next to a lifeline. An example is `B may still send` above `FIN`.
 */
function remarkRows(rows: readonly (readonly Chunk[])[], ends: readonly [number, number]): number {
  const blanks = rows.map((chunks): readonly [number, number] => [
    (chunks[0]?.from ?? 0) - ends[0],
    ends[1] - (chunks.at(-1)?.to ?? 0),
  ]);
  return (
    blanks.findLastIndex(([left, right], index) => {
      const isSetApart = blanks.slice(index + 1).every((below) => hugs(below) && !isAligned([left, right], below));
      const isMiddle = Math.min(left, right) >= MIDDLE_MIN && Math.abs(left - right) <= OFF_CENTRE_MAX;
      return index + 1 < blanks.length && isSetApart && isMiddle;
    }) + 1
  );
}

const hugs = ([left, right]: readonly [number, number]): boolean =>
  Math.min(left, right) <= HUG_MAX && Math.max(left, right) >= 2 * MIDDLE_MIN;

const isAligned = (a: readonly [number, number], b: readonly [number, number]): boolean =>
  [0, 1].some((side) => Math.abs((a[side] ?? 0) - (b[side] ?? 0)) < MIDDLE_MIN) ||
  Math.abs(a[0] - a[1] - b[0] + b[1]) <= OFF_CENTRE_MAX;

function claimRemark({ canvas, reports, remarks }: Labelling, rows: readonly (readonly Chunk[])[]): void {
  const chunks = rows.flat();
  const [first] = chunks;
  if (first === undefined) return;
  canvas.claimChunks(chunks, 'note');
  reports.add('ASC143', first, 'this text is set apart from the label next to it; read as a note');
  remarks.push({ ...boundsOf(chunks), lines: rows.map((row) => canvas.textOf(row)) });
}

/**
 * Whether the text is entirely in parentheses, such as `(admit)`. Directly between two arrows, that makes it a note.
 */
function isRemark(canvas: Canvas, rows: readonly (readonly Chunk[])[]): boolean {
  const text = canvas.textOf(rows.flat());
  return text.startsWith('(') && text.indexOf(')') === text.length - 1;
}

function rowsBelow(setting: Labelling, arrow: Arrow, label: LabelRow | undefined): LabelRow[] {
  const { canvas, skeleton, reports } = setting;
  const [from, to] = span(setting, arrow);
  const rows: (readonly Chunk[])[] = [];
  let row = arrow.row + 1;
  for (; row < Math.min(skeleton.bodyBottom, arrow.row + LABEL_ROWS_MAX); row++) {
    const chunks = textOf(setting, arrow, row);
    const [first] = chunks;
    if (first === undefined || hasShaft(canvas, row, from, to) || !isBesideLifeline(setting, arrow, row)) break;
    if (isBreak(setting, arrow, row) || isStateOf(setting, arrow, chunks)) break;
    // Numbered text below an arrow, such as `3. Store it`, is a separate step.
    if (/^\(?\d+[.)]\s/.test(canvas.text(row, first.from, first.to))) {
      // A reply directly below its call often has no label.
      const isReply = setting.byRow
        .get(arrow.row - 1)
        ?.some(({ left, right }) => left === arrow.left && right === arrow.right);
      if (label === undefined && rows.length === 0 && isReply !== true)
        reports.add('ASC148', first, 'this text may be the label of the arrow above it; read as a separate step');
      break;
    }
    rows.push(chunks);
  }
  if (isRemark(canvas, rows) && hasShaft(canvas, row, from, to)) return [];
  const lines = claimBelow(setting, rows, label);
  reportSecondLabel(reports, arrow, label, lines);
  return lines;
}

/** Below an arrow whose label is above it, bare words may be a step of their own. Fields and brackets are details. */
function reportSecondLabel(
  reports: Labelling['reports'],
  arrow: Arrow,
  label: LabelRow | undefined,
  lines: readonly LabelRow[],
): void {
  if (label === undefined || arrow.inline !== null) return;
  const bare = lines.find(
    ({ text }, index) => /^\p{L}[\p{L}\w ]*$/u.test(text) && !isWrapped((lines[index - 1] ?? label).text, text),
  );
  if (bare !== undefined)
    reports.add(
      'ASC148',
      cellAt(bare.row, bare.column),
      'this text may be a note or another step; read as a part of the label above it',
    );
}

/** Claims the rows below an arrow for its label, up to a remark: a text at the tip of another arrow, or off to one side. */
function claimBelow(setting: Labelling, all: readonly (readonly Chunk[])[], label: LabelRow | undefined): LabelRow[] {
  const { canvas, reports } = setting;
  const end =
    label === undefined
      ? -1
      : all.findIndex((chunks) => chunks.some((chunk) => isAtTip(setting, chunk)) || isOffside(canvas, chunks, label));
  const rows = end < 0 ? all : all.slice(0, end);
  const remark = all.slice(rows.length);
  claimRemark(setting, remark);
  for (const first of remark.flat().slice(0, 1))
    reports.add('ASC148', first, 'this text may be a note, or continue the label above it; read as a note');
  reportKeyword(canvas, all.flat(), reports);
  return rows.map((chunks) => {
    const line = claimed(setting, chunks);
    reports.add('ASC122', cellAt(line.row, line.column), 'this text is below an arrow; read as part of its label');
    return line;
  });
}

/** Whether a text begins with a word, stands next to a lifeline, and shares no column with the label above it. */
function isOffside(canvas: Canvas, chunks: readonly Chunk[], { text, column }: LabelRow): boolean {
  const { top, left, right } = boundsOf(chunks);
  const hugsLine = canvas.holds(top, left - HUG_MAX, right + HUG_MAX, 'lifeline');
  const isApart = Math.max(left, column) > Math.min(right, column + text.length);
  return hugsLine && isApart && !isWrapped(text, canvas.textOf(chunks));
}

/** Whether one of the arrow's lifelines is drawn on this row. Text below the lifelines is outside the diagram. */
const isBesideLifeline = ({ canvas }: Labelling, { left, right }: Arrow, row: number): boolean =>
  [left, right].some((end) => end !== null && canvas.ownerAt(row, end.column) === 'lifeline');

function rowInside({ canvas }: Labelling, { row, inline }: Arrow): LabelRow[] {
  if (inline === null) return [];
  const text = withoutShaft(canvas.text(row, inline.from, inline.to).trim());
  return [{ text, row, column: inline.from + (canvas.isBlank(row, inline.from) ? 1 : 0) }];
}

/** A step number that is separated from its label by part of the line: `(A)--- grant`. */
const NUMBER = /^(\([\p{L}\p{N}]{1,3}\)|\p{N}{1,3}[).:])(?:[-─━═]+ (?=\S)|[-─━═]{2,}(?=\p{L}))/u;

/** Removes the line characters that show through the spaces of an inline label: `to─be` becomes "to be". */
const withoutShaft = (text: string): string =>
  text
    .replace(/^> | <$/u, '')
    .replace(NUMBER, '$1 ')
    .replace(/(?<=[\p{L}\p{N}])[─━]+(?=[\p{L}\p{N}])/gu, ' ');

/** Reads the label of a self-message on the left of its lifeline. The label is to the left of its corner. */
function rowsBefore(setting: Labelling, loop: Loop): LabelRow[] {
  const { canvas, skeleton } = setting;
  const limit = skeleton.lifelines.findLast(({ column }) => column < loop.corner)?.column ?? -1;
  const lines: LabelRow[] = [];
  for (let row = loop.row; row <= loop.bottom; row++) {
    const chunks = canvas.chunksFrom(row, limit + 1, loop.corner - 1).filter((chunk) => chunk.to < loop.corner);
    const last = chunks.at(-1);
    if (last !== undefined && loop.corner - last.to <= BESIDE_MAX) lines.push(claimed(setting, chunks));
  }
  return lines;
}

/** The maximum distance from a self-message to its label, in columns. */
const BESIDE_MAX = 3;

/**
 * The columns where a line of a self-message's label may start: the first next to the corner, later ones anywhere below
 * the first, and those below the self-message aligned with the first.
 */
function besideColumns(loop: Loop, row: number, first: LabelRow | undefined): readonly [number, number] {
  if (first === undefined) return [loop.corner + 1, loop.corner + BESIDE_MAX];
  if (row > loop.bottom) return [first.column, first.column];
  return [loop.corner + 1, Math.max(loop.corner + BESIDE_MAX, first.column + first.text.length - 1)];
}

/** Reads the label beside a self-message. It starts next to the corner and may continue below the returning line. */
function rowsBeside(setting: Labelling, loop: Loop): LabelRow[] {
  const { canvas, skeleton } = setting;
  if (loop.corner === loop.from) return rowsBefore(setting, loop);
  const limit = skeleton.lifelines.find(({ column }) => column > loop.corner)?.column ?? canvas.width;
  const lines: LabelRow[] = [];
  for (let row = loop.row; row <= loop.bottom + LABEL_ROWS_MAX && row < skeleton.bodyBottom; row++) {
    const [first] = lines;
    const [from, to] = besideColumns(loop, row, first);
    const [start] = canvas.chunksFrom(row, from, to);
    if (start !== undefined) lines.push(claimed(setting, canvas.chunksFrom(row, start.from, limit - 1)));
    else if (row >= loop.bottom) break;
  }
  return lines;
}

const hasShaft = (canvas: Canvas, row: number, from: number, to: number): boolean =>
  canvas.holds(row, from, to, 'shaft');

/**
 * The text on a row that starts between a message's ends. For a found or lost message, also any text that overlaps its
 * line.
 */
function textOf(setting: Labelling, message: Arrow | Loop, row: number): readonly Chunk[] {
  const { canvas } = setting;
  const [from, to] = span(setting, message);
  const isOpen = !('corner' in message) && (message.left === null || message.right === null);
  const isText = (chunk: Chunk): boolean => !isLineWork(canvas, chunk);
  if (!isOpen) return canvas.chunksFrom(row, from, to).filter(isText);
  const chunks = (
    message.refused ? canvas.chunksFrom(row, from - REFUSED_REACH, to + REFUSED_REACH) : canvas.chunks(row)
  ).filter(isText);
  const over = chunks.map((chunk) => chunk.from <= message.to && chunk.to >= message.from);
  // A lifeline that shows through a blank of the label touches the words on both sides.
  const touches = (index: number, next: number): boolean =>
    (chunks[next]?.from ?? Infinity) - (chunks[index]?.to ?? 0) === 2;
  return chunks.filter(
    (chunk, index) =>
      (chunk.from >= from && chunk.from <= to) ||
      over[index] === true ||
      (over[index - 1] === true && touches(index - 1, index)) ||
      (over[index + 1] === true && touches(index, index + 1)),
  );
}

/** The start or end of a piece of an ASCII arrow, such as `-- x` or `x -->`. `--force` is text. */
const ASCII_SHAFT =
  /^(?:<[-=.]{2,}|[-=~]{2,}(?![-=~>\p{L}\p{N}]))|(?:\s[-=~]{2,}|(?<![-=~])[-=~]{3,}|(?<![-=~.])[-=~.]{2,}>+)$/u;

/** Whether a chunk is a piece of an arrow or box rather than text. */
function isLineWork(canvas: Canvas, { row, from, to }: Chunk): boolean {
  const text = canvas.text(row, from, to);
  return (
    isArrowOfSigns(text) ||
    ASCII_SHAFT.test(text.replace(/ \|$/, '')) ||
    /[─━═]{2}|[─━═] [─━═]|^[│┌┐└┘├┤╔╗╚╝║─━═]/u.test(text)
  );
}

function claimed(setting: Labelling, chunks: readonly Chunk[]): LabelRow {
  const { canvas } = setting;
  const row = chunks[0]?.row ?? 0;
  const parts: string[] = [];
  chunks.forEach((chunk, index) => {
    const next = chunks[index + 1];
    parts.push(canvas.text(row, chunk.from, chunk.to));
    if (next !== undefined) parts.push(between(setting, row, chunk.to + 1, next.from - 1));
  });
  canvas.claimChunks(chunks, 'label');
  const text = parts.join('');
  reportStrayLine(setting, chunks);
  return { text, row, column: chunks[0]?.from ?? 0 };
}

/**
 * The text between two pieces of a label. A lifeline there usually shows through a space, so `bind│pod` is "bind pod".
 * With spaces on both sides, it is read as a character of the label.
 */
function between({ canvas, reports }: Labelling, row: number, from: number, to: number): string {
  const raw = canvas.text(row, from, to);
  let owned = false;
  for (let column = from; column <= to; column++) {
    const owner = canvas.ownerAt(row, column);
    if (owner === 'cross') {
      reports.add('ASC124', { row, from, to }, 'a cross is drawn over this label, whose text may have lost a letter');
      return raw;
    }
    owned ||= owner !== 'free';
  }
  if (!owned) return raw;
  const isCharacter = to - from === 2 && canvas.isBlank(row, from) && canvas.isBlank(row, to);
  const reading = isCharacter ? 'a character of the label' : 'a space';
  reports.add('ASC123', { row, from, to }, `a lifeline crosses this label; read as ${reading}`);
  return isCharacter ? raw : ' ';
}
