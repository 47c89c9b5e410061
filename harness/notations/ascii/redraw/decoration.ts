/** Erases the marks that cannot be a message: those without an arrowhead that sit on a lifeline or in a margin. */
import type { Row } from '../cells/canvas.ts';
import { cellsIn } from '../text-columns.ts';

const HEAD = /[-─━═=~._*] ?[>►▶▷]|[<◄◀◁] ?[-─━═=~._*]|[→←]/u;
/** `... an hour later ...`. A keyword there would open a frame. */
const PAUSE = /^[\s|│]*[([]?([.~*/:]) ?\1(?!\W*(?:alt|else|opt|loop|par)\b)[^<>]*\p{L}[^<>]*\1 ?\1[)\]]?[\s|│]*$/u;
/** A few signs that stand alone, such as `//`, `\|/`, `-+-` or `v`. Crosses and corners have a meaning. */
const MARK = /(?<!\S)(?:[-─━═=~≈.·…⋮:;'"`^*_+/\\|│┴┬▼▽↓●○■()]{1,7}|(?<!\w )[vVoO](?! \w))(?!\S)(?<!\w .(?= \w))/gu;
/** The line work of a bracket or an axis. */
const MARGIN_MARK = /(?<!\S)(?:[-─_+/\\|│┌┐└┘├┤╮╯^▼▲↓↑}):.']+|[vV])(?!\S)(?<!\w [-+/:.](?= \w))/gu;
/** A rule of stars or waves. A rule of dashes or dots may be an arrow that has lost its head. */
const ORNAMENT = /[*~]{4,}/gu;

/** A row of the body without its decoration. `columns` are those of the lifelines. */
export function withoutDecoration(row: Row, columns: readonly number[]): Row {
  const cells = cellsIn(row);
  const glyphs = [...row.glyphs];
  const erase = (from: number, length: number): void => {
    for (let at = from; at < from + length; at++) glyphs[at] = columns.includes(at) ? '|' : ' ';
  };
  if (PAUSE.test(cells)) erase(0, cells.length);
  // Beside an arrow, only a single sign on the lifeline is safe to erase.
  for (const column of columns) if (/^\W [+*o] \W$/u.test(`  ${cells}  `.slice(column, column + 5))) erase(column, 1);
  if (!HEAD.test(cells)) {
    const marks = [...cells.matchAll(MARK)].filter((mark) => isOnLifeline(mark, columns));
    for (const { 0: mark, index } of [...marks, ...cells.matchAll(ORNAMENT)]) erase(index, mark.length);
  }
  return { ...row, glyphs };
}

/** A row of the body without the brackets and axes in its margins. */
export function withoutBrackets(row: Row, columns: readonly number[]): Row {
  const glyphs = [...row.glyphs];
  for (const { from, text } of marginsOf(cellsIn(row), columns))
    for (const { 0: mark, index } of text.matchAll(MARGIN_MARK))
      glyphs.fill(' ', from + index, from + index + mark.length);
  return { ...row, glyphs };
}

/** A line that leaves a lifeline to one side, as in `|--+`, begins a message. */
function isOnLifeline({ 0: mark, index }: RegExpExecArray, columns: readonly number[]): boolean {
  const centre = index + (mark.length - 1) / 2;
  return !/^[|│]([-─].*)?$|[-─][|│]$/u.test(mark) && columns.some((column) => Math.abs(column - centre) <= 1);
}

/** The margins of a row, unless an arrow or a line from a lifeline reaches into them. */
function marginsOf(cells: string, columns: readonly number[]): readonly { from: number; text: string }[] {
  const [first, last] = [Math.min(...columns), Math.max(...columns)];
  return [
    { from: 0, text: cells.slice(0, first), edge: cells.slice(first - 1, first + 1) },
    { from: last + 1, text: cells.slice(last + 1), edge: cells.slice(last, last + 2) },
  ].filter(({ text, edge }) => !HEAD.test(text) && /^[^-─]?[|│├┤+:][^-─]?$/u.test(edge));
}
