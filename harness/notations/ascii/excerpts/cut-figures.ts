import {
  BARS,
  BOX_EDGE,
  captionOn,
  type FigureCaption,
  isTableRule,
  kindOfRow,
  type RowKind,
  textsOf,
} from './rows.ts';

/** A line of a document. `line` is its 1-based number. */
export interface DocumentRow {
  readonly line: number;
  readonly text: string;
  readonly kind: RowKind;
  /** It is the first line of a page, below the page's header. */
  readonly isPageTop: boolean;
}

/** The rows of a drawing with arrows, which may be a picture of any kind. */
export interface Cut {
  readonly rows: readonly DocumentRow[];
  readonly caption: FigureCaption | undefined;
}

type Paragraph = readonly DocumentRow[];

/** How many rows of prose may interrupt a figure, and how many rows may lie between a figure and its caption. */
const INTERRUPTION_ROWS_MAX = 8;
/** How far below its names the lifelines of a figure may begin. */
const HEADER_ROWS_MAX = 4;

const isDrawn = ({ kind }: DocumentRow): boolean => kind === 'arrow' || kind === 'drawn';
const isArrow = ({ kind }: DocumentRow): boolean => kind === 'arrow';
const isProse = ({ kind }: DocumentRow): boolean => kind === 'prose';
const isBoundary = ({ kind }: DocumentRow): boolean => kind === 'boundary';
const hasBars = ({ text }: DocumentRow): boolean => BARS.test(text);
const hasBoxes = ({ text }: DocumentRow): boolean => text.search(BOX_EDGE) >= 0;
const wordsOf = (row: DocumentRow | undefined): string => textsOf(row?.text ?? '').join(' ');

/** Cuts out each drawing, from its row of names to its last paragraph with lines. */
export function cutFigures(rows: readonly DocumentRow[]): readonly Cut[] {
  const paragraphs = paragraphsOf(rows);
  const cuts: Cut[] = [];
  for (let start = 0; start < paragraphs.length;) {
    const end = endOfFigure(paragraphs, start);
    const own = paragraphs.slice(start, end).flat();
    if (own.some(isArrow)) cuts.push({ rows: own, caption: captionBelow(paragraphs, end) });
    start = end;
  }
  return cuts;
}

const PAGE_FOOT = /\[Page \w+\]$/;
const PAGE_HEAD = /^\f?(?:RFC[ -]?\d+|Internet.Draft)\s|^\f?\S.*\S {3,}\S.* {3,}[\w ,]+$/i;

/** Classifies the lines of a document, and leaves out empty lines and the footers and headers of pages. */
export function rowsOf(lines: readonly string[]): readonly DocumentRow[] {
  const rows: DocumentRow[] = [];
  let passed: 'text' | 'footer' | 'header' = 'text';
  for (const [index, line] of lines.entries()) {
    const text = line.trimEnd();
    if (PAGE_FOOT.test(text)) passed = 'footer';
    else if (passed === 'footer' && PAGE_HEAD.test(text.slice(0, PAGE_WIDTH_MAX))) passed = 'header';
    else if (text !== '') {
      rows.push({ line: index + 1, text, kind: kindOfRow(text), isPageTop: passed !== 'text' });
      passed = 'text';
    }
  }
  return rows;
}
const PAGE_WIDTH_MAX = 100;

/** Splits at empty lines, around boundaries, and between prose and a drawing that touches it. */
function paragraphsOf(rows: readonly DocumentRow[]): readonly Paragraph[] {
  const paragraphs: DocumentRow[][] = [];
  for (const [index, row] of rows.entries()) {
    const above = rows[index - 1];
    if (above?.line === row.line - 1 && ![above, row].some(isBoundary)) paragraphs.at(-1)?.push(row);
    else paragraphs.push([row]);
  }
  return paragraphs.flatMap(splitOffProse);
}

function splitOffProse(rows: Paragraph): readonly Paragraph[] {
  const first = rows.findIndex((row) => isDrawn(row) || row.kind === 'names');
  if (first < 0) return [rows];
  const start = rows.slice(0, first).some(isProse) ? first : 0;
  const last = Math.max(first, rows.findLastIndex(isDrawn));
  const end = rows.slice(last).some(isProse) ? last + 1 : rows.length;
  return [rows.slice(0, start), rows.slice(start, end), rows.slice(end)].filter(({ length }) => length > 0);
}

/** The row of names or boxes that a paragraph has above its lines. */
function headerOf(rows: Paragraph): DocumentRow | undefined {
  const first = rows.find((row) => isDrawn(row) || row.kind === 'names');
  return first !== undefined && (first.kind === 'names' || (hasBoxes(first) && !hasBars(first))) ? first : undefined;
}

/** What is known of a figure while its end is searched. `gap` has the rows below its last paragraph with lines. */
interface OpenFigure {
  readonly header: DocumentRow | undefined;
  readonly hasArrows: boolean;
  readonly gap: Paragraph;
}

/** The flights of a figure without lifelines may have this many rows between two arrows. */
const GAP_ROWS_MAX = 40;

/** The index after the last paragraph of the figure that begins at `start`. */
function endOfFigure(paragraphs: readonly Paragraph[], start: number): number {
  const [first = []] = paragraphs.slice(start, start + 1);
  let figure: OpenFigure = { header: headerOf(first), hasArrows: first.some(isArrow), gap: [] };
  let end = start + 1;
  if (figure.header === undefined && !first.some(isDrawn)) return end;
  for (let index = end; index < paragraphs.length && figure.gap.length <= GAP_ROWS_MAX; index++) {
    const [next = [], after = []] = paragraphs.slice(index, index + 2);
    if (isOver(figure, next) || beginsAnother(figure, next, after)) break;
    if (next.some(figure.gap.some(isProse) ? isArrow : isDrawn)) {
      figure = { ...figure, hasArrows: figure.hasArrows || next.some(isArrow), gap: [] };
      end = index + 1;
    } else figure = { ...figure, gap: [...figure.gap, ...next] };
  }
  return end;
}

/** Arrows below a short remark continue their figure, which would otherwise be checked without its end. */
function isOver({ hasArrows, gap }: OpenFigure, next: Paragraph): boolean {
  const isTable = next.slice(1, 2).some(({ text }) => isTableRule(text, next[0]?.text));
  return isTable || next.some(isBoundary) || gap.filter(isProse).length > (hasArrows ? INTERRUPTION_ROWS_MAX : 0);
}

/** Without lifelines, a row of states looks like a row of names. It is a header only below prose, or if it repeats the names. */
function beginsAnother(figure: OpenFigure, next: Paragraph, after: Paragraph): boolean {
  const header = headerOf(next);
  if (header === undefined) return false;
  if (figure.header === undefined || figure.gap.some(isProse)) return true;
  if (wordsOf(header) === wordsOf(figure.header)) return !header.isPageTop;
  const below = [...next.slice(next.indexOf(header)), ...after].slice(0, HEADER_ROWS_MAX + 1);
  const isNote = header.text.match(BOX_EDGE)?.length === 1 && figure.hasArrows;
  return below.some(hasBars) && !isNote;
}

/** The first caption below a figure, unless prose or another drawing comes first. It may be wrapped. */
function captionBelow(paragraphs: readonly Paragraph[], end: number): FigureCaption | undefined {
  const rows = paragraphs.slice(end, end + INTERRUPTION_ROWS_MAX).flatMap((one) => one.slice(0, INTERRUPTION_ROWS_MAX));
  const index = rows.findIndex((row) => captionOn(row.text) !== undefined || isDrawn(row) || isProse(row));
  const [row, next] = [rows[index], rows[index + 1]];
  if (row === undefined) return undefined;
  const isWrapped = next?.line === row.line + 1 && next.kind === 'text';
  return captionOn(isWrapped ? `${row.text} ${next.text}` : row.text);
}
