/** Finds the label of an arrow in a record. */
import { anchorOf, longestAnchorOf } from './anchors.ts';
import { formsOf } from '../../base/words/index.ts';
import { matchTemplate, type UrlTemplate } from '../../contract/index.ts';
import type { Finder, Found } from './phrases.ts';
import type { TextRange } from './types.ts';
import { spellingsOf } from './worded-values.ts';

const LETTER = String.raw`[\p{Lu}\p{Ll}\p{N}]`;
/** Between two words, also in `captureFailed` and `HTTPRequest`, but not inside `10.0.0.200` or `10:00:01,250`. */
const BOUNDARY = new RegExp(
  String.raw`(?!(?<=\d[.:,/-])\d|(?<=\d)[.:,/-]\d)(?:(?<!${LETTER})|(?!${LETTER})|(?<=[\p{Ll}\p{N}])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}))`,
  'uy',
);
const SEPARATOR = String.raw`[^\p{L}\p{N}]{0,4}`;
/** A value in the place of a label's placeholder. */
const VALUE = String.raw`[^\s,;"'()[\]{}=#][^\s,;"'()[\]{}]{0,200}(?<![.:])`;
/** Further words of a label are not looked for. */
const LABEL_CHARS_MAX = 200;
const VALUES_MAX = 2;
const NOT_ASCII = /[\u0080-\uffff]/;

/** The source of a pattern that every record with these words matches. Undefined if they have no letter or digit. */
function patternOfWords(words: string, sourceOf: (literal: string) => string): string | undefined {
  const sources = literalsIn(words).map(sourceOf);
  const names = placeholdersIn(words);
  const between = (source: string, at: number): string => {
    // The value of `{orderId}` in `capture orderId=1` and in `capture order 1` is 1.
    const name = `(?:${spellingsOf(String(names[at - 1]))}(?:=|:? #?(?=\\S*\\d)))?`;
    const before = sources[at - 1] === '' ? '(?<![^\\s"\'([{=])' : SEPARATOR;
    return `${before}${name}(${VALUE})${source === '' ? '' : `[^\\p{L}\\p{N}]{1,4}${source}`}`;
  };
  return sources.some(Boolean) ? sources.map((one, at) => (at === 0 ? one : between(one, at))).join('') : undefined;
}

/** A star has the empty name. */
const placeholdersIn = (words: string): readonly string[] =>
  (words.match(/\{[^{}]*\}|\*/g) ?? []).map((one) => one.slice(1, -1));

const literalsIn = (words: string): readonly string[] =>
  words.slice(0, LABEL_CHARS_MAX).split(/\{[^{}]*\}|\*/, VALUES_MAX + 1);

/** What every record with these words has. */
export const anchorOfWords = (words: string): string => longestAnchorOf(literalsIn(words));

/** The digits of a number stay together. */
const lettersOf = (text: string): string => (text.match(/\p{N}+|\p{L}\p{M}*/gu) ?? []).join(SEPARATOR);

/** Finds whole words, ignoring case and separators. `{name}` is a value. */
export const finderOfWords = (words: string): Finder => finderOf(words, lettersOf);

const WORD = /\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{N}+|\p{L}\p{M}*/gu;

const formsIn = (literal: string): readonly (readonly string[])[] => (literal.match(WORD) ?? []).map(formsOf);

/** Finds the words also in their other forms, as `deleted pod` for `delete pod`. */
export function finderOfForms(words: string): Finder {
  const alternatives = (forms: readonly string[]): string => `(?:${forms.toSorted(byLength).map(lettersOf).join('|')})`;
  const find = finderOf(words, (literal) => formsIn(literal).map(alternatives).join(SEPARATOR));
  const inflected = formsIn(literalsIn(words).join(' ')).flatMap((forms) => forms.slice(1).toSorted(byLength));
  return (text) => {
    const found = find(text);
    if (found === undefined || FIELD_NAME_END.test(text.slice(found.end))) return undefined;
    const said = text.slice(found.start, found.end).toLowerCase();
    return { ...found, form: inflected.filter((form) => said.includes(form)).join() };
  };
}

/** `order created order_id=7` does not have the words `created order`. */
const FIELD_NAME_END = /^\w*(?:=|":)/;

const byLength = (one: string, other: string): number => other.length - one.length;

/** Every record with these words in any form has one of these anchors: those of the forms of their longest word. */
export function anchorsOfForms(words: string): readonly string[] {
  const all = formsIn(literalsIn(words).join(' ')).map((forms) => forms.map(anchorOf));
  const lengthOf = (anchors: readonly string[]): number => Math.min(...anchors.map(({ length }) => length));
  const [longest = []] = all.toSorted((one, other) => lengthOf(other) - lengthOf(one));
  const hasForms = all.some(({ length }) => length > 1);
  return hasForms ? longest.filter((one) => !longest.some((other) => other !== one && one.includes(other))) : [];
}

function finderOf(words: string, sourceOf: (literal: string) => string): Finder {
  const patterns: { ascii?: RegExp; unicode?: RegExp } = {};
  const source = patternOfWords(words, sourceOf) ?? '(?!)';
  const names = placeholdersIn(words);
  return (text) => {
    // Unicode's classes are slow to compile, and an ASCII text needs none.
    const pattern = NOT_ASCII.test(text)
      ? (patterns.unicode ??= new RegExp(source, 'giu'))
      : (patterns.ascii ??= new RegExp(source.replaceAll(String.raw`\p{L}\p{N}`, 'a-z0-9'), 'gi'));
    pattern.lastIndex = 0;
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const [start, end] = [match.index, match.index + match[0].length];
      if (isBoundary(text, start) && isBoundary(text, end))
        return { start, end, values: new Map(match.slice(1).map((value, at) => [String(names[at]), value])) };
      pattern.lastIndex = start + String.fromCodePoint(Number(text.codePointAt(start))).length;
    }
    return undefined;
  };
}

function isBoundary(text: string, at: number): boolean {
  BOUNDARY.lastIndex = at;
  return BOUNDARY.test(text);
}

const METHOD = /\b(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)\b/;
const TARGET = /(?<=^|[\s"'=])(?:https?:\/\/[^\s/"']{1,300})?(\/[^\s"'?,]*)(?:\?([^\s"']*))?/;

/** A request in a record. */
export interface RequestInText {
  readonly method: string;
  readonly path: string;
  readonly query: string | null;
  /** Where the method and the path stand. */
  readonly parts: readonly TextRange[];
}

/** The first method, with the first path behind it. A logger may also write the two as fields, in any order. */
export function requestIn(text: string): RequestInText | undefined {
  const method = METHOD.exec(text);
  if (method === null) return undefined;
  const offset = TARGET.test(text.slice(method.index)) ? method.index : 0;
  const target = TARGET.exec(text.slice(offset));
  if (target === null) return undefined;
  const [whole, path = '', query = null] = target;
  const parts = [
    rangeOf(method.index, method[0]),
    rangeOf(offset + target.index + whole.lastIndexOf(path, whole.search(/\?|$/) - path.length), path),
  ];
  return { method: method[0], path, query, parts };
}

const rangeOf = (start: number, { length }: string): TextRange => ({ start, end: start + length });

/** Finds a drawn request by its method and its whole path. */
export const finderOfRequest =
  (template: UrlTemplate): Finder =>
  (text): Found | undefined => {
    const request = text.includes(template.method) ? requestIn(text) : undefined;
    const values = request && matchTemplate(template, request.method, request.path, request.query);
    if (!request || !values) return undefined;
    const { parts } = request;
    return {
      start: Math.min(...parts.map(({ start }) => start)),
      end: Math.max(...parts.map(({ end }) => end)),
      values,
      parts,
      isRewritten: text.includes('%') || text.includes('+', parts[1]?.start),
    };
  };

/** By form: what stands before a status. */
const BEFORE_STATUS = {
  accessLog: String.raw` HTTP\/[\d.]+"? ?`,
  request: String.raw`\b(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS) \S{1,2000}(?: ->)? `,
  field: String.raw`\b(?:[sS]tatus(?:_?[cC]ode)?|response_code)"?[=:] ?`,
  gin: String.raw`\[GIN\] [^|]{1,40}\| {0,3}`,
};
const STATUS = new RegExp(String.raw`(?:${Object.values(BEFORE_STATUS).join('|')})"?([1-5]\d\d)(?![\w.]| ?ms\b)`);

/** The numbers that may be a status, as the source of a regular expression. */
export const STATUS_DIGITS = String.raw`(?<!\d)(?=\d{3}(?!\d))(?<=(?:${Object.values(BEFORE_STATUS).join('|')})"?)\d{3}`;

/** The HTTP status that a record has. */
export const statusIn = (text: string): string | undefined => STATUS.exec(text)?.[1];

/** Where it stands. */
export function statusRangeIn(text: string): TextRange | undefined {
  const match = STATUS.exec(text);
  return match === null ? undefined : { start: match.index + match[0].length - 3, end: match.index + match[0].length };
}
