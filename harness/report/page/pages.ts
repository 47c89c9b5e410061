/** Switches between the index and the pages of the diagrams. */
import type { Card } from './card.ts';

/** Shows the page of a card, or the index. The focus follows, to the new heading or to the row that was left. */
export function turnPage(from: Card | undefined, to: Card | undefined): void {
  from?.page.classList.remove('current');
  to?.page.classList.add('current');
  if (to === undefined) from?.row?.querySelector('a')?.focus();
  else {
    to.element.querySelector('h2')?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
}

/** Moves the focus to the next or previous diagram in the index. */
export function moveInIndex(offset: number): void {
  const links = [...document.querySelectorAll<HTMLElement>('.index li:not([hidden]) a')];
  const position = links.findIndex((link) => link === document.activeElement);
  links[position < 0 ? 0 : position + offset]?.focus();
}
