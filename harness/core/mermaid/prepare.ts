import { countWhile } from '../base/collections/index.ts';
import { type Place } from '../diagram/index.ts';
import { findFrontMatter, type FrontMatter } from './front-matter.ts';

/**
 * The lexer's input: the text without the front matter, directives and comment lines that Mermaid removes first. It
 * keeps the origin of each piece, so positions stay correct (Mermaid's own line numbers do not).
 */
export interface Prepared {
  readonly text: string;
  /** Maps an offset in `text` to a 1-based line and column in the original text. */
  readonly place: (offset: number) => Place;
  readonly frontMatter: FrontMatter | null;
}

/** What is left of a text after some cuts. */
interface Pieced {
  readonly text: string;
  /** Maps an offset in `text` to the original text. */
  readonly originOf: (offset: number) => number;
}

const uncut = (text: string): Pieced => ({ text, originOf: (offset) => offset });

interface Range {
  readonly start: number;
  readonly end: number;
}

/**
 * Replaces the `#` of an entity code, and `ENTITY_END` its `;`, so that neither ends a text. Both are Unicode
 * noncharacters of one code unit, which keeps offsets unchanged.
 */
export const ENTITY_START = '\uFDD0';
/** See `ENTITY_START`. */
export const ENTITY_END = '\uFDD1';

/** Preprocesses a text for the lexer, with the same steps in the same order as Mermaid. */
export function prepare(given: string): Prepared {
  // Normalizing line endings does not change any line or column number.
  const whole = singleQuoteAttributes(given.replace(/\r\n?/g, '\n'));
  const frontMatter = findFrontMatter(whole);
  let pieced = cut(uncut(whole), [{ start: 0, end: frontMatter?.end ?? 0 }]);
  pieced = cut(pieced, directivesIn(pieced.text));
  pieced = cut(pieced, commentLinesIn(pieced.text));
  const blank = pieced.text.length - pieced.text.trimStart().length;
  pieced = cut(pieced, [{ start: 0, end: blank }]);
  const lineStarts = lineStartsOf(whole);
  return {
    text: `${markEntities(pieced.text)}\n`,
    place: (offset) => placeOf(pieced.originOf(Math.min(offset, pieced.text.length)), lineStarts),
    frontMatter,
  };
}

/** Removes directives a second time, as Mermaid does to find the header. The first removal can form new ones. */
export const withoutDirectives = (text: string): string =>
  text.includes('%%{') ? cut(uncut(text), directivesIn(text)).text : text;

function cut(source: Pieced, ranges: readonly Range[]): Pieced {
  const cuts = ranges.filter(({ start, end }) => start < end);
  if (cuts.length === 0) return source;
  let text = '';
  const pieces = [0, ...cuts.map(({ end }) => end)].map((origin, index) => {
    const start = text.length;
    text += source.text.slice(origin, cuts[index]?.start);
    return { start, shift: origin - start };
  });
  // Of several pieces that start at one offset, only the last is non-empty.
  const shiftAt = (offset: number): number =>
    pieces[countWhile(pieces, ({ start }) => start <= offset) - 1]?.shift ?? 0;
  return { text, originOf: (offset) => source.originOf(offset + shiftAt(offset)) };
}

function lineStartsOf(text: string): readonly number[] {
  const starts = [0];
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return starts;
}

function placeOf(offset: number, lineStarts: readonly number[]): Place {
  const line = countWhile(lineStarts, (start) => start <= offset);
  return { line, column: offset - (lineStarts[line - 1] ?? 0) + 1 };
}

/** Mermaid turns `x="1"` inside anything that looks like a tag into `x='1'`, also in the middle of a text. */
function singleQuoteAttributes(text: string): string {
  const parts: string[] = [];
  let done = 0;
  const opening = /<\w/g;
  for (let found = opening.exec(text); found !== null; found = opening.exec(text)) {
    const close = text.indexOf('>', found.index);
    if (close === -1) break;
    const tag = text.slice(found.index, close);
    parts.push(text.slice(done, found.index), tag.replace(/="([^"]*)"/g, "='$1'"));
    done = close;
    opening.lastIndex = close;
  }
  return parts.length === 0 ? text : parts.join('') + text.slice(done);
}

/**
 * Finds `%%{ word … }%%` directives, which may span lines. If `}%%` is missing, Mermaid silently removes one more word
 * or else the rest of the text.
 */
function directivesIn(text: string): readonly Range[] {
  const ranges: Range[] = [];
  const opening = /%%\{\s*\w+(?:\s*:)?\s*/y;
  const word = /\w+\s*/y;
  let at = text.indexOf('%%{');
  while (at !== -1) {
    opening.lastIndex = at;
    const found = opening.exec(text);
    if (found === null) {
      at = text.indexOf('%%{', at + 1);
      continue;
    }
    let end = at + found[0].length;
    word.lastIndex = end;
    const single = word.exec(text);
    end = single === null ? indexOrEnd(text, '}%%', end) : end + single[0].length;
    if (text.startsWith('}%%', end)) end += 3;
    ranges.push({ start: at, end });
    at = text.indexOf('%%{', end);
  }
  return ranges;
}

function indexOrEnd(text: string, sought: string, from: number): number {
  const found = text.indexOf(sought, from);
  return found === -1 ? text.length : found;
}

/** Finds comment lines, together with the blank lines above them. A bare `%%` is left for the lexer to skip. */
function commentLinesIn(text: string): readonly Range[] {
  const ranges: Range[] = [];
  let blankFrom = 0;
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf('\n', start);
    const end = newline === -1 ? text.length : newline + 1;
    const line = text.slice(start, end);
    const content = line.trimStart();
    if (/^%%(?!\{)[^\n]/.test(content)) ranges.push({ start: blankFrom, end });
    if (content !== '') blankFrom = end;
    start = end;
  }
  return ranges;
}

/**
 * Marks entity codes. Like Mermaid, it first drops a `;` from lines that resemble a flowchart's `style` or `classDef`.
 */
function markEntities(text: string): string {
  if (!text.includes('#')) return text;
  return text
    .split('\n')
    .map((line) => dropStyleSemicolon(dropStyleSemicolon(line, 'style'), 'classDef'))
    .map((line) => line.replace(/#(\w+);/g, `${ENTITY_START}$1${ENTITY_END}`))
    .join('\n');
}

/** Replaces the dropped `;` with a space, which keeps offsets unchanged and has no other effect. */
function dropStyleSemicolon(line: string, word: string): string {
  const from = line.indexOf(word);
  const last = line.lastIndexOf(';');
  if (from === -1 || last === -1) return line;
  const between = line.slice(from + word.length, last);
  return /:[^\s:#]*#/.test(between) ? `${line.slice(0, last)} ${line.slice(last + 1)}` : line;
}
