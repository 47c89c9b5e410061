/** The diagrams of a search, with how often it reached each arrow. */
import { counted } from '../../core/base/text/index.ts';
import type { ArrowVerdict } from '../../core/verdict/index.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { checkedDiagramOf } from '../sequence/checked-diagram.ts';
import { drawSequence, type RowStyle } from '../sequence/sequence-svg.ts';
import { ARROW_GLYPH, ARROW_MEANING, arrowName, meaningOf } from '../wording/summary.ts';
import type { ExploredDiagram } from '../types.ts';
import { section } from './elements.ts';
import { messagesOf } from './spec-view.ts';

/** One card for each diagram. */
export const exploredDiagrams = (diagrams: readonly ExploredDiagram[]): Markup =>
  html`<div class="explored">${diagrams.map(diagramCard)}</div>`;

function diagramCard({ diagram: drawn, ...spec }: ExploredDiagram): Markup {
  const { diagram, arrows } = checkedDiagramOf({ spec, diagram: drawn, messages: messagesOf(spec, drawn.messages) });
  const picture = drawSequence({ diagram, styles: arrows.map((arrow) => arrow && styleOf(arrow)) });
  const statuses = [...new Set(spec.arrows.map(({ status }) => status))];
  const reached = spec.arrows.filter(({ instances }) => instances > 0);
  const note = `${reached.length} of ${counted(spec.arrows.length, 'arrow')} reached`;
  const body = html`<div class="scroll" tabindex="0">${picture}</div>
    <ul class="facts">
      ${statuses.map((status) => html`<li>${ARROW_GLYPH[status]} ${ARROW_MEANING[status]}</li>`)}
      <li>Beside each arrow: its source line and a count of instances</li>
    </ul>`;
  return html`<div class="card">${section({ title: drawn.title ?? spec.spec.name, note, isOpen: true }, body)}</div>`;
}

const styleOf = (arrow: ArrowVerdict): RowStyle => ({
  attributes: NOTHING,
  name: `${arrowName(arrow)}: ${meaningOf(arrow)}`,
  status: arrow.status,
  gutter: String(arrow.line),
  badge: `${ARROW_GLYPH[arrow.status]}${arrow.instances > 0 ? ` ${arrow.instances}` : ''}`,
  mark: null,
});
