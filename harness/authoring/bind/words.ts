/** Compares the words of labels and names, in any language: `PersistPods` and `persist pod` have the same two words. */
import { wordsOfName } from '../../extras/calls/checker/index.ts';
import { areOpposed, effectOfVerb } from '../../core/operations/index.ts';

/** Only the beginning of a long text is compared, to keep the comparison cheap. */
const TEXT_MAX = 300;
const WORDS_MAX = 40;

/** Stop words, which do not help to identify a message. */
const EMPTY =
  /^(?:an?|the|of|to|for|from|in|into|on|at|by|with|and|or|is|its?|this|that|http|api|v\d|x+|\p{sc=Hira}+)$/u;

/** Chinese and Japanese do not separate words. A run of katakana, or two other characters, is taken as one. */
const UNSPACED_WORD = /[\p{sc=Kana}ー]+|\p{sc=Han}{1,2}/gu;

/** The distinct words of a text, in lower case, in the singular and without accents. */
export function wordsOf(text: string): readonly string[] {
  const plain = text
    .slice(0, TEXT_MAX)
    .replace(UNSPACED_WORD, ' $& ')
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/gu, '')
    .normalize('NFC');
  return [...new Set(wordsOfName(plain).filter((word) => !EMPTY.test(word)))].slice(0, WORDS_MAX);
}

/** Removes a common suffix, as in `binding` and `created`. Short words are unchanged. */
export const stem = (word: string): string => word.replace(/(?<=...)(?:ing|ed|e)$/u, '');

/** Words with one stem or a long common start are taken as one, which finds `validate` in "validation" and "validar". */
export function isSameWord(one: string, other: string): boolean {
  const shorter = Math.min(one.length, other.length);
  const length = Math.max(4, Math.min(6, shorter - 1));
  return one.slice(0, length) === other.slice(0, length) || (one[0] === other[0] && stem(one) === stem(other));
}

/** Whether one of the words is this word. */
export const hasWord = (words: readonly string[], word: string): boolean =>
  words.some((other) => isSameWord(word, other));

/** Verbs that mean the same, although they neither read nor write. */
const SYNONYMS = [/^(?:notif|watch|event$|publish|emit|inform$|change)/u, /^(?:run|start|launch|exec)/u];

/** An HTTP method as an ordinary verb, so that `create` resembles a POST and not a PATCH. */
const asVerb = (word: string): string => (word === 'post' ? 'create' : word === 'patch' ? 'update' : word);

const isSynonym = (one: string, other: string): boolean =>
  SYNONYMS.some((group) => group.test(one) && group.test(other));

/** The weighted share of the `wanted` words that occur in `given`, from 0 to 1. A verb with the same effect counts half. */
export function likenessOfWords(
  wanted: readonly string[],
  given: readonly string[],
  weightOf: (word: string) => number = () => 1,
): number {
  const worthOf = (word: string): number => {
    if (hasWord(given, word)) return 1;
    const effect = effectOfVerb(asVerb(word));
    const isAlike = (other: string): boolean =>
      effect !== 'unknown' && effectOfVerb(other) === effect && !areOpposed(asVerb(word), { label: other, effect });
    return given.slice(0, 2).map(asVerb).some(isAlike) || given.some((other) => isSynonym(word, other)) ? 0.5 : 0;
  };
  const all = wanted.reduce((sum, word) => sum + weightOf(word), 0);
  return all === 0 ? 0 : wanted.reduce((sum, word) => sum + worthOf(word) * weightOf(word), 0) / all;
}

/** How much a label resembles an operation, from 0 to 1. The words `around` it, such as those of its class, only help. */
export function likenessOfLabel(drawn: readonly string[], own: readonly string[], around = own): number {
  const [ofOwn, ofDrawn] = [likenessOfWords(own, drawn), likenessOfWords(drawn, around)];
  return (Math.max(ofOwn, ofDrawn) + ofOwn + ofDrawn) / 3;
}

/** The low weight of a word that occurs in no list, and so cannot distinguish the lists. */
const FOREIGN = 0.25;

/** Weights words by their rarity in these lists (inverse document frequency). */
export function rarityIn(lists: readonly (readonly string[])[]): (word: string) => number {
  const counts = new Map<string, number>();
  for (const list of lists) for (const word of list) counts.set(word, (counts.get(word) ?? 0) + 1);
  return (word) => {
    const count = counts.get(word) ?? 0;
    return count === 0 && effectOfVerb(word) === 'unknown' && !isSynonym(word, word)
      ? FOREIGN
      : Math.log(1 + (lists.length + 1) / (count + 1));
  };
}
