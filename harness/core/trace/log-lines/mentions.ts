/** Collects the numbered names, such as `cache-3`, that lines mention. The lines themselves need not be kept. */
import { foldName, type Contract } from '../../contract/index.ts';
import { ByShape } from './plans/by-shape.ts';

const NAMES_MAX = 10_000;

/** The names in a log that may be members of a fan-out of these diagrams. */
export class Mentions {
  readonly names = new Set<string>();
  readonly #pattern: RegExp | undefined;
  /** The names in the first line of each shape. The others have theirs in the same places. */
  readonly #examples = new ByShape((text) => this.#namesIn(text));

  constructor(contracts: readonly Contract[]) {
    const stems = contracts.flatMap(({ fanOuts = [], lifelines }) =>
      fanOuts.flatMap(({ lifeline, noun }) => [
        noun,
        ...(lifelines[lifeline]?.traced ?? []).map(({ name }) => stemIn(name)),
      ]),
    );
    const source = String.raw`[\w-]*(?:${stems.map((stem) => RegExp.escape(stem)).join('|')})[_-]?\d+(?![\w-])`;
    this.#pattern = stems.length === 0 ? undefined : new RegExp(`(?<![\\w-])${source}`, 'giu');
  }

  add(shape: number, text: string): void {
    if (this.#pattern === undefined || this.names.size >= NAMES_MAX || this.#examples.of(shape, text).length === 0)
      return;
    for (const name of this.#namesIn(text)) this.names.add(name);
  }

  #namesIn(text: string): readonly string[] {
    return (this.#pattern && text.match(this.#pattern)) ?? [];
  }
}

/** `node` for `node-*`. */
const stemIn = (name: string): string => foldName(name.replace(/[*\d].*/su, '').replace(/^.*[\s_-](?=\p{L})/u, ''));
