import { shortened } from '../disclosure/long-text.ts';

/**
 * Markup that is safe to insert into a page. Only the functions in this file create it, so plain text cannot be
 * mistaken for it.
 */
export type Markup = { readonly markup: string };

type Part = Markup | string | number | readonly Markup[] | null;

const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ["'", '&#39;'],
]);

/** Escapes text for element content and quoted attributes. Invisible control characters become `�`. */
export const escapeText = (text: string): string =>
  text
    .replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069\ufffe\uffff]|\p{Cs}/gu, '�')
    .replace(/[&<>"']/g, (character) => ENTITIES.get(character) ?? character);

/** A template whose values are escaped, unless they are markup already. Every attribute in it must be quoted. */
export function html(texts: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  const [first = '', ...rest] = folded(texts);
  let markup = first;
  parts.forEach((part, index) => {
    markup += rendered(part) + (rest[index] ?? '');
  });
  return { markup };
}

/** Collapses the line breaks in a template's literal parts. Interpolated values are never changed. */
function folded(texts: TemplateStringsArray): readonly string[] {
  // This runs in browsers too, and many lack `getOrInsertComputed`.
  const known = FOLDED.get(texts) ?? texts.map((text) => text.replace(/\s*\n\s*/g, ' '));
  FOLDED.set(texts, known);
  return known;
}

const FOLDED = new WeakMap<TemplateStringsArray, readonly string[]>();

function rendered(part: Part): string {
  if (part === null) return '';
  if (typeof part === 'number') return String(rounded(part));
  if (typeof part === 'string') return escapeText(shortened(part));
  if ('markup' in part) return part.markup;
  return part.map(({ markup }) => markup).join('');
}

/** Rounds a coordinate to a hundredth of a pixel, so that the output is identical on every machine. */
const rounded = (value: number): number => Math.round(value * 100) / 100;

export const NOTHING: Markup = { markup: '' };

/** Trusted text of our own, such as the style sheet. */
export const verbatim = (markup: string): Markup => ({ markup });
