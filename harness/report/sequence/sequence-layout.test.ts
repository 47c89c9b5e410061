import { expect, test } from '@jest/globals';
import { wholeFile } from '../../core/diagram/index.ts';
import { readMermaid } from '../../core/mermaid/index.ts';
import { drawBars } from './bars.ts';
import { BAR_WIDTH, labelSpan, layoutSequence, type Layout } from './sequence-layout.ts';

const layoutOf = (lines: readonly string[]): Layout =>
  layoutSequence(readMermaid(['sequenceDiagram', ...lines].join('\n'), wholeFile('d.mmd', 'd.mmd')).value);

const BLOCKS = ['alt a', 'loop b', 'A->>B: one', 'end', 'else c', 'A->>B: two', 'end', 'opt d', 'A->>B: three', 'end'];

test.each([...BLOCKS.keys(), BLOCKS.length])('a note after %i lines is drawn below exactly those', (position) => {
  const { notes, rows, frames } = layoutOf(BLOCKS.toSpliced(position, 0, 'Note over A: here'));
  const borders = frames.flatMap(({ y, height, operands }) => [...operands, { y: y + height }]);
  expect([...rows, ...borders].filter(({ y }) => y < notes[0]!.y)).toHaveLength(position);
});

const ACTIVE = [...['A', 'B', 'C', 'D', 'E'].map((id) => `participant ${id}`), 'A->>+B: a', 'B->>+C: b', 'C->>+E: c'];
const fades = (layout: Layout): number => drawBars(layout).filter(({ markup }) => markup.includes('fade')).length;

test.each(['A->>B', 'C->>B', 'A->>E', 'B->>B', 'E->>E'])('the label of %s lies beside the bars', (arrow) => {
  const layout = layoutOf([...ACTIVE, `${arrow}: reserve every item of the order`]);
  const row = layout.rows.at(-1)!;
  const { left, right } = labelSpan(row);
  expect(layout.bars.filter(({ x }) => x < right && left < x + BAR_WIDTH)).toEqual([]);
  expect(row.lines.join(' ')).toBe('reserve every item of the order');
  expect(fades(layout)).toBe(0);
});

test('a word that is too long stays whole, and the bars fade behind it', () => {
  const layout = layoutOf([...ACTIVE, 'B->>C: reserveEveryItemOfTheOrder']);
  expect(layout.rows.at(-1)!.lines).toEqual(['reserveEveryItemOfTheOrder']);
  expect(fades(layout)).toBe(2);
});
