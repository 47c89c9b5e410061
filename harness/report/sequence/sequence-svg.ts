import type { Diagram, Head } from '../../core/diagram/index.ts';
import { html, NOTHING, type Markup } from '../html/markup.ts';
import {
  FIGURE_HEIGHT,
  HEAD_LINE,
  hasTab,
  layoutSequence,
  LINE,
  SELF_HEIGHT,
  SELF_WIDTH,
  TAB_HEIGHT,
  type Column,
  type Frame,
  type NoteBox,
  type Row,
} from './sequence-layout.ts';
import { ARROW_GLYPH } from '../wording/summary.ts';
import type { UncheckedAt } from '../wording/unchecked-texts.ts';
import { drawBars } from './bars.ts';
import { greyArguments } from './grey-arguments.ts';
import { textWidth } from './text-width.ts';

/** A highlight on an arrow, with a few words that say what is wrong. */
export interface Mark {
  readonly tone: 'ok' | 'bad' | 'warn' | 'info';
  readonly text: string;
}

/** The decoration of one message. */
export interface RowStyle {
  /** Attributes by which the page's script identifies the arrow. Without any, it cannot be clicked. */
  readonly attributes: Markup;
  /** The tooltip and accessible name. */
  readonly name: string;
  /** A CSS class. */
  readonly status: string;
  /** Text in the left margin, followed by the badge. */
  readonly gutter: string;
  readonly badge?: string | undefined;
  readonly mark: Mark | null;
}

export interface StyledDiagram {
  readonly diagram: Diagram;
  /** By message index. */
  readonly styles?: readonly (RowStyle | undefined)[];
  /** Whether an operand of a fragment was never entered. */
  readonly isUnseen?: (fragment: number, operand: number) => boolean;
  /** The texts to draw in grey. */
  readonly uncheckedAt?: UncheckedAt;
  /** By `loopKey`. Only if this is given can the page's script mark a loop later. */
  readonly loopMarks?: ReadonlyMap<number, Mark> | undefined;
}

/** The key of a loop among the marks. Those of the arrows are their indexes, so it is negative. */
export const loopKey = (fragment: number): number => -1 - fragment;

const GUTTER_FONT = 10;
const GUTTER_MIN = 64;
/** Leaves space for a mark beside the labels of a narrow diagram. */
const WIDTH_MIN = 580;
/** A diagram scales between these factors to fit its pane. A wider one scrolls. */
const SCALE_MIN = 0.75;
const SCALE_MAX = 1.25;

/** Draws a diagram as two SVG elements, so that the participants stay visible while the messages scroll. */
export function drawSequence(styled: StyledDiagram): Markup {
  const { diagram, styles = [], isUnseen = () => false, uncheckedAt = () => [] } = styled;
  const layout = layoutSequence(diagram);
  const { headsBottom, columns } = layout;
  const widthOf = (part: 'gutter' | 'badge'): number =>
    styles.reduce((max, style) => Math.max(max, textWidth(style?.[part] ?? '', GUTTER_FONT)), 0);
  const badgeOffset = widthOf('gutter') + 14;
  const gutter = Math.max(GUTTER_MIN, badgeOffset + widthOf('badge') + 8);
  const width = Math.max(WIDTH_MIN, layout.width + gutter);
  const left = layout.left - (width + gutter - layout.width) / 2;
  const frames = layout.frames.map((frame) => drawFrame(frame, isUnseen, uncheckedAt));
  const body = [
    columns.map(drawLifeline),
    drawBars(layout),
    frames.map(({ tab }) => tab),
    drawLoopMarks(layout.frames, styled.loopMarks),
    columns.filter(({ headTop }) => headTop >= headsBottom).map(drawHead),
    layout.notes.map((note) => drawNote(note, uncheckedAt)),
    layout.rows.map((row) => drawRow(row, styles[row.index], { left, width, gutter, badgeOffset }, uncheckedAt)),
  ].flat();
  return html`<div
    class="sequence"
    role="group"
    aria-label="Sequence diagram: ${diagram.name}"
    style="${`min-width:${Math.round(width * SCALE_MIN)}px;max-width:${Math.round(width * SCALE_MAX)}px`}"
  >
    <svg class="heads" viewBox="${left} 0 ${width} ${headsBottom}">
      ${columns.filter(({ headTop }) => headTop < headsBottom).map(drawHead)}
    </svg>
    <svg viewBox="${left} ${headsBottom} ${width} ${layout.height - headsBottom}">
      ${frames.map(({ box }) => box)}${body}
    </svg>
  </div>`;
}

/** The words stand on the lower edge of the loop, which no label crosses. */
function drawLoopMarks(frames: readonly Frame[], marks: StyledDiagram['loopMarks']): readonly Markup[] {
  if (marks === undefined) return [];
  return frames
    .filter(({ kind }) => kind === 'loop')
    .map(({ index, x, y, width, height }) => {
      const { tone = '', text = '' } = marks.get(loopKey(index)) ?? {};
      return html`<g class="loop" data-source-of="${loopKey(index)}" data-mark="${tone}">
        <rect x="${x}" y="${y}" width="${width}" height="${height}" rx="6" />
        <text class="mark" x="${x + width / 2}" y="${y + height + 4}">${text}</text>
      </g>`;
    });
}

export const drawLifeline = ({ x, headTop, headHeight, bottom, destroyed }: Column): Markup =>
  html`<line
      class="lifeline"
      x1="${x}"
      y1="${headTop + headHeight}"
      x2="${x}"
      y2="${bottom}"
    />${destroyed ? html`<path class="destroyed" d="M${x - 9} ${bottom - 9}L${x + 9} ${bottom + 9}M${x + 9} ${bottom - 9}L${x - 9} ${bottom + 9}" />` : NOTHING}`;

export function drawHead(column: Column): Markup {
  const { x, kind, headTop: top, headHeight: height, headWidth: width } = column;
  const stereotype = ['boundary', 'control', 'entity', 'collections', 'queue'].includes(kind)
    ? html`<text class="stereotype" x="${x}" y="${top + 17}">«${kind}»</text>`
    : NOTHING;
  const names = (first: number): Markup => textLines('head', column.lines, { x, y: first, line: HEAD_LINE });
  const nameHeight = column.lines.length * HEAD_LINE;
  if (kind === 'actor') {
    return html`<g class="participant"
      ><circle class="figure" cx="${x}" cy="${top + 4}" r="3.5" /><path
        class="figure"
        d="M${x} ${top + 8}v7m-6 -4h12m-11 10l5 -6l5 6"
      />${names(top + FIGURE_HEIGHT + 12)}</g
    >`;
  }
  const box =
    kind === 'database'
      ? html`<path
          class="box"
          d="M${x - width / 2} ${top + 7}v${height - 14}c0 9 ${width} 9 ${width} 0v${14 - height}c0 -9 ${-width} -9 ${-width} 0c0 9 ${width} 9 ${width} 0"
        />`
      : html`<rect class="box" x="${x - width / 2}" y="${top}" width="${width}" height="${height}" rx="5" />`;
  const shift = kind === 'database' ? 8 : stereotype === NOTHING ? 0 : 14;
  return html`<g class="participant"
    >${box}${stereotype}${names(top + shift + (height - shift - nameHeight) / 2 + 11)}</g
  >`;
}

export function textLines(
  name: string,
  lines: readonly (string | Markup)[],
  { x, y, line }: { readonly x: number; readonly y: number; readonly line: number },
): Markup {
  if (lines.length === 0) return NOTHING;
  const spans = lines.map((text, index) => html`<tspan x="${x}" y="${y + index * line}">${text}</tspan>`);
  return html`<text class="${name}">${spans}</text>`;
}

export function drawNote({ at, x, y, width, height, lines }: NoteBox, uncheckedAt: UncheckedAt): Markup {
  const fold = 9;
  const outline = html`<path
      class="note"
      d="M${x} ${y}H${x + width - fold}L${x + width} ${y + fold}V${y + height}H${x}Z"
    /><path class="note" d="M${x + width - fold} ${y}V${y + fold}H${x + width}" />`;
  const text = textLines('note-text', lines, { x: x + width / 2, y: y + LINE + 2, line: LINE });
  return uncheckedAt('note', at).length > 0
    ? html`<g class="prose">${outline}${text}</g>`
    : html`<g>${outline}${text}</g>`;
}

/** The label of an arrow, with its unchecked arguments in grey. */
export function drawLabel({ lines, message, labelX, y }: Row, uncheckedAt: UncheckedAt): Markup {
  const place = { x: labelX, y: y - 6 - (lines.length - 1) * LINE, line: LINE };
  return textLines('label', greyArguments(lines, uncheckedAt('argument', message.at)), place);
}

export function drawFrame(
  { kind, index: fragment, x, y, width, height, tabWidth, operands }: Frame,
  isUnseen: NonNullable<StyledDiagram['isUnseen']>,
  uncheckedAt: UncheckedAt,
): {
  readonly box: Markup;
  readonly tab: Markup;
} {
  const isTinted = kind === 'rect';
  const box = html`<rect
    class="${isTinted ? 'tint' : 'frame'}"
    x="${x}"
    y="${y}"
    width="${width}"
    height="${height}"
    rx="6"
  />`;
  if (!hasTab(kind)) return { box, tab: NOTHING };
  const separators = operands
    .slice(1)
    .map((operand) => html`<line class="separator" x1="${x}" y1="${operand.y}" x2="${x + width}" y2="${operand.y}" />`);
  const guards = operands.map((operand, index) => {
    const place = { x: index === 0 ? x + tabWidth + 10 : x + 10, y: operand.y + 12, line: LINE };
    const name = uncheckedAt('label', operand.at).length > 0 ? 'guard prose' : 'guard';
    return textLines(name, isUnseen(fragment, index) ? unseen(operand.lines) : operand.lines, place);
  });
  const tab = html`<g
    ><path class="tab" d="M${x} ${y + 6}a6 6 0 0 1 6 -6H${x + tabWidth}V${y + TAB_HEIGHT - 8}l-8 8H${x}Z" /><text
      class="operator"
      x="${x + 9}"
      y="${y + 12}"
      >${kind === 'par_over' ? 'par over' : kind}</text
    >${separators}${guards}</g
  >`;
  return { box, tab };
}

/** Marks the guard of an operand that was never entered. */
const unseen = ([first = '', ...rest]: readonly string[]): readonly string[] => [
  `${ARROW_GLYPH.unseen} ${first}`,
  ...rest,
];

interface RowBounds {
  readonly left: number;
  readonly width: number;
  readonly gutter: number;
  readonly badgeOffset: number;
}

function drawRow(
  row: Row,
  style: RowStyle | undefined,
  { left, width, gutter, badgeOffset }: RowBounds,
  uncheckedAt: UncheckedAt,
): Markup {
  const arrow = html`${drawLabel(row, uncheckedAt)}${drawLine(row)}`;
  if (style === undefined) return html`<g class="arrow unseen">${arrow}</g>`;
  // The mark goes on the side that the label leaves free, above the line and its arrowhead.
  const [side, markX] =
    row.labelX < left + (gutter + width) / 2 + 40 ? ['right', left + width - 34] : ['left', left + gutter + 18];
  const y = row.y - 2;
  return html`<g
    ${style.attributes}
    class="arrow ${style.status}"
    data-mark="${style.mark?.tone ?? ''}"
    ${style.attributes === NOTHING ? NOTHING : html`role="button" tabindex="0"`}
  >
    <title>${style.name}</title>
    <rect class="band" x="${left + 3}" y="${row.top}" width="${width - 6}" height="${row.bottom - row.top}" rx="4" />
    <text class="gutter" x="${left + 10}" y="${y}">${style.gutter}</text>
    ${drawBadge(style.badge, left + badgeOffset, y)}${arrow}
    <text class="mark ${side}" x="${markX}" y="${row.y - 8}">${style.mark?.text ?? ''}</text>
  </g>`;
}

/** The signed length of the horizontal part of a line, before it slants. */
const levelOf = (from: number, to: number): number =>
  Math.sign(to - from) * Math.min(LEVEL_MAX, Math.abs(to - from) / 2);
const LEVEL_MAX = 56;

function drawBadge(text: string | undefined, x: number, y: number): Markup {
  if (text === undefined) return NOTHING;
  const width = textWidth(text, GUTTER_FONT) + 8;
  return html`<g class="badge"
    ><rect x="${x}" y="${y - 11.5}" width="${width}" height="16" rx="8" /><text x="${x + width / 2}" y="${y}"
      >${text}</text
    ></g
  >`;
}

export function drawLine(row: Row): Markup {
  const { from, to, y, tipY, isSelf, message } = row;
  const dashed = message.line === 'dashed' ? ' dashed' : '';
  const direction = isSelf ? -1 : Math.sign(to - from);
  const end = isSelf ? y + SELF_HEIGHT : tipY;
  const straight = tipY === y ? html`M${from} ${y}H${to}` : html`M${from} ${y}h${levelOf(from, to)}L${to} ${tipY}`;
  const path = isSelf ? html`M${from} ${y}h${SELF_WIDTH}v${SELF_HEIGHT}H${to}` : straight;
  const found = message.from === null ? html`<circle class="gate" cx="${from}" cy="${y}" r="4" />` : NOTHING;
  const lost = message.to === null ? html`<circle class="gate" cx="${to}" cy="${y}" r="4" />` : NOTHING;
  return html`<path
      class="${`shaft${dashed}`}"
      d="${path}"
    />${slanted(drawHeadOf(message.head, to, end, direction), row)}${found}${lost}`;
}

/** Rotates an arrowhead to point along its slanted line. */
function slanted(head: Markup, { from, to, y, tipY, isSelf }: Row): Markup {
  if (isSelf || tipY === y || head === NOTHING) return head;
  const across = to - from - levelOf(from, to);
  const degrees = Math.round((Math.atan((tipY - y) / across) * 180) / Math.PI);
  return html`<g transform="${`rotate(${degrees} ${to} ${tipY})`}">${head}</g>`;
}

function drawHeadOf(head: Head, x: number, y: number, direction: number): Markup {
  const back = x - direction * 8;
  switch (head) {
    case 'none':
      return NOTHING;
    case 'arrow':
      return html`<path class="tip" d="M${x} ${y}L${back} ${y - 4}V${y + 4}Z" />`;
    case 'open':
      return html`<path class="stick" d="M${back} ${y - 4}L${x} ${y}L${back} ${y + 4}" />`;
    case 'cross':
      return html`<path
        class="stick"
        d="M${back - 5} ${y - 5}L${back + 5} ${y + 5}M${back + 5} ${y - 5}L${back - 5} ${y + 5}"
      />`;
    case 'half-top':
      return html`<path class="tip" d="M${x} ${y}L${back} ${y - 6}V${y}Z" />`;
    case 'half-bottom':
      return html`<path class="tip" d="M${x} ${y}L${back} ${y + 6}V${y}Z" />`;
    case 'stick-top':
      return html`<path class="stick" d="M${x} ${y}L${back} ${y - 6}" />`;
    case 'stick-bottom':
      return html`<path class="stick" d="M${x} ${y}L${back} ${y + 6}" />`;
  }
}
