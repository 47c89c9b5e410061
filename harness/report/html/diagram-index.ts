/** The table of all diagrams, and the links between their pages. */
import { groupsOf } from '../../base/collections/index.ts';
import { counted, ellipsized } from '../../base/text/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { uncheckedLines } from '../call-statuses.ts';
import { causeLine } from '../causes.ts';
import { shareText, shareTotals, type CheckedShare } from '../checked-share.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import { differencesText, hiddenText } from '../scenario-pass.ts';
import { instancesLine, instanceTotal, OUTCOME_MEANING, specHead } from '../summary.ts';
import { hrefOf } from './address.ts';
import { cell, chips, OUTCOME_TONES, outcomeText, row, table } from './elements.ts';
import type { SpecView } from './spec-view.ts';

const CAUSE_LENGTH_MAX = 160;

/** One row for each diagram, below the totals. */
export function indexTable(views: readonly SpecView[]): Markup {
  const headings = [
    'Diagram',
    'Result',
    'Checked',
    'Runs',
    views.some(({ spec }) => spec.outcome !== 'conforms') ? 'First cause' : 'Note',
  ];
  return html`<div class="index">
    ${resultChips(views)}${table(headings, [totalsRow(views), ...views.map(diagramRow)])}
  </div>`;
}

function totalsRow(views: readonly SpecView[]): Markup {
  const runs = groupsOf(views, ({ noun }) => noun).flatMap((group) => {
    const count = group.reduce((sum, { spec }) => sum + instanceTotal(spec), 0);
    return count === 0 ? [] : counted(count, group[0].noun);
  });
  const bars = shareTotals(views.map(({ share }) => share)).map(shareBar);
  return row(
    cell(`All ${views.length} diagrams`),
    cell(''),
    cell(html`${bars}`),
    cell(runs.join(', ') || '0'),
    cell(''),
  );
}

function diagramRow(view: SpecView): Markup {
  const { id, spec, address, share, noun } = view;
  const { file } = spec.spec;
  const name = view.name.replace(`${file}: `, '');
  const { glyph, tone, word } = specHead(spec);
  const link = html`<a href="${hrefOf(address)}" data-spec="${id}">${name}</a>
    <span class="muted mono">${name === file ? '' : file}</span>`;
  return html`<tr id="${id}-row" class="${OUTCOME_TONES[tone]}" data-word="${word}">
    ${cell(link, 'long')}${cell(outcomeText(tone, word, glyph))}${cell(shareBar(share))}
    ${cell(instancesLine(spec, noun), 'runs')}${cell(ellipsized(firstCause(view), CAUSE_LENGTH_MAX), 'long cause')}
  </tr>`;
}

function shareBar(share: CheckedShare): Markup {
  const percent = (100 * share.checked) / Math.max(1, share.drawn);
  return html`<div class="share">
    <span aria-hidden="true"><i style="width:${percent}%"></i></span>${shareText(share)}
  </div>`;
}

function firstCause({ spec, causes: [cause] }: SpecView): string {
  if (spec.waiver !== undefined) return spec.waiver.reason;
  if (cause !== undefined) return causeLine(spec, cause);
  return spec.reason ?? (spec.outcome === 'conforms' ? passNote(spec) : OUTCOME_MEANING[spec.outcome]);
}

/** What a pass leaves unchecked or allows for. */
const passNote = (spec: SpecVerdict): string =>
  [uncheckedLines(spec)[0] ?? hiddenText(spec), differencesText(spec)].filter((text) => text !== undefined).join('; ');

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
