/** Finds, in one search, which of many labels and phrases a text may have. */

/** Further characters of a text rule out no more lines. */
const ANCHOR_CHARS_MAX = 40;
const OTHER_CHARS = /[^A-Za-z0-9]+/g;
const SYMBOLS = 36;
/** By ASCII code: the value of a letter or digit in base 36, plus one. */
const SYMBOL_OF = Uint8Array.from(
  { length: 128 },
  (_, code) => Number.parseInt(String.fromCharCode(code), SYMBOLS) + 1,
);

/** The ASCII letters and digits of a text. Every line that has the text has these in a row, whatever separates them. */
export const anchorOf = (text: string): string =>
  text.replace(OTHER_CHARS, '').toLowerCase().slice(0, ANCHOR_CHARS_MAX);

/** The anchor of the longest of these texts. */
export const longestAnchorOf = (texts: readonly string[]): string =>
  texts.map(anchorOf).reduce((longest, one) => (one.length > longest.length ? one : longest), '');

/** Items by their anchors. It is the automaton of Aho and Corasick, so its speed does not depend on their number. */
export class Anchors<Item> {
  /** By state and symbol. State 0 is the start. */
  readonly #next: Int32Array;
  /** By state: the items whose anchors end there. The start has those without an anchor. */
  readonly #items: (readonly Item[] | undefined)[] = [[]];

  constructor(entries: readonly (readonly [anchor: string, item: Item])[]) {
    this.#next = new Int32Array(SYMBOLS * entries.reduce((sum, [anchor]) => sum + anchor.length, 1));
    for (const [anchor, item] of entries) this.#insert(anchor, item);
    this.#link();
  }

  /** The items whose anchors a text has. */
  itemsIn(text: string): readonly Item[] {
    const [next, byState] = [this.#next, this.#items];
    let items = byState[0] ?? [];
    for (let at = 0, state = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      const symbol = code < 128 ? Number(SYMBOL_OF[code]) : 0;
      if (symbol === 0) continue;
      state = Number(next[state * SYMBOLS + symbol - 1]);
      const own = state === 0 ? undefined : byState[state];
      if (own !== undefined) items = items.length === 0 ? own : [...items, ...own.filter(isNotAmong(items))];
    }
    return items;
  }

  #insert(anchor: string, item: Item): void {
    let state = 0;
    for (const character of anchor) {
      const edge = state * SYMBOLS + Number.parseInt(character, SYMBOLS);
      state = this.#next[edge] ||= this.#items.push(undefined) - 1;
    }
    this.#items[state] = [...(this.#items[state] ?? []), item];
  }

  /** Gives each state the missing edges and the items of its longest suffix that is a state too. */
  #link(): void {
    const [next, items] = [this.#next, this.#items];
    const queue = [...next.subarray(0, SYMBOLS)].filter(Boolean).map((state) => ({ state, suffix: 0 }));
    for (const { state, suffix } of queue) {
      const inherited = suffix === 0 ? undefined : items[suffix];
      if (inherited !== undefined) items[state] = [...(items[state] ?? []), ...inherited];
      for (let symbol = 0; symbol < SYMBOLS; symbol++) {
        const [own, other] = [Number(next[state * SYMBOLS + symbol]), Number(next[suffix * SYMBOLS + symbol])];
        if (own === 0) next[state * SYMBOLS + symbol] = other;
        else queue.push({ state: own, suffix: other });
      }
    }
  }
}

const isNotAmong =
  <Item>(items: readonly Item[]) =>
  (item: Item): boolean =>
    !items.includes(item);
