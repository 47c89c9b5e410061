/** The small picture of a diagram in the index. */
import type { ArrowVerdict } from '../../core/verdict/index.ts';
import { html, type Markup } from '../markup.ts';
import { checkedDiagramOf } from '../sequence/checked-diagram.ts';
import { layoutSequence, LINE, type Layout, type Row } from '../sequence/sequence-layout.ts';
import { drawFrame, drawHead, drawLifeline, drawLine, textLines } from '../sequence/sequence-svg.ts';
import type { SpecView } from './spec-view.ts';

/** The height of the arrows that a picture shows, relative to its width. */
const ASPECT = 1.1;

/** The CSS class of an arrow's result. */
export const arrowClass = ({ status, mismatch }: ArrowVerdict): string =>
  mismatch === undefined ? status : 'mismatch';

/** A long diagram is cut to its participants and the part around its first failing arrow, or else its beginning. */
export function thumbnail(view: SpecView): Markup {
  const { diagram, arrows } = checkedDiagramOf(view);
  const layout = layoutSequence(diagram);
  const { left, width, headsBottom, columns } = layout;
  const classes = arrows.map((arrow) => (arrow === undefined ? '' : arrowClass(arrow)));
  const failing = layout.rows.find(({ index }) => classes[index] === 'violates' || classes[index] === 'mismatch');
  const height = Math.round(Math.min(layout.height - headsBottom, width * ASPECT));
  const top = Math.max(headsBottom, Math.min((failing?.y ?? 0) - height / 2, layout.height - height));
  const rows = layout.rows.filter((row) => row.top >= top && row.y <= top + height);
  const frames = layout.frames.map((frame) =>
    drawFrame(
      frame,
      () => false,
      () => [],
    ),
  );
  return html`<svg class="thumbnail" aria-hidden="true" viewBox="${left} 0 ${width} ${headsBottom + height}">
    <svg x="${left}" y="${headsBottom}" width="${width}" height="${height}" viewBox="${left} ${top} ${width} ${height}">
      ${frames.map(({ box }) => box)}${columns.map(drawLifeline)}${frames.map(({ tab }) => tab)}
      ${columns.filter(({ headTop }) => headTop >= headsBottom).map(drawHead)}
      ${rows.map((row) => drawArrow(row, classes[row.index] ?? '', layout))}
    </svg>
    ${columns.filter(({ headTop }) => headTop < headsBottom).map(drawHead)}
  </svg>`;
}

function drawArrow(row: Row, status: string, { left, width }: Layout): Markup {
  const { top, bottom, lines, labelX, y } = row;
  return html`<g class="${status}">
    <rect class="band" x="${left}" y="${top}" width="${width}" height="${bottom - top}" />
    ${textLines('label', lines, { x: labelX, y: y - 6 - (lines.length - 1) * LINE, line: LINE })}${drawLine(row)}
  </g>`;
}
