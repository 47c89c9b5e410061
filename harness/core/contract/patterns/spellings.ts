/** Removes decoration from the label of an arrow. */

const TAG = /<(b|i|u|em|strong|code|tt|small|span|font)(?:\s[^<>]{0,200})?>(.{0,500}?)<\/\1>/giu;
const EMPHASIS = /(?<![\p{L}\p{N}/:*_.-])(\*{1,3}|_{1,2}|`|"{1,2})(?=[^\s*_])(.{1,200}?)(?<=\S)\1(?![\p{L}\p{N}/])/gu;
/** `1.`, `2a)`, `(3)`, `[4]`, `1.2`, `Step 5:` and circled digits. Three digits may be a status. */
const STEP_NUMBER =
  /^(?:(?:step\s+)?\d{1,2}(?:\.\d{1,2})*[a-z]?(?:[.):]|\s[-–])\s+|\d{1,2}(?:\.\d{1,2})+\s+|[([]\d{1,2}[a-z]?[)\]]\s*|[①-⑳]\s*)/iu;
/** `(A)`, `(B2)` and `c)`, as in the OAuth RFCs. */
const STEP_LETTER = /^(?:\([A-Z]\d?\)\s*|\(?[A-Za-z]\)\s+)(?=[^\s=])/u;
const CLOSING_PUNCTUATION = /(?<=[^\s.,;:!?。])(?:[.,;:!?。！？…]{1,3}|\s[;:!?])$/u;
const CALL = /^([\p{L}_][\p{L}\p{N}_./:$#-]*)\((?!.*\)\??\.).*\)(?:\s?:\s?[\p{L}_][\p{L}\p{N}_.<>[\]?]*)?$/u;

/** The text without HTML formatting tags, Markdown emphasis, backticks and quotes. */
export const withoutMarkup = (text: string): string => withoutOneLayer(withoutOneLayer(text));

const withoutOneLayer = (text: string): string => text.replace(TAG, '$2').replace(EMPHASIS, '$2');

/** The label without markup, step number or letter, and closing punctuation. */
export const plainLabel = (text: string): string =>
  withoutMarkup(text).trim().replace(STEP_NUMBER, '').replace(STEP_LETTER, '').replace(CLOSING_PUNCTUATION, '');

/** How many characters the step number or letter at the start of a label has. */
export const stepMarkLength = (text: string): number =>
  text.length - text.replace(STEP_NUMBER, '').replace(STEP_LETTER, '').length;

/** Spellings of a label other than the label itself: its plain form, and `getUser` for `getUser(id)`. */
export function otherSpellings(label: string): string[] {
  const plain = plainLabel(label);
  return [...new Set([plain, CALL.exec(plain)?.[1] ?? plain])].filter((text) => text !== label && text !== '');
}
