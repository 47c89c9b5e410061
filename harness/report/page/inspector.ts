import { factList } from '../html/elements.ts';
import { stepName, timeText } from '../html/instance-view.ts';
import type { Fact, Step } from '../html/model.ts';
import { html, type Markup } from '../markup.ts';
import type { Card } from './card.ts';
import { fill, required, scrollWithin } from './dom.ts';
import type { State } from './state.ts';

/** Shows the open arrow or event in the panel and highlights it in both diagrams. Hides the panel if none is open. */
export function showInspector(card: Card | undefined, state: State): void {
  const panel = required('#inspector', HTMLElement);
  for (const element of document.querySelectorAll('.selected')) element.classList.remove('selected');
  const all = card?.detail?.steps ?? [];
  const step = all[parseInt(state.event)];
  const index = step?.arrow ?? parseInt(state.arrow);
  const arrow = card?.spec.arrows[index];
  const title = card && step ? stepName(card.spec, step) : arrow?.name;
  panel.hidden = title === undefined;
  if (card === undefined || title === undefined) return;

  const steps = step === undefined ? all.filter((one) => one.arrow === index) : [step];
  const selectors = [`[data-arrow="${index}"]`, ...steps.map((one) => `[data-step="${all.indexOf(one)}"]`)];
  for (const element of card.element.querySelectorAll(selectors.join())) element.classList.add('selected');
  for (const pane of card.element.querySelectorAll('.pane')) scrollWithin(pane, pane.querySelector('.selected'));
  const events = steps.filter(({ source }) => source !== null).map(eventSection);
  // The panel covers the diagram that was not clicked.
  panel.classList.toggle('left', step !== undefined);
  fill(
    panel,
    html`<div class="title">
        <h2>${title}</h2>
        <button class="end" data-close="">Close</button>
      </div>
      ${arrow === undefined ? html`<p>No arrow of the diagram consumed this event.</p>` : factList(arrow.facts)}
      ${events.length === 0 ? html`<p>The selected ${card.spec.noun} has no event to show here.</p>` : events}`,
  );
}

function eventSection({ label, source, line, startMs, durationMs, mark, attributes }: Step): Markup {
  const facts: readonly Fact[] = [
    ['Difference', mark?.text ?? ''],
    ['Location', `${source ?? ''}:${line}`],
    ['Start', timeText(startMs)],
    ['Duration', timeText(durationMs)],
  ];
  return html`<h3>Event: ${label}</h3>
    ${factList([...facts.filter(([, value]) => value !== ''), ...attributes])}`;
}
