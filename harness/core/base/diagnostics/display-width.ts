import { eastAsianWidth } from 'get-east-asian-width';

/**
 * Measures text as a terminal displays it, so that a code frame's caret lines up after tabs, CJK characters (two
 * columns) and combining accents (none). Widths follow Unicode UAX 11 (East Asian Width).
 */
const TAB_COLUMNS = 4;

const NO_WIDTH = /^[\p{Mn}\p{Me}\p{Cf}]$/u;
const EMOJI = /^\p{Emoji_Presentation}$/u;

function columnsOf(character: string): number {
  const codePoint = character.codePointAt(0) ?? 0;
  if (codePoint < 0x300) return codePoint === 0xad ? 0 : 1;
  if (NO_WIDTH.test(character)) return 0;
  return eastAsianWidth(codePoint) === 2 || EMOJI.test(character) ? 2 : 1;
}

/** The width of one line in terminal columns. Tabs must already be expanded with `expandTabs`. */
export function displayWidth(text: string): number {
  let columns = 0;
  for (const character of text) columns += columnsOf(character);
  return columns;
}

/** Replaces each tab with spaces up to the next multiple of four columns. */
export function expandTabs(text: string): string {
  let out = '';
  let columns = 0;
  for (const character of text) {
    const piece = character === '\t' ? ' '.repeat(TAB_COLUMNS - (columns % TAB_COLUMNS)) : character;
    out += piece;
    columns += displayWidth(piece);
  }
  return out;
}

/**
 * Makes untrusted text safe to print in a terminal. Control characters become symbols such as `␛`, so that a label
 * cannot move the cursor or fake a verdict. Direction overrides, which reorder the displayed text, become `�`.
 */
export function printable(text: string): string {
  return text
    .replace(/[\u0000-\u001f\u007f]/g, (control) =>
      control === '\u007f' ? '␡' : String.fromCharCode(0x2400 + control.charCodeAt(0)),
    )
    .replace(/[\u0080-\u009f\u202a-\u202e\u2066-\u2069]/g, '�');
}

/** Like `printable`, but keeps line breaks. */
export const printableLines = (text: string): string => text.split('\n').map(printable).join('\n');

/**
 * Formats a value as JSON that is safe to print. It also escapes the characters that `JSON.stringify` leaves for a
 * terminal or a CI runner to interpret: C1 controls, DEL, direction overrides, and the second `#` of `##[`. Parsing the
 * JSON restores them.
 */
export const printableJson = (value: unknown, replacer?: (key: string, value: unknown) => unknown): string =>
  JSON.stringify(value, replacer, 2).replace(
    /[\u007f-\u009f\u202a-\u202e\u2066-\u2069]|(?<=#)#(?=(?:vso)?\[)/gi,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
