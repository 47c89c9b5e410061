import { arrivals, MarkQueue, walkDiagram } from '../../core/diagram/index.ts';
import type {
  Diagram,
  Fragment,
  FragmentKind,
  Mark,
  Message,
  Note,
  ParticipantKind,
  Place,
} from '../../core/diagram/index.ts';
import { withoutBreaks } from '../wording/summary.ts';
import { openBars, overlap, widestGap, type Span } from './clear-labels.ts';
import { LINE_BREAK, textWidth, wrapText } from './text-width.ts';

/** The positions of a diagram's elements, in pixels, with y growing downwards. sequence-svg.ts draws them. */
export interface Layout {
  readonly left: number;
  readonly width: number;
  readonly height: number;
  /** The y at which the row of participant heads ends. */
  readonly headsBottom: number;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly frames: readonly Frame[];
  readonly notes: readonly NoteBox[];
  readonly bars: readonly Bar[];
}

/** A participant: its head, and its lifeline from `top` to `bottom`. */
export interface Column {
  readonly x: number;
  readonly kind: ParticipantKind;
  readonly lines: readonly string[];
  readonly headWidth: number;
  readonly headTop: number;
  readonly headHeight: number;
  readonly bottom: number;
  readonly destroyed: boolean;
}

/**
 * The layout of a message. Its row spans `top` to `bottom`. Its line starts at `y` and ends at `tipY`, which is lower
 * only if the message is overtaken. A self-message returns at `y + SELF_HEIGHT`.
 */
export interface Row {
  readonly index: number;
  readonly message: Message;
  readonly top: number;
  readonly bottom: number;
  readonly y: number;
  readonly tipY: number;
  readonly from: number;
  readonly to: number;
  readonly isSelf: boolean;
  /** The centre of the label. */
  readonly labelX: number;
  readonly lines: readonly string[];
}

export interface Frame {
  readonly kind: FragmentKind;
  /** Index into `Diagram.fragments`. */
  readonly index: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly tabWidth: number;
  /** The guard of each operand and where its compartment starts. */
  readonly operands: readonly Compartment[];
}

interface Compartment {
  readonly at: Place;
  readonly y: number;
  readonly lines: readonly string[];
}

export interface NoteBox {
  readonly at: Place;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly lines: readonly string[];
}

export interface Bar {
  readonly x: number;
  readonly y: number;
  readonly height: number;
}

export const FONT = 12;
export const LINE = 14;
export const HEAD_LINE = 14;
export const SELF_WIDTH = 26;
export const SELF_HEIGHT = 14;
export const BAR_WIDTH = 10;
export const FIGURE_HEIGHT = 22;
export const TAB_HEIGHT = 17;
/** The space above and below the tip of an overtaken arrow. */
const TIP_ABOVE = 16;
const TIP_BELOW = 8;

/** Labels may extend past the ends of their arrow, which keeps two diagrams narrow enough to sit side by side. */
const LABEL_WIDTH = 290;
const LABEL_OVERHANG = 24;
const LABEL_LINES = 5;
const HEAD_WIDTH = 90;
const HEAD_PADDING = 6;
const COLUMN_GAP = 6;
/** Lifelines are spread over this width, unless their heads need more. */
const PREFERRED_WIDTH = 430;
const COLUMN_DISTANCE_MAX = 300;
const NOTE_WIDTH = 190;
const NOTE_PADDING = 6;
const FRAME_PADDING = 6;
const FRAME_NESTING_MAX = 24;
const GATE_LENGTH = 56;
const GUARD_WIDTH = 340;
const MARGIN = 8;
/** How far a nested bar lies to the right of the one around it. */
const BAR_SHIFT = 4;

/** Lays out a sequence diagram as a table of lifelines and rows, with frames around runs of rows. */
export function layoutSequence(diagram: Diagram, preferredWidth = PREFERRED_WIDTH): Layout {
  const places = new Map(diagram.participants.map(({ id }, index) => [id, index]));
  const heads = headsOf(diagram);
  const xs = columnPositions(heads, preferredWidth);
  const headHeight = Math.max(0, ...heads.map(({ height }) => height));
  const placed = placeRows(diagram, { places, xs, heads, top: MARGIN + headHeight + 4 });
  const bottom = placed.bottom + 12;
  const bars = placeBars(diagram, { places, xs, rows: placed.rows, top: MARGIN + headHeight, bottom });
  const rows = placed.rows.map((row) => touchBars(row, bars));
  const columns = diagram.participants.map((participant, index): Column => {
    const head = heads[index] ?? NO_HEAD;
    const created = rows.find((row) => row.index === participant.createdBy);
    const destroyed = rows.find((row) => row.index === participant.destroyedBy);
    return {
      x: xs[index] ?? 0,
      kind: participant.kind,
      lines: head.lines,
      headWidth: head.width,
      headTop: created === undefined ? MARGIN + headHeight - head.height : created.tipY - head.height / 2,
      headHeight: head.height,
      bottom: destroyed === undefined ? bottom : lastY(destroyed, participant.id),
      destroyed: destroyed !== undefined,
    };
  });
  const { left, right } = extent(columns, rows, placed.frames, placed.notes);
  return {
    left: left - MARGIN,
    width: right - left + 2 * MARGIN,
    height: bottom + MARGIN,
    headsBottom: MARGIN + headHeight + 2,
    columns,
    rows,
    frames: placed.frames,
    notes: placed.notes,
    bars,
  };
}

/** The lowest y at which a message touches a lifeline. */
function lastY({ message, isSelf, y, tipY }: Row, id: string): number {
  if (isSelf) return y + SELF_HEIGHT;
  return message.to === id ? tipY : y;
}

interface Head {
  readonly lines: readonly string[];
  readonly width: number;
  readonly height: number;
}

const NO_HEAD: Head = { lines: [], width: 0, height: 0 };

/** A head wraps between words, and widens to keep a long word in one piece. */
function headTextWidth(label: string): number {
  const words = withoutBreaks(label).split(/(?<=[\s-])/, 20);
  return Math.min(2 * HEAD_WIDTH, Math.max(HEAD_WIDTH, widest(words)));
}

const headsOf = (diagram: Diagram): readonly Head[] =>
  diagram.participants.map(({ label, kind }) => {
    const lines = wrapText(label, FONT, headTextWidth(label), 4);
    const text = Math.max(28, ...lines.map((line) => textWidth(line, FONT)));
    const lineHeights = Math.max(1, lines.length) * HEAD_LINE;
    if (kind === 'actor') return { lines, width: text + 8, height: FIGURE_HEIGHT + lineHeights };
    const stereotype = kind === 'participant' || kind === 'database' ? 0 : 14;
    const cap = kind === 'database' ? 10 : 0;
    return { lines, width: text + 2 * HEAD_PADDING, height: lineHeights + 12 + stereotype + cap };
  });

function columnPositions(heads: readonly Head[], preferredWidth: number): readonly number[] {
  const preferred = Math.min(COLUMN_DISTANCE_MAX, preferredWidth / (heads.length - 1));
  let x = 0;
  return heads.map(({ width }, index) => {
    const previous = heads[index - 1];
    if (previous !== undefined) x += Math.round(Math.max(preferred, (previous.width + width) / 2 + COLUMN_GAP));
    return x;
  });
}

const placeOf = (places: ReadonlyMap<string, number>, id: string | null): number | null =>
  id === null ? null : (places.get(id) ?? null);

const widest = (lines: readonly string[]): number => Math.max(0, ...lines.map((line) => textWidth(line, FONT)));

function noteColumns(note: Note, places: ReadonlyMap<string, number>): readonly [number, number] {
  const columns = note.participants.flatMap((id) => places.get(id) ?? []);
  return columns.length === 0 ? [0, 0] : [Math.min(...columns), Math.max(...columns)];
}

function noteSize(note: Note): Pick<NoteBox, 'width' | 'height' | 'lines'> {
  const lines = note.text.split(LINE_BREAK).flatMap((line) => wrapText(line, FONT, NOTE_WIDTH, 8));
  return {
    lines,
    width: Math.max(60, widest(lines) + 2 * NOTE_PADDING + 8),
    height: Math.max(1, lines.length) * LINE + 2 * NOTE_PADDING - 2,
  };
}

interface Frames {
  readonly places: ReadonlyMap<string, number>;
  readonly xs: readonly number[];
  readonly heads: readonly Head[];
  readonly top: number;
}

type Placed = Pick<Layout, 'rows' | 'frames' | 'notes'> & { readonly bottom: number };

/** A frame that is still being laid out, with the extent of its contents so far. */
interface OpenFrame {
  readonly fragment: Fragment;
  readonly index: number;
  readonly y: number;
  readonly operands: Compartment[];
  readonly nesting: number;
  left: number;
  right: number;
}

/** Places rows, frames and notes from top to bottom. */
function placeRows(diagram: Diagram, { places, xs, heads, top }: Frames): Placed {
  const rows: Row[] = [];
  const frames: Frame[] = [];
  const notes: NoteBox[] = [];
  const open: OpenFrame[] = [];
  const marks = new MarkQueue(diagram);
  const bars = openBars(diagram).map((depths) => barSpans(depths, { places, xs }));
  const arriving = arrivals(diagram);
  let y = top;

  const reach = (left: number, right: number): void => {
    const frame = open.at(-1);
    if (frame === undefined) return;
    frame.left = Math.min(frame.left, left);
    frame.right = Math.max(frame.right, right);
  };
  const addNotes = (due: readonly Mark[]): void => {
    for (const note of due.filter((mark) => 'text' in mark)) {
      const box = placeNote(note, places, xs, y + 4);
      notes.push(box);
      reach(box.x - 6, box.x + box.width + 6);
      y = box.y + box.height + 8;
    }
  };
  const addMessage = (message: Message, index: number): void => {
    const row = placeMessage(message, index, y, { places, xs, heads, diagram, bars: bars[index] ?? [] });
    rows.push(row);
    const label = widest(row.lines) / 2;
    reach(
      Math.min(row.from - 14, row.to - 14, row.labelX - label - 6),
      Math.max(row.from + 14 + (row.isSelf ? SELF_WIDTH : 0), row.to + 14, row.labelX + label + 6),
    );
    y = row.bottom;
    const received = arriving.get(index) ?? [index];
    for (const late of received[0] === index ? received.slice(1) : received) addTip(late);
  };
  /** Places the tip of an overtaken arrow, which started in an earlier row. */
  const addTip = (index: number): void => {
    const row = rows[index];
    if (row === undefined) return;
    rows[index] = { ...row, tipY: y + TIP_ABOVE };
    y += TIP_ABOVE + TIP_BELOW;
  };
  const addOperand = ({ guard, at }: Fragment['operands'][number]): void => {
    const frame = open.at(-1);
    if (frame === undefined) return;
    // The border of the first operand is the top of the frame.
    if (frame.operands.length > 0) addNotes(marks.passBorder());
    const lines = guard === '' ? [] : wrapText(`[${guard}]`, FONT, GUARD_WIDTH, 3);
    const start = frame.operands.length === 0 ? frame.y : y + 3;
    frame.operands.push({ at, y: start, lines });
    y =
      start +
      Math.max(
        frame.operands.length === 1 && hasTab(frame.fragment.kind) ? TAB_HEIGHT + 1 : 2,
        lines.length * LINE + 3,
      );
  };
  const closeFrame = (): void => {
    const frame = open.pop();
    if (frame === undefined) return;
    const placed = finishFrame(frame, xs, y + 3);
    frames.push(placed);
    y = placed.y + placed.height + 3;
    const inset = frame.nesting < FRAME_NESTING_MAX ? FRAME_PADDING : 0;
    reach(placed.x - inset, placed.x + placed.width + inset);
  };

  for (const step of walkDiagram(diagram)) {
    if (step.kind === 'message') {
      addNotes(marks.beforeMessage(step.index));
      marks.passMessage(step.index);
      addMessage(step.message, step.index);
    } else if (step.kind === 'enter') {
      const { fragment, index } = step;
      addNotes(marks.passBorder());
      open.push({ fragment, index, y: y + 3, operands: [], nesting: open.length, left: Infinity, right: -Infinity });
    } else if (step.kind === 'operand') {
      addOperand(step.operand);
    } else {
      addNotes(marks.passBorder());
      closeFrame();
    }
  }
  addNotes(marks.beforeMessage(diagram.messages.length));
  // Inner frames close first. Reverse the list, so that they are drawn last and lie on top.
  return { rows, frames: frames.reverse(), notes, bottom: y };
}

export const hasTab = (kind: FragmentKind): boolean => kind !== 'rect';

function placeNote(note: Note, places: ReadonlyMap<string, number>, xs: readonly number[], y: number): NoteBox {
  const size = { at: note.at, ...noteSize(note) };
  const [first, last] = noteColumns(note, places);
  const left = xs[first] ?? 0;
  const right = xs[last] ?? 0;
  if (note.placement === 'right') return { ...size, x: right + 14, y };
  if (note.placement === 'left') return { ...size, x: left - 14 - size.width, y };
  const width = first === last ? size.width : Math.max(size.width, right - left + 60);
  return { ...size, width, x: (left + right - width) / 2, y };
}

function placeMessage(
  message: Message,
  index: number,
  top: number,
  {
    places,
    xs,
    heads,
    diagram,
    bars,
  }: Omit<Frames, 'top'> & { readonly diagram: Diagram; readonly bars: readonly Span[] },
): Row {
  const from = placeOf(places, message.from);
  const to = placeOf(places, message.to);
  const start = from === null ? null : (xs[from] ?? 0);
  const end = to === null ? null : (xs[to] ?? 0);
  const isSelf = from !== null && from === to;
  // A participant that this message creates has its head at the end of the arrow.
  const created = to === null || diagram.participants[to]?.createdBy !== index ? NO_HEAD : (heads[to] ?? NO_HEAD);
  const ends = {
    // A found message starts left of its receiver, and a lost one ends right of its sender.
    from: start ?? (end ?? 0) - GATE_LENGTH,
    to: end === null ? (start ?? 0) + GATE_LENGTH : end - Math.sign(end - (start ?? 0)) * (created.width / 2),
    isSelf,
  };
  const label = placeLabel(message.text, ends, xs, bars);
  const y = Math.round(top + 5 + Math.max(Math.max(1, label.lines.length) * LINE, created.height / 2 - 4));
  const below = isSelf ? SELF_HEIGHT + 8 : Math.max(8, created.height / 2 + 6);
  return { index, message, top, y, tipY: y, bottom: y + below, ...ends, ...label };
}

type Ends = Pick<Row, 'from' | 'to' | 'isSelf'>;
type Label = Pick<Row, 'lines' | 'labelX'>;

/** A label that would cross a bar moves or wraps into the space beside it, unless that would split or drop a word. */
function placeLabel(text: string, ends: Ends, xs: readonly number[], bars: readonly Span[]): Label {
  const { from, to, isSelf } = ends;
  // A label at the edge shifts inwards instead of widening the diagram.
  const bounds = { left: Math.min(0, from) - LABEL_OVERHANG, right: Math.max(...xs, to) + LABEL_OVERHANG };
  const centred = labelWithin(bounds, wrapText(text, FONT, LABEL_WIDTH, LABEL_LINES), ends);
  if (bars.every((bar) => overlap(bar, labelSpan(centred)) <= 0)) return centred;
  const arrow = { left: Math.min(from, to), right: isSelf ? from + SELF_WIDTH : Math.max(from, to) };
  const gap = widestGap(bars, arrow, isSelf ? { ...bounds, right: Math.max(bounds.right, from + NOTE_WIDTH) } : bounds);
  if (gap === undefined) return centred;
  const lines = wrapText(text, FONT, Math.min(LABEL_WIDTH, gap.right - gap.left), LABEL_LINES);
  return lines.join(' ') === centred.lines.join(' ') ? labelWithin(gap, lines, ends) : centred;
}

function labelWithin({ left, right }: Span, lines: readonly string[], { from, to, isSelf }: Ends): Label {
  const half = widest(lines) / 2;
  const centre = isSelf ? from + 4 + half : (from + to) / 2;
  return { lines, labelX: Math.max(left + half, Math.min(centre, right - half)) };
}

/** The horizontal extent of a label. */
export const labelSpan = ({ lines, labelX }: Label): Span => ({
  left: labelX - widest(lines) / 2,
  right: labelX + widest(lines) / 2,
});

/** The space that the bars of each lifeline need, with a pixel on each side. */
const barSpans = (depths: ReadonlyMap<string, number>, { places, xs }: Pick<Frames, 'places' | 'xs'>): Span[] =>
  [...depths].flatMap(([participant, depth]) => {
    const x = xs[places.get(participant) ?? -1];
    const half = BAR_WIDTH / 2 + 1;
    return x === undefined ? [] : { left: x - half, right: x + half + (depth - 1) * BAR_SHIFT };
  });

function finishFrame(frame: OpenFrame, xs: readonly number[], bottom: number): Frame {
  const isEmpty = frame.left > frame.right;
  const left = isEmpty ? (xs[0] ?? 0) - 20 : frame.left;
  const tabWidth = textWidth(frame.fragment.kind, FONT) + 20;
  const guards = Math.max(
    0,
    ...frame.operands.map(({ lines }, index) => widest(lines) + (index === 0 ? tabWidth + 16 : 16)),
  );
  const right = Math.max(isEmpty ? (xs.at(-1) ?? 0) + 20 : frame.right, left + Math.max(tabWidth + 10, guards));
  const { kind } = frame.fragment;
  return {
    kind,
    index: frame.index,
    x: left,
    y: frame.y,
    width: right - left,
    height: bottom - frame.y,
    tabWidth,
    operands: frame.operands,
  };
}

/** Lays out the activation bars. A bar that is never closed ends with its lifeline. */
function placeBars(diagram: Diagram, at: Omit<Frames, 'heads'> & Pick<Placed, 'rows' | 'bottom'>): readonly Bar[] {
  const yOf = (before: number): number => {
    const row = at.rows[before - 1];
    return row === undefined ? at.top + 8 : row.y + (row.isSelf ? SELF_HEIGHT : 0);
  };
  const open = new Map<string, number[]>();
  const bars: Bar[] = [];
  const close = (participant: string, end: number): void => {
    const starts = open.get(participant);
    const start = starts?.pop();
    const x = at.xs[at.places.get(participant) ?? -1];
    if (starts === undefined || start === undefined || x === undefined) return;
    bars.push({ x: x - BAR_WIDTH / 2 + starts.length * BAR_SHIFT, y: start, height: Math.max(8, end - start) });
  };
  for (const { participant, on, before } of diagram.activations) {
    if (!on) close(participant, yOf(before));
    else open.set(participant, [...(open.get(participant) ?? []), yOf(before)]);
  }
  for (const [participant, starts] of open) while (starts.length > 0) close(participant, at.bottom);
  // Outer bars first, so that nested ones lie on top.
  return bars.reverse();
}

/** Arrows end at the edge of a bar, not in its middle. */
function touchBars(row: Row, bars: readonly Bar[]): Row {
  const reach = (x: number, y: number, side: number): number => {
    const touched = bars.filter(
      (bar) => Math.abs(bar.x + BAR_WIDTH / 2 - x) < 40 && isOn(bar, x) && bar.y <= y && y <= bar.y + bar.height,
    );
    const edges = touched.map((bar) => (side > 0 ? bar.x + BAR_WIDTH : bar.x));
    if (edges.length === 0) return x;
    return side > 0 ? Math.max(...edges) : Math.min(...edges);
  };
  if (row.isSelf) return { ...row, from: reach(row.from, row.y, 1), to: reach(row.from, row.y, 1) };
  const direction = Math.sign(row.to - row.from);
  return { ...row, from: reach(row.from, row.y, direction), to: reach(row.to, row.tipY, -direction) };
}

/** Whether a bar, which nesting moves to the right, belongs to the lifeline at x. */
const isOn = (bar: Bar, x: number): boolean => {
  const shift = bar.x + BAR_WIDTH / 2 - x;
  return shift >= 0 && shift % BAR_SHIFT === 0;
};

function extent(
  columns: readonly Column[],
  rows: readonly Row[],
  frames: readonly Frame[],
  notes: readonly NoteBox[],
): { readonly left: number; readonly right: number } {
  let left = 0;
  let right = 0;
  const reach = (from: number, to: number): void => {
    left = Math.min(left, from);
    right = Math.max(right, to);
  };
  for (const { x, headWidth } of columns) reach(x - headWidth / 2, x + headWidth / 2);
  for (const { x, width } of [...frames, ...notes]) reach(x, x + width);
  for (const { from, to, lines, isSelf, labelX } of rows) {
    reach(labelX - widest(lines) / 2, labelX + widest(lines) / 2);
    reach(Math.min(from, to), Math.max(from, to) + (isSelf ? SELF_WIDTH : 0));
  }
  return { left, right };
}
