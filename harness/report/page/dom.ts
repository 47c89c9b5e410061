import type { Markup } from '../html/markup.ts';

const HEADS_HEIGHT = 80;
const ROW_HEIGHT = 40;

/** An element that the reporter always writes. */
export function required<T extends Element>(selector: string, type: new () => T, root: ParentNode = document): T {
  const element = root.querySelector(selector);
  if (!(element instanceof type)) throw new Error(`the report has no ${selector}`);
  return element;
}

/** The only place that writes HTML. `Markup` comes from the `html` template, which escapes all text. */
export function fill(element: Element, { markup }: Markup): void {
  element.innerHTML = markup;
}

/** Scrolls a pane, but not the page, to show an element with the rows after it. */
export function scrollWithin(pane: Element, target: Element | null): void {
  if (target === null) return;
  const outer = pane.getBoundingClientRect();
  const inner = (target.querySelector('.shaft') ?? target).getBoundingClientRect();
  if (inner.top < outer.top + HEADS_HEIGHT || inner.bottom > outer.bottom - ROW_HEIGHT)
    pane.scrollTop += inner.top - outer.top - 0.75 * outer.height;
  if (inner.left < outer.left || inner.right > outer.right)
    pane.scrollLeft += inner.left + inner.width / 2 - outer.left - outer.width / 2;
}
