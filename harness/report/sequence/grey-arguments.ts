import { html, type Markup } from '../html/markup.ts';

/** The wrapped lines of a label, with these arguments and words in grey. Each may continue on the next line. */
export function greyArguments(lines: readonly string[], texts: readonly string[]): readonly (string | Markup)[] {
  if (texts.length === 0) return lines;
  // Wrapping changes only the spaces, so positions are counted without them.
  const label = withoutSpaces(lines.join(''));
  const ranges = texts.map(withoutSpaces).flatMap((text) => {
    const asArgument = rangesOf(label, text);
    return asArgument.length > 0 ? asArgument : wordRangesOf(lines, text);
  });
  let position = 0;
  const isGrey = (character: string): boolean => {
    const start = position;
    position += withoutSpaces(character).length;
    return ranges.some(([first, end]) => first < position && start < end);
  };
  return lines.map((line) => html`${runsOf(line, isGrey).map(drawRun)}`);
}

const withoutSpaces = (text: string): string => text.replace(/\s/gu, '');

/** Where the text is a whole argument, or else begins one at which a long label was cut. */
function rangesOf(label: string, text: string): (readonly [start: number, end: number])[] {
  return [...label.matchAll(/[(,]/gu)].flatMap(({ index }) => {
    const rest = label.slice(index + 1);
    const isWhole = rest.startsWith(`${text},`) || rest.startsWith(`${text})`);
    const isCut = rest.endsWith('…') && text.startsWith(rest.slice(0, -1));
    return isWhole || isCut ? [[index + 1, index + 1 + text.length] as const] : [];
  });
}

/** Where the text begins at the start of a word. */
function wordRangesOf(lines: readonly string[], text: string): (readonly [start: number, end: number])[] {
  const label = lines.join(' ');
  return [...label.matchAll(/(?<=^|[\s)])\S/gu)].flatMap(({ index }) => {
    const start = withoutSpaces(label.slice(0, index)).length;
    return withoutSpaces(label.slice(index)).startsWith(text) ? [[start, start + text.length] as const] : [];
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
