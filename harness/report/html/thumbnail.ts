/** The small picture of a diagram in the index. A whole diagram would be too small to read, so it has a few arrows. */
import { ellipsized } from '../../core/base/text/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { ArrowVerdict } from '../../core/verdict/index.ts';
import { html, type Markup } from './markup.ts';
import { checkedDiagramOf } from '../sequence/checked-diagram.ts';
import { layoutSequence, LINE, type Layout, type Row } from '../sequence/sequence-layout.ts';
import { drawHead, drawLifeline, drawLine, textLines } from '../sequence/sequence-svg.ts';
import { withoutBreaks } from '../wording/summary.ts';
import { diagramOfMessages } from './instance-view.ts';
import type { SpecView } from './spec-view.ts';

/** In the narrowest tile, text of this picture still has 9 pixels. */
const WIDTH_MAX = 370;
const LIFELINES_WIDTH = 240;
const LABEL_LENGTH_MAX = 36;
/** The arrows to try, most first: how many stand before the one in question, and how many after it. */
const EXCERPTS = [
  [2, 3],
  [1, 3],
  [3, 1],
  [0, 3],
  [2, 1],
  [1, 1],
  [0, 1],
  [1, 0],
] as const;

/** The CSS class of an arrow's result. */
export const arrowClass = ({ status, mismatch }: ArrowVerdict): string =>
  mismatch === undefined ? status : 'mismatch';

/** Shows the arrows around the first that fails, or else the first ones. */
export function thumbnail(view: SpecView): Markup {
  const { diagram, arrows } = checkedDiagramOf(view);
  const classes = arrows.map((arrow) => (arrow === undefined ? '' : arrowClass(arrow)));
  const focus = Math.max(
    0,
    classes.findIndex((name) => name === 'violates' || name === 'mismatch'),
  );
  const excerpts = EXCERPTS.map(([before, after]) =>
    excerptOf(diagram, Math.max(0, focus - before), before + 1 + after),
  );
  const { first, layout } = excerpts.find((one) => one.layout.width <= WIDTH_MAX) ?? excerptOf(diagram, focus, 1);
  const { left, width, height, columns, rows } = layout;
  const omitted = rows.length < arrows.length ? [`${first + 1} to ${first + rows.length} of ${arrows.length}`] : [];
  const margin = Math.max(0, WIDTH_MAX - width) / 2;
  return html`<svg
    class="thumbnail"
    aria-hidden="true"
    viewBox="${left - margin} 0 ${width + 2 * margin} ${height + LINE}"
    preserveAspectRatio="xMidYMin"
  >
    ${columns.map(drawLifeline)}${columns.map(drawHead)}
    ${rows.map((row) => drawArrow(row, classes[first + row.index] ?? '', layout))}
    ${textLines('prose', omitted, { x: left + width / 2, y: height + LINE / 2, line: LINE })}
  </svg>`;
}

/** Lays out consecutive arrows with their own participants alone. */
function excerptOf(
  diagram: Diagram,
  first: number,
  count: number,
): { readonly first: number; readonly layout: Layout } {
  const messages = diagram.messages
    .slice(first, first + count)
    .map(({ from, to, line, head, at, text }) => ({ from, to, line, head, at, text: shortLabel(text) }));
  const ends = new Set(messages.flatMap(({ from, to }) => [from, to]));
  const participants = diagram.participants
    .filter(({ id }) => ends.has(id))
    .map(({ id, label, kind }) => ({ id, label, kind }));
  return { first, layout: layoutSequence(diagramOfMessages(diagram.name, participants, messages), LIFELINES_WIDTH) };
}

const shortLabel = (text: string): string => ellipsized(withoutBreaks(text), LABEL_LENGTH_MAX);

function drawArrow(row: Row, status: string, { left, width }: Layout): Markup {
  const { top, bottom, lines, labelX, y } = row;
  return html`<g class="${status}">
    <rect class="band" x="${left}" y="${top}" width="${width}" height="${bottom - top}" />
    ${textLines('label', lines, { x: labelX, y: y - 6 - (lines.length - 1) * LINE, line: LINE })}${drawLine(row)}
  </g>`;
}
