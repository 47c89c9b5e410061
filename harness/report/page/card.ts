import { actualDiagram, instanceDetails, INSTANCES_PER_PAGE, instanceTable, traceLink } from '../html/instance-view.ts';
import {
  unpackDetail,
  type Detail,
  type Fact,
  type PageData,
  type PageInstance,
  type PageScenario,
  type PageSpec,
} from '../html/model.ts';
import { scenarioBanner } from '../html/scenario-banner.ts';
import { violationLines } from '../html/source-lines.ts';
import { html, NOTHING } from '../html/markup.ts';
import { OUTCOME_GLYPH } from '../wording/summary.ts';
import { fill, required, scrollWithin } from './dom.ts';
import { keepMarksVisible, showMarkedLines } from './marks.ts';
import { namedFirst, type Filter } from './search.ts';

/** Keeps the section of one spec in step with the filter and the selected instance. */
export class Card {
  readonly spec: PageSpec;
  readonly element: HTMLElement;
  /** The element around the section, which also has the diagram's causes. */
  readonly page: HTMLElement;
  /** Its row in the index. Null if the report has only one diagram. */
  readonly row: HTMLElement | null;
  /** Whether the spec, one of its instances or one of its squares passes the filter. */
  isMatch = true;
  /** The instances that pass the filter. */
  matches: readonly PageInstance[] = [];
  /** The squares that the search has found. */
  found: readonly PageScenario[] = [];
  /** The open square of the grid. Its runs replace those of the verdict. */
  scenario: PageScenario | undefined;
  selected: PageInstance | undefined;
  detail: Detail | undefined;
  readonly #data: PageData;
  /** By position. */
  readonly #squares: ReadonlyMap<string | null, Element>;
  /** The position in `matches` of the first listed instance; null if the lists are out of date. */
  #listStart: number | null = null;
  #isUnfolded = false;

  constructor(spec: PageSpec, data: PageData) {
    this.spec = spec;
    this.element = required(`#${spec.id}`, HTMLElement);
    this.page = required(`.page:has(> #${spec.id})`, HTMLElement);
    this.row = document.getElementById(`${spec.id}-row`);
    this.#data = data;
    const squares = [...this.element.querySelectorAll('[data-square]')];
    this.#squares = new Map(squares.map((square) => [square.getAttribute('data-square'), square]));
    this.detail = spec.unmatched && unpackDetail(spec.unmatched, data.tables);
  }

  /** Opens the named square of the grid, or else closes the open one. Call `filter` and `select` afterwards. */
  openScenario(name: string | undefined): void {
    const position = this.spec.scenarios.findIndex((one) => one.name === name);
    const scenario = this.spec.scenarios[position];
    if (scenario === this.scenario) return;
    this.scenario = scenario;
    fill(this.#slot('scenario'), scenarioBanner(scenario, this.#data.tables));
    this.#slot('picker').replaceChildren();
    this.#draw(undefined);
    if (scenario === undefined) return;
    this.element.querySelector('.run.latest')?.classList.remove('latest');
    this.#squares.get(String(position))?.classList.add('latest');
  }

  /** Moves the focus to the square that was opened last, or else to the smallest failure or the first. */
  showGrid(): void {
    const square = ['.run.latest', '.grid .smallest', '[data-square]']
      .map((one) => this.element.querySelector(one))
      .find(Boolean);
    if (!(square instanceof HTMLElement)) return;
    square.closest('details')?.setAttribute('open', '');
    square.scrollIntoView({ block: 'center' });
    square.focus();
  }

  /** Shows or hides the unmatched events, in this run and in those that are selected later. */
  toggleUnmatched(): void {
    this.#isUnfolded = !this.#isUnfolded;
    this.#draw(this.selected);
    required('[data-fold]', HTMLElement, this.element).focus({ preventScroll: true });
  }

  filter(passes: Filter, found: ReadonlySet<PageScenario>, q: string): void {
    const { instances } = this.scenario ?? this.spec;
    this.matches = namedFirst(
      instances.filter((instance) => passes(this.spec, instance)),
      q,
    );
    this.found = this.spec.scenarios.filter((scenario) => found.has(scenario));
    const hasRuns = this.matches.length > 0 || passes(this.spec);
    this.isMatch = hasRuns || this.found.length > 0;
    this.element.classList.toggle('unmatched', !hasRuns);
    for (const [position, scenario] of this.spec.scenarios.entries())
      this.#squares.get(String(position))?.classList.toggle('found', found.has(scenario));
    this.#listStart = null;
  }

  /** Shows the named instance, or the first that passes the filter. */
  select(name: string | undefined): void {
    const position = Math.max(
      0,
      this.matches.findIndex((instance) => instance.name === name),
    );
    const instance = this.matches[position];
    if (instance === undefined) return;
    this.#list(position - (position % INSTANCES_PER_PAGE));
    required('select', HTMLSelectElement, this.element).value = String(position);
    this.#slot('position').textContent = `${position + 1} of ${this.matches.length}`;
    for (const button of this.element.querySelectorAll('[data-move]')) {
      const target = this.matches[position + Number(button.getAttribute('data-move'))];
      button.setAttribute('aria-disabled', String(target === undefined));
    }
    if (instance !== this.selected) this.#draw(instance);
  }

  /** The instance so many positions after the selected one, if there is one. */
  neighbour(offset: number): PageInstance | undefined {
    return this.matches[this.matches.findIndex((instance) => instance === this.selected) + offset];
  }

  /** The facts about an arrow, with its latency in the open square. */
  factsOf(arrow: number): readonly Fact[] {
    const latency = this.#data.tables.labels[this.scenario?.latencies[arrow] ?? -1] ?? '';
    const facts = this.spec.arrows[arrow]?.facts ?? [];
    return latency === '' ? facts : [...facts, ['Latency in this scenario', latency]];
  }

  /** Lets the diagrams fill the rest of the screen, and scrolls them to their marks. */
  fit(): void {
    if (!this.page.classList.contains('current')) return;
    const topOf = (element: Element): number => element.getBoundingClientRect().top;
    // A card that starts far down is read after scrolling to it.
    const start = topOf(this.element) + scrollY > innerHeight / 2 ? topOf(this.element) : -scrollY;
    this.element.style.setProperty('--pane-top', `${topOf(this.#slot('expected')) - start}px`);
    for (const pane of [this.#slot('expected'), this.#slot('actual')]) {
      scrollWithin(pane, pane.querySelector('[data-mark=bad]:not(.loop)') ?? pane.querySelector('[data-mark=warn]'));
      keepMarksVisible(pane);
    }
    showMarkedLines(this.element);
  }

  #list(start: number): void {
    if (start === this.#listStart) return;
    this.#listStart = start;
    const listed = this.matches.slice(start, start + INSTANCES_PER_PAGE);
    const end = start + listed.length;
    const options = listed.map(
      ({ name, outcome }, index) => html`<option value="${start + index}">${OUTCOME_GLYPH[outcome]} ${name}</option>`,
    );
    const pager = html`<p>
      ${start + 1} to ${end} of ${this.matches.length}
      ${start > 0 ? html`<button data-page="${start - INSTANCES_PER_PAGE}">Previous page</button>` : NOTHING}
      ${end < this.matches.length ? html`<button data-page="${end}">Next page</button>` : NOTHING}
    </p>`;
    fill(this.#slot('picker'), html`${options}`);
    if (this.scenario !== undefined) return;
    fill(
      this.#slot('instances'),
      html`${instanceTable(this.spec, listed, start)}${listed.length < this.matches.length ? pager : NOTHING}`,
    );
  }

  #draw(instance: PageInstance | undefined): void {
    this.selected = instance;
    const packed = instance?.detail ?? (this.scenario ?? this.spec).unmatched;
    this.detail = packed && unpackDetail(packed, this.#data.tables);
    fill(this.#slot('source'), violationLines(this.detail?.source));
    fill(this.#slot('actual'), actualDiagram(this.spec, instance, this.detail, { isUnfolded: this.#isUnfolded }));
    fill(this.#slot('details'), instanceDetails(this.spec, this.detail));
    fill(this.#slot('link'), traceLink(this.#data.traceUrl, this.detail));
    const marks = new Map(this.detail?.marks);
    for (const row of this.element.querySelectorAll('[data-arrow], [data-source-of]')) {
      const mark = marks.get(Number(row.getAttribute('data-arrow') ?? row.getAttribute('data-source-of')));
      row.setAttribute('data-mark', mark?.tone ?? '');
      row.querySelector('.mark')?.replaceChildren(mark?.text ?? '');
    }
    this.fit();
  }

  #slot(name: string): HTMLElement {
    return required(`[data-slot=${name}]`, HTMLElement, this.element);
  }
}
