/** The small picture of a diagram's grid in the index. */
import { groupBy } from '../../core/base/collections/index.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import type { RunGrid, RunResult } from '../types.ts';
import { RESULT_LOOKS } from './scenario-banner.ts';

const PITCH = 10;

/** Each result has its own shape, so that colour is not the only signal. */
const SHAPES: Readonly<Record<RunResult, string>> = {
  holds: 'm1 1h8v8h-8z',
  fails: 'm2 2l6 6m0 -6l-6 6',
  'not reached': 'm2 4h6v2h-6z',
};

/** Has the rows of the full grid, without its gaps. One path for each result keeps the file small. */
export function gridThumbnail(grid: RunGrid | undefined): Markup {
  const rows = grid?.rows ?? [];
  const squares = rows.flatMap(({ cells }, row) => cells.map(({ result }, column) => ({ result, row, column })));
  if (squares.length === 0) return NOTHING;
  const paths = [...groupBy(squares, ({ result }) => result)].map(([result, own]) => {
    const shapes = own.map(({ row, column }) => `M${column * PITCH} ${row * PITCH}${SHAPES[result]}`);
    return html`<path class="${RESULT_LOOKS[result].tone}" d="${shapes.join('')}" />`;
  });
  const width = PITCH * Math.max(...rows.map(({ cells }) => cells.length));
  const box = `0 0 ${width} ${PITCH * rows.length}`;
  return html`<svg class="squares" aria-hidden="true" width="${width}" viewBox="${box}" preserveAspectRatio="xMinYMin">
    ${paths}
  </svg>`;
}
