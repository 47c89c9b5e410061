import type { SpecView } from '../html/spec-view.ts';
import { html, NOTHING, verbatim, type Markup } from '../html/markup.ts';
import { isUnseen } from '../wording/summary.ts';
import { uncheckedAtOf } from '../wording/unchecked-texts.ts';
import { arrowStatuses, type ArrowStatus } from './arrow-status.ts';
import { drawBars } from './bars.ts';
import { checkedDiagramOf } from './checked-diagram.ts';
import { layoutSequence, type Row } from './sequence-layout.ts';
import { drawFrame, drawHead, drawLabel, drawLifeline, drawLine, drawNote, textLines } from './sequence-svg.ts';
import { textWidth, wrapText } from './text-width.ts';

/** A diagram with a symbol to the left of each arrow, and its status in words to the right. It starts at (0, 0). */
export interface Figure {
  readonly markup: Markup;
  readonly width: number;
  readonly height: number;
  /** The reasons that the words refer to by number. */
  readonly footnotes: readonly string[];
}

export const GLYPHS: Readonly<Record<ArrowStatus['kind'], string>> = {
  checked: '✓',
  violated: '✗',
  unchecked: '○',
  precondition: '∞',
};

const GUTTER = 24;
const WORDS_FONT = 12;
const WORDS_WIDTH = 150;

/** Draws a diagram with the status of each arrow. */
export function drawFigure(view: SpecView): Figure {
  const { diagram, arrows } = checkedDiagramOf(view);
  const layout = layoutSequence(diagram);
  const { statuses, footnotes } = withFootnotes(arrowStatuses(view.spec));
  const wordsWidth = statuses.reduce((max, { lines }) => Math.max(max, ...lines.map(widthOf)), 0);
  const left = layout.left - GUTTER;
  const width = GUTTER + layout.width + wordsWidth;
  const rows = layout.rows.map((row) => ({ row, status: statuses[arrows[row.index]?.index ?? -1] }));
  const bands = rows
    .filter(({ status }) => status?.kind === 'violated')
    .map(
      ({ row: { top, bottom } }) =>
        html`<rect class="band" x="${left}" y="${top}" width="${width}" height="${bottom - top}" rx="4" />`,
    );
  const uncheckedAt = uncheckedAtOf(view.spec);
  const frames = layout.frames.map((frame) =>
    drawFrame(frame, (fragment, operand) => isUnseen(view.spec.coverage.fragments, fragment, operand), uncheckedAt),
  );
  const parts = [
    frames.filter(({ tab }) => tab === NOTHING).map(({ box }) => box),
    bands,
    layout.columns.map(drawLifeline),
    drawBars(layout),
    frames.filter(({ tab }) => tab !== NOTHING).flatMap(({ box, tab }) => [box, tab]),
    layout.columns.map(drawHead),
    layout.notes.map((note) => drawNote(note, uncheckedAt)),
    rows.map(({ row, status }) =>
      drawArrow(row, status, drawLabel(row, uncheckedAt), [left, layout.left + layout.width]),
    ),
  ];
  // One part on each line keeps the diff of a committed picture readable.
  const lines = verbatim(parts.flatMap((part) => part.map(({ markup }) => `\n${markup}`)).join(''));
  return { markup: html`<g transform="translate(${-left} 0)">${lines}</g>`, width, height: layout.height, footnotes };
}

const widthOf = (line: string): number => textWidth(line, WORDS_FONT) + 8;

interface WrappedStatus {
  readonly kind: ArrowStatus['kind'];
  readonly lines: readonly string[];
}

function withFootnotes(all: readonly ArrowStatus[]): { statuses: WrappedStatus[]; footnotes: string[] } {
  const numbers = new Map<string, number>();
  const statuses = all.map(({ kind, words, reason }) => {
    const hasReason = reason !== '' && reason !== words;
    if (hasReason) numbers.set(reason, numbers.get(reason) ?? numbers.size + 1);
    const text = hasReason ? `${words} [${numbers.get(reason)}]` : words;
    return { kind, lines: wrapText(text, WORDS_FONT, WORDS_WIDTH, 2) };
  });
  return { statuses, footnotes: [...numbers].map(([reason, number]) => `[${number}] ${reason}`) };
}

function drawArrow(
  row: Row,
  status: WrappedStatus | undefined,
  label: Markup,
  [left, right]: readonly [number, number],
): Markup {
  const { kind, lines } = status ?? { kind: 'unchecked', lines: [] };
  const glyph = html`<text class="glyph" x="${left + GUTTER / 2}" y="${row.y - 1}">${GLYPHS[kind]}</text>`;
  const words = textLines('words', lines, { x: right + 4, y: row.y + 4 - lines.length * 6, line: 12 });
  return html`<g class="arrow ${kind}">${glyph}${label}${drawLine(row)}${words}</g>`;
}
