import { append, countWhile } from '../../../core/base/collections/index.ts';
import { type ParticipantKind } from '../../../core/diagram/index.ts';
import { kindOf, labelOf, nameBeside, type Head } from '../boxes/heads.ts';
import type { Icon } from '../boxes/icons.ts';
import { namesAbove } from '../boxes/plain-names.ts';
import type { Canvas, Chunk } from '../cells/canvas.ts';
import { BORDER, HEAD_LEFT, HEAD_RIGHT, KIND, LIFELINE } from '../cells/glyphs.ts';

/** A participant as it appears in the diagram: its header and the column of its lifeline. */
export interface Lifeline {
  readonly label: string;
  readonly kind: ParticipantKind;
  readonly head: Head;
  readonly column: number;
  /** Whether the header is further down than the others, which means that the participant is created there. */
  readonly created: boolean;
}

/** The skeleton of the diagram: its participants and the rows that can contain messages. */
export interface Lifelines {
  /** From left to right. */
  readonly lifelines: readonly Lifeline[];
  /** The first row below the headers, and the first row of the footers (or one past the last row). */
  readonly bodyTop: number;
  readonly bodyBottom: number;
  /** Boxes that are not participants, such as PlantUML's hexagonal and rectangular notes. */
  readonly noteHeads: readonly Head[];
  /** Texts that were read as part of a name but may be something else. */
  readonly doubtful: readonly Chunk[];
}

/** The maximum number of participants. Every stage visits each lifeline on each row. */
export const LIFELINES_MAX = 250;

/**
 * Finds the participants, stopping soon after `LIFELINES_MAX`. There are none if no box or name is above a lifeline.
 */
export function findLifelines(canvas: Canvas, all: readonly Head[], icons: readonly Icon[]): Lifelines {
  const { heads, titles } = withoutTitleBoxes(canvas, all);
  const found = skeletonOf(canvas, heads, icons);
  // If nothing else was found, the boxes that looked like titles are participants without lifelines.
  if (found.lifelines.length === 0 && titles.length > 0) return skeletonOf(canvas, all, icons);
  for (const title of titles) canvas.claimBox(title, 'outside');
  return found;
}

/** The number of lifelines to the left of a column. */
export const countBefore = (lifelines: readonly Lifeline[], column: number): number =>
  countWhile(lifelines, (lifeline) => lifeline.column < column);

/** The lifeline in this column below a header. */
export function lifelineOf(head: Head, column: number, created = false): Lifeline {
  return { label: labelOf(head), kind: kindOf(head), head, column, created };
}

function skeletonOf(canvas: Canvas, heads: readonly Head[], icons: readonly Icon[]): Lifelines {
  const bandBottom = heads.reduce((top, head) => Math.min(top, head.bottom), Infinity);
  const band = heads.filter((head) => head.top <= bandBottom);
  const plain = plainLifelines(canvas);
  if (band.length === 0) return plain;
  if (areNamedAbove(canvas, plain, heads)) return withBoxes(canvas, plain, heads);
  const columns = columnsBelow(canvas, bandBottom + 1);
  const found = band.map((head) => toLifeline(canvas, head, columns, false));
  const later = heads.filter((head) => head.top > bandBottom);
  const noteHeads: Head[] = [];
  // A diagram with too many participants is rejected, so skip the search for footers.
  const isTooMany = found.length > LIFELINES_MAX;
  let bodyBottom = footerOfIcons(canvas, isTooMany ? [] : icons, found, bandBottom);
  const lowest = Map.groupBy(later, labelOf);
  const byLabel = Map.groupBy(found, ({ label }) => label);
  const footers = Map.groupBy(later.length === 0 || isTooMany ? [] : icons, (icon) => nameAbove(canvas, icon));
  for (const drawn of later) {
    const head = withLineUnder(canvas, drawn, found);
    const label = labelOf(head);
    if (found.length > LIFELINES_MAX) break;
    if (byLabel.get(label)?.some((lifeline) => isFooterOf(head, lifeline)) === true)
      bodyBottom = Math.min(bodyBottom, head.top);
    else if (!isAcross(canvas, head, found) && isCreated(head, lowest.get(label), footers.get(label))) {
      const lifeline = toLifeline(canvas, head, columns, true);
      found.push(lifeline);
      append(byLabel, label, lifeline);
      bodyBottom = Math.min(bodyBottom, footerOfIcons(canvas, icons, [lifeline], head.bottom));
    } else noteHeads.push(head);
  }
  return {
    lifelines: found.sort((a, b) => a.column - b.column),
    bodyTop: bandBottom + 1,
    bodyBottom: Math.min(bodyBottom, lastBodyRow(canvas, found) + 1),
    noteHeads: noteHeads.filter((head) => head.top < bodyBottom),
    doubtful: [],
  };
}

/** Whether a lifeline runs into the top of a box, which makes the box a note. */
const isAcross = (canvas: Canvas, { top, left, right }: Head, lifelines: readonly Lifeline[]): boolean =>
  lifelines.some(
    ({ column }) =>
      left <= column &&
      column <= right &&
      (canvas.is(top, column, KIND.tee) ||
        (canvas.is(top - 1, column, LIFELINE) && canvas.is(top - 2, column, LIFELINE))),
  );

/** Matches a row with a box's border. A name in a border belongs to a group, not a participant. */
const BORDERED = /[┌┐╭╮╔╗─═]|--|\+-/;

/** Whether lifelines with plain names start above all boxes, so that the boxes cannot be the main headers. */
const areNamedAbove = (canvas: Canvas, { lifelines, bodyTop }: Lifelines, heads: readonly Head[]): boolean =>
  lifelines.length >= 2 &&
  heads.every(({ top }) => top > bodyTop) &&
  lifelines.every(({ head }) => !BORDERED.test(canvas.text(head.top, 0, canvas.width)));

/**
 * Classifies the boxes among lifelines with plain names. A box with its own lifeline is a new participant. The others
 * are footers or notes.
 */
function withBoxes(canvas: Canvas, plain: Lifelines, drawn: readonly Head[]): Lifelines {
  const isOver = ({ left, right }: Head): boolean =>
    plain.lifelines.some(({ column }) => left <= column && column <= right);
  const columns = columnsBelow(canvas, plain.bodyTop);
  const heads = drawn.map((head) => withLineUnder(canvas, head, plain.lifelines));
  const created = heads.filter((head) => head.tee !== null && !isOver(head));
  const known = new Set(plain.lifelines.map(({ label }) => label));
  const footers = heads.filter((head) => isOver(head) && known.has(labelOf(head)));
  const bodyBottom = footers.reduce((row, { top }) => Math.min(row, top), plain.bodyBottom);
  const lifelines = [...plain.lifelines, ...created.map((head) => toLifeline(canvas, head, columns, true))];
  return {
    ...plain,
    bodyBottom,
    lifelines: lifelines.sort((a, b) => a.column - b.column),
    noteHeads: heads.filter((head) => !created.includes(head) && head.top < bodyBottom),
  };
}

/**
 * Sets `tee` for a lower box whose lifeline starts directly below it, without a junction. Unlike a note, such a box has
 * an arrow pointing at its side and covers no other lifeline.
 */
function withLineUnder(canvas: Canvas, head: Head, known: readonly Lifeline[]): Head {
  const { top, bottom, left, right, tee, kind } = head;
  if (tee !== null || kind !== 'participant') return head;
  if (countBefore(known, left) !== countBefore(known, right + 1)) return head;
  if (!isReached(canvas, head)) return head;
  const centre = Math.floor((left + right) / 2);
  let line: number | null = null;
  for (let column = left + 1; column < right; column++) {
    if (canvas.is(top - 1, column, LIFELINE)) return head;
    if (!canvas.is(bottom + 1, column, LIFELINE)) continue;
    if (line === null || Math.abs(column - centre) < Math.abs(line - centre)) line = column;
  }
  return line === null ? head : { ...head, tee: line };
}

/** Whether an arrowhead touches a side of the box, or is one space away from it. */
function isReached(canvas: Canvas, { top, bottom, left, right }: Head): boolean {
  const leads = (row: number, column: number, step: 1 | -1, tips: ReadonlySet<string>): boolean => {
    const tip = canvas.isBlank(row, column) ? column - step : column;
    return tips.has(canvas.at(row, tip)) && canvas.is(row, tip - step, KIND.horizontal);
  };
  for (let row = top + 1; row < bottom; row++)
    if (leads(row, left - 1, 1, HEAD_RIGHT) || leads(row, right + 1, -1, HEAD_LEFT)) return true;
  return false;
}

/** Separates the title boxes: boxes at the very top that have no line below them. */
function withoutTitleBoxes(
  canvas: Canvas,
  heads: readonly Head[],
): { readonly heads: readonly Head[]; readonly titles: readonly Head[] } {
  const bandBottom = heads.reduce((top, head) => Math.min(top, head.bottom), Infinity);
  const isTitle = ({ kind, top, bottom, left, right, tee }: Head): boolean => {
    if (kind !== 'participant' || tee !== null || top > bandBottom) return false;
    return !canvas.has(bottom + 1, left, right, LIFELINE) && !canvas.has(bottom + 2, left, right, LIFELINE);
  };
  const titles = heads.filter(isTitle);
  const band = heads.filter((head) => head.top <= bandBottom);
  if (titles.length < band.length) return { heads, titles: [] };
  const taken = new Set(titles);
  return { heads: heads.filter((head) => !taken.has(head)), titles };
}

function plainLifelines(canvas: Canvas): Lifelines {
  const { heads, bodyTop, doubtful } = namesAbove(canvas);
  const lifelines = heads.map((head) => lifelineOf(head, head.tee ?? head.left));
  return { lifelines, bodyTop, bodyBottom: lastBodyRow(canvas, lifelines) + 1, noteHeads: [], doubtful };
}

/**
 * The last row of a diagram without footers: the last row with a lifeline, plus any non-blank rows directly below it.
 */
function lastBodyRow(canvas: Canvas, lifelines: readonly Lifeline[]): number {
  const isBody = (row: number): boolean => lifelines.some(({ column }) => canvas.is(row, column, LIFELINE));
  let row = canvas.height - 1;
  while (row > 0 && !isBody(row)) row--;
  while (!canvas.isBlankRow(row + 1)) row++;
  return row;
}

/** How many rows from `top` on have a vertical line in each column. */
const columnsBelow = (canvas: Canvas, top: number): Int32Array => canvas.linesDown(top, canvas.height, LIFELINE).counts;

function toLifeline(canvas: Canvas, head: Head, columns: Int32Array, created: boolean): Lifeline {
  const { tee, bottom } = head;
  // In a crooked header, the junction may be beside the lifeline.
  const column = tee !== null && (created || !canvas.isBlank(bottom + 1, tee)) ? tee : columnUnder(head, columns);
  return lifelineOf(head, column, created);
}

/**
 * The lifeline of a header without a junction: the column with the longest line below it. Ties go to the one nearest
 * the center.
 */
function columnUnder(head: Head, columns: Int32Array): number {
  const centre = Math.floor((head.left + head.right) / 2);
  let best = centre;
  for (let column = head.left; column <= head.right; column++) {
    const [count, bestCount] = [columns[column] ?? 0, columns[best] ?? 0];
    const nearer = Math.abs(column - centre) < Math.abs(best - centre);
    if (count > bestCount || (count === bestCount && nearer)) best = column;
  }
  return best;
}

/** Whether a box with the same name as the lifeline is its footer. */
const isFooterOf = (head: Head, lifeline: Lifeline): boolean =>
  head.left <= lifeline.column && lifeline.column <= head.right && head.tee === null;

/** Only this many of the lowest boxes with the same name are considered as a footer. */
const NAMESAKES_MAX = 16;

/** Whether a lower box is a new participant: a lifeline leaves it, it is an icon, or a footer repeats its name. */
function isCreated(head: Head, boxes: readonly Head[] = [], icons: readonly Icon[] = []): boolean {
  if (head.tee !== null || head.kind !== 'participant') return true;
  const isUnder = ({ left, right }: Icon | Head): boolean => left <= head.right && right >= head.left;
  return (
    boxes.slice(-NAMESAKES_MAX).some((other) => other.top > head.top && isUnder(other)) ||
    icons.slice(-NAMESAKES_MAX).some((icon) => icon.top > head.bottom && isUnder(icon))
  );
}

/** The name above an icon, as in a footer. */
function nameAbove(canvas: Canvas, icon: Icon): string | null {
  const name = nameBeside(canvas, icon, icon.top - 1);
  return name && canvas.text(name.row, name.from, name.to);
}

/** The first row of the footers that are icons. In a footer, the name is above the icon. */
function footerOfIcons(canvas: Canvas, icons: readonly Icon[], found: readonly Lifeline[], below: number): number {
  let top = canvas.height;
  for (const icon of icons) {
    if (icon.top <= below + 1) continue;
    const owner = found.find(
      ({ column, kind, head }) =>
        kind === icon.kind && head.bottom < icon.top && column >= icon.left - 1 && column <= icon.right + 1,
    );
    if (owner !== undefined && owner.label === nameAbove(canvas, icon)) top = Math.min(top, icon.top - 1);
  }
  return top;
}

/** Claims the headers, and the lines, icons and names below each lifeline in the footer rows. */
export function claimHeadsAndFooters(canvas: Canvas, { lifelines, bodyBottom }: Lifelines): void {
  for (const { head } of lifelines) canvas.claimBox(head, 'head');
  const reaches = lifelines.map(({ head }) => Math.max(Math.ceil((head.right - head.left) / 2) + 1, ICON_REACH));
  // Real footers do not overlap. If these would overlap heavily, limit their width to bound the work.
  const reachMax = Math.ceil((FOOTERS_OVERLAP_MAX * canvas.width) / lifelines.length);
  const isSane = reaches.reduce((sum, reach) => sum + reach, 0) <= FOOTERS_OVERLAP_MAX * canvas.width;
  for (let row = bodyBottom; row < canvas.height; row++) {
    for (const [index, lifeline] of lifelines.entries()) {
      const reach = reaches[index] ?? ICON_REACH;
      claimFooter(canvas, row, lifeline, isSane ? reach : Math.min(reach, reachMax));
    }
  }
}

/** How many footers may cover one cell, on average. */
const FOOTERS_OVERLAP_MAX = 4;

function claimFooter(canvas: Canvas, row: number, { head, column, label }: Lifeline, reach: number): void {
  const line = canvas.text(row, column - reach, column + reach);
  const isNamed = line.includes(label) || head.lines.some((name) => line.includes(name));
  for (let cell = column - reach; cell <= column + reach; cell++) {
    if (isNamed || BORDER.has(canvas.at(row, cell)) || canvas.at(row, cell) === 'X')
      canvas.claim(row, cell, cell, 'footer');
  }
}

/** Half the width of the widest icon. */
const ICON_REACH = 5;
