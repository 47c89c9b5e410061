/** The likeliest wordings for an arrow whose label is not in the log. */
import { CALM_LEVELS } from '../../../core/base/words/index.ts';
import {
  byShape,
  stampRangeIn,
  tokensOf,
  type LogRecord,
  type MessageLines,
  type Token,
} from '../../../core/trace/index.ts';
import { hasWord, likenessOfWords, rarityIn, stem, wordsOf } from '../words.ts';
import { distinctChoices, type Choice, type LogSample } from './choices.ts';

/** The records of one logging statement. */
interface Shape {
  readonly example: LogRecord;
  readonly count: number;
  /** Its tokens behind the time and the level. */
  readonly tokens: readonly Token[];
  readonly words: readonly string[];
}

/** A choice for a label in other words. */
export interface Candidate extends Choice {
  readonly likeness: number;
}

const LEVEL = new RegExp(`^(?:${CALM_LEVELS}|LOG|UTC|level|time|ts|msg|message)$`, 'i');
const SHAPES_TRIED = 40;
const CANDIDATES_MAX = 4;
/** A line with so much less of the label than the best one is not listed. */
const LIKENESS_GAP = 0.6;
/** A phrase has so many words before the label's first one, and so many in all. */
const [WORDS_BEFORE, WORDS_MAX] = [2, 6];

/** Ranks the lines of a log for a label. */
export class Wordings {
  readonly #sample: LogSample;
  readonly #shapes: readonly Shape[];
  readonly #rarity: (word: string) => number;
  readonly #runCount: number;
  readonly #taken: ReadonlySet<LogRecord>;

  /** `taken` are the lines that have some label. `runCount` is the usual number of lines of an arrow, if one is known. */
  constructor(sample: LogSample, taken: ReadonlySet<LogRecord>, runCount: number | undefined) {
    this.#sample = sample;
    this.#shapes = byShape(sample.records).map(shapeOf);
    this.#taken = taken;
    const rarity = rarityIn(this.#shapes.map(({ words }) => words.map(stem)));
    this.#rarity = (word) => rarity(stem(word));
    const counts = this.#shapes.map(({ count }) => count).filter((count) => count > 1);
    this.#runCount = runCount ?? counts.sort((one, other) => one - other)[counts.length >> 1] ?? 1;
  }

  /** The best first. */
  candidatesFor({ text, meaning }: MessageLines): readonly Candidate[] {
    const label = wordsOf(text.replace(/(?<=\S)\s?\(.*/s, ''));
    const likenessOf = (words: readonly string[]): number => likenessOfWords(label, words, this.#rarity);
    const shapes = this.#shapes
      .map((shape) => ({ shape, likeness: likenessOf(shape.words) }))
      // A line at start-up, or that of another arrow, is worth listing only if it has some of the words.
      .filter(({ shape, likeness }) => likeness > 0 || (shape.count > 1 && !this.#taken.has(shape.example)))
      .sort(
        (one, other) => this.#score(other.likeness, other.shape.count) - this.#score(one.likeness, one.shape.count),
      );
    const choices = shapes.slice(0, SHAPES_TRIED).flatMap(({ shape }) =>
      phrasesOf(shape, label).map((ranges) => ({
        ...this.#sample.choiceOf(shape.example, ranges, meaning),
        likeness: likenessOf(wordsOf(ranges.map((token) => token.text).join(' '))),
      })),
    );
    const scoreOf = ({ likeness, lines, alarmed, example }: Candidate): number =>
      this.#score(likeness, lines.length) - (Number(alarmed.length > 0) + Number(this.#taken.has(example))) / 2;
    const best = Math.max(...choices.map(({ likeness }) => likeness));
    const distinct = new Set(distinctChoices(choices));
    return choices
      .filter((choice) => distinct.has(choice) && choice.likeness >= best - LIKENESS_GAP)
      .sort((one, other) => scoreOf(other) - scoreOf(one))
      .slice(0, CANDIDATES_MAX);
  }

  /** Most arrows have about one line in each run. */
  #score(likeness: number, count: number): number {
    return 2 * likeness + Math.min(count, this.#runCount) / Math.max(count, this.#runCount);
  }
}

function shapeOf(records: readonly [LogRecord, ...LogRecord[]]): Shape {
  const [example] = records;
  const stampEnd = example.text.includes('{"') ? 0 : (stampRangeIn(example.text)?.end ?? 0);
  const tokens = tokensOf(example.text).filter(
    ({ start, text, isValue }) => start >= stampEnd && !isValue && !LEVEL.test(text),
  );
  const said = tokens.filter(({ end }) => example.text[end] !== '=');
  return { example, count: records.length, tokens, words: wordsOf(said.map(({ text }) => text).join(' ')) };
}

/** The words around those of the label, and only those of the label. Without any, the start of the message. */
function phrasesOf({ tokens, example: { text } }: Shape, label: readonly string[]): readonly (readonly Token[])[] {
  const isOfLabel = (token: Token): boolean =>
    text[token.end] !== '=' && wordsOf(token.text).some((word) => hasWord(label, word));
  // A logger's name, a host or a thread ends in a colon or a bracket.
  const isPrefix = ({ end }: Token): boolean => /^(?:[\w.$:)[-]*(?:\]|\s*: )|":)/.test(text.slice(end, end + 100));
  const message = tokens.slice(
    Math.max(
      0,
      tokens.findIndex((token) => !isPrefix(token)),
    ),
  );
  const own = (message.some(isOfLabel) ? message : tokens).filter(isOfLabel);
  const first = own[0] === undefined ? tokens.length - message.length : tokens.indexOf(own[0]);
  const start = Math.max(first - WORDS_BEFORE, Math.min(first, tokens.length - message.length));
  // `db.example.org` and `TEE-M` have no digit, but are values all the same.
  const isWord = (token: Token): boolean =>
    own.includes(token) || (text[token.end] !== '=' && !/[.-]/.test(token.text));
  const around = tokens.slice(start, start + WORDS_MAX).filter(isWord);
  return [around, around.slice(0, first - start + 2), own.slice(0, WORDS_MAX)].filter(({ length }) => length > 0);
}
