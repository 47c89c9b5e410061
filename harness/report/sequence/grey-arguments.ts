import { splitLabel } from '../../core/contract/index.ts';
import { html, type Markup } from '../markup.ts';

/** The wrapped lines of a label, with these arguments and words in grey. Each may continue on the next line. */
export function greyArguments(lines: readonly string[], texts: readonly string[]): readonly (string | Markup)[] {
  if (texts.length === 0) return lines;
  // Wrapping changes only the spaces, so positions are counted without them.
  const parts = splitLabel(lines.join(' ')).map(({ text }) => withoutSpaces(text));
  const ranges = texts.map(withoutSpaces).flatMap((text) => rangesOf(parts, text));
  let position = 0;
  const isGrey = (character: string): boolean => {
    const start = position;
    position += withoutSpaces(character).length;
    return ranges.some(([first, end]) => first < position && start < end);
  };
  return lines.map((line) => html`${runsOf(line, isGrey).map(drawRun)}`);
}

const withoutSpaces = (text: string): string => text.replace(/\s/gu, '');

/** Where the text is a whole argument or a stretch of whole words, or else begins one at which a long label was cut. */
function rangesOf(parts: readonly string[], text: string): (readonly [start: number, end: number])[] {
  const label = parts.join('');
  let end = 0;
  const borders = [0, ...parts.map((part) => (end += part.length))];
  return borders.flatMap((start) => {
    const rest = label.slice(start);
    const isWhole = rest.startsWith(text) && borders.includes(start + text.length);
    const isCut = rest.endsWith('…') && rest !== '…' && text.startsWith(rest.slice(0, -1));
    return isWhole || isCut ? [[start, start + text.length] as const] : [];
  });
}

interface Run {
  text: string;
  readonly isGrey: boolean;
}

function runsOf(line: string, isGreyAt: (character: string) => boolean): Run[] {
  const runs: Run[] = [];
  for (const character of line) {
    const [last, isGrey] = [runs.at(-1), isGreyAt(character)];
    if (last?.isGrey === isGrey) last.text += character;
    else runs.push({ text: character, isGrey });
  }
  return runs;
}

const drawRun = ({ text, isGrey }: Run): Markup =>
  isGrey ? html`<tspan class="prose">${text}</tspan>` : html`${text}`;
