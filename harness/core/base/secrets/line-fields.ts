/** Finds the fields inside a line of text: its JSON, and its `name=value` and `name: value` pairs. */
import { ignoringColours, type Range } from './colours.ts';
import { customRanges, isCustomSecretName } from './custom.ts';
import { patternRanges, replaceRanges } from './mask-text.ts';
import { isHashed, isSecretName } from './patterns.ts';

/** A name and its value. */
export interface Field {
  readonly name: string;
  /** The offset of the name. */
  readonly start: number;
  readonly value: string;
  readonly range: Range;
  /** The offset behind the value and its closing quote. */
  readonly end: number;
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
/** An object with names is not one value, since each of its fields is found. */
const UNNAMED = /<[^<>]{0,8192}>|\{[^{}=:]{0,8192}\}/y;
/** After a colon, only these names are certain to have a credential. `auth` may be a logger. */
const CREDENTIAL = /(?:passw(?:or)?d|passphrase|pwd|pass|secret|key|token|otp|credentials?)$/i;

const matchAt = (pattern: RegExp, line: string, start: number): RegExpExecArray | null =>
  Object.assign(pattern, { lastIndex: start }).exec(line);

/** Replaces each secret of a line by a value computed from it. */
export const replaceLineSecrets = (line: string, replace: (secret: string) => string): string =>
  replaceRanges(line, secretRanges(line), replace);

/** `isDrawn` says whether a diagram has a text such as `token=fresh`, whose value is then a name. */
export const secretRanges = (line: string, isDrawn?: (text: string) => boolean): Range[] => [
  ...ignoringColours(line, (plain) => {
    const isSecret = ({ value, start, end }: Field): boolean =>
      value !== '' && !isHashed(value) && isDrawn?.(plain.slice(start, end)) !== true;
    return fieldsIn(plain, isSecret, hasSecretName).map(({ range }) => range);
  }),
  ...patternRanges(line, isDrawn),
  ...customRanges(line),
];

const hasSecretName = ({ name, mayBeProse }: FieldName): boolean =>
  isCustomSecretName(name) || (isSecretName(name) && (!mayBeProse || CREDENTIAL.test(name)));

type FieldName = Pick<Field, 'name' | 'start' | 'mayBeProse'>;

/**
 * The chosen fields. The value of any other is searched for further fields. A value that is not closed takes the rest
 * of the line, so `mayBeChosen` spares reading that for each name.
 */
export function fieldsIn(
  line: string,
  isChosen: (field: Field) => boolean,
  mayBeChosen: (name: FieldName) => boolean = () => true,
): Field[] {
  const fields: Field[] = [];
  for (let pair = matchAt(PAIR, line, 0); pair !== null; pair = PAIR.exec(line)) {
    const { 1: name = '', 2: quote, 3: separator = '', index: start } = pair;
    const mayBeProse = quote === undefined && /^:\s/.test(separator);
    if (!mayBeChosen({ name, start, mayBeProse })) continue;
    const range = valueAt(line, PAIR.lastIndex, quote === undefined ? QUOTED : QUOTED_IN_JSON);
    const quoteLength = range[0] - PAIR.lastIndex;
    const field = { name, start, value: line.slice(...range), range, end: range[1] + quoteLength, mayBeProse };
    if (!isChosen(field)) continue;
    fields.push(field);
    PAIR.lastIndex = range[1];
  }
  return fields;
}

/** Gives the fields of nested objects their whole paths, such as `patient.id`. */
export function pathsOf(line: string, fields: readonly Field[]): readonly string[] {
  const objects = fields
    .filter(({ value, end }) => value === '' && line[end] === '{')
    .map(({ name, end }) => ({ name, start: end, end: endOfBrackets(line, end) }));
  return fields.map(({ name, start }) =>
    [...objects.filter((outer) => outer.start < start && start < outer.end).map((outer) => outer.name), name].join('.'),
  );
}

/** A value in quotes is found without them. */
function valueAt(line: string, start: number, quoted: RegExp): Range {
  const matchOf = (pattern: RegExp): RegExpExecArray | null => matchAt(pattern, line, start);
  if (line[start] === '[') return [start, endOfBrackets(line, start)];
  const [, quote, text = ''] = matchOf(quoted) ?? [];
  if (quote !== undefined) return [start + quote.length, start + quote.length + text.length];
  const [value = ''] = matchOf(UNNAMED) ?? (line[start] === '{' ? null : matchOf(BARE)) ?? [];
  return [start, value.length < BARE_CHARS_MAX ? start + value.length : line.length];
}

/** A list or an object that is not closed takes the rest of the line. */
function endOfBrackets(line: string, start: number): number {
  const [opening, closing] = line[start] === '[' ? '[]' : '{}';
  let depth = 0;
  for (const { 0: token, index } of line.slice(start).matchAll(/"[^"]*"|[[\]{}]/g)) {
    depth += Number(token === opening) - Number(token === closing);
    if (depth === 0) return start + index + 1;
  }
  return line.length;
}
