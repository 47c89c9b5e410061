/** Writes the phrases that take the lines of a statement, and no others. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { LINKING_WORDS } from '../../../core/base/words/index.ts';
import {
  alarmFinder,
  compilePhrase,
  hasField,
  phraseOf,
  statusRangeIn,
  withValues,
  type KeptRange,
  type Token,
} from '../../../core/trace/index.ts';
import { idOf, idRangeIn, type RunKey } from './keys.ts';
import { isFieldName, type Statement, type Statements } from './statements.ts';
import { isStage, LEVEL, type Vocabulary } from './step-words.ts';
import type { Step } from './steps.ts';
import type { Line } from './templates.ts';
import { shownBy, type Contract } from '../../../core/contract/index.ts';
import { showKeepingLength } from '../../../core/base/secrets/index.ts';

/** A key with its name in the binding. */
export interface NamedKey extends RunKey {
  readonly name: string;
}

/** The log and the diagram that phrases are written for. */
export interface PhraseSetting {
  readonly lines: readonly Line[];
  readonly statements: Statements;
  readonly steps: readonly Step[];
  readonly vocabulary: Vocabulary;
  readonly contract: Contract;
}

const PHRASES_MAX = 4;
const WORDS_MAX = 3;
/** A phrase is tried on so many of its own lines, and on so many templates of other lines. */
const [OWN_MAX, FOREIGN_MAX] = [40, 100];
/** To miss an own line is worse than to take any number of others. */
const MISS = 1_000;
const LINKING = new RegExp(`^(?:${LINKING_WORDS})$`, 'i');

/** A phrase depends only on its lines. So a call and a reply that share a line get the same phrase. */
export class PhraseWriter {
  readonly #setting: PhraseSetting;
  readonly #taken = new Map<string, readonly Line[]>();
  readonly #written = new Map<NamedKey | undefined, Map<Statement, readonly string[]>>();

  constructor(setting: PhraseSetting) {
    this.#setting = setting;
  }

  /** The lines of the sample that have one of these phrases. */
  linesWith(phrases: readonly string[]): readonly Line[] {
    const lines = phrases.flatMap((phrase) =>
      this.#taken.getOrInsertComputed(phrase, () => {
        const find = compilePhrase(phrase);
        return this.#setting.lines.filter(({ record }) => find(record.text) !== undefined);
      }),
    );
    return [...new Set(lines)];
  }

  /** One phrase, or several if the statement's templates differ too much. */
  phrasesOf(statement: Statement, key: NamedKey | undefined): readonly string[] {
    const known = this.#written.getOrInsertComputed(key, () => new Map<Statement, readonly string[]>());
    return known.getOrInsertComputed(statement, () => {
      const phrases: string[] = [];
      // Beside lines with an ID, those without one are about something else, such as another client.
      const keyed = statement.templates.filter((template) => key?.columns.has(template));
      for (const { example } of (keyed.length > 0 ? keyed : statement.templates).slice(0, PHRASES_MAX)) {
        const isTaken = phrases.some((phrase) => compilePhrase(phrase)(example.record.text) !== undefined);
        if (!isTaken) phrases.push(this.#phraseOf(example, statement, key));
      }
      return phrases;
    });
  }

  /** A phrase that cannot capture the ID goes without it. */
  #phraseOf(line: Line, statement: Statement, key: NamedKey | undefined): string {
    const { text } = line.record;
    const kept = withStatus(this.#tellingRanges(line, statement), text, this.#setting.steps);
    const alike = this.linesWith([phraseFrom(text, kept)]).filter(
      ({ template }) => !statement.templates.includes(template),
    );
    const foreign = groupsOf(alike, ({ template }) => template).map(([first]) => first);
    const trial = { line, own: spreadOver(line.template.lines), foreign: foreign.slice(0, FOREIGN_MAX) };
    const id = key && idRangeIn(line, key);
    const needsId = key !== undefined && id !== undefined && !isFieldOfKey(line, key);
    const keyed = needsId ? narrowed(withCapture(line, kept, { ...id, name: key.name }), { ...trial, key }) : undefined;
    return this.#withShownWords(line, keyed ?? narrowed(kept, trial) ?? kept);
  }

  /** A binding is committed, so a phrase has a name or a number that reports hide only if no other gives the same lines and values. */
  #withShownWords(line: Line, ranges: readonly KeptRange[]): string {
    const { text } = line.record;
    const phrase = phraseFrom(text, ranges);
    const shown = showKeepingLength(text, shownBy(this.#setting.contract), starsUnlessTerm);
    const others = wordsIn(line).filter(
      (word) => !overlapsValue(word, ranges) && !isFieldName(text, word) && !LEVEL.test(word.text),
    );
    const selection = (one: string): string => {
      const find = compilePhrase(one);
      return this.linesWith([one])
        .map(({ record }) => [record.number, ...(find(record.text)?.values ?? [])])
        .join();
    };
    const phrases = [ranges, ...others.map((word) => [...ranges, word])].map((kept) => phraseFrom(shown, kept));
    return phrases.find((one) => /\p{L}/u.test(one) && selection(one) === selection(phrase)) ?? phrase;
  }

  /** A label that the line has, or else its rarest drawn words, with the words for its stage and its error. */
  #tellingRanges(line: Line, statement: Statement): readonly KeptRange[] {
    const { vocabulary, statements, steps } = this.#setting;
    const { text } = line.record;
    const shared = new Set(statement.tokens.map((token) => token.text));
    const words = wordsIn(line).filter((token) => shared.has(token.text) && !isFieldName(text, token));
    const rarest = words.toSorted((one, other) => statements.spreadOf(one.text) - statements.spreadOf(other.text));
    const alike = rarest.filter((token) => vocabulary.likenessOf(token.text) >= 0.4);
    // The words behind a value are often optional, as in `Executing 7f3a, 2 retries`.
    const drawn = alike.filter((token) => partOf(line, token) === partOf(line, alike[0])).slice(0, WORDS_MAX);
    const label = labelRanges(line, steps);
    const [core = []] = [label, drawn, rarest.slice(0, 1), wordsIn(line).slice(0, 1)].filter(
      ({ length }) => length > 0,
    );
    const alarm = alarmFinder('')(line.record);
    const marks = [
      words.find((token) => isStage(token.text)),
      words.find((token) => /^\d{3}$/.test(token.text)),
      wordsIn(line).find((token) => alarm !== undefined && token.text.includes(alarm)),
    ].filter((token) => token !== undefined);
    // Drawn words alone may be those of a logger's name.
    const isVague =
      label.length === 0 && drawn.every((token) => statements.spreadOf(token.text) > statement.templates.length);
    const ranges = withNeighbors(
      line,
      [...core, ...marks, ...wordBefore(line, label), ...rarest.slice(0, Number(isVague))],
      vocabulary,
    );
    return [...ranges, ...ranges.flatMap(({ start }) => signBefore(text, start))];
  }
}

/** A word in one case, such as `PUBREC` or `sdown`, is more likely a term of the protocol than a name. */
const starsUnlessTerm = (word: string): string =>
  /^(?:\p{Lu}+|\p{Ll}+)$/u.test(word) ? word : '*'.repeat(word.length);

/** With `payments: capture`, the line `payments: skipping capture` is not taken. */
const wordBefore = (line: Line, [first]: readonly KeptRange[]): readonly KeptRange[] =>
  wordsIn(line).filter(({ end }) => first !== undefined && /^:? $/.test(line.record.text.slice(end, first.start)));

/** The number of values before a token. */
const partOf = ({ template, tokens }: Line, token: Token | undefined): number =>
  template.slots.filter((at) => Number(tokens[at]?.start) < Number(token?.start)).length;

/** The sign of `+sdown`. */
const signBefore = (text: string, start: number): readonly KeptRange[] =>
  /^\s[+-]$/.test(text.slice(start - 2, start)) ? [{ start: start - 1, end: start }] : [];

const wordsIn = ({ template, tokens }: Line): readonly Token[] => template.fixed.flatMap((at) => tokens[at] ?? []);

const spreadOver = (lines: readonly Line[]): readonly Line[] =>
  lines.filter((_, at) => at % Math.ceil(lines.length / OWN_MAX) === 0);

/** `check` reads such a field by itself. */
const isFieldOfKey = (line: Line, key: NamedKey): boolean =>
  key.columns.get(line.template)?.prefix === '' && hasField(line.record, key.name);

/** The label that `check` would find in all lines of the template, with its values. It must not be part of a word, or of a logger's name. */
function labelRanges({ record: { text }, template, tokens }: Line, steps: readonly Step[]): readonly KeptRange[] {
  const isInToken = (offset: number): boolean =>
    /\w\.\w/.test(text.slice(offset - 2, offset + 1)) ||
    tokens.some(({ start, end }) => start < offset && offset < end);
  const labels = steps.flatMap(({ find }) => {
    const found = find(text);
    const isSteady = found !== undefined && spreadOver(template.lines).every(({ record }) => find(record.text));
    return isSteady && ![found.start, found.end].some(isInToken) ? found : [];
  });
  const requests = labels.filter(({ parts }) => parts !== undefined);
  const [best] = [...requests, ...labels.sort((one, other) => one.start - other.start || other.end - one.end)];
  const ranges =
    best === undefined ? [] : (best.parts ?? [best]).flatMap((part) => withValues(text, part, best.values));
  // Without the question mark, a star would also stand for a longer path.
  return [...ranges, ...ranges.flatMap(({ end }) => (text[end] === '?' ? { start: end, end: end + 1 } : []))];
}

/** Adds the known words next to the ranges. A phrase of one word gets another, unless that is the last and may be a name. */
function withNeighbors(line: Line, ranges: readonly KeptRange[], vocabulary: Vocabulary): readonly KeptRange[] {
  const { text } = line.record;
  const isKept = (token: Token): boolean => ranges.some(({ start, end }) => token.start < end && start < token.end);
  const isBeside = (token: Token): boolean =>
    ranges.some(({ start, end }) => text.slice(token.end, start) === ' ' || text.slice(end, token.start) === ' ');
  const beside = wordsIn(line).filter((token) => !isKept(token) && isBeside(token) && !isFieldName(text, token));
  const plain = beside.filter((token) => !LEVEL.test(token.text));
  const known = plain.filter((token) => vocabulary.isMeaningful(token.text) || LINKING.test(token.text));
  const isShort = wordsIn(line).filter(isKept).length + known.length < 2;
  const others = isShort ? [...plain, ...beside].filter((token) => token !== line.tokens.at(-1)).slice(0, 1) : [];
  return [...ranges, ...known.slice(0, 2), ...others];
}

/** If the diagram draws a status, one phrase serves a request and all its replies. */
function withStatus(ranges: readonly KeptRange[], text: string, steps: readonly Step[]): readonly KeptRange[] {
  const isDrawn = steps.some(({ status, target }) => (status ?? target.template) !== undefined);
  const status = isDrawn ? statusRangeIn(text) : undefined;
  if (status === undefined) return ranges;
  const [before = ''] =
    /[\p{L}_]*[^\p{L}\p{N}]{0,4}$/u.exec(text.slice(Math.max(0, status.start - 40), status.start)) ?? [];
  return withValue([...ranges, { start: status.start - before.length, end: status.end }], {
    ...status,
    name: 'status',
  });
}

/** Adds a value with the word and the punctuation that say where it stands. */
function withCapture(line: Line, ranges: readonly KeptRange[], value: KeptRange): readonly KeptRange[] {
  const { record, tokens, template } = line;
  const at = tokens.findIndex(({ end }) => end === value.end);
  const [previous, own] = [tokens[at - 1], tokens[at] ?? value];
  const isAnchor = ({ text, end }: Token): boolean =>
    template.fixed.includes(at - 1) && own.start - end < 5 && !LEVEL.test(text);
  const [punctuation = ''] = /[^\p{L}\p{N}]{0,3}$/u.exec(record.text.slice(0, own.start)) ?? [];
  const start =
    previous !== undefined && isAnchor(previous) ? previous.start : own.start - punctuation.trimStart().length;
  const end = value.end + Number(/[^\p{L}\p{N}\s.*]/u.test(record.text.charAt(value.end)));
  return withValue([...ranges, { start, end }], value);
}

function withValue(ranges: readonly KeptRange[], value: KeptRange): readonly KeptRange[] {
  const parts = ranges.flatMap((range) => [
    { ...range, end: Math.min(range.end, value.start) },
    { ...range, start: Math.max(range.start, value.end) },
  ]);
  return [...parts.filter(({ start, end }) => start < end), value];
}

/** The lines on which a phrase for `line` is tried. With a key, it must capture their IDs. */
interface Trial {
  readonly line: Line;
  readonly own: readonly Line[];
  readonly foreign: readonly Line[];
  readonly key?: NamedKey;
}

/** Adds the words and signs that leave out other lines, or that lead to the ID. Undefined if it still misses own lines. */
function narrowed(start: readonly KeptRange[], trial: Trial): readonly KeptRange[] | undefined {
  let best = { ranges: start, faults: faultsOf(start, trial) };
  for (const more of additionsFor(trial).filter((one) => !overlapsValue(one, start))) {
    if (best.faults === 0) break;
    const ranges = [...best.ranges, more];
    const faults = faultsOf(ranges, trial);
    if (faults < best.faults) best = { ranges, faults };
  }
  return best.faults < MISS ? best.ranges : undefined;
}

const overlapsValue = (range: KeptRange, ranges: readonly KeptRange[]): boolean =>
  ranges.some(({ start, end, name }) => name !== undefined && range.start < end && start < range.end);

/** Signs, words, and then neighbors that never change. A level or a version may change with the next release. */
function additionsFor({ line, own }: Trial): readonly KeptRange[] {
  const { tokens, record } = line;
  const signs = [
    ...record.text.slice(0, tokens.at(-1)?.end).matchAll(/(?<![^\s"])(?:[<>-]*[<>][<>-]*|[+-](?=\p{L}))/gu),
  ];
  const words = wordsIn(line).toSorted((one, other) => Number(LEVEL.test(one.text)) - Number(LEVEL.test(other.text)));
  const isSteady = (token: Token, at: number): boolean =>
    own.length > 2 && /^\p{L}[^.]*$/u.test(token.text) && own.every((other) => other.tokens[at]?.text === token.text);
  const steady = tokens.filter(isSteady);
  const pairs = steady.flatMap((token) =>
    steady.filter((next) => next === tokens[tokens.indexOf(token) + 1]).map(({ end }) => ({ start: token.start, end })),
  );
  // Only its colon tells `: performing job` from `: finished performing job`.
  const colons = wordsIn(line).flatMap(({ start }) =>
    record.text.slice(start - 2, start) === ': ' ? { start: start - 2, end: start } : [],
  );
  return [
    ...signs.map(({ 0: sign, index }) => ({ start: index, end: index + sign.length })),
    ...words,
    ...pairs,
    ...colons,
  ];
}

/** Behind a star, `connect` would also be found in `disconnect`. So a word keeps the sign before it. */
function phraseFrom(text: string, ranges: readonly KeptRange[]): string {
  const first = Math.min(...ranges.map(({ start }) => start));
  const edges = ranges.filter(
    ({ start }) => start > first && /^[^\p{L}\p{N}\s*]\p{L}/u.test(text.slice(start - 1, start + 1)),
  );
  return phraseOf(text, [...edges.map(({ start }) => ({ start: start - 1, end: start })), ...ranges]);
}

function faultsOf(ranges: readonly KeptRange[], { line, own, foreign, key }: Trial): number {
  const find = compilePhrase(phraseFrom(line.record.text, ranges));
  const isMissed = (one: Line): boolean => {
    const found = find(one.record.text);
    return found === undefined || (key !== undefined && found.values.get(key.name) !== idOf(one, key));
  };
  return MISS * own.filter(isMissed).length + foreign.filter(({ record }) => find(record.text) !== undefined).length;
}
