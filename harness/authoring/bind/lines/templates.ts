/** Groups the lines of a log by the statement that wrote them. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { TIME_AGO } from '../../../core/base/words/index.ts';
import {
  messageStartIn,
  partsOf,
  stampRangeIn,
  statusRangeIn,
  tokensOf,
  type LineMatcher,
  type Log,
  type SampledRecord,
  type Token,
} from '../../../core/trace/index.ts';
import type { Vocabulary } from './step-words.ts';

/** A record of the sample. `index` is its place in the order of time. */
export interface Line {
  readonly record: SampledRecord;
  readonly index: number;
  /** Where the line of its message begins. */
  readonly start: number;
  /** Without those of its time. */
  readonly tokens: readonly Token[];
  readonly template: Template;
}

/** Lines with the same words and punctuation. They have the same number of tokens. */
export interface Template {
  readonly lines: readonly Line[];
  readonly example: Line;
  /** The positions of the tokens that are values, and of those that are words. */
  readonly slots: readonly number[];
  readonly fixed: readonly number[];
  readonly words: ReadonlySet<string>;
}

/** A line before it has a template. `words` has an empty text for each value. */
interface Scanned extends Omit<Line, 'template'> {
  readonly words: readonly string[];
  /** The punctuation, and where the words stand. */
  readonly frame: string;
}
type Group = readonly [Scanned, ...Scanned[]];

/** Two words are names if they replace each other in so many kinds of line. */
const SWAPS_MIN = 3;
/** More words than this are names if they share one place in one template. */
const ALTERNATIVES_MAX = 12;
/** Names are looked for in so many templates. */
const TEMPLATES_MAX = 3_000;

/** The lines of a log's sample, in the order of time. `matcher` splits its records as in a check. */
export function linesOf(log: Log, vocabulary: Vocabulary, matcher: LineMatcher): readonly Line[] {
  const scanned = inOrderOfTime(log)
    .flatMap((record) => partsOf(record, matcher))
    .map((record, index) => scan({ record, index, start: messageStartIn(record, matcher) }, vocabulary));
  const groupsFor = (lines: readonly Scanned[]): readonly Group[] =>
    groupsOf(lines, ({ frame }) => frame).flatMap((group) => split(group, vocabulary));
  const first = groupsFor(scanned);
  const names = namesIn(first.slice(0, TEMPLATES_MAX), vocabulary);
  const groups = names.size === 0 ? first : groupsFor(scanned.map((line) => withoutNames(line, names)));
  return groups.flatMap(templateLines).sort((one, other) => one.index - other.index);
}

function inOrderOfTime({ sample, store, calendar }: Log): readonly SampledRecord[] {
  const timed = groupsOf(sample, ({ number }) => store.streamNumberAt(number)).flatMap((records) => {
    const isReversed = store.streams[store.streamNumberAt(records[0].number)]?.isNewestFirst() === true;
    let ms = 0;
    return (isReversed ? records.toReversed() : records).map((record) => {
      ms = Math.max(ms, calendar.momentOf(record.stamp)?.ms ?? 0);
      return { record, ms };
    });
  });
  return timed
    .sort((one, other) => one.ms - other.ms || one.record.number - other.record.number)
    .map(({ record }) => record);
}

const RELATIVE_TIME = new RegExp(TIME_AGO, 'g');

function scan(line: Pick<Line, 'record' | 'index' | 'start'>, vocabulary: Vocabulary): Scanned {
  const { text } = line.record;
  const stamp = stampRangeIn(text) ?? { start: 0, end: 0 };
  const tokens = tokensOf(
    text.replace(RELATIVE_TIME, ({ length }) => ' '.repeat(length)),
    line.start,
  )
    .flatMap(withoutStem)
    .filter(({ start, end }) => end <= stamp.start || start >= stamp.end);
  const isWord = ({ text: token }: Token): boolean =>
    !/[\p{N}@]/u.test(token) || (vocabulary.hasCode(token) && statusRangeIn(text) === undefined);
  const words = tokens.map((token) => (isWord(token) ? token.text : ''));
  const gaps = tokens.map(({ start }, at) =>
    text.slice(tokens[at - 1]?.end ?? 0, start).replace(/[\s\p{L}\p{N}]+/gu, ''),
  );
  return { ...line, tokens, words, frame: `${gaps.join(' ')}\n${placesOf(words)}` };
}

/** `INBOX.a7f3` is a word and a value. */
function withoutStem(token: Token): readonly Token[] {
  const [, word, value = ''] = /^([\p{L}_]+)\.(.*\d.*)$/u.exec(token.text) ?? [];
  if (word === undefined) return [token];
  return [
    { ...token, text: word, end: token.start + word.length },
    { ...token, text: value, start: token.end - value.length },
  ];
}

const placesOf = (words: readonly string[]): string => words.map((word) => Number(word !== '')).join('');

function withoutNames(line: Scanned, names: ReadonlySet<string>): Scanned {
  const words = line.words.map((word) => (names.has(word) ? '' : word));
  return { ...line, words, frame: line.frame.replace(/\d*$/, placesOf(words)) };
}

const columnsOf = (group: Group): readonly { readonly at: number; readonly words: ReadonlySet<string> }[] =>
  group[0].words.flatMap((word, at) =>
    word === '' ? [] : { at, words: new Set(group.map(({ words }) => words[at] ?? '')) },
  );

/** Splits lines of one frame at each word that repeats or has a meaning. A word that still differs is a value. */
function split(group: Group, vocabulary: Vocabulary): readonly Group[] {
  const columns = columnsOf(group);
  const varying = columns.filter(({ words }) => words.size > 1).sort((one, other) => one.words.size - other.words.size);
  const splitBy = (keyOf: (line: Scanned) => unknown): readonly Group[] =>
    groupsOf(group, keyOf).flatMap((part) => split(part, vocabulary));
  const [fewest] = varying;
  if (fewest === undefined) return [group];
  if (fewest.words.size <= group.length / 2 || varying.length > columns.length / 2)
    return splitBy(({ words }) => words[fewest.at]);
  const telling = varying.find(({ words }) => [...words].some((word) => vocabulary.isMeaningful(word)));
  if (telling === undefined) return [group];
  return splitBy(({ words: { [telling.at]: word = '' } }) => vocabulary.isMeaningful(word) && word);
}

/** The words that stand for users, hosts and the like. */
function namesIn(groups: readonly Group[], vocabulary: Vocabulary): ReadonlySet<string> {
  const uses = groups.flatMap(([{ words, frame }]) => {
    const meaning = frame + words.filter((word) => vocabulary.isMeaningful(word)).join();
    return [...new Set(words)]
      .filter((word) => word !== '' && !vocabulary.isMeaningful(word))
      .map((word) => ({ word, meaning, place: frame + words.map((one) => (one === word ? '?' : one)).join(' ') }));
  });
  const sets = groupsOf(uses, ({ place }) => place).filter(({ length }) => length > 1);
  const swaps = sets
    .filter(({ length }) => length <= ALTERNATIVES_MAX)
    .flatMap((set) =>
      set.flatMap(({ word, meaning }) =>
        set.filter((other) => word < other.word).map((other) => ({ pair: [word, other.word], meaning })),
      ),
    );
  // `PASS` and `PASV` replace each other once for each user, but always in the same kind of line.
  const areNames = (same: typeof swaps): boolean => new Set(same.map(({ meaning }) => meaning)).size >= SWAPS_MIN;
  const many = sets.filter(({ length }) => length > ALTERNATIVES_MAX).flatMap((set) => set.map(({ word }) => word));
  return new Set([
    ...groups.flatMap(columnsOf).flatMap(({ words }) => (words.size > 2 ? [...words] : [])),
    // The commands of a protocol are in capitals.
    ...many.filter((word) => word !== word.toUpperCase()),
    ...groupsOf(swaps, ({ pair }) => pair.join())
      .filter(areNames)
      .flatMap(([{ pair }]) => pair),
  ]);
}

function templateLines(group: Group): readonly Line[] {
  const [first] = group;
  const fixed = columnsOf(group).flatMap(({ at, words }) => (words.size === 1 ? at : []));
  const lines: Line[] = [];
  const template: Template = {
    lines,
    get example(): Line {
      return lines[0] ?? { ...first, template };
    },
    fixed,
    slots: [...first.tokens.keys()].filter((at) => !fixed.includes(at)),
    words: new Set(fixed.map((at) => String(first.words[at]))),
  };
  for (const { record, index, start, tokens } of group) lines.push({ record, index, start, tokens, template });
  return lines;
}

/** The templates of these lines, in the order of their first lines. */
export const templatesOf = (lines: readonly Line[]): readonly Template[] => [
  ...new Set(lines.map(({ template }) => template)),
];
