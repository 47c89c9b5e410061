import type { FragmentKind } from '../../../core/diagram/index.ts';
import { cellAt, type Canvas, type Rectangle } from '../cells/canvas.ts';
import { hasLetter, KIND, VERTICAL } from '../cells/glyphs.ts';
import { frameText, runEnd, showsLifeline, topOf, type FrameSetting, type Grid } from './frame-search.ts';
import type { Frame, FrameOperand } from './frames.ts';

/**
 * The frame style of PlantUML 1.2026.8 and later. The keyword and guard share the tab (`║ alt ok │`), and operands are
 * separated by dashes with the guard written over them (`║─│no ─ ─│║`). A tab that does not fit is omitted, so the
 * frame's kind is lost. In `-txt`, the sides are `!` and the bottom border is `~`. A group has its name in place of a
 * keyword. A partition has no tab, and its name is centered in the top border.
 */
interface Style {
  readonly corner: string;
  readonly top: string;
  readonly topRight: string;
  readonly side: string;
  readonly dash: string;
  readonly bottom: string;
  /** First glyph of the lower border of a partition. */
  readonly partitionBottom: string;
  readonly foot: RegExp;
}

const UNICODE: Style = {
  corner: '╔',
  top: '═╤╪',
  topRight: '╗',
  side: '║',
  dash: '─',
  bottom: '╚',
  partitionBottom: '╚',
  foot: /^╟─+┘/,
};
const ASCII: Style = {
  corner: ',',
  top: '-',
  topRight: '.',
  side: '!',
  dash: '-',
  bottom: '~',
  partitionBottom: '`',
  foot: /^!_+\//,
};

const FRAGMENTS: readonly FragmentKind[] = ['alt', 'opt', 'loop', 'par', 'critical', 'break', 'group'];
const kindNamed = (word: string): FragmentKind | undefined =>
  word === 'partition' ? 'group' : FRAGMENTS.find((kind) => kind === word);

interface Extent extends Rectangle {
  readonly style: Style;
  /** The name in the top border of a partition, or null for other frames. */
  readonly name: string | null;
}

interface Setting extends FrameSetting {
  /** The columns of the lifelines and of the tabs' right edges, which extend downwards and show through text too. */
  readonly lines: Set<number>;
}

/** Finds and claims frames in this style. A frame without a tab is reported. */
export function readCompactFrames(given: FrameSetting): Frame[] {
  const setting = { ...given, lines: new Set(given.columns) };
  const found = given.canvas.find(KIND.frame, (row, column) => {
    const extent = extentAt(setting, row, column);
    if (extent === null) return null;
    const frame = extent.name === null ? readFrame(setting, extent) : readPartition(setting, extent, extent.name);
    return { frame, right: extent.right };
  });
  return found.flatMap(({ frame }) => frame ?? []);
}

function extentAt(setting: Setting, top: number, left: number): Extent | null {
  const { canvas } = setting;
  const style = [UNICODE, ASCII].find(
    ({ corner, side }) => canvas.at(top, left) === corner && canvas.at(top + 1, left) === side,
  );
  if (style === undefined || !canvas.isFree(top, left)) return null;
  const border = upperBorder(setting, style, top, left);
  if (border === null || border.right - left < 4) return null;
  const bottomGlyph = border.name === null ? style.bottom : style.partitionBottom;
  const isSide = (row: number): boolean =>
    canvas.at(row, left) === style.side || (style === UNICODE && canvas.at(row, left) === '╟');
  for (let row = top + 1; row < canvas.height; row++) {
    if (canvas.at(row, left) === bottomGlyph) return { style, top, left, bottom: row, ...border };
    // A gap of one row does not end the side.
    const isHole = canvas.isBlank(row, left) && isSide(row - 1) && isSide(row + 1);
    if (!isSide(row) && !isHole) return null;
  }
  return null;
}

/** Reads a top border: its right end, and the name in it if there is one. Returns null if this is not a border. */
function upperBorder(
  setting: Setting,
  style: Style,
  top: number,
  left: number,
): { readonly right: number; readonly name: string | null } | null {
  const { canvas } = setting;
  const lineEnd = (from: number): number => runEnd(canvas, top, from, style.top);
  const first = lineEnd(left + 1);
  // A gap of one cell does not end the border.
  const behind = canvas.isBlank(top, first) && first > left + 1 ? lineEnd(first + 1) : first;
  if (behind > first && canvas.at(top, behind) === style.topRight) return { right: behind, name: null };
  if (canvas.at(top, first) === style.topRight) return { right: first, name: null };
  if (first === left + 1 || !canvas.isBlank(top, first)) return null;
  // A lifeline may show through the space after the name.
  let last = first + 1;
  while (
    last < first + NAME_MAX &&
    !(isBlankOrLine(setting, top, last) && style.top.includes(canvas.at(top, last + 1)))
  ) {
    if (canvas.isBlank(top, last - 1) && canvas.isBlank(top, last)) return null;
    last++;
  }
  const right = lineEnd(last + 1);
  // PlantUML centers the name. Text that is left-aligned or starts with a keyword belongs to a hand-drawn frame.
  const offCentre = Math.abs(first - left - (right - last));
  if (canvas.at(top, right) !== style.topRight || right === last + 1 || offCentre > 1) return null;
  const name = textOf(setting, top, first, last);
  const isName = hasLetter(name) && kindNamed(name.split(' ')[0]?.toLowerCase() ?? '') === undefined;
  return isName ? { right, name } : null;
}

/** The maximum length of a partition's name. */
const NAME_MAX = 120;

const isBlankOrLine = (grid: Grid, row: number, column: number): boolean =>
  grid.canvas.isBlank(row, column) || showsLifeline(grid, row, column);

const textOf = ({ canvas, lines }: Setting, row: number, from: number, to: number): string =>
  frameText({ canvas, columns: lines }, row, from, to);

function readPartition(setting: Setting, extent: Extent, name: string): Frame {
  const { top, left, right, bottom } = extent;
  claimFrame(setting, extent, []);
  setting.reports.add('ASC146', topOf(extent), 'this frame has a name, but no kind; read as a group');
  return { kind: 'group', top, bottom, left, right, operands: [{ guard: name, row: top + 1, column: left }] };
}

function readFrame(setting: Setting, extent: Extent): Frame | null {
  const { canvas, reports } = setting;
  const { style, top, left, right, bottom } = extent;
  const foot = style.foot.exec(canvas.text(top + 2, left, right - 1));
  if (foot === null) {
    // In Unicode this looks like any frame without a keyword, so a later stage reports it.
    if (style === UNICODE) return null;
    reports.add(
      'ASC132',
      topOf(extent),
      'this frame is drawn around lifelines, but does not say what kind of frame it is',
    );
    claimFrame(setting, extent, []);
    return null;
  }
  const tab = left + foot[0].length - 1;
  const text = textOf(setting, top + 1, left + 1, tab - (style === ASCII ? 0 : 1));
  const [word = '', ...rest] = text.split(' ');
  const kind = kindNamed(word);
  // Leave the frames of older PlantUML versions to `readFrames`. Their guard follows the tab, whose edge does not reach
  // the bottom border.
  if (kind === undefined && (text === '' || (style === UNICODE && canvas.at(bottom, tab) !== '╧'))) return null;
  const separators = separatorRows(canvas, extent);
  claimFrame(setting, extent, separators);
  canvas.claim(top + 1, left, tab + 1, 'frame');
  canvas.claim(top + 2, left, tab, 'frame');
  claimTabLine(setting, extent, tab);
  const guard = kind === undefined ? text : rest.join(' ');
  // A fragment without a guard is drawn with the word null.
  const first: FrameOperand = { guard: guard === 'null' ? '' : guard, row: top + 1, column: left + 2 };
  setting.lines.add(tab);
  const operands = [first, ...separators.map((row) => ({ guard: guardIn(setting, extent, row), row, column: left }))];
  return { kind: kind ?? 'group', top, bottom, left, right, operands };
}

const separatorRows = (canvas: Canvas, { style, top, bottom, left }: Extent): number[] => {
  const rows: number[] = [];
  for (let row = top + 2; row < bottom; row++) {
    if (canvas.at(row, left) === style.side && canvas.at(row, left + 1) === style.dash) rows.push(row);
  }
  return rows;
};

/** Reads the guard that is written over a separator's dashes, starting at the third column. */
function guardIn(setting: Setting, { style, left, right }: Extent, row: number): string {
  const text = textOf(setting, row, left + 2, right - 1);
  let end = text.length;
  while (end > 0 && ` ${style.dash}`.includes(text[end - 1] ?? '')) end--;
  return text.slice(0, end).replace(new RegExp(`^[ ${style.dash}]+`), '');
}

function claimFrame(
  { canvas, reports }: Setting,
  { style, top, bottom, left, right, name }: Extent,
  separators: readonly number[],
): void {
  for (const row of [top, bottom, ...separators]) canvas.claim(row, left, right, 'frame');
  const hole = canvas.text(top, left, right).indexOf(' ');
  if (hole >= 0 && name === null)
    reports.add('ASC129', cellAt(top, left + hole), 'this frame has a hole in its upper border here');
  for (let row = top + 1; row < bottom; row++) {
    if (canvas.isBlank(row, left))
      reports.add('ASC129', cellAt(row, left), 'this frame has a hole in its left border here');
    canvas.claim(row, left, left, 'frame');
    if (canvas.at(row, right) === style.side) canvas.claim(row, right, right, 'frame');
  }
}

/** The right edge of the tab runs down to the lower border. */
function claimTabLine({ canvas, columns }: Setting, { top, bottom }: Extent, tab: number): void {
  if (canvas.at(bottom, tab) !== '╧' || columns.has(tab)) return;
  for (let row = top + 3; row < bottom; row++)
    if (VERTICAL.has(canvas.at(row, tab))) canvas.claim(row, tab, tab, 'frame');
}
