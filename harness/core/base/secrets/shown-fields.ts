/** What the diagrams, their bindings, the conventions and the config allow an output to show. */
import { memoize } from '../collections/index.ts';
import type { Range } from './colours.ts';
import { CONVENTION_FIELDS, ENVELOPE, OBJECT_DATA, TEXT_FIELDS } from './convention-fields.ts';
import { customShownFields, showsAll } from './custom.ts';
import { partsOf, WORD, wordsOf } from './ordinary-words.ts';
import { STEP_WORDS } from './log-words.ts';
import { isPersonalName } from './patterns.ts';

/** What a diagram and its binding refer to. */
export interface UsedNames {
  /** The fields whose values they read. A star stands for any text. */
  readonly fields: readonly string[];
  /** Their participants, labels, phrases and expressions. */
  readonly texts: readonly string[];
  /** The words that the lines of two runs both have, in lower case. Only a verdict that quotes a log has them. */
  readonly repeated?: readonly string[];
}

/** Where a text has the value of a placeholder. */
export interface PlacedValue {
  readonly name: string;
  readonly range: Range;
}

/** A placeholder with the text before it, as in `/orders/{id}` and `/orders/:id`. */
const PLACEHOLDER = /([^{}*\n]{0,30}\p{L}[^\p{L}{}*\n]{1,4}?)(?:\{([\w.-]+)\}|(?<=\/):(\w+))/gu;
/** A shorter word is one letter away from too many others. */
const MISTYPED = /^\p{L}{5,30}$/u;

/** The fields and words that some diagrams use. */
export class ShownFields {
  /** Free text is shown whole, apart from its secrets. */
  readonly hasWholeTexts: boolean;
  readonly #names: ReadonlySet<string>;
  readonly #pattern: RegExp;
  readonly #drawn: string;
  readonly #words: ReadonlySet<string>;
  readonly #values: ReadonlySet<string>;
  readonly #repeated: ReadonlySet<string>;
  readonly #answers = new Map<string, boolean>();
  #misspellings: ReadonlySet<string> | undefined;
  #placeholders: readonly (readonly [name: string, pattern: RegExp])[] | undefined;

  constructor(used: readonly UsedNames[], { hasWholeTexts = false } = {}) {
    const own = [...used.flatMap(({ fields }) => fields).filter((name) => !isHiddenName(name)), ...customShownFields()];
    this.#repeated = new Set(used.flatMap(({ repeated = [] }) => repeated));
    this.hasWholeTexts = hasWholeTexts || showsAll();
    this.#names = new Set(own.filter((name) => !name.includes('*')).map(fold));
    this.#pattern = patternOf(showsAll() ? ['*'] : own.filter((name) => name.includes('*')));
    this.#drawn = used.flatMap(({ texts }) => texts).join('\n');
    this.#words = new Set([...wordsOf(this.#drawn), ...(this.#drawn.match(WORD) ?? []).flatMap(partsOf)]);
    this.#values = new Set(this.#drawn.match(/(?<=["'])[^"'\n]*(?=["'])|(?<==)[^\s"'=&,;)]+/g));
  }

  /** Whether the value of a field is shown as it is. `orderId` is also `order_id` and `request.orderId`. */
  has(name: string): boolean {
    return this.#answers.getOrInsertComputed(
      name,
      () =>
        namesOfPath(name).some((one) => this.#names.has(one)) ||
        this.#pattern.test(name) ||
        (CONVENTIONS.test(name) && !TEXT_FIELDS.has(name) && !OBJECT_DATA.test(name)),
    );
  }

  /** Whether a diagram or a binding has this word, or all parts of this identifier. */
  hasWord(word: string): boolean {
    return this.#words.has(word.toLowerCase()) || partsOf(word).every((part) => this.#words.has(part));
  }

  /** Whether two runs have this word. */
  isRepeated(word: string): boolean {
    return this.#repeated.has(word.toLowerCase());
  }

  /** Whether a text has only their words, and words for the steps of a message. */
  isWording(text: string): boolean {
    return wordsOf(text).every((word) => this.#words.has(word) || STEP_WORDS.has(word));
  }

  /** Whether it differs from one of their words by a typo, which a verdict must be able to point out. */
  hasSimilarWord(word: string): boolean {
    const known = (this.#misspellings ??= new Set([...this.#words].flatMap(withOneLetterLess)));
    return [word.toLowerCase(), ...withOneLetterLess(word.toLowerCase())].some((one) => known.has(one));
  }

  /** The parts of a text that stand where a diagram or a binding has a placeholder. */
  placedValues(text: string): PlacedValue[] {
    this.#placeholders ??= [...this.#drawn.matchAll(PLACEHOLDER)].map(([, before = '', braced, named = '']) => [
      braced ?? named,
      new RegExp(String.raw`(?<=${RegExp.escape(before)})[^\s/?&,;"')]+`, 'g'),
    ]);
    return this.#placeholders.flatMap(([name, pattern]) =>
      rangesOf(pattern, text).map((range): PlacedValue => ({ name, range })),
    );
  }

  /** Whether a diagram or a binding has exactly this text. */
  isDrawn(text: string): boolean {
    return this.#drawn.includes(text);
  }

  /** Whether they have it as a value, as in `state=granted` and `kind == 'refresh'`. */
  spellsOut(value: string): boolean {
    return this.#values.has(value);
  }
}

/** Whether a drawn name is that of a card or a person's number, and the config does not show it. */
export const isHiddenName = (name: string): boolean =>
  isPersonalName(name) && !showsAll() && !customShownFields().map(fold).includes(fold(name));

/** The ranges of all matches of a global pattern. */
export const rangesOf = (pattern: RegExp, text: string): Range[] =>
  [...text.matchAll(pattern)].map(({ 0: match, index }) => [index, index + match.length]);

const fold = memoize((name) => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ''));

/** The drawn names that mean a path. `shop.order.id` and `shop.orderId` are `orderId`, but `card.number` is not `number`. */
const namesOfPath = memoize((path): readonly string[] =>
  [path, path.replace(ENVELOPE, ''), path.split('.').slice(-2).join(''), path.replace(BEFORE_ID, '')].map(fold),
);

const BEFORE_ID = /^.*\.(?=\w+(?:Id|ID|_id)$)/s;

/** Whether a drawn name means the field with this path, and not only the last part of it. */
export const isWholePath = (name: string, path: string): boolean => namesOfPath(path).includes(fold(name));

const withOneLetterLess = (word: string): string[] =>
  MISTYPED.test(word) ? [word, ...Array.from(word, (_, at) => word.slice(0, at) + word.slice(at + 1))] : [];

function patternOf(names: readonly string[]): RegExp {
  const sources = names.map((name) =>
    name
      .split('*')
      .map((part) => RegExp.escape(part))
      .join('.*'),
  );
  return new RegExp(`^(?:${sources.join('|')})$`, 's');
}

const CONVENTIONS = patternOf(CONVENTION_FIELDS);
