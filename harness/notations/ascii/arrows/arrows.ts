import type { Head, Line } from '../../../core/diagram/index.ts';
import type { Canvas, Chunk } from '../cells/canvas.ts';
import { DASH, hasLetter, HEAD_CROSS, HEAD_LEFT, HEAD_RIGHT, headOfGlyph, HORIZONTAL, KIND } from '../cells/glyphs.ts';
import { countBefore, type Lifeline } from '../lifelines/lifelines.ts';
import type { Setting } from '../setting.ts';
import { claimHanging } from './loops.ts';

/** The lifeline at one end of an arrow, or null if the message comes from or goes to the outside. */
type End = Lifeline | null;

/**
 * An arrow between two lifelines. Invalid (`refused`) arrows are kept, so that their labels do not cause further
 * errors.
 */
export interface Arrow extends Shaft {
  readonly left: End;
  readonly right: End;
  /** The row of the send, if it differs from the row of the receipt. */
  readonly sentRow?: number;
  /** For a bidirectional arrow: whether a T-junction marks the right end as the first sender. */
  readonly startsRight?: boolean;
  readonly refused: boolean;
}

/** The line and heads of an arrow, before its ends are matched to lifelines. */
export interface Shaft extends Chunk {
  readonly leftHead: Head | null;
  readonly rightHead: Head | null;
  readonly line: Line;
  /** The columns of a label that is written inside the arrow's line. */
  readonly inline: { readonly from: number; readonly to: number } | null;
  /** The column of a head that points at a text instead of a lifeline. */
  readonly exit?: number;
}

/**
 * The maximum distance from an arrow's end to its lifeline. PlantUML leaves up to two columns at an arrowhead, and
 * three at the tail of a dashed arrow.
 */
const HEAD_REACH = 2;
const TAIL_REACH = 3;

/** A diagram with more arrows is rejected. */
export const ARROWS_MAX = 20_000;

/** Reads and claims every horizontal arrow, from top to bottom and left to right. */
export function readArrows(setting: Setting): Arrow[] {
  const { canvas, skeleton } = setting;
  const top = Math.min(...skeleton.lifelines.map(({ head }) => head.top));
  const unicode = canvas.usesUnicode(top);
  const arrows: Arrow[] = [];
  for (let row = skeleton.bodyTop; row < skeleton.bodyBottom; row++) {
    const touches = (column: number, isHeaded: boolean): boolean =>
      distanceToNearest(setting, row, column) <= (isHeaded ? FLOAT_MAX + 1 : INLINE_REACH);
    const chunks = withPaddedLabels(canvas, row).filter((chunk) => !claimEllipsis(setting, chunk));
    const shafts = chunks.flatMap(
      (chunk) => readShaft(canvas, chunk, touches, unicode) ?? readUnfinished(setting, chunk) ?? [],
    );
    const [first] = shafts;
    if (first !== undefined && arrows.length > ARROWS_MAX) {
      setting.reports.add('ASC100', first, `more than ${ARROWS_MAX} messages are drawn here`);
      break;
    }
    for (const shaft of joined(setting, shafts)) {
      canvas.claim(row, shaft.from, shaft.to, 'shaft');
      if (isInterruption(shaft))
        setting.reports.add(
          'ASC155',
          shaft,
          'this line has a cross at each end; read as an interruption, not a message',
        );
      else arrows.push(withEnds(setting, shaft, arrows.at(-1)));
    }
  }
  if (unicode) reportHyphens(setting, arrows);
  reportWaves(setting, arrows);
  return arrows;
}

/** The chunks of a row, with the parts of `|-- hello    -->|` joined: a line and a label, spaces, and the rest of the line. */
function withPaddedLabels(canvas: Canvas, row: number): Chunk[] {
  const chunks: Chunk[] = [];
  for (const chunk of canvas.chunks(row)) {
    const before = chunks.at(-1);
    const isJoined = before !== undefined && PADDED.test(canvas.text(row, before.from, chunk.to));
    if (isJoined) chunks[chunks.length - 1] = { ...before, to: chunk.to };
    else chunks.push(chunk);
  }
  return chunks;
}
const REST_MAX = 120;
const PADDED = /^[<◄◀←]?[-─]{2,} [^|│─]*[^-|│─>►▶→ ] {2,}[-─]{2,}[>►▶→]?$/u;

/**
 * Reads a line that leaves a lifeline to the right and ends in text. Either the text names a receiver that has no
 * lifeline, `│───► Mail service`, or it has overwritten the head: `│───verify signature│`.
 */
function readUnfinished({ canvas, skeleton: { lifelines }, reports }: Setting, chunk: Chunk): Shaft | null {
  const { row, from, to } = chunk;
  // The label of an arrow on the next row may begin here, after the start of its line.
  const goesOn = /^ +[^-─|│]+[-─]{2,}[>►▶→]/u.test(canvas.text(row + 1, from, from + REST_MAX));
  const [stub] = /^[-─]{2,4}(?= [^─>►▶]+$)/u.exec(canvas.text(row, from, to)) ?? [];
  if (goesOn && stub !== undefined) canvas.claim(row, from, from + stub.length - 1, 'lifeline');
  const [, line, head] =
    /^([-─]{2,})([>►▶→] )?[\p{L}\p{N}][^─<>►▶◄◀]*(?<![-.])$/u.exec(canvas.text(row, from, to)) ?? [];
  if (line === undefined || canvas.ownerAt(row, from - 1) !== 'lifeline') return null;
  const end = from + line.length;
  const inline = { from: end + (head?.length ?? 0), to };
  const shaft = { ...chunk, leftHead: null, rightHead: 'arrow', line: 'solid', inline } as const;
  if (head !== undefined) {
    // A short arrow between two lifelines is often the bullet of a local action.
    const passed = countBefore(lifelines, end);
    const isAway = passed === lifelines.length || passed > countBefore(lifelines, from);
    const isAtLifeline =
      passed !== countBefore(lifelines, end + HEAD_REACH + 1) || passed !== countBefore(lifelines, end - 1);
    return isAway && !isAtLifeline ? { ...shaft, exit: end } : null;
  }
  if (canvas.ownerAt(row, to + 1) !== 'lifeline' || !line.startsWith('─')) return null;
  reports.add('ASC157', chunk, 'this label leaves no room for an arrowhead; read as an arrow from left to right');
  return shaft;
}

/** Whether a line such as `X--- connection lost ---X` marks an interruption rather than a message. */
const isInterruption = ({ leftHead, rightHead, inline }: Shaft): boolean =>
  leftHead === 'cross' && rightHead === 'cross' && inline !== null;

/** Claims a few dots midway between two lifelines. They only show that time passes; a dotted arrow would be longer. */
function claimEllipsis(setting: Setting, { row, from, to }: Chunk): boolean {
  const { canvas, reports } = setting;
  if (to - from >= ELLIPSIS_MAX || !/^(?:[.·…⋮:] ?)+$/u.test(canvas.text(row, from, to))) return false;
  if (Math.min(...[from, to].map((column) => distanceToNearest(setting, row, column))) <= HEAD_REACH) return false;
  canvas.claim(row, from, to, 'outside');
  reports.add('ASC153', { row, from, to }, 'dots between the lifelines are not read');
  return true;
}
const ELLIPSIS_MAX = 6;

/** Diagon draws dashed arrows with hyphens, but a person may mean them as solid. Reports the first such arrow. */
function reportHyphens({ canvas, reports }: Setting, arrows: readonly Arrow[]): void {
  const first = arrows.find(({ row, from, to }) => /^<?-{2,}>?$/.test(canvas.text(row, from, to)));
  if (first === undefined) return;
  reports.add('ASC145', first, 'hyphens among drawn lines are read as a dashed arrow, here and below');
}

function reportWaves({ canvas, reports }: Setting, arrows: readonly Arrow[]): void {
  const first = arrows.find(({ row, from, to }) => canvas.text(row, from, to).includes(`${WAVE}${WAVE}`));
  if (first !== undefined) reports.add('ASC149', first, 'waves are read as a solid arrow, here and below');
}

// --------------------------------------------------------------------------------------------------------------- shafts

/**
 * Hand-drawn diagrams use `~~~>` for a special kind of message. The model has no such style, so it is read as solid.
 */
const WAVE = '~';

/** The maximum distance from the ends of an arrow with an inline label to their lifelines. */
const INLINE_REACH = 2;

/**
 * Parses a chunk as an arrow's line, or returns null. With an inline label, `touches` must accept both ends. `unicode`
 * says whether the diagram uses `─`.
 */
export function readShaft(
  canvas: Canvas,
  chunk: Chunk,
  touches: (column: number, isHeaded: boolean) => boolean,
  unicode = false,
): Shaft | null {
  if (!hasLine(canvas, chunk)) return null;
  const glyphs = canvas.rows[chunk.row]?.glyphs.slice(chunk.from, chunk.to + 1) ?? [];
  // `(... later ...)` is an annotation, not a dotted arrow with two open heads.
  if (/^\(\.{2,3} .* \.{2,3}\)$/.test(glyphs.join(''))) return null;
  const leftHead = headAt(glyphs, 'left');
  const rightHead = headAt(glyphs, 'right');
  // A tail mark points the same way as the head: `>--->` and `<---<`.
  const hasLeftMark = leftHead !== null || (rightHead !== null && HEAD_RIGHT.has(glyphs[0] ?? ' '));
  const hasRightMark = rightHead !== null || (leftHead !== null && HEAD_LEFT.has(glyphs.at(-1) ?? ' '));
  const inner = {
    from: !hasLeftMark ? 0 : glyphs[1] === glyphs[0] ? 2 : 1,
    to: glyphs.length - (!hasRightMark ? 1 : glyphs.at(-2) === glyphs.at(-1) ? 3 : 2),
  };
  const middle = glyphs.slice(inner.from, inner.to + 1).join('');
  // A wavy line without an arrowhead is a border or a separator.
  if (leftHead === null && rightHead === null && glyphs.includes(WAVE)) return null;
  const ends = { row: chunk.row, from: chunk.from, to: chunk.to, leftHead, rightHead };
  const line = lineOf(middle, unicode);
  if (line !== null && (middle.trim().length > 1 || leftHead !== null || rightHead !== null))
    return { ...ends, line, inline: null };
  const isTight = !canvas.isBlank(chunk.row, leftHead === null ? chunk.to + 1 : chunk.from - 1);
  const shaft = inlineShaft(ends, inner, glyphs, { unicode, isTight, isArrow: isPartOfArrow(canvas, ends) });
  return shaft !== null && [chunk.from, chunk.to].every((column) => touches(column, hasHead(ends))) ? shaft : null;
}

/** Whether a line has a head, or continues across lifelines to one: `│─new pod───┼───▶│`. */
const isPartOfArrow = (canvas: Canvas, ends: Omit<Shaft, 'line' | 'inline'>): boolean =>
  hasHead(ends) ||
  TO_RIGHT_HEAD.test(canvas.text(ends.row, ends.to, ends.to + CROSSING_MAX)) ||
  TO_LEFT_HEAD.test(canvas.text(ends.row, Math.max(0, ends.from - CROSSING_MAX), ends.from));
/** How many columns are searched for that head. */
const CROSSING_MAX = 400;
const TO_RIGHT_HEAD = /^(?:[-─][|│+]|.┼)[-─|│+┼]+[>►▶→]/u;
const TO_LEFT_HEAD = /[<◄◀←][-─|│+┼]+(?:[|│+][-─]|┼.)$/u;

const hasLine = (canvas: Canvas, { row, from, to }: Chunk): boolean =>
  canvas.has(row, from, to, KIND.border) || canvas.text(row, from, to).includes(WAVE);

/** Whether a line has an arrowhead at either end. */
export const hasHead = ({ leftHead, rightHead }: Pick<Shaft, 'leftHead' | 'rightHead'>): boolean =>
  leftHead !== null || rightHead !== null;

function headAt(glyphs: readonly string[], side: 'left' | 'right'): Head | null {
  const glyph = (side === 'left' ? glyphs[0] : glyphs.at(-1)) ?? ' ';
  const next = (side === 'left' ? glyphs[1] : glyphs.at(-2)) ?? ' ';
  if ((side === 'left' ? HEAD_LEFT : HEAD_RIGHT).has(glyph)) return headOfGlyph(glyph);
  if (!HORIZONTAL.has(next) && next !== '.') return null;
  if (HEAD_CROSS.has(glyph) || glyph === 'x' || glyph === 'X') return 'cross';
  return glyph === (side === 'left' ? '(' : ')') ? 'open' : null;
}

/** The line style of an arrow's text without its heads, or null if the text is not a line. */
function lineOf(cells: string, unicode: boolean): Line | null {
  const middle = cells.trim();
  // One dash and a gap next to the head, `< ─`, is the shortest possible dashed arrow.
  if (middle.length === 1 && cells.length > 1 && HORIZONTAL.has(middle)) return 'dashed';
  if (/^\.{2,}$/.test(middle)) return 'dashed';
  if (/^~{2,}$/.test(middle)) return 'solid';
  const glyphs = Array.from(middle);
  if (glyphs.length === 0 || !glyphs.every((glyph) => HORIZONTAL.has(glyph) || glyph === ' ')) return null;
  if (glyphs.includes(' ')) return isEvenlyDashed(middle) ? 'dashed' : null;
  return styleOf(glyphs, unicode);
}

/** The style of a line without gaps. Diagon draws solid shafts with ─ and dashed ones with -. */
export const styleOf = (glyphs: readonly string[], unicode: boolean): Line =>
  glyphs.some((glyph) => DASH.has(glyph)) || (unicode && glyphs.every((glyph) => glyph === '-')) ? 'dashed' : 'solid';

/** Whether the dashes have equal length and are one space apart. A solid line with a hole is broken, not dashed. */
function isEvenlyDashed(middle: string): boolean {
  const dashes = middle.split(' ').map((dash) => dash.length);
  const length = dashes[1] ?? 0;
  if (length > 1 && dashes.length < 3) return false;
  const isCut = (dash: number, index: number): boolean =>
    dash > 0 && dash < length && (index === 0 || index === dashes.length - 1);
  return dashes.every((dash, index) => dash === length || isCut(dash, index));
}

/**
 * The index after the line characters that start at `from`. Spaced dashes, as in `- - label`, count as line characters.
 */
function strokeEnd(
  glyphs: readonly string[],
  isStroke: (index: number) => boolean,
  from: number,
  step: 1 | -1,
): number {
  const isGap = (index: number): boolean =>
    glyphs[index] === ' ' && isStroke(index + step) && !isStroke(index + 2 * step) && glyphs[index + 2 * step] === ' ';
  let index = from;
  while (isStroke(index) || isGap(index)) index += step;
  return index;
}

/** Whether a character is a letter or digit. The first comparison quickly rules out most ASCII punctuation. */
const isLetter = (glyph: string): boolean => glyph >= '0' && hasLetter(glyph);

/**
 * Parses an arrow with an inline label, such as `|--1. insert--->|`. `isTight` says whether its head touches a lifeline,
 * and `isArrow` whether the line leads to a head.
 */
function inlineShaft(
  ends: Omit<Shaft, 'line' | 'inline'>,
  { from: first, to: last }: { readonly from: number; readonly to: number },
  glyphs: readonly string[],
  style: { readonly unicode: boolean; readonly isTight: boolean; readonly isArrow: boolean },
): Shaft | null {
  const isDotted = glyphs[first] === '.' && glyphs[last] === '.';
  const isStroke = (index: number): boolean =>
    isDotted ? glyphs[index] === '.' : HORIZONTAL.has(glyphs[index] ?? ' ') || glyphs[index] === WAVE;
  const start = strokeEnd(glyphs, isStroke, first, 1);
  const end = strokeEnd(glyphs, isStroke, last, -1);
  if (!glyphs.slice(start, end + 1).some(isLetter)) return null;
  const halves = [glyphs.slice(first, start).join(''), glyphs.slice(end + 1, last + 1).join('')];
  // A gap in either half makes the arrow dashed, because the other half may be too short to have one.
  const line = halves.some((half) => / /.test(half.trim())) ? 'dashed' : lineOf(halves.join(''), style.unicode);
  // Without a head, require longer halves, so that text is not mistaken for a line.
  const lineMin = style.isArrow ? 1 : 2;
  const lengths = [start - first, last - end];
  // A long label may leave no room for the line on one side: `│──create order▶│`, `│◀──created│`.
  const isOneSided = lineMin === 1 && Math.max(...lengths) >= (!style.isTight ? 3 : halves.includes('─') ? 1 : 2);
  // A line at the tail and an arrow character at the head leave no doubt: `│-- upgrade →  │`.
  const isSplit = /^[-─]{2,} .* [→►▶]$|^[←◄◀] .* [-─]{2,}$/u.test(glyphs.join(''));
  if ((Math.min(...lengths) < lineMin && !isOneSided && !isSplit) || line === null) return null;
  return { ...ends, line, inline: { from: ends.from + start, to: ends.from + end } };
}

const distanceToNearest = (setting: Setting, row: number, column: number): number =>
  Math.min(...nearestTwo(setting, row, column).map(({ distance }) => distance), Infinity);

/** Joins two lines on opposite sides of a lifeline into one arrow that crosses it, if neither has a head there. */
function joined(setting: Setting, shafts: readonly Shaft[]): Shaft[] {
  const result: Shaft[] = [];
  for (const shaft of shafts) {
    const before = result.at(-1);
    if (before === undefined || !continues(setting.canvas, before, shaft)) {
      result.push(shaft);
      continue;
    }
    if (before.leftHead !== null && shaft.rightHead !== null) {
      const cells = { row: shaft.row, from: before.from, to: shaft.to };
      setting.reports.add('ASC115', cells, 'this arrow has two heads and crosses a lifeline between them');
    }
    result[result.length - 1] = {
      ...before,
      to: shaft.to,
      rightHead: shaft.rightHead,
      inline: before.inline ?? shaft.inline,
    };
  }
  return result;
}

const LIFELINE_WIDTH_MAX = 5;

function continues(canvas: Canvas, before: Shaft, after: Shaft): boolean {
  if (before.rightHead !== null || after.leftHead !== null || before.line !== after.line) return false;
  if (after.from - before.to > LIFELINE_WIDTH_MAX) return false;
  let crossed = false;
  for (let column = before.to + 1; column < after.from; column++) {
    const owner = canvas.ownerAt(before.row, column);
    if (owner === 'lifeline' || owner === 'cross' || owner === 'frame') crossed = true;
    else if (!canvas.isBlank(before.row, column)) return false;
  }
  return crossed;
}

// ----------------------------------------------------------------------------------------------------------------- ends

function withEnds(setting: Setting, shaft: Shaft, previous: Arrow | undefined): Arrow {
  const { reports, skeleton } = setting;
  const headless = !hasHead(shaft);
  // The reply from a receiver without a lifeline starts where the call ended.
  const isOutside =
    shaft.exit !== undefined || (shaft.rightHead === null && Math.abs((previous?.exit ?? Infinity) - shaft.to) <= 1);
  const drawn = apart(
    setting,
    shaft,
    endAt(setting, shaft, 'left'),
    isOutside ? 'outside' : endAt(setting, shaft, 'right'),
  );
  const [left, right] = floating(setting, shaft, drawn) ?? lost(setting, shaft, drawn) ?? drawn;
  const problem = problemOf(shaft, left, right);
  if (problem !== null) {
    reports.add(problem.code, shaft, problem.message);
    if (headless) claimHanging(setting.canvas, shaft);
    return { ...shaft, left: lifelineOf(left), right: lifelineOf(right), refused: true };
  }
  const [from, to] = [lifelineOf(left), lifelineOf(right)];
  if (headless) return withTees(setting, shaft, from, to);
  if (isOutside)
    reports.add('ASC116', shaft, 'this arrow ends at no lifeline; read as going to or coming from outside');
  else if ((from === null || to === null) && !reachesEdge(setting.canvas, shaft, from === null)) {
    const name = skeleton.lifelines.at(from === null ? 0 : -1)?.label ?? '';
    const way = from === null ? 'coming from or going' : 'going or coming from';
    reports.add('ASC116', shaft, `this arrow ends at no lifeline, next to ${name}; read as ${way} outside`);
  }
  const isBoth = shaft.leftHead !== null && shaft.rightHead !== null;
  const startsRight = isBoth && showsTee(setting, shaft.row, to, '┤┨') && !showsTee(setting, shaft.row, from, '├┠');
  return { ...shaft, left: from, right: to, refused: false, startsRight };
}

/** PlantUML draws found and lost messages all the way to the edge of the diagram. */
const reachesEdge = (canvas: Canvas, shaft: Shaft, onTheLeft: boolean): boolean =>
  onTheLeft ? shaft.from <= 2 : shaft.to >= canvas.width - 2;

/** An arrow without heads takes its direction from the T-junction at its sender: `├─────│`. */
function withTees(setting: Setting, shaft: Shaft, left: End, right: End): Arrow {
  const { reports } = setting;
  const [fromLeft, fromRight] = [showsTee(setting, shaft.row, left, '├┠+'), showsTee(setting, shaft.row, right, '┤┨+')];
  if (fromLeft === fromRight || left === null || right === null) {
    reports.add('ASC110', shaft, 'this arrow has no head, so its direction is unknown');
    return { ...shaft, left, right, refused: true };
  }
  return { ...shaft, left, right, ...(fromLeft ? { rightHead: 'none' } : { leftHead: 'none' }), refused: false };
}

const showsTee = ({ canvas, bars }: Setting, row: number, end: End, glyphs: string): boolean =>
  end !== null && bars.extent(end, row).some((column) => glyphs.includes(canvas.at(row, column)));

type Found = { readonly lifeline: Lifeline } | 'outside' | 'nowhere' | 'between';

const lifelineOf = (end: Found): End => (typeof end === 'string' ? null : end.lifeline);

/** If both ends are nearest to the same outermost lifeline and the arrow lies beyond it, the far end is the outside. */
function apart({ skeleton, bars }: Setting, shaft: Shaft, left: Found, right: Found): readonly [Found, Found] {
  const lifeline = lifelineOf(left);
  if (lifeline === null || lifeline !== lifelineOf(right)) return [left, right];
  const [from, to] = bars.extent(lifeline, shaft.row);
  if (lifeline === skeleton.lifelines[0] && shaft.to < from) return ['outside', right];
  if (lifeline === skeleton.lifelines.at(-1) && shaft.from > to) return [left, 'outside'];
  return [left, right];
}

type Ends = readonly [Found, Found];

/**
 * Limits for an arrow that touches neither lifeline: the spaces at each end, and the difference between the two ends.
 */
const FLOAT_MAX = 4;
const FLOAT_ASKEW_MAX = 2;
/** Such an arrow must also fill at least this fraction of the gap. */
const FLOAT_SHARE_MIN = 0.5;

/**
 * Attaches an arrow that is centered between two adjacent lifelines without touching them, `│  ───>  │`, to those two.
 */
function floating(setting: Setting, shaft: Shaft, [left, right]: Ends): Ends | null {
  if (left !== 'nowhere' && right !== 'nowhere') return null;
  if (!hasHead(shaft)) return null;
  const gap = gapAround(setting, shaft);
  if (gap === null) return null;
  const [before, after] = [shaft.from - gap.from, gap.to - shaft.to];
  const isInMiddle = Math.min(before, after) > 0 && Math.abs(before - after) <= FLOAT_ASKEW_MAX;
  const isLong = shaft.to - shaft.from + 1 >= FLOAT_SHARE_MIN * (gap.to - gap.from + 1);
  if (!isInMiddle || !isLong || Math.max(before, after) > FLOAT_MAX) return null;
  // If anything else is in the gap, such as boxes, the arrow may belong to that instead.
  const isClear = (from: number, to: number): boolean => setting.canvas.isAll(shaft.row, from, to, KIND.blank);
  if (!isClear(gap.from, shaft.from - 1) || !isClear(shaft.to + 1, gap.to)) return null;
  const names = `${gap.left.label} and ${gap.right.label}`;
  setting.reports.add('ASC152', shaft, `this arrow touches no lifeline; read as one between ${names}`);
  return [{ lifeline: gap.left }, { lifeline: gap.right }];
}

const LOST_TAIL_MAX = 0;
const LOST_MIN = 3;

/** Reads an arrow that stops at a cross, `│───x   │`, as a message lost on its way to the next lifeline. */
function lost(setting: Setting, shaft: Shaft, [left, right]: Ends): Ends | null {
  const isRight = right === 'nowhere' && shaft.rightHead === 'cross' && lifelineOf(left) !== null;
  const isLeft = left === 'nowhere' && shaft.leftHead === 'cross' && lifelineOf(right) !== null;
  const gap = isRight || isLeft ? gapAround(setting, shaft) : null;
  // A label can also look like `--x`, but it would not start directly at the lifeline.
  const tail = gap === null ? Infinity : isRight ? shaft.from - gap.from : gap.to - shaft.to;
  if (gap === null || tail > LOST_TAIL_MAX || shaft.to - shaft.from < LOST_MIN) return null;
  const to = isRight ? gap.right : gap.left;
  setting.reports.add('ASC152', shaft, `this arrow ends in a cross before ${to.label}; read as lost on its way there`);
  return isRight ? [left, { lifeline: to }] : [{ lifeline: to }, right];
}

/**
 * The lifelines on either side of an arrow and the columns between them. Null if it crosses a lifeline or lacks one on
 * a side.
 */
function gapAround({ skeleton, bars }: Setting, { row, from, to }: Shaft) {
  const next = countBefore(skeleton.lifelines, to);
  const [left, right] = [skeleton.lifelines[next - 1], skeleton.lifelines[next]];
  if (left === undefined || right === undefined || left.column > from) return null;
  const isThere = ({ created, head }: Lifeline): boolean => !created || row >= head.top - 1;
  if (!isThere(left) || !isThere(right)) return null;
  return { left, right, from: bars.extent(left, row)[1] + 1, to: bars.extent(right, row)[0] - 1 };
}

interface Candidate {
  readonly lifeline: Lifeline;
  readonly distance: number;
}

function endAt(setting: Setting, shaft: Shaft, side: 'left' | 'right'): Found {
  const column = side === 'left' ? shaft.from : shaft.to;
  const isHeaded = (side === 'left' ? shaft.leftHead : shaft.rightHead) !== null;
  const [best, second] = nearestTwo(setting, shaft.row, column);
  if (best === undefined) return 'nowhere';
  // An indented label that stands in for the line may begin further from the lifeline.
  const isIndented = side === 'left' && shaft.inline?.from === column && best.lifeline.column < column;
  const reach = isIndented ? FLOAT_MAX + 1 : isHeaded ? HEAD_REACH : TAIL_REACH;
  if (best.distance <= reach) {
    return second !== undefined && second.distance <= best.distance ? 'between' : { lifeline: best.lifeline };
  }
  const { lifelines } = setting.skeleton;
  const edge = side === 'left' ? lifelines[0] : lifelines.at(-1);
  if (edge === undefined) return 'nowhere';
  const beyond = side === 'left' ? column < edge.column : column > edge.column;
  // On a row that shows no lifeline, an arrow that just overshoots the outermost one may be out of line.
  const covers = shaft.from <= edge.column && edge.column <= shaft.to;
  const mayBeShifted =
    covers && best.distance <= FLOAT_MAX && !setting.canvas.holds(shaft.row, 0, setting.canvas.width, 'lifeline');
  return beyond && !mayBeShifted ? 'outside' : 'nowhere';
}

/** The lifelines around a cell, nearest first. */
function nearestTwo({ skeleton, bars }: Setting, row: number, column: number): Candidate[] {
  const { lifelines } = skeleton;
  const low = countBefore(lifelines, column);
  const around = lifelines.slice(Math.max(0, low - 2), low + 2);
  return around
    .filter(({ created, head }) => !created || row >= head.top - 1)
    .map((lifeline) => {
      const [from, to] = bars.extent(lifeline, row);
      return { lifeline, distance: column < from ? from - column : Math.max(0, column - to) };
    })
    .sort((a, b) => a.distance - b.distance);
}

interface Problem {
  readonly code: 'ASC110' | 'ASC112' | 'ASC113' | 'ASC114';
  readonly message: string;
}

function problemOf(shaft: Shaft, left: Found, right: Found): Problem | null {
  const [leftLifeline, rightLifeline] = [lifelineOf(left), lifelineOf(right)];
  if (left === 'between' || right === 'between') {
    const side = left === 'between' ? 'left' : 'right';
    return { code: 'ASC113', message: `the ${side} end of this arrow is equally near to two lifelines` };
  }
  if (leftLifeline === null && rightLifeline === null)
    return { code: 'ASC112', message: 'neither end of this arrow touches a lifeline' };
  if (left === 'nowhere' || right === 'nowhere') {
    const side = leftLifeline === null ? 'left' : 'right';
    return { code: 'ASC112', message: `the ${side} end of this arrow does not touch a lifeline` };
  }
  if (leftLifeline === rightLifeline) {
    return { code: 'ASC114', message: 'both ends of this arrow are at the same lifeline' };
  }
  if (!hasHead(shaft) && (leftLifeline === null || rightLifeline === null)) {
    return { code: 'ASC110', message: 'this arrow has no head, so its direction is unknown' };
  }
  return null;
}
