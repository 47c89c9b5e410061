/** The index of all diagrams, and the links between their pages. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { counted, ellipsized } from '../../core/base/text/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { uncheckedLines } from '../wording/call-statuses.ts';
import { causeLine } from '../failures/causes.ts';
import { shareText, shareTotals, type CheckedShare } from '../wording/checked-share.ts';
import { usedDifferences } from '../wording/differences.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { hiddenText } from '../scenarios/scenario-pass.ts';
import { hasScenarios, scenariosText } from '../scenarios/scenario-totals.ts';
import { instanceTotal, meaningOf, OUTCOME_MEANING, specHead, totalsLine } from '../wording/summary.ts';
import { hrefOf } from './address.ts';
import { cell, chips, OUTCOME_TONES, outcomeText, row, tableSection } from './elements.ts';
import { gridThumbnail } from './grid-thumbnail.ts';
import type { SpecView } from './spec-view.ts';
import { thumbnail } from './thumbnail.ts';

const CAUSE_LENGTH_MAX = 160;

/** Later diagrams get no picture, which limits the size of the file. Failing diagrams come first. */
const PICTURES_MAX = 60;

/** One tile for each diagram, below the totals. */
export const diagramIndex = (views: readonly SpecView[]): Markup =>
  html`<div class="index">
    <div class="summary">${totals(views)}${resultChips(views)}</div>
    <ul>
      ${views.map(diagramTile)}
    </ul>
  </div>`;

function totals(views: readonly SpecView[]): Markup {
  const runs = groupsOf(views, ({ noun }) => noun).flatMap((group) => {
    const count = group.reduce((sum, { spec }) => sum + instanceTotal(spec), 0);
    return count === 0 ? [] : counted(count, group[0].noun);
  });
  const specs = views.map(({ spec }) => spec);
  const played = hasScenarios(specs) ? scenariosText(specs) : runs.join(', ');
  const bars = shareTotals(views.map(({ share }) => share)).map(shareBar);
  return html`<div class="totals"><b>All ${views.length} diagrams</b>${bars}<span>${played}</span></div>`;
}

function diagramTile(view: SpecView, position: number): Markup {
  const { id, spec, address, share, noun } = view;
  const { file } = spec.spec;
  const name = view.name.replace(`${file}: `, '');
  const { glyph, tone, word } = specHead(spec);
  return html`<li id="${id}-row" class="${OUTCOME_TONES[tone]}" data-word="${word}">
    ${position < PICTURES_MAX ? thumbnail(view) : NOTHING}
    <div class="caption">
      <a href="${hrefOf(address)}" data-spec="${id}">${name}</a>
      <span class="muted mono">${name === file ? '' : file}</span>
      ${outcomeText(tone, word, glyph)}${shareBar(share)}
      <span>${totalsLine(spec, noun)}</span>${gridThumbnail(view.grid)}
      <span class="cause">${ellipsized(firstCause(view), CAUSE_LENGTH_MAX)}</span>
    </div>
  </li>`;
}

/** What is drawn, what was sent and why that is allowed, for each declared difference that the trace used. */
export function differencesCard(views: readonly SpecView[]): Markup {
  const rows = views.flatMap(({ name, spec }) =>
    usedDifferences(spec).map(({ arrow, drawn, sent, why }) =>
      row(...[`${name}, line ${arrow.line}`, drawn, sent, why].map((text) => cell(text, 'long'))),
    ),
  );
  if (rows.length === 0) return NOTHING;
  const heading = { title: 'Where the system differs from the diagrams', note: String(rows.length), isOpen: true };
  return html`<div class="card of-index">${tableSection(heading, ['Arrow', 'Drawn', 'Sent', 'Why'], rows)}</div>`;
}

function shareBar(share: CheckedShare): Markup {
  const percent = (100 * share.checked) / Math.max(1, share.drawn);
  return html`<div class="share">
    <span aria-hidden="true"><i style="width:${percent}%"></i></span>${shareText(share)} checked
  </div>`;
}

function firstCause({ spec, causes: [cause] }: SpecView): string {
  if (spec.waiver !== undefined) return spec.waiver.reason;
  if (cause !== undefined) return causeLine(spec, cause);
  return spec.reason ?? (spec.outcome === 'conforms' ? passNote(spec) : OUTCOME_MEANING[spec.outcome]);
}

/** What a pass leaves unchecked or allows for. */
function passNote(spec: SpecVerdict): string {
  const { length } = usedDifferences(spec);
  const differences = length === 0 ? [] : `${counted(length, 'declared difference')}, listed below`;
  const mismatches = spec.arrows
    .filter(({ mismatch }) => mismatch !== undefined)
    .map((arrow) => `line ${arrow.line} was ${meaningOf(arrow)}`);
  return [mismatches, uncheckedLines(spec)[0] ?? hiddenText(spec) ?? [], differences].flat().join('; ');
}

/** Filters the index. It counts diagrams by the same words as the heading of the report. */
function resultChips(views: readonly SpecView[]): Markup {
  const heads = views.map(({ spec }) => specHead(spec));
  const counts = groupsOf(heads, ({ word }) => word).map((group) => ({ ...group[0], count: group.length }));
  return chips('result', 'diagram', counts);
}

/** Leads from the page of one diagram to the index and to its neighbours. */
export function diagramLinks(views: readonly SpecView[], position: number): Markup {
  const linkTo = (view: SpecView | undefined, text: string): Markup =>
    view === undefined ? NOTHING : html`<a href="${hrefOf(view.address)}" title="${view.name}">${text}</a>`;
  return html`<nav class="diagram-links" aria-label="Diagram ${position + 1} of ${views.length}">
    <a href="#" data-index="">← All diagrams</a>
    <span class="end muted">Diagram ${position + 1} of ${views.length}</span>
    ${linkTo(views[position - 1], 'Previous')} ${linkTo(views[position + 1], 'Next')}
  </nav>`;
}
