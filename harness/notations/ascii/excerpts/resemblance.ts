/** Tells sequence diagrams from other pictures by their outline, so that it also works for those that cannot be read. */
import type { Canvas } from '../cells/canvas.ts';
import { toCells } from '../cells/cells.ts';
import { LIFELINE } from '../cells/glyphs.ts';
import { cellsOf } from '../text-columns.ts';
import { ARROW, BARE_LIFELINES, BOX_EDGE, isTableRule, kindOfRow, shortened } from './rows.ts';

const ARROWS_MIN = 2;
/** Boxes that exchange fewer arrows are an architecture. */
const BOX_ARROWS_MIN = 4;
/** `|<-- 16 bits -->|` measures a field or a time. */
const MEASURE = /[<◄◀←][^<>◄►◀▶]*[-─━═=.][>►▶→]/gu;
const LEFTWARDS = /[<◄◀◁←] ?[-─━═=~.╌┄_/]|←|<{4}/u;
const RIGHTWARDS = /[-─━═=~.╌┄_\\] ?[>►▶▷→]|→|>{4}/u;
/** A single line that runs down between two columns. */
const PARTITION = /^([^|│]*\w {2,})[|│](?=[^|│]*$)/u;
/** A sign that a text is source code. */
export const CODE = /[\w)] \{$|\);$| :: |<-chan |<!--|\bdo$/m;
const AT_LINE = /[-─━═=~.╌┄_\\] ?[>►▶▷→]+ {0,4}[|│┃├┤+]|[|│┃├┤+] {0,4}[<◄◀◁←]+ ?[-─━═=~.╌┄_/]/u;
const FREE_ARROW =
  /^[^<+|│]*[-─=]{3}[>►▶][ .!*]*$|^[ .!*]*[<◄◀][-─=]{3}[^>+|│]*$|^[^+|│]*[-─]{2} \w[^-─<>]* [-─]+[-─>][^+|│]*$/u;
/** The head of an arrow that points up or down. */
const TIP = /(?<![^\s|│]|[\w,] )[vV^▼▲↓↑](?![^\s|│])/u;
/** The share of the arrows that a lifeline must be visible beside. */
const LIFELINE_SHARE_MIN = 0.7;

/** Whether a drawing has arrows below each other, between lifelines, tall boxes or named columns. */
export function resemblesSequence(text: string): boolean {
  const cells = toCells(text);
  if ('tooLarge' in cells) return false;
  const { canvas } = cells.straightened ?? cells;
  const lines = canvas.rows.map((_, row) => cellsOf(canvas, row).trimEnd());
  const counts = hasNamedLifelines(lines) ? (line: string) => kindOfRow(line) === 'arrow' : isMessage;
  const arrows = [...lines.entries()].filter(([, line]) => counts(line)).map(([row]) => row);
  const [first] = arrows;
  if (first === undefined || lines.slice(0, first).some((line, row) => isTableRule(line, lines[row - 1]))) return false;
  const body = lines.slice(first, Math.max(...arrows) + 1);
  const outline: Outline = {
    ...linesBeside(canvas, arrows),
    arrows: body.filter(counts),
    turns: body.filter((line) => TIP.test(line) || line.search(BOX_EDGE) >= 0).length,
    isNamed: lines.slice(0, first).some((line) => kindOfRow(line.replace(PARTITION, '$1 ')) === 'names'),
    isAnswered: [LEFTWARDS, RIGHTWARDS].every((head) => body.some((line) => head.test(line))),
  };
  if (arrows.length < ARROWS_MIN) return false;
  return outline.lifelines >= 2 ? isLadder(outline) : outline.turns === 0 && !CODE.test(text) && isExchange(outline);
}

/** Whether a drawing has names, a row of bare lifelines and no box. Its arrows with two heads are then messages too. */
const hasNamedLifelines = (lines: readonly string[]): boolean =>
  kindOfRow(lines[0] ?? '') === 'names' &&
  lines.some((line) => BARE_LIFELINES.test(line)) &&
  !/\+-|[┌└]/u.test(lines.join());

interface Outline {
  readonly lifelines: number;
  readonly walls: number;
  /** The rows that have a message. */
  readonly arrows: readonly string[];
  /** The number of rows among the arrows with the border of a box, or an arrow that points up or down. */
  readonly turns: number;
  readonly isNamed: boolean;
  /** Some arrow points each way. */
  readonly isAnswered: boolean;
}

/** In a table, a log or a tree, arrows point at texts and not at lines. */
function isLadder({ lifelines, walls, arrows, turns, isNamed, isAnswered }: Outline): boolean {
  if (isNamed && isAnswered) return lifelines >= walls;
  if (lifelines <= walls) return false;
  return arrows.some((line) => AT_LINE.test(line)) && turns <= (isAnswered ? 2 * arrows.length : 0);
}

/** Without lifelines, two of three signs must be there: names, both directions, and arrows that do not map a text to another. */
function isExchange({ walls, arrows, isNamed, isAnswered }: Outline): boolean {
  if (walls > 0) return isAnswered && arrows.length >= BOX_ARROWS_MIN;
  const areFree = arrows.every((line) => FREE_ARROW.test(line));
  return [isNamed || repeatsNames(arrows), isAnswered, areFree].filter(Boolean).length >= 2;
}

/** Whether all arrows have the same word at their left, and the same at their right. */
function repeatsNames(arrows: readonly string[]): boolean {
  const ends = arrows.map((line) =>
    /^\s*(?:\d+[.)] +)?[[(]?(\p{L}[\w ]*?)[\])]? *[-─=<◄].*[-─=>►] *[[(]?(\p{L}\w*)/u.exec(line)?.slice(1).join(),
  );
  return new Set(ends).size === 1 && !ends.includes(undefined);
}

/** Whether a line has an arrow with one head. */
export const isMessage = (line: string): boolean =>
  kindOfRow(line) === 'arrow' && ARROW.test(shortened(line).replace(MEASURE, 'x'));

/** Counts the vertical lines that pass most arrows. A wall begins at a corner, as the side of a box or a connector does. */
function linesBeside(
  canvas: Canvas,
  arrows: readonly number[],
): { readonly lifelines: number; readonly walls: number } {
  const counts = { lifelines: 0, walls: 0 };
  for (let column = 0; column < canvas.width; column++) {
    const passed = arrows.filter((row) => isPassing(canvas, row, column));
    const [top] = passed;
    if (top !== undefined && passed.length >= arrows.length * LIFELINE_SHARE_MIN)
      counts[beginsAtCorner(canvas, top, column) ? 'walls' : 'lifelines']++;
  }
  return counts;
}

const isPassing = (canvas: Canvas, row: number, column: number): boolean =>
  [row - 1, row, row + 1].filter((at) => canvas.is(at, column, LIFELINE)).length >= 2;

function beginsAtCorner(canvas: Canvas, from: number, column: number): boolean {
  let row = from - 1;
  while (canvas.is(row, column, LIFELINE)) row--;
  const sides = [column - 1, column + 1].filter((at) => /[-─━═=_]/u.test(canvas.at(row, at)));
  return sides.length === 1;
}
