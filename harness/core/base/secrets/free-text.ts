/** Chooses what is shown of free text: a line of a log, an error message, an undrawn label or a path. */
import { ignoringColours, type Range } from './colours.ts';
import { LINE_PARTS, TEXT_FIELDS, TEXT_PARTS } from './convention-fields.ts';
import { fieldsIn, pathsOf, secretRanges, type Field } from './line-fields.ts';
import { STEP_WORDS } from './log-words.ts';
import { blotOut, MASK, replaceRanges } from './mask-text.ts';
import { isOrdinaryWord, mayBeName, WORD, wordsOf } from './ordinary-words.ts';
import { isSecretName } from './patterns.ts';
import { RUNTIME_ERROR, startsWithSystemError } from './runtime-errors.ts';
import { shortSecretsInData, shortSecretsInProse } from './short-secrets.ts';
import { isHiddenName, rangesOf, type ShownFields } from './shown-fields.ts';
import type { ShownText } from './text-types.ts';

/** What one text may show besides ordinary words. */
interface Allowed {
  readonly shown: ShownFields;
  /** The words of values that are shown anyway, such as the ID of the run. In lower case. */
  readonly own: ReadonlySet<string>;
  /** The text begins with the name of a message or a field. */
  readonly startsWithName?: boolean;
}

/** The rest of a longer text is hidden unread. */
const TEXT_CHARS_MAX = 4_000;

const anyOf = (flags: string, ...patterns: RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), flags);

const DATE = String.raw`\d{2,4}[-/.]\w{2,3}[-/.]\d{2,4}[T :_]|(?:[A-Z][a-z]{2} +){1,2}\d\d?,? (?:\d{4} )?|\d\d? [A-Z][a-z]{2} \d{4} |[IWEF]\d{4,8} `;
/** These are shown wherever they stand, except in the value of a field. */
const ALWAYS_SHOWN = anyOf(
  'gu',
  RUNTIME_ERROR,
  // A time
  new RegExp(String.raw`(?<![\w:])(?:${DATE})?\d\d?:\d\d:\d\d(?:[.,:]\d{1,9})?(?: ?(?:Z|UTC|[+-]\d\d:?\d\d))?`),
  /^\W?1\d{9}(?:\d{3}|\.\d{1,9})?(?=\]? \S)/,
  /(?<![\w.])\d{1,5}(?:\.\d{1,6})? ?(?:[nµum]?s|secs?|seconds?)\b/,
  // A status
  /^-?\d\d?$/,
  /(?=[1-5]\d\d)(?<=^|\b(?:[Ss]tatus|HTTP\S{0,5}|returned|responded|replied|answered|with)\W{1,3}|[A-Z]{3} (?:\/|http)\S{0,500} (?:-> |→ )?)[1-5]\d\d(?![\w-]|[., ]\d{3,}[ -]\d|[.,]\d)/,
  /\bHTTP\/\d(?:\.\d)?/,
  // A place in the code
  /(?<![\w./-])[\w./-]{1,200}\.(?:[cm]?[jt]sx?|py|java|kt|go|rb|rs|cs|php)(?:", line \d{1,5}(?:, in \w+)?|(?::\d{1,5}){1,2}\b)/,
  // A name in the system: a local address, a placeholder of a route, or a hash that replaced a credential
  /\b(?:localhost|127\.0\.0\.1)(?::\d{1,5})?\b|\{[A-Za-z_.]{1,40}\}|hashed-[\da-f]{20}/u,
);

/** An ordinary word is data here. */
const DATA = anyOf(
  'gu',
  // In quotes, unless it is the request of an access log
  /(?<![\p{L}\p{N}])(["'`])(?![A-Z]{3,7} \/|[\s,:}\]])[^]*?(?:\1(?![\p{L}\p{N}])|$)|[“‘„«][^”’“»]*/u,
  // The arguments of a call, the elements of a list, and the content of an XML element
  /(?<=[\p{L}\p{N}=])\([^)]*|\[[^[\],]*,(?!\d{3}\b)[^\]]*|(?<=<[\w:-]{1,40}>)[^<]+(?=<\/)/u,
  // An e-mail address
  /(?<![\p{L}\p{N}_.+-])[\p{L}\p{N}_.+-]+(?:@|%40)[\p{L}\p{N}.-]+/u,
  // Behind the name of a secret
  /(?<= )(?<=\b(?:[Pp]ass(?:word|wd|phrase|code)|PASSWORD|[Ss]ecret|[Tt]oken|pin|PIN|[Cc]redentials?|(?:api|API)[ _-]?[Kk]ey)\b:? )[^]*/,
);

/** Behind these words, a colon introduces prose. */
const BEFORE_PROSE = /^(?:because|statement|\w{3,}(?:ed|ing)|\w*(?:error|exception|failure))$/i;
/** A logger's name stands behind the time or the level, and before a sentence. */
const BEFORE_LOGGER = /(?::\d\d\S*|\b[A-Z]{3,7}\]?|\]) +$/;
const WORD_BEFORE = /(?<![^\s])(\p{L}+) $/u;
const SENTENCE = /^[^\s,]+ [^\s=:]+(?:\s|$)/;
/** A value without quotes may have further words, up to the next field of a record. */
const MORE_WORDS = /^(?: [^\s=:,;()[\]{}"]{1,100}){1,12}(?=[,;] ?[\w.-]+[=:]|[)}])/u;
const MORE_PROSE = /^(?: [^\s=:,;()[\]{}"]{1,100}(?![^\s,;)\]}]))+/u;
/** What stands before the name of a resource. Behind a plural such as `/patients/`, a segment is a value. */
const BEFORE_RESOURCE = /\b[A-Z]{3,7} (?:https?:\/\/[^\s/]+)?(?:\/[^\s?]*)?(?<!s)\/(?:\w+[-_])*$/;
const BEFORE_RESOURCE_CHARS_MAX = 200;
/** The words of one name, such as `gift_wrap`. */
const IN_FIRST_NAME = /^(?:\p{L}+[-_])*$/u;
const NAME_FORM = /^[\p{L}_@][\p{L}_-]{0,40}\d{0,2}$|^\d{1,3}$/u;
const BETWEEN_MASKS = new RegExp(`${MASK}(?:[-_.@+' ]{0,2}${MASK})+`, 'g');

/**
 * Keeps the time, level and status, the values of used fields, the words of the diagrams, and ordinary words. Each other
 * stretch becomes one `•••`. `values` are shown elsewhere, so the text may repeat them.
 */
export const showText = (text: string, shown: ShownFields, values: readonly string[] = []): ShownText =>
  withMasks(text, hiddenRanges(text, allowedBy(shown, values)));

/** The same for the label of a request. Its first word names the message, so it may be any English word. */
export const showMessageName = (label: string, shown: ShownFields, values: readonly string[] = []): ShownText =>
  withMasks(label, hiddenRanges(label, { ...allowedBy(shown, values), startsWithName: true }));

/** The same for the path of a field. Its later parts may be the keys of a map, and all parts of one from a line may be data. */
export const showFieldName = (path: string, shown: ShownFields, { isOfLine }: { readonly isOfLine: boolean }): string =>
  shown.hasWholeTexts || shown.has(path)
    ? path
    : withMasks(path, hiddenInName(path, { shown, own: new Set(), startsWithName: !isOfLine }));

const allowedBy = (shown: ShownFields, values: readonly string[]): Allowed => ({
  shown,
  own: new Set(values.flatMap(wordsOf)),
});

// This is the one place that makes such a text.
const withMasks = (text: string, hidden: readonly Range[]): ShownText =>
  replaceRanges(text, hidden, () => MASK).replace(BETWEEN_MASKS, MASK) as ShownText;

/** The same for a code frame or a phrase, whose offsets must stay valid. */
export const showKeepingLength = (text: string, shown: ShownFields, blot = blotOut): string =>
  replaceRanges(text, hiddenRanges(text, { shown, own: new Set() }), blot);

/** The same for a key such as `cart:17`, whose colons separate segments. */
export const showPath = (text: string, shown: ShownFields): string =>
  text.replace(/[^:\n]+/g, (segment) => showText(segment, shown));

/** The value of a used field, or of a run's key, which is shown whole unless it repeats a short secret. */
export function showUsedValue<Value>(value: Value, shown: ShownFields): Value | string {
  if (typeof value !== 'string' && typeof value !== 'number') return value;
  const text = String(value);
  const hidden = shortSecretsIn(text, shown);
  return hidden.length === 0 ? value : replaceRanges(text, hidden, () => MASK);
}

const shortSecretsIn = (text: string, shown: ShownFields): Range[] =>
  shown.hasWholeTexts ? shortSecretsInProse(text, shown) : shortSecretsInData(text, shown);

function hiddenRanges(text: string, allowed: Allowed): Range[] {
  const secrets = [...secretRanges(text, (one) => allowed.shown.isDrawn(one)), ...shortSecretsIn(text, allowed.shown)];
  if (allowed.shown.hasWholeTexts) return secrets;
  const rest: Range[] = text.length > TEXT_CHARS_MAX ? [[TEXT_CHARS_MAX, text.length]] : [];
  return [...secrets, ...rest, ...ignoringColours(text.slice(0, TEXT_CHARS_MAX), (plain) => hiddenIn(plain, allowed))];
}

/** A text is a row of fields with words between them. */
function hiddenIn(text: string, allowed: Allowed): Range[] {
  const placed = allowed.shown.placedValues(text);
  const secrets = placed.filter(({ name }) => isSecretName(name) || isHiddenName(name)).map(({ range }) => range);
  const kept = [...rangesOf(ALWAYS_SHOWN, text), ...placed.map(({ range }) => range)];
  const isField = (field: Field): boolean =>
    !isWithin(kept, field.start) && !isBeforeError(text, field) && !isProse(text, field, allowed);
  const fields = fieldsIn(text, isField);
  const gaps = [0, ...fields.map(({ end }) => end)].map((start, at): Range => [
    start,
    fields[at]?.start ?? text.length,
  ]);
  const paths = pathsOf(text, fields);
  return [
    ...secrets,
    ...fields.flatMap((field, at) => hiddenInField(text, { ...field, path: String(paths[at]) }, allowed)),
    ...gaps.flatMap((gap) => hiddenWords(text, gap, allowed, kept)),
  ];
}

/** Whether a colon only separates the parts of a sentence or a name, as in `closing because: lease expired` or `cart:add`. */
function isProse(text: string, { name, start, range, mayBeProse }: Field, { shown }: Allowed): boolean {
  const isLogger = BEFORE_LOGGER.test(text.slice(0, start)) && SENTENCE.test(text.slice(range[0]));
  const isOpening = [BEFORE_PROSE.test(name), STEP_WORDS.has(name.toLowerCase()), isTextField(name), isLogger];
  return mayBeProse && !shown.has(name) && isOpening.includes(true);
}

const isBeforeError = (text: string, { name, range }: Field): boolean =>
  startsWithSystemError(text.slice(range[0])) && !isSecretName(name);

const isTextField = (name: string): boolean => TEXT_FIELDS.has(name) || TEXT_PARTS.test(name);

/** A field with the names of the objects around it. */
interface NestedField extends Field {
  readonly path: string;
}

/** What stands before `=` may be data too, as in Base64. So a name is free text, unless two runs have it. */
function hiddenInName(name: string, allowed: Allowed): Range[] {
  const isName = (part: string): boolean =>
    NAME_FORM.test(part) && wordsOf(part).every((word) => allowed.shown.isRepeated(word));
  const indexes = rangesOf(/(?<=\.)\d{1,3}(?=\.|$)/g, name);
  const isKnownName = isTextField(name) || LINE_PARTS.test(name) || name.split('.').every(isName);
  return isKnownName ? [] : hiddenWords(name, [0, name.length], allowed, indexes);
}

function hiddenInField(text: string, field: NestedField, allowed: Allowed): Range[] {
  const { name, start, value, range, mayBeProse } = field;
  const ofName = allowed.shown.has(name) ? [] : moved(hiddenInName(name, { ...allowed, startsWithName: false }), start);
  if (isUsed(text, field, allowed) || LINE_PARTS.test(name)) return ofName;
  if (isTextField(name)) return [...ofName, ...moved(hiddenIn(value, { ...allowed, startsWithName: false }), range[0])];
  if (wordsOf(value).every((word) => allowed.own.has(word) || (isKnown(word, allowed) && !/\d/.test(word))))
    return ofName;
  const [more = ''] = (mayBeProse ? MORE_PROSE : MORE_WORDS).exec(text.slice(range[1])) ?? [];
  return [...ofName, [range[0], range[1] + more.length]];
}

/** A name before a colon may have several words, and `card number: 4111` is not the drawn `number`. */
function isUsed(text: string, { path, start, mayBeProse }: NestedField, allowed: Allowed): boolean {
  const before = mayBeProse ? (WORD_BEFORE.exec(text.slice(Math.max(0, start - 40), start))?.slice(1) ?? []) : [];
  return allowed.shown.has(path) && before.every((word) => isKnown(word, allowed));
}

function hiddenWords(text: string, [start, end]: Range, allowed: Allowed, kept: readonly Range[] = []): Range[] {
  const gap = text.slice(start, end);
  const data = rangesOf(DATA, gap);
  const isOrdinary = (word: string, at: number): boolean =>
    !isWithin(data, at) &&
    !mayBeName(text, start + at, word) &&
    (isOrdinaryWord(word, isOfProgram(text, start + at, word, allowed)) || allowed.shown.hasSimilarWord(word));
  const isFunction = (word: string, at: number): boolean =>
    gap[at + word.length] === '(' && NAME_FORM.test(word) && allowed.shown.isRepeated(word);
  const words = [...gap.matchAll(WORD)].filter(
    ({ 0: word, index }) =>
      !isWithin(kept, start + index) && !isKnown(word, allowed) && !isFunction(word, index) && !isOrdinary(word, index),
  );
  return words.map(({ 0: word, index }) => [start + index, start + index + word.length]);
}

/** Whether the word at this offset is the program's own, and not one of its data. */
function isOfProgram(text: string, at: number, word: string, { shown, startsWithName }: Allowed): boolean {
  const before = text.slice(Math.max(0, at - BEFORE_RESOURCE_CHARS_MAX), at);
  return (
    shown.isRepeated(word) || BEFORE_RESOURCE.test(before) || (startsWithName === true && IN_FIRST_NAME.test(before))
  );
}

const isKnown = (word: string, { shown, own }: Allowed): boolean =>
  [own, STEP_WORDS].some((words) => words.has(word.toLowerCase())) || shown.hasWord(word);

const isWithin = (ranges: readonly Range[], at: number): boolean =>
  ranges.some(([start, end]) => start <= at && at < end);

const moved = (ranges: readonly Range[], by: number): Range[] => ranges.map(([start, end]) => [start + by, end + by]);

const LITERAL = /(["'`])(?:(?!\1)[^\\\n]|\\.){0,4000}\1|(?<![\w.])\d{6,}/g;

/** Source code is made of names, so only its literals are free text. */
export function showCode(code: string, shown: ShownFields): string {
  const isShown = (word: string): boolean =>
    shown.hasWord(word) || isOrdinaryWord(word, true) || /^\d{1,3}$/.test(word);
  const showLiteral = (literal: string): string =>
    literal.replace(WORD, (word) => (isShown(word) ? word : MASK)).replace(BETWEEN_MASKS, MASK);
  return shown.hasWholeTexts ? code : code.replace(LITERAL, showLiteral);
}
