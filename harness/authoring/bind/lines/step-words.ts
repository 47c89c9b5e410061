/** Compares the words of a log with those of a diagram. */
import { alarmTest, LEVELS, RECEIVING_WORDS, SENDING_WORDS, SUCCESS_WORDS } from '../../../core/base/words/index.ts';
import { isSameWord, stem, wordsOf } from '../words.ts';

const wordPattern = (...sources: readonly string[]): RegExp => new RegExp(`^(?:${sources.join('|')})$`, 'i');

/** The words of a line that is written when a step begins. */
export const START = wordPattern('start(?:s|ed|ing)?|begin(?:s|ning)?|calling|trying|attempt(?:ing)?|requesting');
/** The words of a line that is written when a step has ended. */
export const COMPLETION = wordPattern(SUCCESS_WORDS, 'returned|responded|replied|accepted|acked|end|ended');
export const SEND = wordPattern('sen(?:t|ding)|publish(?:ed|ing)|emit(?:ted|ting)|dispatch(?:ed|ing)?');
export const RECEIPT = wordPattern(RECEIVING_WORDS);
export const LEVEL = wordPattern(LEVELS, 'LOG|UTC|level|time|ts|msg|message');
const STAGE = wordPattern(START.source, COMPLETION.source, SENDING_WORDS, RECEIVING_WORDS);
const alarmIn = alarmTest('');

/** From this likeness on, two words count as the same. */
export const SAME_WORD = 0.9;
const SHARED_LETTERS_MIN = 4;

/** From 0 to 1. `promoted` is like `promotion`, and `SUB` a little like `subscribe`. */
function likenessOf(one: string, other: string): number {
  const [short, long] = one.length < other.length ? [stem(one), stem(other)] : [stem(other), stem(one)];
  if (short === long) return one === other ? 1 : SAME_WORD;
  if (short.length < SHARED_LETTERS_MIN) return short.length === 3 && long.startsWith(short) ? 0.4 : 0;
  if (long.startsWith(short) || isSameWord(one, other)) return 0.6;
  return long.endsWith(short) ? 0.3 : 0;
}

const likenesses = new WeakMap<readonly string[], Map<string, number>>();

/** The likeness of the nearest of these words. */
export function likenessIn(words: readonly string[], word: string): number {
  const known = likenesses.getOrInsertComputed(words, () => new Map<string, number>());
  return known.getOrInsertComputed(word, () => Math.max(0, ...words.map((other) => likenessOf(word, other))));
}

/** The words and codes of a text. `timed out` is also `timeout`, and `rolled back` is `rollback`. */
export function termsOf(text: string): readonly string[] {
  const joined = [...text.toLowerCase().matchAll(/\b([a-z]+?)(e?)d? (out|in|up|down|back)\b/g)].flatMap(
    ([, verb, ending, particle]) => [`${verb}${particle}`, `${verb}${ending}${particle}`],
  );
  const codes = text.match(/(?<![\w.])\d{3}(?![\w.])/g) ?? [];
  return [...new Set([...wordsOf(text).filter((word) => word.length > 1), ...codes, ...joined])];
}

/** The terms of some tokens of a log. `PubRec` is also the one word of `PUBREC`. */
export const termsOfTokens = (tokens: readonly string[]): readonly string[] => [
  ...new Set([
    ...termsOf(tokens.join(' ')),
    ...tokens.filter((token) => /\p{Ll}\p{Lu}/u.test(token)).map((token) => token.toLowerCase()),
  ]),
];

/** What the tokens of a log mean for one diagram. */
export class Vocabulary {
  readonly #words: readonly string[];
  readonly #codes: ReadonlySet<string>;
  readonly #meaningful = new Map<string, boolean>();

  constructor(labels: readonly string[]) {
    this.#words = [...new Set(labels.flatMap(termsOf))];
    this.#codes = new Set(labels.join(' ').match(/\b(?:\d{3}|\p{L}{2}[\p{L}\p{N}_]*)\b/gu));
  }

  /** Whether a label has exactly this token, as `250 OK` and `putV2` do. It is then no value, despite its digits. */
  hasCode(token: string): boolean {
    return this.#codes.has(token);
  }

  /** How much a token resembles some label. */
  likenessOf(token: string): number {
    return Math.max(0, ...termsOfTokens([token]).map((word) => likenessIn(this.#words, word)));
  }

  /** Whether a token is a drawn word, or names a stage, a level or a failure. Such a token is never a name of something. */
  isMeaningful(token: string): boolean {
    return this.#meaningful.getOrInsertComputed(token, () => {
      const isGeneral = LEVEL.test(token) || isStage(token) || alarmIn?.(token) !== undefined;
      return isGeneral || this.likenessOf(token) >= SAME_WORD;
    });
  }
}

/** Whether a token says which stage of a step its line is about, as `Sending` and `connect.complete` do. */
export const isStage = (token: string): boolean => STAGE.test(token.replace(/.*[._-]/, ''));
