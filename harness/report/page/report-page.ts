import { counted } from '../../core/base/text/index.ts';
import type { PageData, PageInstance, PageScenario } from '../html/model.ts';
import { Card } from './card.ts';
import { fill, required } from './dom.ts';
import { showInspector } from './inspector.ts';
import { turnPage } from './pages.ts';
import { createFilter, unsearchedText } from './search.ts';
import { findScenarios, squareLinks } from './square-search.ts';
import { hashOf, stateOf, type State } from './state.ts';

const FILTER_KEYS = ['q', 'outcome', 'result'] as const;
/** The parts of the state that decide which instances are listed. */
const LIST_KEYS = [...FILTER_KEYS, 'spec', 'scenario'] as const;

type HistoryEntry = 'pushState' | 'replaceState';

function showStatus(text: string): void {
  required('#matches', HTMLElement).textContent = text;
}

/** Holds the state of the page, mirrors it in the URL and renders it. */
export class ReportPage {
  readonly cards: readonly Card[];
  readonly #data: PageData;
  #state: State | undefined;
  #active: Card | undefined;
  /** What the next key in the search box does to the history. */
  #searchEntry: HistoryEntry = 'pushState';

  constructor(data: PageData) {
    this.#data = data;
    this.cards = data.specs.map((spec) => new Card(spec, data));
    this.#active = this.cards.find(({ page }) => page.classList.contains('current'));
  }

  /** The card that is shown. Undefined for the index. */
  get active(): Card | undefined {
    return this.#active;
  }

  /** Shows the state in the URL. */
  restore(): void {
    const state = stateOf(location.hash);
    const withSquare = this.cards.find(({ scenario }) => scenario !== undefined);
    this.#render(state);
    const card = this.#active;
    if (card === withSquare && state.scenario === '') card?.showGrid();
    else if (state.spec !== '') this.reveal();
    const absent = [
      { noun: 'diagram', name: state.spec, isShown: this.#cardAt(state.spec) !== undefined },
      { noun: 'scenario', name: state.scenario, isShown: card?.scenario !== undefined },
      { noun: card?.spec.noun ?? 'run', name: state.instance, isShown: card?.selected?.name === state.instance },
    ].find(({ name, isShown }) => name !== '' && !isShown);
    if (absent !== undefined) showStatus(`The linked ${absent.noun} is not in this report: ${absent.name}`);
  }

  update(change: Partial<State>, entry: HistoryEntry = 'pushState'): void {
    const state = { ...(this.#state ?? stateOf('')), ...change };
    // The history comes first, so that it keeps the old scroll position.
    if (hashOf(state) !== (location.hash || '#')) history[entry](null, '', hashOf(state));
    this.#render(state);
  }

  /** A query is one entry in the history, however many keys it takes. */
  search(q: string): void {
    if (q === this.#state?.q) return;
    this.update({ instance: '', arrow: '', event: '', q }, q === '' ? 'pushState' : this.#searchEntry);
    if (q !== '') this.#searchEntry = 'replaceState';
  }

  select(card: Card, instance: PageInstance | undefined, change: Partial<State> = {}): void {
    const place = { spec: card.spec.address, scenario: card.scenario?.name ?? '', instance: instance?.name ?? '' };
    this.update({ ...place, arrow: '', event: '', ...change });
  }

  /** Opens a square of the grid, or with `undefined` closes it. A filter could hide its runs, so it is removed. */
  openScenario(card: Card, scenario: PageScenario | undefined): void {
    this.select(card, undefined, { scenario: scenario?.name ?? '', q: '', outcome: '' });
  }

  filter(change: Partial<Pick<State, (typeof FILTER_KEYS)[number]>>): void {
    this.update({ instance: '', arrow: '', event: '', ...change });
  }

  /** Keeps the search, so that its other results can be opened. */
  showIndex(): void {
    this.update({ spec: '', scenario: '', instance: '', arrow: '', event: '', outcome: '' });
  }

  /** Selects the next or previous instance, if there is one. */
  move(card: Card, offset: number): void {
    const instance = card.neighbour(offset);
    if (instance === undefined) return;
    this.select(card, instance);
    this.reveal();
  }

  /** Scrolls to the active card, unless it already starts in the upper half of the window. */
  reveal(): void {
    const element = this.active?.element;
    const top = element?.getBoundingClientRect().top ?? 0;
    if (top < 0 || top > innerHeight / 2) element?.scrollIntoView();
  }

  /** A link may also give only the name or the file of a diagram. */
  #cardAt(address: string): Card | undefined {
    const having = (key: 'address' | 'name' | 'file'): Card | undefined =>
      this.cards.find(({ spec }) => spec[key] === address);
    return having('address') ?? having('name') ?? having('file');
  }

  #render(state: State): void {
    const hasOtherRuns = LIST_KEYS.some((key) => state[key] !== this.#state?.[key]);
    this.#state = state;
    this.#searchEntry = 'pushState';
    const previous = this.#active;
    const active = this.cards.length === 1 ? this.cards[0] : this.#cardAt(state.spec);
    this.#active = active;
    if (hasOtherRuns) this.#applyFilter(state);
    this.#showMatches(state);
    if (active !== previous) turnPage(previous, active);
    for (const card of this.cards) card.select(card === active ? state.instance : card.selected?.name);
    if (active !== previous) active?.fit();
    for (const [link, card, cause] of this.#causeLinks())
      link.setAttribute('aria-current', String(card === active && (cause < 0 || card.selected?.cause === cause)));
    showInspector(active, state);
  }

  #showMatches(state: State): void {
    const cards = this.#active === undefined ? this.cards : [this.#active];
    const squares = cards.flatMap(({ spec, found }) => found.map((scenario) => ({ spec, scenario })));
    const scenarios = squares.length === 0 ? '' : `; ${counted(squares.length, 'scenario matches', 'scenarios match')}`;
    const rest = state.q === '' ? '' : unsearchedText(cards.map(({ spec }) => spec));
    showStatus(this.#matchesText(state) + scenarios + rest);
    fill(required('#squares', HTMLElement), squareLinks(squares));
  }

  #matchesText({ q, outcome, result }: State): string {
    const card = this.#active;
    const [count, noun, filter] =
      card === undefined
        ? [this.cards.filter(({ row }) => row?.hidden === false).length, 'diagram', q + outcome + result]
        : [card.matches.length, card.spec.noun, q + outcome];
    return filter === '' ? '' : counted(count, `${noun} matches`, `${noun}s match`);
  }

  #applyFilter(state: State): void {
    const filter = createFilter(state, this.#data);
    const found = findScenarios(state.q, this.#data, filter);
    for (const card of this.cards) {
      card.openScenario(card === this.#active ? state.scenario : undefined);
      card.filter(filter, found, state.q);
      card.row?.toggleAttribute('hidden', !card.isMatch || !['', card.row.dataset['word']].includes(state.result));
    }
    required('#search', HTMLInputElement).value = state.q;
    for (const key of ['outcome', 'result'] as const)
      for (const button of document.querySelectorAll(`[data-${key}]`))
        button.setAttribute('aria-pressed', String(button.getAttribute(`data-${key}`) === state[key]));
    this.#filterCauses();
  }

  #filterCauses(): void {
    for (const [link, { isMatch, matches }, cause] of this.#causeLinks())
      link.parentElement?.toggleAttribute('hidden', cause < 0 ? !isMatch : !matches.some((one) => one.cause === cause));
    for (const list of document.querySelectorAll('.causes'))
      list.toggleAttribute('hidden', list.querySelector('li:not([hidden])') === null);
  }

  *#causeLinks(): Generator<readonly [link: Element, card: Card, cause: number]> {
    for (const link of document.querySelectorAll('[data-cause]')) {
      const card = this.cards.find(({ spec }) => spec.id === link.getAttribute('data-spec'));
      if (card !== undefined) yield [link, card, Number(link.getAttribute('data-cause'))];
    }
  }
}
