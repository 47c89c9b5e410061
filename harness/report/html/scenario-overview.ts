/** The top of the report of a conformance run that passed: what was tested, and one row for each kind of check. */
import { html, NOTHING, type Markup } from '../markup.ts';
import { checkedText, invariantsText, notCheckedSummary } from '../scenario-pass.ts';
import { specHead } from '../summary.ts';
import type { ReportInput, ScenarioView } from '../types.ts';
import { cell, outcomeText, row, section, table, tableSection } from './elements.ts';
import type { SpecView } from './spec-view.ts';

/** The overview takes the place of the list of diagrams. */
export function scenarioOverview({ run }: ReportInput, scenario: ScenarioView, views: readonly SpecView[]): Markup {
  const { subject = '', fuzzed, levels } = scenario;
  const diagrams = views.map(({ id, name, spec }) => {
    const { tone, word } = specHead(spec);
    const link = html`<a href="#${id}" data-spec="${id}">${name}</a>`;
    return row(cell(outcomeText(tone, word)), cell(link, 'long'), cell(checkedText(spec)));
  });
  const passed = (word: string, name: string, text: string): Markup =>
    row(cell(outcomeText('conforms', word)), cell(name), cell(text));
  const rows = [
    ...diagrams,
    passed('hold', 'Rules that no diagram shows', invariantsText(scenario)),
    ...(fuzzed === undefined ? [] : [passed('pass', 'Other replica counts and timings', fuzzed.summary)]),
  ];
  const notes = [...notCheckedSummary(run, 'the end of this page'), levels ?? []]
    .flat()
    .map((text) => html`<p class="muted">${text}</p>`);
  return html`<nav class="card">
    ${section({ title: subject, note: '', isOpen: true }, html`${table(['Result', 'Check', 'Details'], rows)}${notes}`)}
  </nav>`;
}

/** The steps of each generated scenario. */
export function fuzzedCard({ fuzzed }: ScenarioView): Markup {
  if (fuzzed === undefined) return NOTHING;
  const rows = fuzzed.scenarios.map((lines, index) =>
    row(cell(index + 1, 'number'), cell(lines.join('; '), 'long mono')),
  );
  return html`<div class="card">
    ${tableSection({ title: 'Random scenarios', note: String(rows.length) }, ['#Run', 'Steps'], rows)}
  </div>`;
}
