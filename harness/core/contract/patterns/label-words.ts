import type { TemplateSegment } from '../types.ts';
import { foldLabel, onOneLine, withoutSpacing } from './names.ts';
import { matchSegment, printSegment, readSegment } from './segments.ts';

const wordsOf = (text: string): string[] => onOneLine(text).trim().split(/\s+/u);

/** Splits a pattern such as `start {pod}` into words. Null if it has no placeholder or wildcard. */
export function readWords(text: string): readonly TemplateSegment[] | null {
  const words = wordsOf(text).map(readSegment);
  return words.some(({ kind }) => kind !== 'text') ? words : null;
}

/** The words in a binding's syntax. */
export const printWords = (words: readonly TemplateSegment[]): string => words.map(printSegment).join(' ');

/** Returns a case-insensitive matcher for these words. It gives the captured parameter values, or null for no match. */
export function wordsMatcher(words: readonly TemplateSegment[]): WordsMatcher {
  const asSpaced = wordByWord(words);
  const text = printWords(words);
  const unspaced = PUNCTUATION.test(text) && !text.includes('*') ? readWords(withoutSpacing(text)) : null;
  if (unspaced === null) return asSpaced;
  const withAnySpacing = wordByWord(unspaced);
  return (label) => asSpaced(label) ?? ifSingleValues(withAnySpacing(withoutSpacing(label)));
}

const PUNCTUATION = /[()[\]<>,;:=&+]/u;

/** Without its spaces, `set x=1, y=2` would fit `set x={value}`. */
const ifSingleValues = (captures: ReturnType<WordsMatcher>): ReturnType<WordsMatcher> =>
  [...(captures?.values() ?? [])].some((value) => PUNCTUATION.test(value)) ? null : captures;

type WordsMatcher = (label: string) => ReadonlyMap<string, string> | null;

function wordByWord(words: readonly TemplateSegment[]): WordsMatcher {
  const wanted = words.map((word) => (word.kind === 'text' ? foldLabel(word.text) : null));
  return (label) => {
    const given = wordsOf(label);
    if (given.length !== wanted.length) return null;
    const captures = new Map<string, string>();
    for (const [index, word] of words.entries()) {
      const value = given[index] ?? '';
      if (word.kind === 'text' ? foldLabel(value) !== wanted[index] : !matchSegment(word, value, captures)) return null;
    }
    return captures;
  };
}
