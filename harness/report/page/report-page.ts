import { counted } from '../../base/text/index.ts';
import type { PageData, PageInstance } from '../html/model.ts';
import { Card } from './card.ts';
import { required } from './dom.ts';
import { showInspector } from './inspector.ts';
import { createFilter } from './search.ts';
import { hashOf, stateOf, type State } from './state.ts';

/** Holds the state of the page, mirrors it in the URL and renders it. */
export class ReportPage {
  readonly cards: readonly Card[];
  readonly #data: PageData;
  #state: State | undefined;

  constructor(data: PageData) {
    this.#data = data;
    this.cards = data.specs.map((spec) => new Card(spec, data));
  }

  /** The card that keyboard shortcuts apply to. */
  get active(): Card | undefined {
    const visible = this.cards.filter(({ element }) => element.hidden === false);
    return visible.find(({ spec }) => spec.name === this.#state?.spec) ?? visible[0];
  }

  /** Shows the state in the URL. */
  restore(): void {
    const state = stateOf(location.hash);
    this.#render(state);
    if (state.spec !== '') this.reveal();
    if (state.instance !== '' && this.active?.selected?.name !== state.instance)
      required('#matches', HTMLElement).textContent = `The linked instance is not in this report: ${state.instance}`;
  }

  update(change: Partial<State>): void {
    const state = { ...(this.#state ?? stateOf('')), ...change };
    this.#render(state);
    // Typing a query should not add a history entry per key.
    if (hashOf(state) !== (location.hash || '#'))
      history['q' in change ? 'replaceState' : 'pushState'](null, '', hashOf(state));
  }

  select(card: Card, instance: PageInstance | undefined, change: Partial<State> = {}): void {
    this.update({ spec: card.spec.name, instance: instance?.name ?? '', arrow: '', event: '', ...change });
  }

  filter(change: Partial<Pick<State, 'q' | 'outcome'>>): void {
    this.update({ spec: '', instance: '', arrow: '', event: '', ...change });
  }

  /** Selects the next or previous instance, continuing in the neighbouring spec. */
  move(card: Card, offset: number): void {
    const cards = this.cards.filter(({ matches }) => matches.length > 0);
    const instance = card.neighbour(offset);
    const other = cards[cards.indexOf(card) + offset];
    if (instance !== undefined) this.select(card, instance);
    else if (other !== undefined) this.select(other, other.matches.at(offset > 0 ? 0 : -1));
    this.reveal();
  }

  /** Scrolls to the active card, unless it already starts in the upper half of the window. */
  reveal(): void {
    const element = this.active?.element;
    const top = element?.getBoundingClientRect().top ?? 0;
    if (top < 0 || top > innerHeight / 2) element?.scrollIntoView();
  }

  #render(state: State): void {
    const isNewFilter = state.q !== this.#state?.q || state.outcome !== this.#state.outcome;
    this.#state = state;
    if (isNewFilter) this.#applyFilter(state);
    const { active } = this;
    for (const card of this.cards) card.select(card === active ? state.instance : card.selected?.name);
    const count = this.cards.reduce((sum, { matches }) => sum + matches.length, 0);
    required('#matches', HTMLElement).textContent =
      state.q + state.outcome === '' ? '' : counted(count, 'instance matches', 'instances match');
    for (const [link, card, cause] of this.#causeLinks())
      link.setAttribute('aria-current', String(card === active && (cause < 0 || card.selected?.cause === cause)));
    showInspector(active, state);
  }

  #applyFilter(state: State): void {
    const filter = createFilter(state, this.#data.tables);
    for (const card of this.cards) card.filter(filter);
    required('#search', HTMLInputElement).value = state.q;
    for (const button of document.querySelectorAll('[data-outcome]'))
      button.setAttribute('aria-pressed', String(button.getAttribute('data-outcome') === state.outcome));
    for (const [link, { element, matches }, cause] of this.#causeLinks())
      link.parentElement?.toggleAttribute(
        'hidden',
        cause < 0 ? element.hidden !== false : !matches.some((one) => one.cause === cause),
      );
    const list = document.querySelector('.causes');
    list?.toggleAttribute('hidden', list.querySelector('li:not([hidden])') === null);
  }

  *#causeLinks(): Generator<readonly [link: Element, card: Card, cause: number]> {
    for (const link of document.querySelectorAll('[data-cause]')) {
      const card = this.cards.find(({ spec }) => spec.id === link.getAttribute('data-spec'));
      if (card !== undefined) yield [link, card, Number(link.getAttribute('data-cause'))];
    }
  }
}
