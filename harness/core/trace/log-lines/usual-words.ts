/** A guess stands only if the other words of its message cannot change what the label means. */
import {
  LEVELS,
  LINKING_WORDS,
  MESSAGE_WORDS,
  partsOfName,
  RECEIVING_WORDS,
  SENDING_WORDS,
  SUCCESS_WORDS,
  TIME_AGO,
} from '../../base/words/index.ts';
import type { Contract } from '../../contract/index.ts';
import { ZONE } from '../plain/time-zones.ts';
import type { TextRange } from './types.ts';
import { withoutOpeningNo } from './wordings.ts';

const USUAL_WORD = new RegExp(
  `^(?:${[SENDING_WORDS, RECEIVING_WORDS, SUCCESS_WORDS, LEVELS, MESSAGE_WORDS, LINKING_WORDS, 'id'].join('|')})$`,
  'i',
);
/** All before a message: a time, a level, a logger's name, or the name of the message's field. */
const PREFIX = new RegExp(
  String.raw`^.*(?:[\]|\t"=\n]|: | - |\b(?:${LEVELS})\b(?: +[\w$]+(?:\.[\w$]+)+ )?|\d:\d\S*(?:${ZONE})?)`,
  'is',
);
/** The message ends with its string, its line, or where its fields begin. */
const SUFFIX = /["\t\n{].*/s;
/** `amount=5`, `amount: 5`, a quoted text, a list, any token with a digit or a slash, and the namespace of `App\Events\`. */
const VALUE = /[\w.-]+ ?= ?\S*|[\w.-]+: \S*\d\S*|'[^']*'|\[[^\]]*\]|\S*[\d@/]\S*|\b(?:[A-Z]\w*\\)+(?= )/g;
const NEUTRAL_PHRASE = new RegExp(String.raw`\babout to\b|${TIME_AGO}`, 'gi');
const STATUS_CODE = /^[1-5]\d\d\b/;
const CHARS_MAX = 300;

/** The first other word of the message around a label, such as `disabled`. `drawn` are the words of the diagram. */
export function unusualWordIn(
  text: string,
  { start, end }: TextRange,
  ...drawn: ReadonlySet<string>[]
): string | undefined {
  // The words behind a status code only explain it.
  if (STATUS_CODE.test(text.slice(start, end))) return undefined;
  const before = withoutOpeningNo(text, start)
    .slice(Math.max(0, start - CHARS_MAX), start)
    .replace(PREFIX, '');
  const after = text.slice(end, end + CHARS_MAX).replace(SUFFIX, '');
  const isKnown = (word: string): boolean =>
    word.length === 1 || USUAL_WORD.test(word) || drawn.some((words) => words.has(word));
  return partsOfName(`${before} ${after}`.replace(NEUTRAL_PHRASE, ' ').replace(VALUE, ' ')).find(
    (word) => !isKnown(word),
  );
}

/**
 * The words of a diagram that may stand beside a label. Beside another form of it, only its own may: `receiving file
 * list` is nearer to `send file list` than to `receive file`.
 */
export function wordsBeside(label: string, form: string | undefined, contract: Contract): ReadonlySet<string> {
  const wordsOf = (labels: readonly string[]): ReadonlySet<string> =>
    new Set(partsOfName([...labels, ...contract.lifelines.map((one) => one.label)].join()));
  if (form !== undefined) return wordsOf([label]);
  return drawnWords.getOrInsertComputed(contract, () => wordsOf(contract.drawn.map(({ text }) => text)));
}

const drawnWords = new WeakMap<Contract, ReadonlySet<string>>();
