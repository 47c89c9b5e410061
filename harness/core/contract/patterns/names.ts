import { memoize } from '../../base/collections/index.ts';
import { editDistance } from '../../base/diagnostics/index.ts';

/** Replaces line breaks and `<br/>` with spaces. */
export const onOneLine = (text: string): string => text.replace(/<br\s*\/?>|\r?\n/giu, ' ');

/** Normalizes a participant name by ignoring case, spaces, `-` and `_`: `API Server` equals `api-server`. */
export function foldName(name: string): string {
  let folded = foldedNames.get(name);
  if (folded === undefined) {
    folded = onOneLine(name.normalize('NFKC'))
      .replace(/[\s_-]+/gu, '')
      .toLowerCase();
    if (foldedNames.size >= NAMES_CACHED_MAX) foldedNames.clear();
    foldedNames.set(name, folded);
  }
  return folded;
}

/** Cached, because a trace has few names and many events. */
const foldedNames = new Map<string, string>();
const NAMES_CACHED_MAX = 100_000;

/** Normalizes a label for comparison, ignoring case and differences in whitespace. */
export const foldLabel = memoize((label) =>
  withoutSpacing(onOneLine(label.normalize('NFKC')).replace(/[\u200b\u2060\u00ad]/gu, '')).toLowerCase(),
);

/** Leaves one space between words, and none around brackets and separators: `load (a, b)` gives `load(a,b)`. */
export const withoutSpacing = (text: string): string =>
  text
    .trim()
    .replace(/\s+/gu, ' ')
    .replace(/ ?([()[\]<>,;:=&+]) ?/gu, '$1');

const WORD = /[\p{L}\p{N}_]/u;

/**
 * Whether `label` starts with the whole words of `prefix`: `Watch Pods with` is not a prefix of `Watch Pods without`.
 * Both must be normalized.
 */
export function beginsAtWord(label: string, prefix: string): boolean {
  if (prefix === '' || !label.startsWith(prefix)) return false;
  const next = label.charAt(prefix.length);
  return next === '' || !WORD.test(next) || !WORD.test(prefix.charAt(prefix.length - 1));
}

/** Only this many characters are compared, to keep suggestions cheap. */
const COMPARED_MAX = 80;

/** The candidate that was probably meant, or undefined where none is close. */
export function closest(name: string, candidates: readonly string[]): string | undefined {
  const wanted = foldLabel(name).slice(0, COMPARED_MAX);
  let best: string | undefined;
  let bestDistance = Math.max(2, Math.floor(wanted.length / 3)) + 1;
  for (const candidate of candidates.slice(0, 1_000)) {
    const folded = foldLabel(candidate).slice(0, COMPARED_MAX);
    const distance = editDistance(wanted, folded.length > wanted.length * 2 ? folded.slice(0, wanted.length) : folded);
    if (distance < bestDistance) [best, bestDistance] = [candidate, distance];
  }
  return best;
}

/** The candidate that a name was probably mistyped from: at most one letter in three differs, which rules out short names. */
export function mistypedFrom(name: string, candidates: readonly string[]): string | undefined {
  const near = closest(name, candidates);
  if (near === undefined || near.length > COMPARED_MAX) return undefined;
  return editDistance(foldLabel(name).slice(0, COMPARED_MAX), foldLabel(near)) * 3 <= name.length ? near : undefined;
}

/** Whether one letter is added, left out, replaced or swapped with the next. */
export const isOneEditApart = (one: string, other: string): boolean =>
  Math.abs(one.length - other.length) <= 1 && editDistance(one, other) === 1;

/** A hint that names the nearest candidate, or else lists a few. */
export function suggest(name: string, candidates: readonly string[], what: string): string {
  const near = closest(name, candidates);
  if (near !== undefined) return `did you mean ${quoted(near)}?`;
  if (candidates.length === 0) return `there are no ${what}`;
  const listed = candidates.slice(0, 8).map(quoted).join(', ');
  return `${what}: ${listed}${candidates.length > 8 ? ', …' : ''}`;
}

/** Quotes user text for a message, on one line and truncated. */
export function quoted(text: string): string {
  const line = onOneLine(text).trim().replace(/\s+/gu, ' ');
  return `"${line.length > 60 ? `${line.slice(0, 57)}…` : line}"`;
}

const SLIPS_MAX = 2;

/** Stricter than `mistypedFrom`: also a long word has at most two edits. */
export const isSlipOf = (word: string, other: string): boolean =>
  mistypedFrom(word, [other]) !== undefined && editDistance(word, other) <= SLIPS_MAX;
