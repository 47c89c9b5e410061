/** Finds, in one search, which of many labels and phrases a text may have. */
import { append, getOrCompute, groupBy } from '../../base/collections/index.ts';

/** Further characters of a text rule out no more lines. */
const ANCHOR_CHARS_MAX = 40;
const OTHER_CHARS = /[^A-Za-z0-9]+/g;
const GAP = '[^a-z0-9]*';

/** The ASCII letters and digits of a text. Every line that has the text has these in a row, whatever separates them. */
export const anchorOf = (text: string): string =>
  text.replace(OTHER_CHARS, '').toLowerCase().slice(0, ANCHOR_CHARS_MAX);

/** The anchor of the longest of these texts. */
export const longestAnchorOf = (texts: readonly string[]): string =>
  texts.map(anchorOf).reduce((longest, one) => (one.length > longest.length ? one : longest), '');

/** Items by their anchors. */
export class Anchors<Item> {
  readonly #items = new Map<string, Item[]>();
  /** By anchor: its items, and those of the anchors with which it begins. */
  readonly #withShorter = new Map<string, readonly Item[]>();
  /** Those without an anchor. */
  readonly #always: readonly Item[];
  readonly #pattern: RegExp;

  constructor(entries: Iterable<readonly [anchor: string, item: Item]>) {
    for (const [anchor, item] of entries) append(this.#items, anchor, item);
    const anchors = [...this.#items.keys()].filter(Boolean);
    this.#always = this.#items.get('') ?? [];
    this.#pattern = new RegExp(anchors.length === 0 ? '(?!)' : treeOf(anchors), 'gi');
  }

  /** The items whose anchors a text has. One may be listed several times. */
  itemsIn(text: string): readonly Item[] {
    const pattern = this.#pattern;
    let items = this.#always;
    pattern.lastIndex = 0;
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const own = this.#itemsOf(anchorOf(match[0]));
      items = items.length === 0 ? own : [...new Set([...items, ...own])];
      pattern.lastIndex = match.index + 1;
    }
    return items;
  }

  #itemsOf(anchor: string): readonly Item[] {
    return getOrCompute(this.#withShorter, anchor, () =>
      Array.from(anchor, (_, at) => this.#items.get(anchor.slice(0, at + 1)) ?? []).flat(),
    );
  }
}

/** A pattern in which anchors with one start share it, and which finds the longest of them. */
function treeOf(anchors: readonly string[]): string {
  const branches = [...groupBy(anchors, (anchor) => anchor.charAt(0))].map(([first, own]) => {
    const rests = own.map((anchor) => anchor.slice(1)).filter(Boolean);
    if (rests.length === 0) return first;
    return rests.length < own.length ? `${first}(?:${GAP}${treeOf(rests)})?` : `${first}${GAP}${treeOf(rests)}`;
  });
  return branches.length === 1 ? branches.join() : `(?:${branches.join('|')})`;
}
