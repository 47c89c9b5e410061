/** Decides which arrow a record is. */
import { foldName, isNamePattern, nameBeforeNumber, namePatternTest, type Contract } from '../../contract/index.ts';
import type { End } from '../plain/fields.ts';
import type { Found } from './phrases.ts';
import { targetsOf, type Party, type Target } from './targets.ts';

/** A target that a record has. */
export interface Hit {
  readonly target: Target;
  readonly found: Found;
  /** Undefined for a guess. */
  readonly phrase: string | undefined;
}

/** Looks for the messages of some diagrams. */
export class LineMatcher {
  readonly targets: readonly Target[];
  readonly #bound: readonly Target[];
  readonly #guessed: readonly Target[];
  /** Most lines are no arrow, and one search rules them out. */
  readonly #filter: RegExp;
  readonly #parties: readonly Party[];

  constructor(contracts: readonly Contract[]) {
    this.targets = contracts.flatMap(targetsOf);
    this.#bound = this.targets.filter(({ phrases }) => phrases.length > 0);
    this.#guessed = this.targets.filter(({ filter }) => filter !== undefined);
    this.#filter = new RegExp(['(?!)', ...new Set(this.#guessed.map(({ filter }) => filter))].join('|'), 'iu');
    this.#parties = this.targets.flatMap(({ from, to }) => [from, to]);
  }

  /** The phrases of the binding that a text has, or else the labels. */
  hitsIn(text: string): readonly Hit[] {
    const bound = hitsOf(this.#bound, text);
    return bound.length > 0 || !this.#filter.test(text) ? bound : hitsOf(this.#guessed, text);
  }

  /** The first of these names that is a participant's. */
  writerAmong(names: readonly (string | undefined)[]): string | undefined {
    return names.find((name) => name !== undefined && this.#parties.some((party) => isNamed(party, name)));
  }
}

function hitsOf(targets: readonly Target[], text: string): readonly Hit[] {
  const hits: Hit[] = [];
  for (const target of targets)
    target.finders.forEach((find, at) => {
      const found = find(text);
      if (found !== undefined) hits.push({ target, found, phrase: target.phrases[at] });
    });
  return hits;
}

/** The hits that start first, and of those the longest. */
export function bestOf(hits: readonly Hit[]): readonly Hit[] {
  const start = Math.min(...hits.map(({ found }) => found.start));
  const first = hits.filter(({ found }) => found.start === start);
  const end = Math.max(...first.map(({ found }) => found.end));
  return first.filter(({ found }) => found.end === end);
}

/** `shop`, `shop-1` and `shop-2` are all `Shop`. */
export const isNamed = ({ names }: Party, writer: string): boolean =>
  names.some((name) =>
    isNamePattern(name)
      ? namePatternTest(name)(writer)
      : [writer, nameBeforeNumber(writer)].map(foldName).includes(foldName(name)),
  );

/** The end of the message at which this participant is. */
export function endOf({ from, to }: Target, writer: string | undefined): End | undefined {
  if (writer === undefined) return undefined;
  if (isNamed(from, writer)) return 'send';
  return isNamed(to, writer) ? 'receive' : undefined;
}
