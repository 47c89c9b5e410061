/** The script of the review page. It keeps the unsaved answers, and the server renders everything. */
import type { Answer, Meaning } from '../../authoring/review/index.ts';
import { verbatim } from '../markup.ts';
import type { PageState, PageUpdate, Selection } from '../review/types.ts';
import { fill, required, scrollWithin } from './dom.ts';

const main = required('main', HTMLElement);
const find = (selector: string): HTMLElement | null => document.querySelector(selector);
const markupById = new Map<string, string>();

/** A state of the page, with the states that "Undo" returns to. */
interface Step extends PageState {
  readonly previous: Step | null;
}

/** `wanted` is ahead of `shown` while a request is on its way, and falls back to it if the server refuses. */
let shown: Step = { answers: [], selection: { diagram: 0, arrow: -1 }, shouldAdvance: true, previous: null };
let wanted = shown;
let isSaving = false;

/** Asks the server for a state, shows it unless a later one was asked for, and then focuses one of these elements. */
async function go(step: Step, focus: readonly string[], path = '/view'): Promise<void> {
  if (isSaving) return;
  isSaving = path === '/save';
  wanted = step;
  main.ariaBusy = 'true';
  const { parts, selection = step.selection, saved, error } = await post(path, step);
  if (wanted !== step) return;
  isSaving = false;
  if (saved !== undefined) shown = { answers: [], selection, shouldAdvance: false, previous: null };
  else if (error === undefined) shown = { ...step, selection, shouldAdvance: false };
  wanted = shown;
  const notice = required('#notice', HTMLElement);
  notice.className = error === undefined ? 'ok' : 'bad';
  notice.textContent = [...(saved === undefined ? [] : ['Saved.', ...saved]), error ?? ''].join('\n').trim();
  // A long notice scrolls, which must be possible by keyboard.
  notice.tabIndex = notice.scrollHeight > notice.clientHeight ? 0 : -1;
  if (parts !== undefined) show(parts, focus);
  main.ariaBusy = 'false';
}

async function post(path: string, { answers, selection, shouldAdvance }: PageState): Promise<PageUpdate> {
  const request = { method: 'POST', body: JSON.stringify({ answers, selection, shouldAdvance }) };
  try {
    const response = await window.fetch(path + location.search, request);
    return response.ok ? ((await response.json()) as PageUpdate) : { error: await response.text() };
  } catch {
    return { error: 'The review has stopped, so nothing can be checked or saved. Run asdrawn review --page again.' };
  }
}

/** Replaces only the parts that changed, so the call trees stay open or closed. */
function show(parts: Readonly<Record<string, string>>, focus: readonly string[]): void {
  for (const [id, markup] of Object.entries(parts)) {
    if (markupById.get(id) === markup) continue;
    markupById.set(id, markup);
    fill(required(`#${id}`, HTMLElement), verbatim(markup));
    if (id === 'answer') required('#calls', HTMLElement).scrollTop = 0;
  }
  for (const arrow of document.querySelectorAll<SVGElement>('[data-arrow]:not(.selected)')) arrow.tabIndex = -1;
  scrollWithin(required('#diagram', HTMLElement), find('.selected'));
  focus
    .map(find)
    .find((element) => element !== null)
    ?.focus({ preventScroll: true });
}

const ARROW = ['.selected'];
const CHOICES = ['#answer [data-meaning]'];
const NEXT = ['[data-left="0"] ~ #save:enabled', ...CHOICES];

const isSame = (one: Selection, other: Selection): boolean =>
  one.diagram === other.diagram && one.arrow === other.arrow;

/** Replaces the answers for these arrows. "Undo" then returns to the arrow that is shown now. */
function change(arrows: readonly Selection[], added: readonly Answer[]): void {
  const answers = [...wanted.answers.filter((old) => !arrows.some((one) => isSame(one, old))), ...added];
  const previous = { ...wanted, selection: shown.selection, shouldAdvance: false };
  void go({ ...previous, answers, shouldAdvance: added.length > 0, previous }, NEXT);
}

function answer(meaning: Meaning): void {
  if (find('#question') !== null) change([shown.selection], [{ ...shown.selection, ...meaning }]);
}

function select(selection: Selection, focus: readonly string[]): void {
  void go({ ...wanted, selection, shouldAdvance: false }, focus);
}

function activate(target: HTMLElement): void {
  const { arrow, meaning, answers } = target.dataset;
  if (arrow !== undefined) select({ diagram: shown.selection.diagram, arrow: Number(arrow) }, CHOICES);
  else if (meaning !== undefined) answer(JSON.parse(meaning) as Meaning);
  else if (answers !== undefined) change(JSON.parse(answers) as Answer[], JSON.parse(answers) as Answer[]);
  else if (target.id === 'remove') change([shown.selection], []);
  else if (target.id === 'undo' && wanted.previous !== null) void go({ ...wanted.previous }, CHOICES);
  else if (target.id === 'save') void go({ ...wanted }, ARROW, '/save');
}

/** Moves to the previous or next arrow in the diagram, or choice on the right. */
function move(from: HTMLElement, by: number): void {
  const isInDiagram = from.closest('#calls') === null;
  const all = [
    ...document.querySelectorAll<HTMLElement>(isInDiagram ? '[data-arrow]' : '#calls :is([data-meaning], summary)'),
  ];
  const visible = all.filter((one) => one.closest('details:not([open]) > ul') === null);
  const next =
    visible[visible.indexOf(isInDiagram && !from.matches('[data-arrow]') ? (find('.selected') ?? from) : from) + by];
  next?.focus({ preventScroll: isInDiagram });
  if (next && isInDiagram) select({ diagram: shown.selection.diagram, arrow: Number(next.dataset['arrow']) }, ARROW);
}

const SHORTCUTS: Readonly<Record<string, string>> = { u: '#undo', s: '#save' };

document.addEventListener('click', ({ target, detail }) => {
  const control = (target as Element).closest<HTMLElement>('button, [data-arrow]');
  // The second click of a double click would answer for the next arrow.
  if (control !== null && (detail < 2 || control.id === 'undo')) activate(control);
});

document.addEventListener('keydown', (event) => {
  const [{ key }, target] = [event, event.target as HTMLElement];
  if (key === 'Escape') find('.selected')?.focus();
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches('input, select, #notice, #details *')) return;
  const shortcut = /^\w$/u.test(key) ? find(SHORTCUTS[key] ?? `[data-key="${key}"]`) : null;
  if (key === 'ArrowDown' || key === 'ArrowUp') move(target, key === 'ArrowDown' ? 1 : -1);
  else if (event.repeat && (key === 'Enter' || shortcut !== null)) event.preventDefault();
  else if ((key === 'Enter' || key === ' ') && target.matches('[data-arrow]')) activate(target);
  else if (shortcut === null) return;
  else shortcut.click();
  event.preventDefault();
});

document.addEventListener('submit', (event) => {
  event.preventDefault();
  const value = required('#typed', HTMLInputElement).value.trim();
  if (value !== '') answer({ value });
});

document.addEventListener('change', ({ target }) => {
  if (target instanceof HTMLSelectElement) select({ diagram: Number(target.value), arrow: -1 }, ['#picker']);
});

window.addEventListener('beforeunload', (event) => {
  if (wanted.answers.length > 0) event.preventDefault();
});

void go(wanted, CHOICES);
