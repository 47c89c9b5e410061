/** The script of the review page. It keeps the unsaved answers and remedies, and the server renders everything. */
import type { Answer, Meaning } from '../../review/index.ts';
import { verbatim } from '../../../report/html/markup.ts';
import type { PageState, PageUpdate, Selection } from '../types.ts';
import { fill, required, scrollWithin } from '../../../report/page/dom.ts';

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
  remember(shown.selection);
  const notice = required('#notice', HTMLElement);
  notice.className = error === undefined ? 'ok' : 'bad';
  notice.textContent = [...(saved === undefined ? [] : ['Saved.', ...saved]), error ?? ''].join('\n').trim();
  // A long notice scrolls, which must be possible by keyboard.
  notice.tabIndex = notice.scrollHeight > notice.clientHeight ? 0 : -1;
  if (parts !== undefined) show(parts, focus);
  main.ariaBusy = 'false';
}

/** Each selected arrow is an entry in the history, so Back does not leave the page and its unsaved answers. */
function remember(selection: Selection): void {
  const current = history.state as Selection | null;
  if (current === null) history.replaceState(selection, '');
  else if (!isSame(current, selection)) history.pushState(selection, '');
}

async function post(
  path: string,
  { rounds, answers, selection, shouldAdvance, search }: PageState,
): Promise<PageUpdate> {
  const request = { method: 'POST', body: JSON.stringify({ rounds, answers, selection, shouldAdvance, search }) };
  try {
    const response = await window.fetch(path + location.search, request);
    return response.ok ? ((await response.json()) as PageUpdate) : { error: await response.text() };
  } catch {
    return { error: 'The review has stopped, so nothing can be checked or saved. Run asdrawn review --page again.' };
  }
}

/** Replaces only the parts that changed, so the call trees stay open or closed. */
function show(parts: Readonly<Record<string, string>>, focus: readonly string[]): void {
  const changed = new Set<string>();
  for (const [id, markup] of Object.entries(parts)) {
    if (markupById.get(id) === markup) continue;
    markupById.set(id, markup);
    changed.add(id);
    fill(required(`#${id}`, HTMLElement), verbatim(markup));
  }
  const calls = required('#calls', HTMLElement);
  if (['answer', 'run', 'found'].some((id) => changed.has(id))) {
    calls.scrollTop = 0;
    scrollWithin(calls, find('#calls:has(#found:empty) [data-mark=bad]'));
  }
  for (const arrow of document.querySelectorAll<SVGElement>('[data-arrow]:not(.selected), #run .arrow'))
    arrow.tabIndex = -1;
  scrollWithin(required('#diagram', HTMLElement), find('.selected'));
  focus
    .map(find)
    .find((element) => element !== null)
    ?.focus({ preventScroll: true });
}

const ARROW = ['.selected'];
const CHOICES = ['#ways .remedy', '#answer [data-meaning]', ...ARROW];
const NEXT = ['[data-left="0"] ~ #save:enabled', '.selected.violates', ...CHOICES];

const isSame = (one: Selection, other: Selection): boolean =>
  one.diagram === other.diagram && one.arrow === other.arrow;

/** Replaces the answers for these arrows. "Undo" then returns to the arrow that is shown now. */
function change(arrows: readonly Selection[], added: readonly Answer[]): void {
  const answers = [...wanted.answers.filter((old) => !arrows.some((one) => isSame(one, old))), ...added];
  const previous = undoPoint();
  void go({ ...previous, answers, shouldAdvance: added.length > 0, previous }, NEXT);
}

const undoPoint = (): Step => ({ ...wanted, selection: shown.selection, shouldAdvance: false, search: undefined });

/** The answers so far go with the remedy, since they refer to the diagram before it. A second click must not repeat it. */
function applyRemedy(rule: string): void {
  if (wanted !== shown) return;
  const previous = undoPoint();
  const rounds = [...(wanted.rounds ?? []), { answers: wanted.answers, diagram: shown.selection.diagram, rule }];
  void go({ ...previous, rounds, answers: [], shouldAdvance: true, previous }, NEXT);
}

function search(text: string | undefined, focus: readonly string[]): void {
  void go({ ...wanted, shouldAdvance: false, search: text }, focus);
}

/** Equal arrows of a log share a line, but an answer without a line is for the selected arrow alone. */
function answer(button: HTMLElement, meaning: Meaning): void {
  const equals = find('[data-equals]')?.dataset['equals'] ?? '[]';
  const others = button.matches('[data-alone]') ? [] : (JSON.parse(equals) as number[]);
  const answers = [shown.selection.arrow, ...others].map((arrow) => ({ ...shown.selection, arrow, ...meaning }));
  if (find('#question') !== null) change(answers, answers);
}

function select(selection: Selection, focus: readonly string[]): void {
  void go({ ...wanted, selection, shouldAdvance: false, search: undefined }, focus);
}

function activate(target: HTMLElement): void {
  const { arrow, meaning, answers, rule } = target.dataset;
  if (arrow !== undefined) select({ diagram: shown.selection.diagram, arrow: Number(arrow) }, CHOICES);
  else if (meaning !== undefined) answer(target, JSON.parse(meaning) as Meaning);
  else if (answers !== undefined) change(JSON.parse(answers) as Answer[], JSON.parse(answers) as Answer[]);
  else if (rule !== undefined) applyRemedy(rule);
  else if (target.id === 'remove') change([shown.selection], []);
  else if (target.id === 'undo' && wanted.previous !== null) void go({ ...wanted.previous }, CHOICES);
  else if (target.id === 'save') void go({ ...wanted, search: undefined }, ARROW, '/save');
}

/** Moves to the previous or next arrow in the diagram, or choice beside or below it. */
function move(from: HTMLElement, by: number): void {
  const isInDiagram = from.closest('#calls, #ways, #offers') === null;
  const choices = ':is(#calls, #ways, #offers) :is([data-meaning], [data-rule], summary, input)';
  const all = [...document.querySelectorAll<HTMLElement>(isInDiagram ? '[data-arrow]' : choices)];
  const visible = all.filter((one) => one.checkVisibility());
  const next =
    visible[visible.indexOf(isInDiagram && !from.matches('[data-arrow]') ? (find('.selected') ?? from) : from) + by];
  next?.focus({ preventScroll: isInDiagram });
  if (next && isInDiagram) select({ diagram: shown.selection.diagram, arrow: Number(next.dataset['arrow']) }, ARROW);
}

const SHORTCUTS: Readonly<Record<string, string>> = { u: '#undo', s: '#save' };
/** These keys only move the focus, since a remedy should be read before it is applied. */
const JUMPS: Readonly<Record<string, string>> = { '/': '#typed', r: ':is(#ways, #offers) [data-rule]' };

document.addEventListener('click', ({ target, detail }) => {
  const control = (target as Element).closest<HTMLElement>('button, [data-arrow]');
  // The second click of a double click would answer for the next arrow.
  if (control !== null && (detail < 2 || control.id === 'undo')) activate(control);
});

document.addEventListener('keydown', (event) => {
  const [{ key }, target] = [event, event.target as HTMLElement];
  if (key === 'Escape') find('.selected')?.focus();
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches('select, #notice, #details *, #code')) return;
  if (key === 'ArrowDown' || key === 'ArrowUp') move(target, key === 'ArrowDown' ? 1 : -1);
  else if (target.matches('input') || !handleKey(event, target)) return;
  event.preventDefault();
});

/** False if the browser should handle the key. A key that is held down does nothing, since it would answer several arrows. */
function handleKey({ key, repeat }: KeyboardEvent, target: HTMLElement): boolean {
  const jump = JUMPS[key];
  const shortcut = /^\w$/u.test(key) ? find(SHORTCUTS[key] ?? `[data-key="${key}"]`) : null;
  if (repeat) return key === 'Enter' || shortcut !== null;
  if (jump !== undefined) find(jump)?.focus();
  else if ((key === 'Enter' || key === ' ') && target.matches('[data-arrow]')) activate(target);
  else if (shortcut === null) return false;
  else shortcut.click();
  return true;
}

document.addEventListener('input', ({ target }) => {
  if (target instanceof HTMLInputElement && target.id === 'typed')
    search(target.value === '' ? undefined : target.value, []);
});

document.addEventListener('submit', (event) => {
  event.preventDefault();
  const form = event.target as HTMLElement;
  if (form.id === 'own-phrase') answer(form, { value: required('#phrase', HTMLInputElement).value.trim() });
  else search(required('#typed', HTMLInputElement).value, ['#found button']);
});

document.addEventListener('change', ({ target }) => {
  if (target instanceof HTMLSelectElement) select({ diagram: Number(target.value), arrow: -1 }, ['#picker']);
});

window.addEventListener('popstate', ({ state }) => {
  select(state as Selection, ARROW);
});

window.addEventListener('beforeunload', (event) => {
  if (wanted.answers.length > 0 || wanted.rounds !== undefined) event.preventDefault();
});

void go(wanted, CHOICES);
