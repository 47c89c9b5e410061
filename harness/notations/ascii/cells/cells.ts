import { withPlainFrames } from '../frames/sign-frames.ts';
import { straighten, type Straightened } from '../straighten/straighten.ts';
import { Canvas, type Row } from './canvas.ts';
import { codePointWidth, graphemesOf, graphemeWidth } from './display-width.ts';
import { isStem, VERTICAL } from './glyphs.ts';
import { withPlainShafts } from './odd-shafts.ts';
import { withStraightReplies } from './reply-hooks.ts';

/** Larger diagrams are rejected, to bound the parsing time. */
export const LINES_MAX = 10_000;
export const COLUMNS_MAX = 4_000;
export const CHARACTERS_MAX = 2_000_000;
const TAB_WIDTH = 8;

/** The diagram as a grid. `firstRowShift` is the indentation that was restored to its first row. */
export interface Cells {
  readonly canvas: Canvas;
  readonly firstRow: number;
  readonly firstRowShift: number;
  /** The grid with its lifelines aligned, or null if no row is out of line. */
  readonly straightened: (Omit<Straightened, 'rows'> & { readonly canvas: Canvas }) | null;
}

/**
 * Diagrams with more cells are not cached. The cache holds one diagram and avoids `WeakRef`, which would keep every
 * diagram alive until the current synchronous job ends.
 */
export const REMEMBERED_MAX = 200_000;

/** Caches the last text's grid, because a text is usually tested with `looksLikeAscii` and then read. */
let last: { readonly text: string; readonly cells: Cells } | null = null;

/** Converts a text to a grid of unclaimed cells, or says why it is too large. */
export function toCells(text: string): Cells | { readonly tooLarge: string; readonly line: number } {
  if (last?.text === text) return { ...last.cells, canvas: last.cells.canvas.unclaimed() };
  const cells = gridOf(text);
  if ('tooLarge' in cells) return cells;
  last = cells.canvas.cells > REMEMBERED_MAX ? null : { text, cells };
  return cells;
}

function gridOf(text: string): Cells | { readonly tooLarge: string; readonly line: number } {
  if (text.length > CHARACTERS_MAX) return { tooLarge: `${text.length} characters`, line: 1 };
  const lines = withoutPageBreaks(text.split(/\r\n|\n|\r/));
  if (lines.length > LINES_MAX) return { tooLarge: `${lines.length} lines`, line: LINES_MAX };
  const wide = lines.findIndex((line) => line.length > COLUMNS_MAX);
  if (wide >= 0) return { tooLarge: `a line of ${lines[wide]?.length ?? 0} characters`, line: wide + 1 };
  const tabbed = lines.findIndex((line) => columnsIn(line) > COLUMNS_MAX);
  if (tabbed >= 0) return { tooLarge: `a line of ${columnsIn(lines[tabbed] ?? '')} columns`, line: tabbed + 1 };
  const columns = lines.reduce((sum, line) => sum + columnsIn(line), 0);
  if (columns > CHARACTERS_MAX) return { tooLarge: `${columns} cells`, line: 1 };
  const rows = withStraightReplies(
    withPlainShafts(withPlainFrames(withColonLines(layOut(lines, commentPrefix(lines))))),
  );
  const firstRow = firstDrawnRow(rows);
  const shift = firstRow < 0 ? 0 : lostIndent(rows, firstRow);
  const first = rows[firstRow];
  if (shift > 0 && first !== undefined) rows[firstRow] = indented(first, shift);
  const { rows: straight, moved, ambiguous } = straighten(rows);
  const straightened =
    moved.length + ambiguous.length === 0 ? null : { canvas: new Canvas(straight), moved, ambiguous };
  return { canvas: new Canvas(rows), firstRow, firstRowShift: shift, straightened };
}

/** The width of a line with its tabs expanded, counting each character as one column. */
function columnsIn(line: string): number {
  if (!line.includes('\t')) return line.length;
  return line.split('\t').reduce((sum, part, index) => {
    const start = index === 0 ? 0 : TAB_WIDTH * (Math.floor(sum / TAB_WIDTH) + 1);
    return start + part.length;
  }, 0);
}

/** The page footer and page header of an RFC. */
const PAGE_FOOT = /^\S.*\[Page \d+\]\s*$/;
const PAGE_HEAD = /^\f?(?:RFC \d+|Internet-Draft)\s.*\s\p{L}+ \d{4}\s*$/u;
/** The maximum number of lines from a page footer to the next page header. */
const PAGE_BREAK_LINES = 3;

/** Blanks out the page footers and headers that can interrupt a diagram. Line numbers do not change. */
function withoutPageBreaks(lines: readonly string[]): readonly string[] {
  let foot = -Infinity;
  return lines.map((line, index) => {
    if (PAGE_FOOT.test(line)) {
      foot = index;
      return '';
    }
    return index - foot <= PAGE_BREAK_LINES && PAGE_HEAD.test(line) ? '' : line;
  });
}

// ---------------------------------------------------------------------------------------------------- comment prefixes

const PREFIX = /^[ \t]*(\/{2,3}!?|\*|#|;{1,3}|>(?: ?>)*|--|%{1,2})(?=[ \t]|$)/;
/**
 * A line that only opens or closes a comment, string, fence or tag around the diagram. A tag or fence may be inside a
 * comment.
 */
const COMMENT_END =
  /^[ \t]*(?:\/\*[*!]?|\*{1,2}\/|<!--|-->|"""|'''|(?:(?:\*|\/{2,3}!?|#|;{1,3})[ \t]+)?(?:```[a-z]*|<\/?(?:pre|code|tt|blockquote)>|\{@code|\}))[ \t]*$/;
const PREFIX_SHARE = 0.9;
const PREFIXED_MIN = 3;

/** The comment marker at the start of a line, in any common language, or null. */
export const commentSignOf = (line: string): string | null => PREFIX.exec(line)?.[1] ?? null;

/** The comment marker that starts nearly every line, so that diagrams in source comments can be read unchanged. */
function commentPrefix(lines: readonly string[]): string | null {
  const signs = new Map<string, number>();
  let inked = 0;
  for (const line of lines) {
    if (line.trim() === '' || COMMENT_END.test(line)) continue;
    inked++;
    const sign = PREFIX.exec(line)?.[1];
    if (sign !== undefined) signs.set(sign, (signs.get(sign) ?? 0) + 1);
  }
  const [sign, count] = [...signs].sort((a, b) => b[1] - a[1])[0] ?? ['', 0];
  // Even in a short diagram, allow one line without the marker.
  const isNearlyAll = count >= inked * PREFIX_SHARE || (count >= PREFIXED_MIN && count >= inked - 1);
  return count >= 2 && isNearlyAll ? sign : null;
}

// -------------------------------------------------------------------------------------------------------- width models

/**
 * How the tool that drew a row counted columns. `display` is the width in a terminal. `code-points` gives a combining
 * mark its own column, as PlantUML does up to 2026.1. `utf16` is `String.length`.
 */
type WidthModel = 'display' | 'code-points' | 'utf16';
const MODELS: readonly WidthModel[] = ['display', 'code-points', 'utf16'];
/** For simple lines, `display` gives the same result as `code-points`, so it need not be tried. */
const SIMPLE_MODELS: readonly WidthModel[] = ['code-points', 'utf16'];
/** Whether each grapheme of a line is a single code point, as in most Chinese, Japanese and Korean text. */
const isSimple = (line: string): boolean =>
  /^[\t\u0020-\u02ff\u2010-\u2027\u2190-\u2319\u2400-\u25fc\u3001-\u3029\u3041-\u3096\u30a0-\u30ff\u4e00-\u9fff\uac00-\ud7a3]*$/.test(
    line,
  );

/**
 * Lays out the rows. Rows on which all width models agree fix the columns, and each other row uses the model that fits
 * best.
 */
function layOut(lines: readonly string[], prefix: string | null): Row[] {
  const plain = lines.map((line) => (hasOneWidth(line) ? layOutRow(line, 'code-points', prefix) : null));
  const columns = new Set(
    plain.flatMap((row) => row?.glyphs.flatMap((glyph, column) => (isUpright(glyph) ? [column] : [])) ?? []),
  );
  return lines.map((line, index) => plain[index] ?? bestFit(line, prefix, (column) => (columns.has(column) ? 1 : 0)));
}

const hasOneWidth = (line: string): boolean => /^[\u0000-\u02ff\u2010-\u2027\u2190-\u2319\u2400-\u25fc]*$/.test(line);

/** Whether a glyph is a vertical line or the corner of a box. */
const isUpright = (glyph: string): boolean => isStem(glyph) || ",.`'".includes(glyph);

function bestFit(line: string, prefix: string | null, support: (column: number) => number): Row {
  let best: Row = { glyphs: [], offsets: [] };
  let bestScore = -1;
  for (const model of isSimple(line) ? SIMPLE_MODELS : MODELS) {
    const row = layOutRow(line, model, prefix);
    const score = row.glyphs.reduce((sum, glyph, column) => (isStem(glyph) ? sum + support(column) : sum), 0);
    if (score > bestScore) [best, bestScore] = [row, score];
  }
  return best;
}

function layOutRow(line: string, model: WidthModel, prefix: string | null): Row {
  const glyphs: string[] = [];
  const offsets: number[] = [];
  const skipped = skippedLength(line, prefix);
  let offset = 0;
  for (const glyph of model === 'display' ? graphemesOf(line) : line) {
    if (glyph === '\t') {
      do {
        glyphs.push(' ');
        offsets.push(offset);
      } while (glyphs.length % TAB_WIDTH !== 0);
    } else {
      glyphs.push(offset < skipped || isUnseen(glyph) ? ' ' : glyph);
      offsets.push(offset);
      for (let extra = columnsOf(glyph, model); extra > 1; extra--) {
        glyphs.push('');
        offsets.push(offset);
      }
    }
    offset += glyph.length;
  }
  offsets.push(line.length);
  return { glyphs, offsets };
}

/** Whether a glyph is whitespace or a control character. The comparisons skip the pattern for printable ASCII. */
const isUnseen = (glyph: string): boolean =>
  glyph.length === 1 && (glyph < '!' || glyph > '~') && /^[\s\p{Cc}]$/u.test(glyph);

const skippedLength = (line: string, prefix: string | null): number => {
  if (COMMENT_END.test(line)) return line.length;
  const match = prefix === null ? null : PREFIX.exec(line);
  return match?.[1] === prefix ? match[0].length : 0;
};

function columnsOf(glyph: string, model: WidthModel): number {
  if (model === 'utf16') return glyph.length;
  return model === 'display' ? graphemeWidth(glyph) : codePointWidth(glyph.codePointAt(0) ?? 0x20);
}

// ----------------------------------------------------------------------------------------------------- lines of colons

const COLON_ROWS_MIN = 3;
const COLON_SHARE = 0.4;

/** In a diagram without vertical lines, redraws columns of colons as lifelines. Other colons are left alone. */
function withColonLines(rows: Row[]): Row[] {
  const counts = new Map<number, number>();
  let inked = 0;
  for (const { glyphs } of rows) {
    if (glyphs.some((glyph) => VERTICAL.has(glyph))) return rows;
    if (glyphs.some((glyph) => glyph !== ' ')) inked++;
    glyphs.forEach((glyph, column) => {
      if (glyph === ':') counts.set(column, (counts.get(column) ?? 0) + 1);
    });
  }
  const isLine = (column: number): boolean =>
    (counts.get(column) ?? 0) >= Math.max(COLON_ROWS_MIN, inked * COLON_SHARE);
  if ([...counts.keys()].filter(isLine).length < 2) return rows;
  return rows.map(({ glyphs, offsets }) => ({
    glyphs: glyphs.map((glyph, column) => (glyph === ':' && isLine(column) ? '|' : glyph)),
    offsets,
  }));
}

// ----------------------------------------------------------------------------------------------------------- first row

/** The row that may have lost its indentation: the tops of the boxes if only text is above them, or else the first row. */
function firstDrawnRow(rows: readonly Row[]): number {
  const drawn = rows.findIndex(({ glyphs }) => /[|│─]|[,+]-/u.test(glyphs.join('')));
  const isTopOfBoxes = /^[┌,][─-][┌┐─,. -]+$/u.test(rows[drawn]?.glyphs.join('') ?? '');
  return isTopOfBoxes ? drawn : rows.findIndex(({ glyphs }) => glyphs.some((glyph) => glyph !== ' '));
}

/**
 * Computes the indentation that the first row lost, typically to `trim()`: the shift that aligns its corners or names
 * with the row below. Returns 0 if the row already fits.
 */
function lostIndent(rows: readonly Row[], firstRow: number): number {
  const first = rows[firstRow]?.glyphs ?? [];
  const below = rows[firstRow + 1]?.glyphs ?? [];
  if (first[0] === ' ' || first[0] === undefined) return 0;
  const anchors = anchorsOf(first, below);
  if (anchors.length === 0) return 0;
  const meets = (shift: number): boolean =>
    anchors.every(([from, to]) => {
      for (let column = from + shift; column <= to + shift; column++) if (carries(below[column] ?? ' ')) return true;
      return false;
    });
  if (meets(0)) return 0;
  const fits: number[] = [];
  for (let shift = 1; shift <= below.length; shift++) if (meets(shift)) fits.push(shift);
  // If several shifts fit, prefer the one that gives both rows the same length, since tools pad rows to one width.
  return fits.find((shift) => first.length + shift === below.length) ?? fits[0] ?? 0;
}

/** Whether a glyph can continue a line from the row above: a vertical line, or the lower corner of an icon's head. */
const carries = (glyph: string): boolean => isStem(glyph) || glyph === '`' || glyph === "'";

/**
 * The column ranges of the first row that must align with the row below: its corners or, if it has only names, one word
 * per lifeline.
 */
function anchorsOf(first: readonly string[], below: readonly string[]): [number, number][] {
  const ends = first.flatMap((glyph, column): [number, number][] =>
    isStem(glyph) || ((glyph === ',' || glyph === '.') && isRun(first, column)) ? [[column, column]] : [],
  );
  if (ends.length > 0) return ends;
  const words: [number, number][] = [];
  for (let column = 0; column < first.length; column++) {
    if (first[column] === ' ') continue;
    const last = words.at(-1);
    if (last !== undefined && column - last[1] <= 2) last[1] = column;
    else words.push([column, column]);
  }
  const stems = below.filter((glyph) => VERTICAL.has(glyph)).length;
  return words.length >= 2 && words.length === stems ? words : [];
}

/** A comma or dot is a corner only next to a horizontal line. */
const isRun = (glyphs: readonly string[], column: number): boolean =>
  glyphs[column + 1] === '-' || glyphs[column - 1] === '-';

const indented = (row: Row, shift: number): Row => ({
  glyphs: [...Array<string>(shift).fill(' '), ...row.glyphs],
  offsets: [...Array<number>(shift).fill(0), ...row.offsets],
});
