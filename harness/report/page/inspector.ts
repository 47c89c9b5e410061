import { factList } from '../html/elements.ts';
import { stepName, stepPlace, timeText } from '../html/instance-view.ts';
import type { Fact, Step } from '../html/model.ts';
import { html, type Markup } from '../html/markup.ts';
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
  const events = steps.filter(({ source }) => source !== null).map(eventSection);
  fill(
    panel,
    html`<div class="title">
        <h2>${title}</h2>
        <button class="end" data-close="">Close</button>
      </div>
      <div class="columns">
        ${arrow === undefined ? html`<p>No arrow of the diagram consumed this event.</p>` : factList(card.factsOf(index))}
        ${events.length === 0 ? html`<p>The selected ${card.spec.noun} has no event to show here.</p>` : events}
      </div>`,
  );
  keepAbove(panel, card, step === undefined ? 'expected' : 'actual');
}

/** Scrolls the open arrow into view in both diagrams, and the page until the diagram in `slot` is clear of the panel. */
function keepAbove(panel: Element, { element }: Card, slot: string): void {
  for (const pane of element.querySelectorAll('.pane')) scrollWithin(pane, pane.querySelector('.selected'));
  const { top, bottom } = required(`[data-slot=${slot}]`, HTMLElement, element).getBoundingClientRect();
  const covered = bottom - panel.getBoundingClientRect().top;
  scrollBy(0, covered > 0 ? covered : Math.min(0, top));
}

const WITH_REPLY = ', including any reply; a latency ends at the receipt';

function eventSection(step: Step): Markup {
  const { label, kind, startMs, durationMs, mark, attributes } = step;
  const facts: readonly Fact[] = [
    ['Difference', mark?.text ?? ''],
    ['Location', stepPlace(step)],
    ['Start', timeText(startMs)],
    ['Duration', timeText(durationMs) + (kind === 'call' && durationMs !== null ? WITH_REPLY : '')],
  ];
  return html`<h3>Event: ${label}</h3>
    ${factList([...facts.filter(([, value]) => value !== ''), ...attributes])}`;
}
