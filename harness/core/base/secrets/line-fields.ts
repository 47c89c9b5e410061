/** Finds the values of the fields inside a line of text: its JSON, and its `name=value` and `name: value` pairs. */
import { ignoringColours, type Range } from './colours.ts';
import { customRanges, isCustomSecretName } from './custom.ts';
import { blotOut, createMasker, MASK, patternRanges, replaceRanges } from './mask-text.ts';
import { isHashed, isSecretName } from './patterns.ts';
import type { ShownFields } from './shown-fields.ts';

interface Field {
  readonly name: string;
  readonly value: string;
  /** It has the form `name: value`, which prose and the name of a logger have too. */
  readonly mayBeProse: boolean;
}

const NAME = String.raw`[\p{L}_@][\p{L}\p{N}_.@-]{0,100}`;
/** Rails writes the parameters of a query as `[["id", 7], ["city", "Oslo"]]`. */
const IN_LIST_OF_PAIRS = String.raw`(?<=(?:\[|\], ?)\["\w{1,100}"), ?`;
const PAIR = new RegExp(
  String.raw`(?<![\p{L}\p{N}_.@-])(${NAME}|\d{1,9}(?=\]=))(\\{0,7}["']|\])?( ?=> ?| = |=|(?<=["']) ?: {0,20}|:[ \t]{1,20}(?!${NAME}(?:=[^=\s]|: ))|:(?![\s/:])|${IN_LIST_OF_PAIRS})`,
  'gu',
);
/** A longer value without quotes takes the rest of its line, since it could exhaust the stack of a regular expression. */
const BARE_CHARS_MAX = 2_000;
const IN_VALUE = String.raw`[^\s,;&"'\\)\]}]{1,${BARE_CHARS_MAX}}`;
/** A number may have groups, as in `4111 1111` and `1,250`. */
const BARE = new RegExp(
  String.raw`${IN_VALUE}(?:(?: (?=\d{4}\b)|[,;)'\\](?![\w.@[\]-]{1,100}["']?[=:]))${IN_VALUE}){0,200}`,
  'y',
);
/** The escapes of a line may have been decoded, so a quote ends a value only where something else can follow. */
const QUOTED = /(\\{0,7}["'])([^]*?)(?:(?<!\\)\1(?=[\s,;.&)\]}"']|$)|$)/y;
const QUOTED_IN_JSON = /(\\{0,7}["'])([^]*?)(?:(?<!\\)\1(?=\s*(?:[}\]]|,\s*(?:\\{0,7}["']|:\w)|$))|$)/y;
/** A value without quotes may have further words: those of a name such as `Ann Lee`, or those before the next field of a record. */
const MORE_WORDS =
  /(?<=[=:] ?\p{Lu}\S{0,100})(?: \p{Lu}[\p{L}'.-]{0,40}){1,5}(?=$|[,;)\]}]| [\w.-]+[=:])|(?<==[^\s=]{1,100})(?: [^\s=:,;()[\]{}"]{1,100}){1,12}(?=[,;] ?[\w.-]+=|[)}])|/uy;
/** An object with names is not one value, since each of its fields is found. */
const UNNAMED = /<[^<>]{0,8192}>|\{[^{}=:]{0,8192}\}/y;
/** After a colon, only these names are certain to have a credential. `auth` may be a logger. */
const CREDENTIAL = /(?:passw(?:or)?d|passphrase|pwd|pass|secret|key|token|otp|credentials?)$/i;
/** These need no name to be private: an e-mail address, and the rows of an SQL `INSERT`. */
const PRIVATE =
  /(?<![\w.+-])[\w.+-]{1,64}@(?:[\w-]{1,63}\.){1,8}[a-z]{2,24}\b|(?<=\bVALUES ?\()(?:'[^']{0,8192}'|[^')]|\), ?\(){1,2000}/gi;
const SQL_START = /\b(?:SELECT .{1,500}? FROM|INSERT INTO|UPDATE \S{1,100} SET|DELETE FROM)\b/i;
const SQL_LITERAL = /'([^']*)'/g;
/** Further ones are hidden without a search for their name, which would take quadratic time. */
const COMPARED_MAX = 10;
/** A shorter value would also match other text. */
const REPEATED_LENGTH_MIN = 6;
/** The search for a longer value could take quadratic time. */
const REPEATED_LENGTH_MAX = 200;

/** Masks the secrets of a line, and the value of every field that is not shown, also where the line repeats it. */
export function hideFields(line: string, shown: ShownFields): string {
  const hidden = hiddenRanges(line, shown);
  const copied = textsAt(line, hidden).filter(
    (value) => isSearchable(value) && line.indexOf(value) !== line.lastIndexOf(value),
  );
  const kept = new Set(
    copied.length === 0
      ? []
      : textsAt(
          line,
          valueRanges(line, ({ name }) => shown.has(name)),
        ),
  );
  const repeated = copied.filter((value) => !kept.has(value));
  return createMasker(repeated)(line, [...hidden, ...customRanges(line)]);
}

const isSearchable = ({ length }: string): boolean => length >= REPEATED_LENGTH_MIN && length <= REPEATED_LENGTH_MAX;

/** The same for a code frame, whose columns must stay valid. */
export const hideFieldsKeepingLength = (line: string, shown: ShownFields): string =>
  replaceRanges(line, [...hiddenRanges(line, shown), ...patternRanges(line), ...customRanges(line)], blotOut);

const hiddenRanges = (line: string, shown: ShownFields): Range[] => [
  ...valueRanges(line, (one) => isSecret(one) || !(shown.hasInLine(one.name) || shown.isWording(one.value))).map(
    ([start, end]): Range => [start, end + String(matchAt(MORE_WORDS, line, end)).length],
  ),
  ...ignoringColours(line, (plain) => privateRanges(plain, shown)),
];

function privateRanges(line: string, shown: ShownFields): Range[] {
  const isShown = (value: string): boolean =>
    shown.isDrawn(value) || plainValueRanges(line, (one) => one.value === value && shown.has(one.name)).length > 0;
  const found = [...line.matchAll(PRIVATE)].map(({ 0: value, index }): Range => [index, index + value.length]);
  return [...found, ...sqlLiterals(line)].filter(
    (range, count) => count >= COMPARED_MAX || !isShown(line.slice(...range)),
  );
}

/** The texts in single quotes, from the start of an SQL statement to the end of the line. */
function sqlLiterals(line: string): Range[] {
  const start = line.search(SQL_START);
  const literals = start < 0 ? [] : [...line.slice(start).matchAll(SQL_LITERAL)];
  return literals.map(({ 0: quoted, index }) => [start + index + 1, start + index + quoted.length - 1]);
}

const matchAt = (pattern: RegExp, line: string, start: number): RegExpExecArray | null =>
  Object.assign(pattern, { lastIndex: start }).exec(line);

/** Masks only the secrets of a line. */
export const maskLine = (line: string): string => replaceLineSecrets(line, () => MASK);

/** Replaces each secret of a line by a value computed from it. */
export const replaceLineSecrets = (line: string, replace: (secret: string) => string): string =>
  replaceRanges(line, [...valueRanges(line, isSecret), ...patternRanges(line), ...customRanges(line)], replace);

const isSecret = ({ name, mayBeProse }: Field): boolean =>
  isCustomSecretName(name) || (isSecretName(name) && (!mayBeProse || CREDENTIAL.test(name)));

const textsAt = (line: string, ranges: readonly Range[]): string[] => ranges.map((range) => line.slice(...range));

/** The values of the chosen fields. The others may have fields inside them, as a message does. */
const valueRanges = (line: string, isChosen: (field: Field) => boolean): Range[] =>
  ignoringColours(line, (plain) => plainValueRanges(plain, isChosen));

function plainValueRanges(line: string, isChosen: (field: Field) => boolean): Range[] {
  const ranges: Range[] = [];
  PAIR.lastIndex = 0;
  for (let pair = PAIR.exec(line); pair !== null; pair = PAIR.exec(line)) {
    const [, name = '', quote, separator = ''] = pair;
    const range = valueAt(line, PAIR.lastIndex, quote === undefined ? QUOTED : QUOTED_IN_JSON);
    const value = line.slice(...range);
    const mayBeProse = quote === undefined && /^:\s/.test(separator);
    if (value === '' || isHashed(value) || !isChosen({ name, value, mayBeProse })) continue;
    ranges.push(range);
    PAIR.lastIndex = range[1];
  }
  return ranges;
}

/** A value in quotes is found without them. */
function valueAt(line: string, start: number, quoted: RegExp): Range {
  const matchOf = (pattern: RegExp): RegExpExecArray | null => matchAt(pattern, line, start);
  if (line[start] === '[') return [start, endOfList(line, start)];
  const [, quote, text = ''] = matchOf(quoted) ?? [];
  if (quote !== undefined) return [start + quote.length, start + quote.length + text.length];
  const [value = ''] = matchOf(UNNAMED) ?? (line[start] === '{' ? null : matchOf(BARE)) ?? [];
  return [start, value.length < BARE_CHARS_MAX ? start + value.length : line.length];
}

/** A list that is not closed takes the rest of the line. */
function endOfList(line: string, start: number): number {
  let depth = 0;
  for (const { 0: token, index } of line.slice(start).matchAll(/"[^"]*"|[[\]]/g)) {
    depth += Number(token === '[') - Number(token === ']');
    if (depth === 0) return start + index + 1;
  }
  return line.length;
}
