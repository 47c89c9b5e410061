/** Removes the codes with which a program colors its output and moves the cursor. */
import { stripVTControlCharacters } from 'node:util';

/** JSON writes the escape character as `\u001b`, and rsyslog as `#033`. */
const ESCAPED = /(?<!\\)\\u001b|#033(?=\[)/gi;

/** The text without those codes. */
export function withoutColors(text: string): string {
  const unescaped = text.includes('\\u001') || text.includes('#033[') ? text.replace(ESCAPED, '\u001b') : text;
  return unescaped.includes('\u001b') ? stripVTControlCharacters(unescaped) : unescaped;
}
