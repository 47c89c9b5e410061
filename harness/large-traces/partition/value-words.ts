/** Decides which words of a label are values: names and IDs that no diagram or binding can tell apart. */
import { expressionsIn, namesRead, printSegment, type Contract } from '../../core/contract/index.ts';
import { isHidden } from '../../core/checker/matching/placeholder-values.ts';

/** The attributes that are matched like a label. */
export const URL_ATTRIBUTES: readonly string[] = ['url.path', 'url.query'];

/** A word with a digit, but not the first word, or a path segment in lower case. The `2` of `HTTP/2` is syntax. */
const CANDIDATE = /(?<!HTTP\/)(?:(?<=[/ =(,:]|%3D)[\w-]*\d|(?<=\/)[a-z])[\w-]*(?=$|[/ ?&),:])/gu;
/** A label that may begin with a step number, as `(3) pay` does, is matched with and without it. */
const UNNUMBERED = /^(?:(?!step\b)[a-z]{2}|\d{3}\b|\/)/iu;
/** The text that shares a word with a placeholder, such as the `ord-` of `ord-{id}`. */
const AFFIX = /(?<![\w-])[\w-]+(?=[{<*$]|\.{3})|(?<=[}>*])[\w-]+/gu;
const TAG = /<[^<>]*>/gu;
const LITERAL = String.raw`(?:"[^"\\]*"|'[^'\\]*')`;
const COMPARISONS = [
  String.raw`\.(?:startsWith|endsWith|contains)\(\s*${LITERAL}\s*\)`,
  String.raw`[!=]=\s*${LITERAL}`,
  String.raw`in\s*\[(?:\s*${LITERAL}\s*,?)*\]`,
];
/** An operand of a condition that compares the label or URL with literals, such as `label.endsWith("/binding")`. */
const TEXT_TEST = new RegExp(
  String.raw`(?<=(?:^|[(!&|?:])\s*)(?:label|url\.path|url\.query)\s*(?:${COMPARISONS.join('|')})(?=\s*(?:$|[)&|?:]))`,
  'gu',
);

/** Replaces each word that stands where a value may stand. */
export const replaceCandidates = (text: string, replace: (word: string) => string): string =>
  UNNUMBERED.test(text) ? text.replace(CANDIDATE, replace) : text;

/**
 * A word is a value unless the contracts have it, or have a part of it beside a placeholder or in a condition. With the
 * arrows `GET /orders/{id}` and `GET /orders/draft-{id}`, `a17` is a value, but `orders` and `draft-17` are not.
 */
export class ValueWords {
  /** The letters and digits of every text in the contracts. Labels are compared without their case and separators. */
  readonly #texts: string;
  readonly #affixes: readonly string[];

  constructor(contracts: readonly Contract[]) {
    const texts = [...textsIn(contracts)]
      .map((text) => text.normalize('NFKC').toLowerCase())
      .flatMap((text) => [text, text.replace(TAG, '')]);
    const affixes = texts.flatMap((text) => text.match(AFFIX) ?? []);
    this.#texts = [...new Set(texts.map(lettersAndDigits))].join(' ');
    this.#affixes = [...new Set([...affixes, ...expressionsIn(contracts).flatMap(affixesTestedBy)])];
  }

  isValue(word: string): boolean {
    const folded = word.toLowerCase();
    if (this.#affixes.some((affix) => folded.includes(affix))) return false;
    return !this.#texts.includes(lettersAndDigits(folded)) && !isHidden(word);
  }
}

const lettersAndDigits = (text: string): string => text.replace(/[^a-z\d]+/gu, '');

/** An expression that does more with a label than compare it with a literal gives the empty affix, which every word has. */
function affixesTestedBy(expression: string): string[] {
  const isText = (name: string): boolean => ['label', 'url', ...URL_ATTRIBUTES].includes(name);
  if (!/label|url/u.test(expression)) return [];
  const others = namesRead(expression.replace(TEXT_TEST, ' true '));
  if (others.some(({ name, isOnlyAskedFor }) => isText(name) && !isOnlyAskedFor)) return [''];
  const literals = (expression.match(TEXT_TEST) ?? []).flatMap((test) => test.match(new RegExp(LITERAL, 'gu')) ?? []);
  return literals.flatMap((literal) => literal.toLowerCase().match(/[\w-]+/gu) ?? []);
}

/** Searches every field, so that the patterns of a new binding feature are found without a change here. */
function textsIn(contracts: readonly Contract[]): ReadonlySet<string> {
  const texts = new Set<string>();
  const pending: object[] = [...contracts];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (isMixedSegment(node)) texts.add(printSegment(node));
    for (const value of Object.values(node) as unknown[]) {
      if (typeof value === 'object' && value !== null) pending.push(value);
      else if (typeof value === 'string') texts.add(value);
    }
  }
  return texts;
}

const isMixedSegment = (node: object): node is Parameters<typeof printSegment>[0] =>
  'kind' in node && node.kind === 'any' && 'parts' in node;
