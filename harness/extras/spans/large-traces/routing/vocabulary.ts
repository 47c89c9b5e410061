/** Finds the words of a label that no diagram can tell apart, such as the `1017` in `POST /orders/1017`. */
import {
  foldLabel,
  plainLabel,
  printTemplate,
  printWords,
  type Contract,
  type Matcher,
} from '../../../../core/contract/index.ts';
import { branchLabelsOf } from '../../../../core/checker/matching/outcome-fields.ts';

/** A text with a marker in place of each such word, and those words in order. */
export interface Generalized {
  readonly pattern: string;
  readonly values: readonly string[];
}

/**
 * A word of a label. It includes percent escapes and non-ASCII characters, because decoding or normalizing may turn
 * those into letters of the word.
 */
const WORD = /[a-zA-Z\d%\u0080-\uffff]+/g;
const PLAIN_WORD = /^[a-zA-Z\d]+$/;
const MARK = '\0';
/**
 * Finds the text next to a wildcard, such as `ord` in `ord{id}`, which may match a part of a longer word. Between two
 * adjacent wildcards it finds the empty text, because they can split any word.
 */
const AFFIX = /[a-z\d]+(?=[{*]|\.{3})|(?<=[}*]|\.{3})[a-z\d]+|(?<=\})(?=[{*])|(?<=\*)(?=\{)/g;

/** What SDKs write in place of a value; see `placeholder-values.ts`. */
const HIDDEN_VALUES = ['redacted', 'masked', 'filtered', 'xxx'];

/** The words that the arrows and rules of some contracts contain. */
export class Vocabulary {
  /** Whether some arrow or rule draws a query string. */
  readonly readsQuery: boolean;
  /** The labels of branches, which a field of a reply may have. */
  readonly branchLabels: ReadonlySet<string>;
  readonly #words: ReadonlySet<string>;
  readonly #affixes: readonly string[];

  constructor(contracts: readonly Contract[]) {
    const matchers = contracts.flatMap(matchersOf);
    const texts = matchers.flatMap(textsOf).flatMap((text) => [text, plainLabel(text)].map(foldLabel));
    this.readsQuery = texts.some((text) => text.includes('?')) || contracts.some(hasQueryPlaceholder);
    this.branchLabels = new Set(contracts.flatMap((contract) => [...branchLabelsOf(contract)]));
    this.#words = new Set(texts.flatMap((text) => text.match(/[a-z\d]+/g) ?? []));
    this.#affixes = [...new Set([...HIDDEN_VALUES, ...texts.flatMap((text) => text.match(AFFIX) ?? [])])];
  }

  /** Replaces the unknown words that may be values. The first word stays, since it may be a verb or a status. */
  generalize(text: string): Generalized {
    const values: string[] = [];
    const pattern = text.replaceAll(MARK, MARK + MARK).replace(WORD, (word, at: number, whole: string) => {
      const before = whole.charAt(at - 1);
      const mayBeValue = at > 0 && (/\d/.test(word) || '/:-'.includes(before));
      if (!mayBeValue || this.#isKnown(word)) return word;
      values.push(word);
      return `${MARK}${formOf(word, whole, at)}`;
    });
    return { pattern, values };
  }

  #isKnown(word: string): boolean {
    const folded = word.toLowerCase();
    return !PLAIN_WORD.test(word) || this.#words.has(folded) || this.#affixes.some((affix) => folded.includes(affix));
  }
}

/**
 * The form of an unknown word, which the shape keeps because the checker reads it. Proxy detection takes a path segment
 * without digits (`name`) for a resource, and a placeholder treats `:name` (`parameter`) as having no value.
 */
function formOf(word: string, text: string, at: number): 'name' | 'parameter' | 'id' {
  // A word is not a name if its path segment has a digit before it, like the group `abcd` in the UUID `12ab-abcd-...`.
  if (!/\d/.test(word) && !/\d[^/]*$/.test(text.slice(0, at))) return 'name';
  return /[:$]/.test(text.charAt(at - 1)) && !/^\d/.test(word) ? 'parameter' : 'id';
}

const hasQueryPlaceholder = ({ placeholders = [] }: Contract): boolean =>
  placeholders.some(({ uses }) => uses.some(({ query }) => query !== undefined));

const matchersOf = ({ messages, forbidden = [], ends, exceptions = [], replaced = [] }: Contract): Matcher[] =>
  [
    ...messages,
    ...forbidden,
    ...(ends ? [ends] : []),
    ...exceptions.flatMap(({ after, before = [] }) => [...after, ...before]),
    ...replaced,
  ].flatMap(({ match }) => (match.or === undefined ? match : [match, { ...match.or, inside: match.inside }]));

function textsOf({ template, label, words, also = [], orMessage }: Matcher): string[] {
  const templates = template === undefined ? [] : [template, ...(template.except ?? [])];
  const spellings = [{ label, words }, ...also].flatMap((one) => [one.label, one.words && printWords(one.words)]);
  return [...templates.map(printTemplate), ...spellings, orMessage].filter((text) => text !== undefined);
}
