import type { Diagnostic, Severity } from '../../core/base/diagnostics/index.ts';
import { countWhile } from '../../core/base/collections/index.ts';
import { wholeFile, type Place, type TextSource } from '../../core/diagram/index.ts';
import type { Canvas, Chunk, Rectangle } from './cells/canvas.ts';

/** The severity and hint of each diagnostic code of this dialect. Codes are never reused. */
export const CATALOGUE = {
  ASC100: ['error', 'split the diagram into several, or use a Mermaid diagram'],
  ASC101: ['info', 'indent the first row like the rows below it to be safe'],
  ASC102: ['error', 'correct the source and draw it again; the tool wrote its error message instead of a diagram'],
  ASC103: ['error', 'draw a box, or write a name, above each lifeline, and let the lifelines run down with │ or |'],
  ASC104: ['error', 'draw at least one arrow from one lifeline to another, such as ───> or --->'],
  ASC105: ['error', 'give every participant a unique name'],
  ASC106: ['error', 'write the name of the participant right above its lifeline, or draw it in a box there'],
  ASC107: ['error', 'put each diagram in its own code block or file'],
  ASC110: ['error', 'end the arrow with a head, > or <, right before a lifeline'],
  ASC111: ['error', 'draw the shaft in one piece: ─────> or ----->, dashed ─ ─ ─ > or - - - >'],
  ASC112: ['error', 'let both ends of the arrow touch a lifeline'],
  ASC113: ['error', 'move the end of the arrow next to the lifeline it belongs to'],
  ASC114: ['error', 'draw a self-message as a loop: ────┐ and <───┘ below it'],
  ASC115: ['error', 'draw one arrow for each message; a head on both sides of a lifeline is ambiguous'],
  ASC116: ['warning', 'let the arrow end on a lifeline, or begin at the edge of the diagram if it comes from outside'],
  ASC117: ['error', 'put the two arrows on rows of their own, so that their order can be seen'],
  ASC118: ['info', 'draw two arrows if their order matters'],
  ASC119: ['error', 'close the loop with <───┘ under its corner, on the same columns'],
  ASC120: ['error', 'write the text right above the arrow it belongs to, or move it out of the diagram'],
  ASC121: ['error', 'remove it, or connect it to a lifeline, a box or an arrow'],
  ASC122: ['info', 'write the label above its arrow'],
  ASC123: ['info', 'keep labels clear of the lifelines they cross'],
  ASC124: ['warning', 'compare this label with the source; something is drawn over it'],
  ASC125: ['info', 'put arrows that are not meant to be simultaneous on rows of their own'],
  ASC126: [
    'error',
    'draw the arrow outside of it, between lifelines that can be seen; a frame around arrows needs a keyword in its corner',
  ],
  ASC127: ['info', 'draw both ends of each message in the same branch, if their order matters'],
  ASC128: ['info', 'close the gap, so that the two halves do not look like two lifelines'],
  ASC129: ['info', 'draw the right border down to the lower right corner'],
  ASC130: ['error', 'draw the frame on all four sides; its lower border starts below its left corner'],
  ASC131: ['error', 'draw one frame inside the other, or below it'],
  ASC132: [
    'error',
    'write alt, opt, loop, par, critical or break into its upper left corner, followed by the condition: alt [accepted]',
  ],
  ASC133: ['error', 'draw frames around messages only, or use a Mermaid diagram'],
  ASC134: ['error', 'draw the box down to its lower border; the text may be truncated'],
  ASC135: ['error', 'draw a frame around the messages, with the keyword in its corner, or use a Mermaid diagram'],
  ASC140: ['info', 'stereotypes carry no meaning here; the name alone counts'],
  ASC141: ['info', 'move unrelated text out of the diagram'],
  ASC142: ['info', 'leave nothing but the names above the lifelines'],
  ASC143: ['info', 'draw an arrow under it if it is a message'],
  ASC144: ['info', 'groups of participants carry no meaning here'],
  ASC145: ['info', 'draw solid arrows with ─ and dashed ones with gaps, ─ ─ ─'],
  ASC146: ['info', 'write alt, opt, loop, par, critical or break into its corner if that is what it means'],
  ASC147: ['warning', 'let the loop begin at its own lifeline'],
  ASC148: ['warning', 'write each label above its arrow, and leave a row free below the arrow'],
  ASC149: ['info', 'draw solid arrows with - and dashed ones with gaps, - - -'],
  ASC150: ['info', 'draw the cross under the last message of the lifeline'],
  ASC151: ['warning', 'remove it, here and below; it is read as a space or ignored'],
  ASC152: ['info', 'let both ends of the arrow touch a lifeline'],
  ASC153: ['info', 'draw the dots on the lifelines if time passes there'],
  ASC154: ['info', 'draw the frame with all four corners'],
  ASC155: ['info', 'for a lost message, draw a cross at the receiving end only'],
  ASC156: ['info', 'no action is needed if `asdrawn parse` shows the arrows that you meant'],
  ASC157: ['warning', 'shorten the label or widen the gap, and end the arrow with a head'],
  ASC158: ['warning', 'if it is a message, draw its line from lifeline to lifeline; otherwise remove the head'],
  ASC159: ['info', 'if they are one message, begin each further row with +'],
  ASC160: ['info', 'draw it with a single line if the trace must have it'],
} as const satisfies Record<string, readonly [Severity, string]>;

export type Code = keyof typeof CATALOGUE;

interface Finding extends Omit<Diagnostic, 'file' | 'line' | 'column' | 'endColumn'> {
  readonly cells: Chunk;
}

/** The limit on diagnostics. The last one says that there are more. */
const REPORTS_MAX = 200;

/** The height of a footer box, including a frame border above it. */
const FOOTER_ROWS = 4;

interface Named {
  readonly label: string;
  readonly column: number;
}

/** An unnamed lifeline that has already been reported. `left` and `right` bound its footer box. */
interface Nameless extends Rectangle {
  readonly column: number;
}

const SHAFTS: ReadonlySet<Code> = new Set<Code>(['ASC110', 'ASC111', 'ASC112']);
/** How far an arrow may end from its lifeline, allowing for a gap in a dashed line or an activation bar. */
const BESIDE_MAX = 2;

/**
 * The columns of the named lifelines around an unnamed one. Anything between them may belong to the unnamed lifeline.
 */
interface Gap {
  readonly from: number;
  readonly to: number;
}

/** The errors that an unnamed lifeline can cause as a side effect. */
const FOLLOWING: ReadonlySet<Code> = new Set<Code>([
  'ASC110',
  'ASC111',
  'ASC112',
  'ASC113',
  'ASC114',
  'ASC117',
  'ASC119',
  'ASC120',
  'ASC121',
  'ASC126',
]);

/** Finds the lifeline nearest to a column by binary search, because there can be as many diagnostics as cells. */
function nearestTo(lifelines: readonly Named[], column: number): Named | undefined {
  const next = countWhile(lifelines, (one) => one.column < column);
  const [after, before] = [lifelines[next], lifelines[next - 1]];
  if (after === undefined || before === undefined) return after ?? before;
  return column - before.column < after.column - column ? before : after;
}

/** Collects the diagnostics of one diagram, with positions in the original file. */
export class Reports {
  readonly #canvas: Canvas;
  #source: TextSource;
  readonly #found: Finding[] = [];
  #lifelines: readonly Named[] = [];
  readonly #nameless: (Nameless & { readonly gap: Gap })[] = [];

  constructor(canvas: Canvas, source: TextSource = wholeFile('', '')) {
    this.#canvas = canvas;
    this.#source = source;
  }

  /** Sets the source. Positions are resolved last, so a text can be scanned before its source is known. */
  knowSource(source: TextSource): void {
    this.#source = source;
  }

  hasErrors(): boolean {
    return this.#found.some(({ severity }) => severity === 'error');
  }

  /** Whether the limit on diagnostics is reached, so that callers can stop looking for more. */
  get isFull(): boolean {
    return this.#found.length > REPORTS_MAX;
  }

  has(code: Code): boolean {
    return this.#found.some((found) => found.code === code);
  }

  /** Sets the lifelines, so that later errors can name the nearest ones. */
  knowLifelines(lifelines: readonly Named[]): void {
    this.#lifelines = lifelines;
  }

  /** Registers an unnamed lifeline, to suppress later errors about its arrows and its footer. */
  knowNameless(nameless: Nameless): void {
    const { column } = nameless;
    const from = this.#lifelines.findLast((one) => one.column < column)?.column ?? -Infinity;
    const to = this.#lifelines.find((one) => one.column > column)?.column ?? Infinity;
    this.#nameless.push({ ...nameless, gap: { from, to } });
  }

  /** Whether an error is only a consequence of an unnamed lifeline, which has its own error. */
  #follows(code: Code, { row, from, to }: Chunk): boolean {
    if (!FOLLOWING.has(code)) return false;
    return this.#nameless.some(({ column, top, bottom, left, right, gap }) => {
      if (row > bottom) return row <= bottom + FOOTER_ROWS && from <= right && to >= left;
      // An arrow that starts at a named lifeline and stops short of this one is a separate error.
      const isAtOther = SHAFTS.has(code) && (from - gap.from <= BESIDE_MAX || gap.to - to <= BESIDE_MAX);
      if (row < top || from >= gap.to || to <= gap.from) return false;
      return !isAtOther || (from <= column + BESIDE_MAX && to >= column - BESIDE_MAX);
    });
  }

  add(code: Code, { row, from, to }: Chunk, message: string): void {
    if (this.isFull || this.#follows(code, { row, from, to })) return;
    const cut = this.#found.length === REPORTS_MAX;
    const [severity, hint] = CATALOGUE[code];
    this.#found.push({
      code,
      severity: cut ? 'error' : severity,
      message: `${message}${this.#near(code, from, to)}${cut ? '; further problems of this kind are not listed' : ''}`,
      hint,
      cells: { row, from, to },
    });
  }

  #placed({ cells: { row, from, to }, ...found }: Finding): Diagnostic {
    const { line, column } = this.placeOf(row, from);
    const end = this.placeOf(row, to + 1);
    const endColumn = end.line === line && end.column > column ? { endColumn: end.column } : {};
    return { ...found, file: this.#source.file, line, column, ...endColumn };
  }

  /** A suffix such as `, between Shop and Bank`, which helps to find the error in a wide diagram. */
  #near(code: Code, from: number, to: number): string {
    if (CATALOGUE[code][0] !== 'error' || code < 'ASC110' || this.#lifelines.length === 0) return '';
    const first = nearestTo(this.#lifelines, from)?.label ?? '';
    const last = nearestTo(this.#lifelines, to)?.label ?? '';
    return first === last ? `, at ${first}` : `, between ${first} and ${last}`;
  }

  /** The position of a cell in the original file. */
  placeOf(row: number, column: number): Place {
    const offsets = this.#canvas.rows[row]?.offsets ?? [];
    const offset = offsets[Math.min(Math.max(column, 0), offsets.length - 1)] ?? 0;
    return this.#source.place(row + 1, offset + 1);
  }

  /** All diagnostics, sorted by position. */
  inOrder(): readonly Diagnostic[] {
    const placed = this.#found.map((found) => this.#placed(found));
    return placed.sort((a, b) => a.line - b.line || a.column - b.column);
  }
}
