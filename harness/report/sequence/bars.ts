/** Draws the activation bars. */
import { html, type Markup } from '../html/markup.ts';
import { overlap, type Span } from './clear-labels.ts';
import { BAR_WIDTH, FONT, labelSpan, LINE, type Bar, type Frame, type Layout, type Row } from './sequence-layout.ts';
import { textWidth } from './text-width.ts';

type TextBox = Span & { readonly y: number; readonly height: number };

/** A bar fades behind a guard, and behind a label that had no room beside it. */
export function drawBars({ bars, rows, frames }: Layout): Markup[] {
  const texts = [...rows.map(labelBox), ...frames.flatMap(guardBoxes)].filter(({ height }) => height > 0);
  return [...bars.map(drawBar), ...texts.flatMap((text) => drawFade(text, bars))];
}

const drawBar = ({ x, y, height }: Bar): Markup =>
  html`<rect class="bar" x="${x}" y="${y}" width="${BAR_WIDTH}" height="${height}" rx="2" />`;

function drawFade(text: TextBox, bars: readonly Bar[]): Markup[] {
  const crossed = bars
    .filter(({ y, height }) => y < text.y + text.height && text.y < y + height)
    .filter(({ x }) => overlap(text, { left: x, right: x + BAR_WIDTH }) > 0);
  return crossed.map(
    ({ x }) => html`<rect class="fade" x="${x - 1}" y="${text.y}" width="${BAR_WIDTH + 2}" height="${text.height}" />`,
  );
}

function labelBox(row: Row): TextBox {
  const height = row.lines.length * LINE;
  return { ...labelSpan(row), y: row.y - 3 - height, height };
}

const guardBoxes = ({ x, tabWidth, operands }: Frame): TextBox[] =>
  operands.map(({ y, lines }, index) => {
    const left = x + 10 + (index === 0 ? tabWidth : 0);
    const width = Math.max(0, ...lines.map((line) => textWidth(line, FONT)));
    return { left, right: left + width, y: y + 1, height: lines.length * LINE };
  });
