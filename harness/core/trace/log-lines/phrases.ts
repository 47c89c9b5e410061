/** Finds a phrase of a binding's `line` in a record, in time that is linear in the record. */
import { longestAnchorOf } from './anchors.ts';
import { visibleText } from './records/shaped-lines.ts';
import type { TextRange } from './types.ts';

/** Where a record has a label or a phrase, and the values in it. */
export interface Found extends TextRange {
  readonly values: ReadonlyMap<string, string>;
  /** For a request: its method and its path, between which a logger may write other fields. */
  readonly parts?: readonly TextRange[];
  /** The words of a label that the record has in another form, such as `deleted`. */
  readonly form?: string;
  /** A value may differ from the text that it was read from, as `a b` does from `a%20b`. */
  readonly isRewritten?: boolean;
}

/** Undefined if the text does not have it. */
export type Finder = (text: string) => Found | undefined;

/** The part of a phrase between two stars. */
interface Chunk {
  readonly pattern: RegExp;
  readonly names: readonly string[];
  readonly hasHex: boolean;
}

const PLACEHOLDER = /\{([A-Za-z_][\w.-]*(?::hex)?)\}/;
const NO_LITERAL = /\{[A-Za-z_][\w.-]*(?::hex)?\}|\*/;
const HEX = ':hex';
/** PostgreSQL writes a position as two halves of up to 8 digits, without their leading zeros. */
const HEX_VALUE = /^(?:0x)?([\da-f]{1,56})(?:\/([\da-f]{1,8}))?$/i;
const LETTER = String.raw`[\p{Lu}\p{Ll}\p{N}]`;
const STARTS_WORD = new RegExp(`^${LETTER}`, 'u');
const ENDS_WORD = new RegExp(`${LETTER}$`, 'u');
/** The bound on a value keeps the search linear. */
const LENGTH = '{1,500}';
const NOT_IN_VALUE = String.raw`\s,;"'()[\]{}`;

/** `*` is any text, `{name}` is a value, and a space is any white space. The phrase begins and ends with a whole word. */
export function compilePhrase(written: string): Finder {
  const phrase = visibleText(written);
  const texts = phrase.split('*');
  const compile = (): readonly Chunk[] =>
    texts.map((text, at) =>
      chunkOf(text, at === 0 ? boundaryBefore(text) : '', at === texts.length - 1 ? boundaryAfter(phrase) : ''),
    );
  let chunks: readonly Chunk[] | undefined;
  const [longest = ''] = literalsOf(phrase).toSorted((one, other) => other.length - one.length);
  return (text) => (text.includes(longest) ? findChunks((chunks ??= compile()), text) : undefined);
}

/** What every record with a phrase has. */
export const anchorOfPhrase = (phrase: string): string => longestAnchorOf(visibleText(phrase).split(NO_LITERAL));

/** The words of a phrase that are neither a star nor a value. */
export const literalsOf = (phrase: string): readonly string[] => phrase.split(/\{[A-Za-z_][\w.-]*(?::hex)?\}|[*\s]+/);

/** The earliest place of a chunk leaves the most room for the next, so no choice is ever taken back. */
function findChunks(chunks: readonly Chunk[], text: string): Found | undefined {
  const values = new Map<string, string>();
  let start: number | undefined;
  let end = 0;
  for (const { pattern, names } of chunks) {
    pattern.lastIndex = end;
    const match = pattern.exec(text);
    if (match === null) return undefined;
    names.forEach((name, at) => values.set(...valueNamed(name, String(match[at + 1]))));
    if (match[0] !== '') start ??= match.index;
    end = match.index + match[0].length;
  }
  return { start: start ?? end, end, values, isRewritten: chunks.some(({ hasHex }) => hasHex) };
}

/** `{lsn:hex}` gives `lsn` a `0x` number. Any other text stays as it is, and so has no order. */
function valueNamed(name: string, text: string): [name: string, value: string] {
  if (!name.endsWith(HEX)) return [name, text];
  const [, high, low] = HEX_VALUE.exec(text) ?? [];
  const digits = high?.concat(low?.padStart(8, '0') ?? '').replace(/^0+(?=.)/, '');
  return [name.slice(0, -HEX.length), digits === undefined ? text : `0x${digits.toUpperCase()}`];
}

function chunkOf(text: string, before: string, after: string): Chunk {
  const parts = text.split(PLACEHOLDER);
  const sources = parts.map((part, at) =>
    at % 2 === 0 ? literal(part) : valueBetween(String(parts[at - 1]), String(parts[at + 1]), (at + 1) / 2),
  );
  const start = parts[0] === '' && parts.length > 1 ? `(?<![^${NOT_IN_VALUE}=])` : before;
  return {
    pattern: new RegExp(start + sources.join('') + after, 'gu'),
    hasHex: text.includes(`${HEX}}`),
    names: parts.filter((_, at) => at % 2 === 1),
  };
}

const literal = (text: string): string => text.replace(/[$()+.?[\\\]^{|}]/g, '\\$&').replace(/\s+/g, '\\s{1,200}');

/** A value ends at the text that follows it. A look-ahead with a back reference is never tried twice. */
function valueBetween(before: string, after: string, group: number): string {
  const character = /^["']/.test(after) ? `[^${after.charAt(0)}]` : characterAfter(before);
  const value = after === '' ? `${character}${LENGTH}(?<![.:])` : `${character}${LENGTH}?`;
  const list = String.raw`\[[^[\]]${LENGTH}\]`;
  return `(?=(${list}|${value})${literal(after)})(?:\\${group})`;
}

const characterAfter = (before: string): string => `[^${NOT_IN_VALUE}${before.endsWith('/') ? '/?' : ''}]`;

const boundaryBefore = (text: string): string => (STARTS_WORD.test(text) ? `(?<!${LETTER})` : '');

/** `POST /orders` is not the start of `POST /orders/7/cancel`. */
function boundaryAfter(phrase: string): string {
  const isPath = /(?:^|[\s*"])\/[^\s*"]*$/.test(phrase);
  if (isPath) return `(?![/._-]?${LETTER})`;
  return ENDS_WORD.test(phrase) ? `(?!${LETTER})` : '';
}
