import type { Read } from '../../core/base/diagnostics/index.ts';
import { countWhile } from '../../core/base/collections/index.ts';
import {
  emptyDiagram,
  type Activation,
  type Diagram,
  type Message,
  type Note,
  type Participant,
  type TextSource,
} from '../../core/diagram/index.ts';
import { readArrows } from './arrows/arrows.ts';
import { readCrossings } from './arrows/crossings.ts';
import { readLoops } from './arrows/loops.ts';
import { findBoxes } from './boxes/boxes.ts';
import { findHeads, stereotypesOf, type Head } from './boxes/heads.ts';
import { findIcons } from './boxes/icons.ts';
import { Canvas, cellAt, type Chunk } from './cells/canvas.ts';
import { REMEMBERED_MAX, toCells, type Cells } from './cells/cells.ts';
import { hasLetter, KIND } from './cells/glyphs.ts';
import { readCompactFrames } from './frames/compact-frames.ts';
import { readDrawnFrames } from './frames/drawn-frames.ts';
import { readFrames, type Frame } from './frames/frames.ts';
import { claimGroups } from './frames/groups.ts';
import { isReference, readReferences } from './frames/references.ts';
import { readMarginNotes, withLabelsBeside } from './labels/beside.ts';
import { readLabels, type Labels } from './labels/labels.ts';
import { readLocalTexts } from './labels/local-texts.ts';
import { claimTimes } from './labels/margin.ts';
import { claimTitle, quoted, readLeftovers } from './leftovers/leftovers.ts';
import { reportSwallowed } from './leftovers/swallowed.ts';
import { readBars, type BarEdge } from './lifelines/bars.ts';
import { readCrosses, type Cross } from './lifelines/crosses.ts';
import { readHeadings } from './lifelines/headings.ts';
import {
  claimHeadsAndFooters,
  countBefore,
  findLifelines,
  LIFELINES_MAX,
  type Lifeline,
} from './lifelines/lifelines.ts';
import { withLateLifelines } from './lifelines/late-lifelines.ts';
import { reportBrokenHeads, reportNameless } from './lifelines/nameless.ts';
import { readNamesAgain } from './lifelines/names-again.ts';
import { readDelays, readDividers, readNotes, type NoteBox } from './lifelines/notes.ts';
import { readStates, type State } from './lifelines/states.ts';
import { orderMessages, type DrawnMessage } from './messages.ts';
import { readLooseRows } from './loose-rows.ts';
import {
  REDRAWN_WIDTH_MAX,
  sourceOfNarrowTabs,
  withNarrowTabs,
  withPlainBody,
  withWholeLifelines,
} from './redraw/redraw.ts';
import { Reports } from './reports.ts';
import { isDialogue, readTallBoxes } from './tall-boxes.ts';
import { unstackLabels } from './stacks.ts';
import type { ColumnDrawing } from './text-columns.ts';
import { buildTree } from './tree.ts';
import { withOptionalMedia } from './media.ts';
import { readWithoutLifelines } from './without-lifelines.ts';

/**
 * Reads a sequence diagram drawn in ASCII or Unicode art. The stages are cells, boxes, lifelines, frames, arrows,
 * labels and leftovers. Each claims the cells that it recognizes, and the rest are reported.
 *
 * A message's position is the first cell of its label, or else of its line.
 */
export function readAscii(text: string, source: TextSource): Read<Diagram> {
  const cells = toCells(text);
  if ('tooLarge' in cells) {
    const reports = new Reports(new Canvas([]), { ...source, place: () => source.place(cells.line, 1) });
    reports.add('ASC100', cellAt(cells.line - 1, 0), `this diagram is too large to read: ${cells.tooLarge}`);
    return { value: emptyDiagram(source, 'ascii'), diagnostics: reports.inOrder() };
  }
  const errorPage = toolError(cells.canvas);
  if (errorPage !== null) {
    const reports = new Reports(cells.canvas, source);
    reports.add('ASC102', errorPage, 'this is an error message from the diagram tool, not a diagram');
    return { value: emptyDiagram(source, 'ascii'), diagnostics: reports.inOrder() };
  }
  const read = readAligned(text, cells, source);
  if (errorCount(read) === 0 || cells.canvas.width > REDRAWN_WIDTH_MAX) return read;
  // Redrawing would hide a second diagram.
  if (read.diagnostics.some(({ code }) => ['ASC100', 'ASC107'].includes(code))) return read;
  // The reading with the fewest errors is nearest to the cause.
  const narrow = text.includes('\t') ? [readAscii(withNarrowTabs(text), sourceOfNarrowTabs(text, source))] : [];
  return [...narrow, ...readRedrawn(text, cells, source)].reduce(
    (best, next) => (errorCount(next) < errorCount(best) ? next : best),
    read,
  );
}

/** Reads a figure without its decoration, and with labels beside its arrows. A crooked one is read twice. */
function readRedrawn(text: string, cells: Cells, source: TextSource): readonly Read<Diagram>[] {
  const { canvas: aligned, moved, ambiguous } = cells.straightened ?? { ...cells, moved: [], ambiguous: [] };
  if (ambiguous.length > 0) return [];
  const reads = [readPlain(text, cells, source, []), readLoose(cells.canvas.unclaimed(), source)];
  if (moved.length > 0) reads.push(readPlain(text, { ...cells, canvas: aligned }, source, moved));
  return reads.filter((read) => read !== null);
}

function readPlain(text: string, cells: Cells, source: TextSource, moved: readonly number[]): Read<Diagram> | null {
  const whole = withWholeLifelines(cells.canvas);
  const drawing = stages(whole, new Reports(whole));
  if (drawing?.areBoxes !== false) return null;
  const scan = scanOf(text, { ...cells, canvas: withPlainBody(whole, drawing.skeleton) });
  scan.reports.knowSource(source);
  reportStraightened(moved, scan.reports);
  const note = 'marks without an arrowhead were ignored, and lifelines and short arrows were extended';
  scan.reports.add('ASC156', cellAt(drawing.skeleton.bodyTop, 0), note);
  return readScan(scan, source);
}

function readLoose(canvas: Canvas, source: TextSource): Read<Diagram> | null {
  const reports = new Reports(canvas, source);
  const drawing = readLooseRows(canvas, reports);
  return drawing && { value: ofColumns(canvas, drawing, source, reports), diagnostics: reports.inOrder() };
}

/** Reads a diagram as it is drawn or, if its rows are crooked, straightened. */
function readAligned(text: string, cells: Cells, source: TextSource): Read<Diagram> {
  const asDrawn = readScan(takeScan(text) ?? scanOf(text, cells), source);
  if (cells.straightened === null || asDrawn.diagnostics.some(({ code }) => code === 'ASC100' || code === 'ASC107'))
    return asDrawn;
  const { canvas, moved, ambiguous } = cells.straightened;
  // Icons and activation bars can look like crooked lifelines, so rows that make sense as drawn are not changed.
  const lines = new Set(moved.map((row) => source.place(row + 1, 1).line));
  if (errorCount(asDrawn) === 0 && !asDrawn.diagnostics.some(({ line }) => lines.has(line))) return asDrawn;
  const scan = scanOf(text, { ...cells, canvas: canvas.unclaimed() });
  scan.reports.knowSource(source);
  reportStraightened(moved, scan.reports);
  for (const mark of ambiguous)
    scan.reports.add('ASC113', mark, 'this row is out of line, so it is unclear where its arrow ends');
  const straightened = readScan(scan, source);
  if (errorCount(straightened) === 0) return straightened;
  // The reading with fewer errors is nearer to the cause. An ambiguous row is a cause, and has a second error.
  const isNearer = errorCount(straightened) - 2 * ambiguous.length < errorCount(asDrawn);
  return isNearer && errorCount(asDrawn) > 0 && straightened.value.participants.length > 0 ? straightened : asDrawn;
}

function readScan(scan: Scan, source: TextSource): Read<Diagram> {
  scan.reports.knowSource(source);
  return { value: readDrawing(scan, source), diagnostics: scan.reports.inOrder() };
}

const errorCount = ({ diagnostics }: Read<Diagram>): number =>
  diagnostics.filter(({ severity }) => severity === 'error').length;

function reportStraightened(rows: readonly number[], reports: Reports): void {
  const [row] = rows;
  if (row === undefined) return;
  const lines = rows.map((one) => reports.placeOf(one, 0).line);
  const ranges = lines.map((line, index) => {
    const [continues, goesOn] = [lines[index - 1] === line - 1, lines[index + 1] === line + 1];
    return continues ? (goesOn ? '' : `-${line}`) : `${index === 0 ? '' : ', '}${line}`;
  });
  const subject = rows.length === 1 ? 'line' : 'lines';
  reports.add('ASC156', cellAt(row, 0), `straightened ${subject} ${ranges.join('')} to fit the rows around`);
}

/**
 * A diagram parsed as far as its labels, which is all that `looksLikeAscii` needs. `readAscii` can continue from it
 * once.
 */
interface Scan {
  readonly text: string;
  readonly canvas: Canvas;
  readonly reports: Reports;
  readonly drawing: ReturnType<typeof stages>;
  readonly labels: () => Labels | null;
}

function scanOf(text: string, { canvas, firstRow, firstRowShift }: Cells): Scan {
  const reports = new Reports(canvas);
  if (firstRowShift > 0) {
    const row = cellAt(firstRow, 0);
    reports.add('ASC101', row, `the first row has lost its indent; read as if it had ${firstRowShift} columns more`);
  }
  reportHidden(text, canvas, reports);
  const drawing = stages(canvas, reports);
  let labels: Labels | null = null;
  const readOnce = (): Labels | null => {
    if (drawing === null) return null;
    const { skeleton, bars, arrows, loops } = drawing;
    labels ??= readLabels({ canvas, skeleton, bars, reports }, arrows, loops);
    return labels;
  };
  return { text, canvas, reports, drawing, labels: readOnce };
}

/** The scan of the last text that `looksLikeAscii` accepted, which is usually read next. */
let looked: Scan | null = null;

function takeScan(text: string): Scan | null {
  const scan = looked;
  looked = null;
  return scan?.text === text ? scan : null;
}

/**
 * Control characters and direction overrides. They are invisible, and make columns differ from what the author sees.
 */
const HIDDEN = /(?![\t\n\f\r])[\p{Cc}\u202a-\u202e\u2066-\u2069]/u;

function reportHidden(text: string, canvas: Canvas, reports: Reports): void {
  if (!HIDDEN.test(text)) return;
  for (const [row, line] of text.split(/\r\n|\n|\r/).entries()) {
    const found = HIDDEN.exec(line);
    if (found === null) continue;
    const column = Math.max(0, canvas.rows[row]?.offsets.lastIndexOf(found.index) ?? 0);
    const code = (found[0].codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    reports.add('ASC151', cellAt(row, column), `there is an invisible character here, U+${code}`);
    return;
  }
}

const ARROW_LIKE = /[-─━═╌┄┈.·_—–‐‑‒−⎯┅╍] ?[>►▶▷→⟶⇒▸➡×xX)]|[<◄◀◁←⟵⇐◂⬅×xX(] ?[-─━═╌┄┈.·_—–‐‑‒−⎯┅╍]|([→⟶⇒⟹➔←⟵⇐⟸])\1/u;

/** Whether a text is an ASCII sequence diagram, possibly with errors: it has at least two participants and an arrow. */
export function looksLikeAscii(text: string): boolean {
  if (!ARROW_LIKE.test(text)) return false;
  const cells = toCells(text);
  if ('tooLarge' in cells) return false;
  const scan = scanOf(text, cells);
  const isDrawing = isSequence(scan);
  // A diagram of text columns is read in one step, so its scan cannot be reused.
  const isKept = isDrawing && scan.drawing !== null && scan.canvas.cells <= REMEMBERED_MAX;
  looked = isKept ? scan : null;
  if (isDrawing || cells.straightened === null) return isDrawing;
  const straightened = scanOf(text, { ...cells, canvas: cells.straightened.canvas.unclaimed() });
  return isSequence(straightened) && straightened.drawing?.areBoxes === false && !straightened.reports.hasErrors();
}

/** The fraction of a diagram's rows on which each lifeline must be visible. The connectors of a picture are shorter. */
const LIFELINE_SHARE_MIN = 0.5;

/**
 * Whether a text, once straightened, has long named lifelines with arrows between them. Unlike `looksLikeAscii`, it
 * allows any amount of other text, but no other style of diagram.
 */
export function hasArrowsOnLifelines(text: string): boolean {
  const cells = ARROW_LIKE.test(text) ? toCells(text) : null;
  if (cells === null || 'tooLarge' in cells) return false;
  const { canvas, drawing, reports } = scanOf(text, {
    ...cells,
    canvas: (cells.straightened ?? cells).canvas.unclaimed(),
  });
  // Boxes among the lines, with arrows that turn corners, make an architecture picture.
  if (drawing === null || drawing.areBoxes || reports.has('ASC119') || reports.has('ASC132')) return false;
  const { lifelines, bodyTop, bodyBottom } = drawing.skeleton;
  const rows = Array.from({ length: bodyBottom - bodyTop }, (_, index) => bodyTop + index);
  const isLong = ({ column }: Lifeline): boolean =>
    rows.filter((row) => canvas.ownerAt(row, column) === 'lifeline').length >= rows.length * LIFELINE_SHARE_MIN;
  const arrows = drawing.arrows.filter(({ refused, left, right }) => !refused && left !== null && right !== null);
  return (
    arrows.length >= 2 &&
    lifelines.filter((one) => !one.created && isLong(one)).length >= Math.max(2, lifelines.length / 2)
  );
}

function isSequence({ canvas, reports, drawing, labels }: Scan): boolean {
  if (drawing === null) return readWithoutLifelines(canvas, reports) !== null && !reports.hasErrors();
  if (drawing.skeleton.lifelines.length < 2) return false;
  if (!drawing.arrows.some(({ refused }) => !refused)) return false;
  const texts = labels()?.of ?? new Map();
  if (drawing.areBoxes) return isDialogue(drawing.arrows, texts) && strangeShare(canvas) <= CAPTION_SHARE_MAX;
  const { lifelines, bodyBottom } = drawing.skeleton;
  const top = Math.min(...lifelines.map(({ head }) => head.top));
  return strangeShare(canvas, { top, bottom: bodyBottom }) <= STRANGE_SHARE_MAX;
}

const LINE_WORK = KIND.stem | KIND.horizontal;

/** The fraction of unrecognized cells allowed with tall boxes. It is low because architecture diagrams look similar. */
const CAPTION_SHARE_MAX = 0.1;

/**
 * The fraction of unrecognized cells allowed otherwise. Architectures, state machines and plots have far more than a
 * damaged sequence diagram.
 */
const STRANGE_SHARE_MAX = 0.3;

/**
 * The fraction of non-blank cells that are unclaimed. Rows of plain text above and below the diagram are not counted.
 */
function strangeShare(canvas: Canvas, { top, bottom } = { top: 0, bottom: Infinity }): number {
  let ink = 0;
  let strange = 0;
  for (let row = 0; row < canvas.height; row++) {
    const lines = row < top ? LINE_WORK : row >= bottom ? KIND.stem : 0;
    if (lines !== 0 && !canvas.kindsOf(row).some((kinds) => (kinds & lines) !== 0)) continue;
    canvas.rows[row]?.glyphs.forEach((glyph, column) => {
      if (glyph === ' ') return;
      ink++;
      if (canvas.isFree(row, column)) strange++;
    });
  }
  return ink === 0 ? 1 : strange / ink;
}

/** Whether a text is the error message that PlantUML outputs in place of a diagram. */
export function isErrorPage(text: string): boolean {
  if (!/PlantUML|plantuml|\[From .* \(line \d+\) \]/.test(text)) return false;
  const cells = toCells(text);
  return !('tooLarge' in cells) && toolError(cells.canvas) !== null;
}

const TOOL_ERROR =
  /Syntax Error\?|has crashed|\bat [\w.$]+\([\w]+\.java:\d+\)|^\s*\[From .* \(line \d+\) \]|^\s*java\.[\w.]+(?:Exception|Error)/;

function toolError(canvas: Canvas): Chunk | null {
  for (let row = 0; row < canvas.height; row++) {
    const length = canvas.rows[row]?.glyphs.length ?? 0;
    const match = TOOL_ERROR.exec(canvas.text(row, 0, length));
    if (match !== null) return { row, from: match.index, to: match.index + match[0].length - 1 };
  }
  return null;
}

/** Runs all stages before the labels, to find the participants and the elements between them. */
function stages(canvas: Canvas, reports: Reports) {
  const tall = readTallBoxes(canvas, reports);
  if (tall !== null) return { ...tall, areBoxes: true, columns: new Set<number>(), frames: [], crosses: [], loops: [] };
  const boxes = findBoxes(canvas);
  const icons = findIcons(canvas);
  const named = boxes.filter((box) => !isReference(canvas, box));
  const heads = findHeads(canvas, named, icons);
  const skeleton = readNamesAgain(
    canvas,
    heads,
    withLateLifelines(canvas, findLifelines(canvas, heads, icons)),
    reports,
  );
  const { lifelines, bodyTop, bodyBottom, noteHeads } = skeleton;
  if (lifelines.length === 0) return null;
  const surplus = lifelines[LIFELINES_MAX];
  if (surplus !== undefined) {
    const { nameRow: row, nameColumn: from } = surplus.head;
    reports.add('ASC100', { row, from, to: from }, `more than ${LIFELINES_MAX} participants are drawn here`);
    return null;
  }
  reports.knowLifelines(lifelines);
  const columns = new Set(lifelines.map(({ column }) => column));
  for (const chunk of skeleton.doubtful)
    reports.add('ASC142', chunk, 'this text is above one name only; read as a part of that name');
  for (const { head } of lifelines) canvas.claimBox(head, 'head');
  claimGroups(canvas, boxes, reports);
  const grid = { canvas, columns, reports };
  // Frames come first, so that a box around lifelines is never read as a note, which would hide the arrows in it.
  const frames = [
    ...readCompactFrames(grid),
    ...readFrames(grid),
    ...readReferences(grid, bodyTop),
    ...readDrawnFrames(grid, bodyTop),
  ].sort((a, b) => a.top - b.top || a.left - b.left);
  const notes = readNotes(canvas, noteHeads);
  claimHeadsAndFooters(canvas, skeleton);
  const dividers = [...readDividers(canvas, skeleton), ...readHeadings(canvas, skeleton, reports)];
  const crosses = readCrosses(canvas, lifelines, bodyBottom);
  const states = readStates(canvas, skeleton);
  const bars = readBars(canvas, skeleton, states, reports);
  const setting = { canvas, skeleton, bars, reports };
  // Read delayed messages first, so that their vertical lines are not reported as unnamed lifelines.
  const crossings = readCrossings(setting, notes);
  reportBrokenHeads(canvas, skeleton, reports);
  reportNameless(canvas, skeleton, reports);
  const loops = readLoops(setting);
  const straight = readArrows(setting);
  if (reports.has('ASC100')) return null;
  const arrows = [...crossings, ...straight].sort((a, b) => a.row - b.row || a.from - b.from);
  return {
    areBoxes: false,
    skeleton,
    columns,
    notes: [
      ...notes.filter((note) => !lifelines.some(({ head }) => holdsName(note, head))),
      ...dividers,
      ...states.filter(({ text }) => hasLetter(text)).map(noteOfState),
    ],
    frames,
    crosses,
    bars,
    loops,
    arrows,
  };
}

/** Whether a note covers a participant's name. A header with double lines looks like a note. */
const holdsName = ({ top, bottom, left, right }: NoteBox, { nameRow, nameColumn }: Head): boolean =>
  top <= nameRow && nameRow <= bottom && left <= nameColumn && nameColumn <= right;

const noteOfState = ({ row, from, to, text, lifeline }: State): NoteBox => ({
  lines: [text],
  top: row,
  bottom: row,
  left: Math.min(from, lifeline.column),
  right: Math.max(to, lifeline.column),
});

function readDrawing({ canvas, reports, drawing, labels: labelsOf }: Scan, source: TextSource): Diagram {
  const columns = drawing === null && !reports.has('ASC100') ? readWithoutLifelines(canvas, reports) : null;
  if (columns !== null) return ofColumns(canvas, columns, source, reports);
  const labels = labelsOf();
  if (drawing === null || labels === null) {
    if (!reports.has('ASC100'))
      reports.add('ASC103', firstInk(canvas), 'no participants: nothing here looks like named lifelines');
    return emptyDiagram(source, 'ascii');
  }
  const { skeleton, frames, crosses, bars, loops, arrows } = drawing;
  const setting = { canvas, skeleton, bars, reports };
  claimTimes(setting);
  const texts = withLabelsBeside(setting, arrows, labels.of);
  const delays = readDelays(setting, drawing.columns);
  const locals = [...readLocalTexts(setting), ...readMarginNotes(setting, texts)];
  // Without messages, PlantUML draws the footers directly below the headers. The leftover pieces are not worth
  // reporting.
  const isEmpty = arrows.length + loops.length === 0 && skeleton.bodyTop >= skeleton.bodyBottom;
  const title = isEmpty ? null : readLeftovers(setting);
  reportSwallowed(setting);
  const borders = bordersOf(frames);
  const ordered = orderMessages([...arrows, ...loops], texts, borders, reports);
  const messages = unstackLabels(ordered, setting).map((message) => withOptionalMedia(message, canvas, reports));
  // An invalid arrow already has a more specific error.
  if (messages.length === 0 && arrows.length + loops.length === 0 && !reports.has('ASC111') && !reports.has('ASC106'))
    reports.add('ASC104', firstInk(canvas), 'no arrows: this diagram has no messages');
  reportNames(skeleton.lifelines, reports);
  return {
    ...emptyDiagram(source, 'ascii'),
    ...(title === null ? {} : { title }),
    participants: participantsOf(skeleton.lifelines, messages, crosses, reports),
    messages: messages.map(toMessage),
    ...buildTree(frames, messages, reports),
    notes: [...drawing.notes, ...labels.remarks, ...delays, ...locals]
      .map((note) => toNote(note, skeleton.lifelines, messages, reports, borders))
      .sort(byPosition),
    activations: bars.edges
      .toSorted((a, b) => a.row - b.row)
      .map((edge) => toActivation(edge, messages, borders))
      .sort(byPosition),
  };
}

/** Builds a diagram that has no lifelines. */
function ofColumns(
  canvas: Canvas,
  { top, lifelines, messages, notes }: ColumnDrawing,
  source: TextSource,
  reports: Reports,
): Diagram {
  const title = claimTitle(canvas, top, reports);
  reportNames(lifelines, reports);
  return {
    ...emptyDiagram(source, 'ascii'),
    ...(title === null ? {} : { title }),
    participants: participantsOf(lifelines, messages, [], reports),
    messages: messages.map(toMessage),
    ...buildTree([], messages, reports),
    notes: notes.map((note) => toNote(note, lifelines, messages, reports, [])).sort(byPosition),
  };
}

const toMessage = ({ from, to, text, line, head, at, received, spellings = [] }: DrawnMessage): Message => ({
  from: idOf(from),
  to: idOf(to),
  text,
  line,
  head,
  at,
  ...(received === null ? {} : { received }),
  ...(spellings.length === 0 ? {} : { spellings }),
});

const idOf = (lifeline: Lifeline | null): string | null => lifeline?.label ?? null;
type Position = Pick<Note, 'before' | 'borders'>;
const byPosition = (a: Position, b: Position): number => a.before - b.before || (a.borders ?? 0) - (b.borders ?? 0);

function firstInk(canvas: Canvas): Chunk {
  for (let row = 0; row < canvas.height; row++) {
    const [chunk] = canvas.chunks(row);
    if (chunk !== undefined) return chunk;
    const column = canvas.rows[row]?.glyphs.findIndex((glyph) => glyph !== ' ') ?? -1;
    if (column >= 0) return cellAt(row, column);
  }
  return cellAt(0, 0);
}

function reportNames(lifelines: readonly Lifeline[], reports: Reports): void {
  const seen = new Set<string>();
  for (const { label, head } of lifelines) {
    const cells = { row: head.nameRow, from: head.nameColumn, to: head.nameColumn + label.length - 1 };
    if (seen.has(label)) reports.add('ASC105', cells, `two participants are called "${label}"`);
    seen.add(label);
    if (/^[|│]|[|│]$|[`'+└][-─+]{2}|`\+'/.test(label))
      reports.add(
        'ASC106',
        cells,
        `the box around ${quoted(label)} is not closed, so its lines would be part of the name`,
      );
    const stereotypes = stereotypesOf(head);
    if (stereotypes.length > 0) reports.add('ASC140', cells, `${stereotypes.join(' ')} of "${label}" is not read`);
  }
}

// -------------------------------------------------------------------------------------------------------- participants

function participantsOf(
  lifelines: readonly Lifeline[],
  messages: readonly DrawnMessage[],
  crosses: readonly Cross[],
  reports: Reports,
): Participant[] {
  return lifelines.map((lifeline) => {
    const { label, kind, head, created } = lifeline;
    const createdBy = created
      ? messages.findIndex(
          ({ to, receivedRow }) => to === lifeline && receivedRow >= head.top && receivedRow <= head.bottom,
        )
      : -1;
    const cross = crosses.find((one) => one.lifeline === lifeline);
    const destroyedBy = cross === undefined ? -1 : lastMessage(cross, messages, reports);
    return {
      id: label,
      label,
      kind,
      at: reports.placeOf(head.nameRow, head.nameColumn),
      ...(createdBy < 0 ? {} : { createdBy }),
      ...(destroyedBy < 0 ? {} : { destroyedBy }),
    };
  });
}

/**
 * The index of the message that destroys a participant: its last message, because PlantUML draws the cross one message
 * too early. Reports a cross that has more than one message below it.
 */
function lastMessage({ lifeline, row }: Cross, messages: readonly DrawnMessage[], reports: Reports): number {
  const touching = messages.map((message) => lastRowAt(message, lifeline));
  const later = touching.filter((own) => own > row);
  if (later.length > 1) {
    const cells = cellAt(row, lifeline.column);
    reports.add('ASC150', cells, `${lifeline.label} ends here, but ${later.length} messages below still touch it`);
  }
  const last = Math.max(...touching);
  return last < 0 ? -1 : touching.lastIndexOf(last);
}

/** The last row on which a message touches the lifeline, or -1. */
const lastRowAt = ({ from, to, sentRow, receivedRow }: DrawnMessage, lifeline: Lifeline): number =>
  to === lifeline ? receivedRow : from === lifeline ? sentRow : -1;

// ------------------------------------------------------------------------------------------------ notes and activations

const countUpTo = (messages: readonly DrawnMessage[], row: number): number =>
  countWhile(messages, (message) => message.row <= row);

/** The rows on which operands begin and frames end, from top to bottom. */
const bordersOf = (frames: readonly Frame[]): readonly number[] =>
  frames
    .flatMap(({ top, bottom, operands }) => [top, ...operands.slice(1).map(({ row }) => row), bottom])
    .sort((a, b) => a - b);

/**
 * The position of a note or activation on `row`: the next message, and the number of borders since the previous one.
 */
function positionAt(before: number, row: number, messages: readonly DrawnMessage[], rows: readonly number[]): Position {
  const above = messages[before - 1];
  const drawn = countWhile(rows, (one) => one < row) - countWhile(rows, (one) => one <= (above?.row ?? -1));
  // Unordered messages form an implicit `par`, whose end counts as a border.
  const borders = Math.max(0, drawn) + (above === undefined || above.together === null ? 0 : 1);
  return borders === 0 ? { before } : { before, borders };
}

function toNote(
  note: NoteBox,
  lifelines: readonly Lifeline[],
  messages: readonly DrawnMessage[],
  reports: Reports,
  borders: readonly number[],
): Note {
  const middle = Math.floor((note.top + note.bottom) / 2);
  const [first, next] = [countBefore(lifelines, note.left), countBefore(lifelines, note.right + 1)];
  const under = lifelines.slice(first, next);
  const [left, right] = [lifelines[first - 1], lifelines[next]];
  const isLeft = left === undefined || (right !== undefined && right.column - note.right < note.left - left.column);
  const beside = isLeft ? right : left;
  return {
    text: note.lines.join('\n'),
    placement: under.length > 0 ? 'over' : isLeft ? 'left' : 'right',
    participants: under.length > 0 ? under.map(({ label }) => label) : beside === undefined ? [] : [beside.label],
    at: reports.placeOf(note.top, note.left),
    ...positionAt(countUpTo(messages, middle), note.top, messages, borders),
  };
}

/**
 * A bar starts on the label row of the message that activates it, so it follows that message. It ends on an arrow's row
 * or the next.
 */
function toActivation(
  { lifeline, row, on }: BarEdge,
  messages: readonly DrawnMessage[],
  borders: readonly number[],
): Activation {
  const position = countUpTo(messages, row - 1);
  const message = messages[position];
  const activates = message?.to === lifeline && row >= message.labelTop - 1;
  const before = on ? position + (activates ? 1 : 0) : countUpTo(messages, row);
  return { participant: lifeline.label, on, ...positionAt(before, row, messages, borders) };
}
