/** Removes the codes with which a program colors its output and moves the cursor. */
import ansiRegex from 'ansi-regex';

const CODES = ansiRegex();

/** JSON writes the escape character as `\u001b`. */
export function withoutColors(text: string): string {
  const unescaped = text.includes('\\u001') ? text.replace(/(?<!\\)\\u001b/gi, '\u001b') : text;
  return unescaped.includes('\u001b') ? unescaped.replace(CODES, '') : unescaped;
}
