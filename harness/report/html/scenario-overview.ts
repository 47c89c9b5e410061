/** The top of the report of a conformance run that passed: what was tested, and one row for each kind of check. */
import { html, NOTHING, type Markup } from './markup.ts';
import { invariantsText, notCheckedSummary } from '../scenarios/scenario-pass.ts';
import type { FuzzedScenarios, ReportInput, ScenarioView } from '../types.ts';
import { cell, outcomeText, row, section, table, tableSection } from './elements.ts';

/** `diagrams` is the index, if there is one. */
export function scenarioOverview({ run }: ReportInput, scenario: ScenarioView, diagrams: Markup): Markup {
  const { subject = '', fuzzed, levels, held } = scenario;
  const rows = [
    ...(held === undefined ? [] : [passed('hold', 'Rules that no diagram shows', invariantsText(scenario))]),
    ...(fuzzed === undefined ? [] : variedRows(fuzzed)),
  ];
  const notes = [...notCheckedSummary(run, 'the end of this page'), levels ?? []]
    .flat()
    .map((text) => html`<p class="muted">${text}</p>`);
  return html`<div class="card of-index">
    ${section({ title: subject, note: '', isOpen: true }, html`${diagrams}${table(['Other checks', 'Result', 'Details'], rows)}${notes}`)}
  </div>`;
}

const passed = (word: string, name: string, text: string): Markup =>
  row(cell(name), cell(outcomeText('conforms', word)), cell(text));

/** Only what was varied can pass. */
function variedRows({ summary, varied, fixedTiming = '' }: FuzzedScenarios): readonly Markup[] {
  const rowOf = (name: string, isVaried: boolean | undefined, text: string): Markup =>
    isVaried === true
      ? passed('pass', name, text)
      : row(cell(name), cell(outcomeText('incomplete', 'not varied', '–')), cell(text));
  return [
    rowOf('Other replica counts', varied?.replicas, summary),
    rowOf('Other timings', varied?.timings, fixedTiming),
  ];
}

/** The steps of each generated scenario. */
export function fuzzedCard({ fuzzed }: ScenarioView): Markup {
  const rows = (fuzzed?.scenarios ?? []).map((lines, index) =>
    row(cell(index + 1, 'number'), cell(lines.join('; '), 'long mono')),
  );
  if (rows.length === 0) return NOTHING;
  return html`<div class="card">
    ${tableSection({ title: 'Random scenarios', note: String(rows.length) }, ['#Scenario', 'Steps'], rows)}
  </div>`;
}
