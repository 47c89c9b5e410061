import { eastAsianWidth } from 'get-east-asian-width';

const PRINTABLE_ASCII = /^[ -~]*$/u;

/** Created on first use, because it loads ICU data, which takes longer than reading most diagrams. */
let segmenter: Intl.Segmenter | undefined;

/** Splits a text into the characters that a reader sees (Unicode UAX 29). */
export function graphemesOf(text: string): readonly string[] {
  if (PRINTABLE_ASCII.test(text)) return text.split('');
  segmenter ??= new Intl.Segmenter(undefined, { granularity: 'grapheme' });
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** Splits a text into terminal columns. The second column of a wide character is the empty string. */
export const cellsOf = (text: string): readonly string[] =>
  graphemesOf(text).flatMap((grapheme) => (graphemeWidth(grapheme) === 2 ? [grapheme, ''] : grapheme));

/** An emoji presentation selector or a joiner makes the whole cluster wide. */
export const graphemeWidth = (grapheme: string): 1 | 2 =>
  /[\ufe0f\u200d]/u.test(grapheme) ? 2 : codePointWidth(grapheme.codePointAt(0) ?? 0x20);

/** The columns of a code point (Unicode UAX 11). Ambiguous characters, such as lines and arrows, take one. */
export const codePointWidth = (codePoint: number): 1 | 2 => (codePoint < 0x1100 ? 1 : eastAsianWidth(codePoint));
