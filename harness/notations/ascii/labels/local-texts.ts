import { boundsOf, type Canvas, type Chunk } from '../cells/canvas.ts';
import { hasLetter, HEAD_LEFT, HEAD_RIGHT, HORIZONTAL, isHead, KIND } from '../cells/glyphs.ts';
import { countBefore, type Lifeline } from '../lifelines/lifelines.ts';
import type { NoteBox } from '../lifelines/notes.ts';
import type { Reports } from '../reports.ts';
import type { Setting } from '../setting.ts';

/** The maximum number of spaces between a text and the lifeline that it annotates. */
const BESIDE_MAX = 2;
const NEAR_MAX = 3;
const ROWS_MAX = 40;

/** Consecutive rows of text between the same two lifelines. */
interface Block {
  readonly left: Lifeline | null;
  readonly right: Lifeline | null;
  readonly chunks: Chunk[];
}

/**
 * Reads the remaining text next to or on a lifeline as a note about that participant, and reports this. Text midway
 * between two lifelines stays unclaimed if it may be a misplaced label.
 */
export function readLocalTexts(setting: Setting): NoteBox[] {
  const { canvas, reports } = setting;
  return blocksOf(setting).flatMap((block): NoteBox[] => {
    const first = block.chunks[0];
    const owner = ownerOf(setting, block);
    if (owner === null || first === undefined) return [];
    canvas.claimChunks(block.chunks, 'note');
    reportStrayLine(setting, block.chunks);
    if (!reportKeyword(canvas, block.chunks, reports))
      reports.add('ASC143', first, `this text has no arrow; read as a note at ${owner.label}`);
    return [{ ...boundsOf(block.chunks), lines: block.chunks.map(({ row, from, to }) => canvas.text(row, from, to)) }];
  });
}

/** A piece of a lifeline at the edge of a text. A text may also begin or end so, but then all lifelines are in place. */
const STRAY_LINE = /^[|│┃]|[|│┃](?:$| {2})| {2}[|│┃]|\.{5}/;
/** A piece of a border, a separator or an activation bar. */
const STRAY_BORDER = /^(?:\+[-.[]|[,.!]-|[#.,](?:$| \.$|<)|X\|$)|[┈╌]{3}|[-.]{2}\+$/;

/** An arrowhead that points away from a text, as in `← 101`. One that points at it, `→ ok`, introduces a result. */
const LOOSE_HEAD = /^(?:[←◄◀⟵]|<[-─]+[ (\p{L}])|(?:[→►▶⟶]|[ )\p{L}][-─]>)$/u;

/** Reports a label or note that has swallowed an arrowhead, or a line of a row that is out of line with the others. */
export function reportStrayLine({ canvas, skeleton, reports }: Setting, chunks: readonly Chunk[]): void {
  const isInLine = (row: number): boolean =>
    skeleton.lifelines.every(({ column }) => canvas.ownerAt(row, column) === 'lifeline');
  const stray = chunks.find(({ row, from, to }) => {
    const text = canvas.text(row, from, to);
    const hasOnlyBar = /[|│┃]/.test(text) && !canvas.holds(row, 0, canvas.width, 'lifeline');
    return hasOnlyBar || STRAY_BORDER.test(text) || (STRAY_LINE.test(text) && !isInLine(row));
  });
  if (stray !== undefined) reports.add('ASC121', stray, 'this text runs into a line that is out of place');
  for (const chunk of chunks.filter(({ row, from, to }) => LOOSE_HEAD.test(canvas.text(row, from, to)))) {
    const [left, right] = gapOf(skeleton.lifelines, chunk);
    const isAtLifeline = canvas.ownerAt(chunk.row, chunk.from - 1) === 'lifeline';
    if (left === null || right === null || (left === right && !isAtLifeline)) continue;
    // A comment may point at a label on its left.
    if (canvas.holds(chunk.row, 0, chunk.from - 1, 'label')) continue;
    // Above an arrow that has no inline label, the head only decorates its label.
    const below = [chunk.row + 1, left.column, right.column] as const;
    if (canvas.holds(...below, 'shaft') && !hasLetter(canvas.text(...below))) continue;
    reports.add('ASC158', chunk, 'this text has an arrowhead but no line to a lifeline; not read as a message');
  }
}

/** A word that opens, divides or closes a frame: alone, with a guard, or in brackets. */
const FRAME_WORD =
  /^(?:(?:alt|opt|loop|par|critical|break|else|and|option)\b\s*[:[(]|(?:alt|opt|loop|par|else|end)$|end (?:alt|opt|loop|par|if)$|loop (?:\d+|n) times$|\[(?:alt|opt|loop|par|else|end)\b[^\]]*\]$)/i;

/**
 * Reports a frame keyword that has no frame around it, and returns whether there is one. Read as a note, it would
 * silently fail to apply to the messages below. Only the first is reported, since the others have the same cause.
 */
export function reportKeyword(canvas: Canvas, chunks: readonly Chunk[], reports: Reports): boolean {
  const word = chunks.find(({ row, from, to }) => FRAME_WORD.test(canvas.text(row, from, to)));
  if (word === undefined) return false;
  const text = canvas.text(word.row, word.from, word.to);
  if (!reports.has('ASC135'))
    reports.add('ASC135', word, `"${text}" looks like a frame label, but no frame is drawn around these messages`);
  return true;
}

function blocksOf(setting: Setting): Block[] {
  const { canvas, skeleton } = setting;
  const blocks: Block[] = [];
  let above = new Map<string, Block>();
  for (let row = skeleton.bodyTop; row < skeleton.bodyBottom; row++) {
    const here = new Map<string, Block>();
    for (const chunk of wholeChunks(setting, row)) {
      const [left, right] = gapOf(skeleton.lifelines, chunk);
      const gap = `${left?.column ?? ''} ${right?.column ?? ''}`;
      const grown = above.get(gap);
      const isGrown = grown !== undefined && grown.chunks.length < ROWS_MAX;
      const block = isGrown ? grown : { left, right, chunks: [] };
      if (!isGrown) blocks.push(block);
      block.chunks.push(chunk);
      if (!here.has(gap)) here.set(gap, block);
    }
    above = here;
  }
  return blocks.filter(({ chunks }) => chunks.some(({ row, from, to }) => hasLetter(canvas.text(row, from, to))));
}

/** The texts of a row. Chunks are merged if only spaces lie between them. */
function wholeChunks({ canvas }: Setting, row: number): Chunk[] {
  const chunks: Chunk[] = [];
  for (const chunk of canvas.chunks(row)) {
    if (!isText(canvas, chunk)) continue;
    const before = chunks.at(-1);
    if (before !== undefined && canvas.isAll(row, before.to + 1, chunk.from - 1, KIND.blank))
      chunks[chunks.length - 1] = { ...before, to: chunk.to };
    else chunks.push(chunk);
  }
  return chunks;
}

/** Whether a chunk is text or punctuation, rather than a detached piece of an arrow or box. */
function isText(canvas: Canvas, { row, from, to }: Chunk): boolean {
  const text = canvas.text(row, from, to);
  const [first, last] = [canvas.at(row, from), canvas.at(row, to)];
  // A stub on a lifeline is the bullet of a local action: `├─ begin transaction`.
  if (canvas.ownerAt(row, from - 1) === 'lifeline' && /^(?:─{1,2} ?|-- )\p{L}[^─│►▶>]*(?<!-)$/u.test(text)) return true;
  // `= true`, `- item` and a hyphenated `docker-` are text.
  const isLoose =
    /^[-=]{2}[^ ]|^--|[-=]{2}$|^[-= ]+$|[^\p{L}\p{N}]>$/u.test(text.replace(/^== /, '')) ||
    [first, last].some((end) => end > '~' && HORIZONTAL.has(end)) ||
    (last > '~' && HEAD_RIGHT.has(last));
  const isArrow = HEAD_LEFT.has(first) && HORIZONTAL.has(canvas.at(row, from + 1)) && !hasLetter(text);
  // Slanted lines are drawn with slashes and underscores.
  const isSlanted = /^[\\/](?:\s|_|$)|_{2}|\s[\\/]$/.test(text);
  return !isLoose && !isArrow && !isSlanted && !isArrowOfSigns(text) && !/[─━═│┌┐└┘├┤╔╗╚╝║┃]|^[|!`]/u.test(text);
}

/** Whether a text is an arrow in unknown characters: it has an arrowhead at one end, and no letters or digits. */
export const isArrowOfSigns = (text: string): boolean =>
  /^[^\p{L}\p{N}]{4,}$/u.test(text) && [text.at(0) ?? '', text.at(-1) ?? ''].some(isHead);

/** The lifelines on either side of a text. If the text covers a lifeline, that one is returned for both sides. */
function gapOf(lifelines: readonly Lifeline[], { from, to }: Chunk): readonly [Lifeline | null, Lifeline | null] {
  const [first, next] = [countBefore(lifelines, from), countBefore(lifelines, to + 1)];
  return first < next
    ? [lifelines[first] ?? null, lifelines[next - 1] ?? null]
    : [lifelines[first - 1] ?? null, lifelines[next] ?? null];
}

/** The lifeline that a block of text annotates, or null if that is ambiguous. */
function ownerOf({ canvas, bars }: Setting, { left, right, chunks }: Block): Lifeline | null {
  if (left === right) return left;
  const isOver = (end: Lifeline | null): boolean =>
    end !== null && chunks.some(({ from, to }) => from <= end.column && end.column <= to);
  // Bare text in place of all lifelines may be the label of an arrow whose line was lost.
  const isRemark = ({ row, from, to }: Chunk): boolean =>
    canvas.holds(row, 0, canvas.width, 'lifeline') || !/^[\p{L}\p{N}]/u.test(canvas.text(row, from, to));
  if (isOver(left) || isOver(right)) return chunks.every(isRemark) ? (isOver(left) ? left : right) : null;
  const blanks = (
    end: Lifeline | null,
    distance: (chunk: Chunk, extent: readonly [number, number]) => number,
  ): number =>
    end === null ? Infinity : Math.min(...chunks.map((chunk) => distance(chunk, bars.extent(end, chunk.row))));
  const before = blanks(left, ({ from }, [, edge]) => from - edge - 1);
  const after = blanks(right, ({ to }, [edge]) => edge - to - 1);
  const [near, far] = [Math.min(before, after), Math.max(before, after)];
  const owner = before <= after ? left : right;
  const isBeside = near <= BESIDE_MAX || (near <= NEAR_MAX && far >= 2 * near);
  return isBeside || (left !== null && !chunks.some((chunk) => isNearBareArrow(canvas, chunk))) ? owner : null;
}

/** Whether an arrow without a label is at most two rows from a text, which could then be its label. */
function isNearBareArrow(canvas: Canvas, { row, from, to }: Chunk): boolean {
  const isLabelled = (at: number): boolean =>
    canvas.holds(at - 1, 0, canvas.width, 'label') || hasLetter(canvas.text(at, from, to));
  return [row - 2, row - 1, row + 1, row + 2].some((at) => canvas.holds(at, from, to, 'shaft') && !isLabelled(at));
}
