// The entry point of the report's script: connects clicks and keys to the page.
import type { PageData } from '../html/model.ts';
import type { Card } from './card.ts';
import { connectCopyButtons } from './copy.ts';
import { required } from './dom.ts';
import { keepMarksVisible } from './marks.ts';
import { moveInIndex } from './pages.ts';
import { ReportPage } from './report-page.ts';
import { restoreTheme, switchTheme } from './theme.ts';

const root = document.documentElement;
const search = required('#search', HTMLInputElement);
const inspector = required('#inspector', HTMLElement);
// The reporter that embedded this script also wrote the data.
const page = new ReportPage(JSON.parse(required('#data', HTMLScriptElement).text) as PageData);
/** The arrow that opened the inspector, which gets the focus back. */
let opener: Element | null = null;

/** Handles clicks on elements that have the attribute, including those rendered later. */
function onClick(scope: HTMLElement, attribute: string, handle: (value: string, element: Element) => void): void {
  scope.addEventListener('click', (event) => {
    const element = event.target instanceof Element ? event.target.closest(`[${attribute}]`) : null;
    // With a modifier, a link opens in another tab or window.
    if (element === null || [event.ctrlKey, event.metaKey, event.shiftKey].includes(true)) return;
    event.preventDefault();
    handle(element.getAttribute(attribute) ?? '', element);
  });
}

function connectCard(card: Card): void {
  const { element } = card;
  for (const [attribute, key] of [
    ['data-arrow', 'arrow'],
    ['data-step', 'event'],
  ] as const)
    onClick(element, attribute, (index, arrow) => {
      page.select(card, card.selected, { [key]: index });
      opener = arrow;
      inspector.focus();
    });
  onClick(element, 'data-instance', (position) => {
    page.select(card, card.matches[Number(position)]);
    page.reveal();
  });
  onClick(element, 'data-page', (position) => {
    page.select(card, card.matches[Number(position)]);
  });
  onClick(element, 'data-move', (offset) => {
    page.move(card, Number(offset));
  });
  onClick(element, 'data-fold', () => {
    card.toggleUnmatched();
  });
  const picker = element.querySelector('select');
  picker?.addEventListener('change', () => {
    page.select(card, card.matches[Number(picker.value)]);
  });
}

function connectGrid(card: Card): void {
  onClick(card.element, 'data-square', (position) => {
    page.openScenario(card, card.spec.scenarios[Number(position)]);
    page.reveal();
    focus(card.element.querySelector('.banner h3'));
  });
  onClick(card.element, 'data-grid', () => {
    closeSquare(card);
  });
}

function connectPane(pane: Element): void {
  const update = keepMarksVisible.bind(null, pane);
  pane.addEventListener('scroll', update);
  new ResizeObserver(update).observe(pane);
}

function openCause(id: string, link: Element): void {
  const card = page.cards.find(({ spec }) => spec.id === id);
  if (card === undefined) return;
  if (!card.isMatch) page.filter({ q: '', outcome: '' });
  const cause = Number(link.getAttribute('data-cause') ?? -1);
  // The first instance is the worst and the default, so a link to it stays valid in the next report.
  const instance = card.matches.find((one) => one.cause >= 0 && one.cause === cause);
  page.select(card, instance === card.matches[0] ? undefined : instance);
  page.reveal();
}

function focus(element: Element | null): void {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus();
}

function closeInspector(): void {
  page.update({ arrow: '', event: '' });
  focus(opener);
  opener = null;
}

/** Closes the inspector, or else ends the search, or else closes the open square. */
function dismiss(): void {
  if (!inspector.hidden) closeInspector();
  else if (search.value === '' && page.active?.scenario !== undefined) closeSquare(page.active);
  else page.search('');
}

function closeSquare(card: Card): void {
  page.openScenario(card, undefined);
  card.showGrid();
}

function showIndex(): void {
  if (page.cards.length > 1) page.showIndex();
}

function move(offset: number): void {
  if (page.active === undefined) moveInIndex(offset);
  else page.move(page.active, offset);
}

const SHORTCUTS: ReadonlyMap<string, () => void> = new Map([
  ['/', search.focus.bind(search)],
  ['Escape', dismiss],
  ['i', showIndex],
  ['j', move.bind(null, 1)],
  ['k', move.bind(null, -1)],
]);

/** Returns whether the key was a shortcut. */
function handleKey({ key, target }: KeyboardEvent): boolean {
  if (target === search) {
    if (key === 'Escape') page.search('');
    if (key === 'Enter' || key === 'Escape') search.blur();
    return false;
  }
  const shortcut = SHORTCUTS.get(key);
  if (shortcut !== undefined) shortcut();
  else if (!(target instanceof SVGGElement)) return false;
  else if (key === 'Enter' || key === ' ') target.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  else if (key === 'ArrowDown') focus(target.nextElementSibling);
  else if (key === 'ArrowUp') focus(target.previousElementSibling);
  else return false;
  return true;
}

page.cards.forEach(connectCard);
page.cards.forEach(connectGrid);
document.querySelectorAll('.pane').forEach(connectPane);
onClick(root, 'data-spec', openCause);
onClick(root, 'data-outcome', (outcome) => {
  page.filter({ outcome });
});
onClick(root, 'data-result', (result) => {
  page.filter({ result });
});
onClick(root, 'data-index', showIndex);
onClick(inspector, 'data-close', closeInspector);
search.addEventListener('input', () => {
  page.search(search.value);
});
required('#theme', HTMLElement).addEventListener('click', switchTheme);
addEventListener('keydown', (event) => {
  if (!event.ctrlKey && !event.metaKey && !event.altKey && handleKey(event)) event.preventDefault();
});
addEventListener('hashchange', () => {
  page.restore();
});

connectCopyButtons();
restoreTheme();
root.classList.add('js');
page.restore();
