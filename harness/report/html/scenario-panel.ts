import { counted } from '../../core/base/text/index.ts';
import type { QuotedEvent } from '../../core/verdict/index.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { causeHeading, replayOf, scenarioCauses, type ScenarioCause } from '../scenarios/scenario-causes.ts';
import { labelWithStatus } from '../wording/summary.ts';
import type { ReportInput, ScenarioView } from '../types.ts';
import { factList, OUTCOME_TONES, outcomeText, replayBlock, section, table } from './elements.ts';
import { drawSteps } from './instance-view.ts';
import type { Step } from './model.ts';

const CAUSES_MAX = 8;

/** Why a scenario failed, next to its steps and faults. Empty if the trace did not come from a scenario. */
export function scenarioPanel(input: Pick<ReportInput, 'run' | 'scenario'>): Markup {
  const { scenario } = input;
  const causes = scenarioCauses(input);
  if (scenario === undefined) return NOTHING;
  if (causes.length === 0) return scenarioCard(input);
  return html`<div class="failure">
    <section class="card" aria-labelledby="cause">
      <header><h2 id="cause">Cause</h2></header>
      ${causeList(causes, replayOf(input))}
    </section>
    <section class="card" aria-labelledby="scenario">
      <header>
        <h2 id="scenario">Scenario</h2>
        <span class="muted">${scenario.note}</span>
      </header>
      ${scenarioBody(scenario)}
    </section>
  </div>`;
}

/** The scenario, and the invariants that held in it. Closed unless the run failed. */
export function scenarioCard({
  scenario,
  run,
}: Pick<ReportInput, 'run'> & { readonly scenario?: ScenarioView | undefined }): Markup {
  if (scenario === undefined || isEmpty(scenario)) return NOTHING;
  const { untested = [] } = scenario;
  const tested = scenario.held?.filter((name) => !untested.includes(name));
  const held = tested === undefined ? '' : ` · ${counted(tested.length, 'invariant')} held`;
  const heading = { title: 'Scenario', note: scenario.note + held, isOpen: run.exitCode !== 0 };
  const lists = { 'Invariants that held': tested, 'Not put to the test': untested };
  const names = factList(
    Object.entries(lists).flatMap(([title, list = []]) =>
      list.length === 0 ? [] : [[title, list.join(', ')] as const],
    ),
  );
  return html`<div class="card one-scenario">${section(heading, html`${scenarioBody(scenario)}${names}`)}</div>`;
}

/** A grid that passes by URL has no single scenario to show, and checks no invariant. */
const isEmpty = ({ steps, warnings, held }: ScenarioView): boolean =>
  steps.length + warnings.length === 0 && held === undefined;

/** A cause that has no diagram, as one line of the list of causes. It opens to show its evidence. */
export function causeItem(cause: ScenarioCause): Markup {
  const line = html`${outcomeText(cause.outcome, `${causeHeading(cause)}:`)} ${cause.message}`;
  const body = html`<p class="muted">${cause.detail ?? ''}</p>
    ${evidence(cause.events ?? [])}`;
  return html`<li class="${OUTCOME_TONES[cause.outcome]}">
    ${
      cause.detail === undefined
        ? html`<p><span>${line}</span></p>`
        : html`<details>
            <summary>${line}</summary>
            ${body}
          </details>`
    }
  </li>`;
}

/** The command stands above the evidence of the first cause, which may be long. */
function causeList(causes: readonly ScenarioCause[], replay: string | undefined): Markup {
  const items = causes.slice(0, CAUSES_MAX).map(
    (cause, index) =>
      html`<li class="${OUTCOME_TONES[cause.outcome]}">
        <p>${outcomeText(cause.outcome, causeHeading(cause))}</p>
        <p class="message">${cause.message}</p>
        ${cause.detail === undefined ? NOTHING : html`<p class="muted">${cause.detail}</p>`}
        ${index === 0 ? [replayBlock(replay), evidenceDiagram(cause.events ?? [])] : NOTHING}${evidence(cause.events ?? [])}
      </li>`,
  );
  const more =
    causes.length > CAUSES_MAX ? html`<li>and ${counted(causes.length - CAUSES_MAX, 'more cause')}</li>` : NOTHING;
  return html`<ol class="reasons">
    ${items}${more}
  </ol>`;
}

/** The events that show a failed invariant, with the one that broke it marked. */
function evidenceDiagram(events: readonly QuotedEvent[]): Markup {
  const steps = events.map((event, index): Step => ({
    ...event,
    label: labelWithStatus(event),
    arrow: index,
    mark: index === events.length - 1 ? { tone: 'bad', text: 'violation' } : null,
    startMs: null,
    durationMs: null,
    attributes: [],
  }));
  return steps.length === 0
    ? NOTHING
    : html`<div class="scroll" tabindex="0">${drawSteps({ participants: [] }, steps)}</div>`;
}

function evidence(events: readonly QuotedEvent[]): Markup {
  const rows = events.map(
    (event, index) =>
      html`<tr class="${index === events.length - 1 ? 'decisive' : ''}">
        <td class="number" title="${event.source}">${[event.line, event.column ?? []].flat().join(':')}</td>
        <td>${event.from} → ${event.to}</td>
        <td class="long mono">${labelWithStatus(event)}</td>
      </tr>`,
  );
  return rows.length === 0 ? NOTHING : table(['#Trace line', 'Participants', 'Message'], rows);
}

function scenarioBody({ steps, settings, warnings }: ScenarioView): Markup {
  const items = steps.map(
    ({ text, effect }) =>
      html`<li class="${effect === undefined ? '' : 'fault warn'}">
        <code>${text}</code>${effect === undefined ? NOTHING : html`<p>${effect}</p>`}
      </li>`,
  );
  const faults = steps.filter(({ effect }) => effect !== undefined).length;
  const list = html`<h3>
      ${counted(steps.length, 'step')}, ${faults === 0 ? 'no faults' : `including ${counted(faults, 'fault')}`}
    </h3>
    <ol class="scenario-steps" tabindex="0" aria-label="Steps">
      ${items}
    </ol>`;
  return html`${warnings.map((text) => html`<p class="warning warn">${text}</p>`)}${steps.length === 0 ? NOTHING : list}${factList(settings)}`;
}
