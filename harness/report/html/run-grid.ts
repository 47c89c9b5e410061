/** A diagram's result at each replica count and schedule. */
import { groupBy } from '../../core/base/collections/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import type { GridCell, RunGrid } from '../types.ts';
import { withUniqueNames } from '../unique-names.ts';
import { section } from './elements.ts';
import { RESULT_LOOKS } from './scenario-banner.ts';

type GridRow = RunGrid['rows'][number];

/** A cell of the grid. Its name identifies it in a link, and `position` is its index among all squares. */
export interface Square extends GridCell {
  readonly name: string;
  readonly position: number;
  readonly row: GridRow;
}

/** The squares of a grid, row by row. */
export function squaresOf(grid: RunGrid | undefined): readonly Square[] {
  const named = (grid?.rows ?? []).flatMap((row) =>
    row.cells.map((cell) => ({ ...cell, row, name: `${row.operation}, replicas: ${row.replicas}, ${cell.schedule}` })),
  );
  return withUniqueNames(named).map((square, position) => ({ ...square, position }));
}

/** One row for each operation and replica count, and one column for each schedule. */
export function runGrid(grid: RunGrid | undefined): Markup {
  if (grid === undefined) return NOTHING;
  const { summary, notes } = grid;
  const squares = squaresOf(grid);
  const note = `${counted(squares.length, 'scenario')} · ${summary}`;
  return section(
    { title: 'Replica counts and schedules', note, isOpen: true },
    html`${notes.length === 0 ? NOTHING : html`<pre class="run-notes">${notes.join('\n')}</pre>`}
    ${squares.length === 0 ? NOTHING : [gridTable(squares), legend()]}`,
  );
}

function gridTable(squares: readonly Square[]): Markup {
  const schedules = [...new Set(squares.map(({ schedule }) => schedule))];
  const groups = [...groupBy(squares, ({ row }) => row.operation)].map(([operation, ofOperation]) => {
    const rows = [...groupBy(ofOperation, ({ row }) => row)].map(([row, own]) => gridRow(row, own, schedules));
    return html`<tbody>
      <tr>
        <th scope="rowgroup" colspan="${schedules.length + 1}"><span>${operation}</span></th>
      </tr>
      ${rows}
    </tbody>`;
  });
  return html`<div class="scroll grid">
    <table>
      <thead>
        <tr>
          <th scope="col">Replicas</th>
          ${schedules.map((schedule) => html`<th scope="col"><span>${schedule}</span></th>`)}
        </tr>
      </thead>
      ${groups}
    </table>
  </div>`;
}

function gridRow({ replicas }: GridRow, squares: readonly Square[], schedules: readonly string[]): Markup {
  const cells = schedules.map(
    (schedule) => html`<td>${squares.filter((square) => square.schedule === schedule).map(squareButton)}</td>`,
  );
  return html`<tr>
    <th scope="row">${replicas}</th>
    ${cells}
  </tr>`;
}

function squareButton({ position, schedule, result }: Square): Markup {
  const { tone, glyph } = RESULT_LOOKS[result];
  return html`<button class="run ${tone}" data-square="${position}" title="${schedule}: ${result}">${glyph}</button>`;
}

function legend(): Markup {
  const results = Object.entries(RESULT_LOOKS).map(
    ([result, { tone, glyph }]) => html`<li><span class="run ${tone}">${glyph}</span> ${result}</li>`,
  );
  return html`<ul class="facts grid-legend">
    ${results}
    <li>no square: not played</li>
    <li>A square is one scenario. It may have several runs through the diagram, such as one for each pod.</li>
    <li class="scripted end">Click a square for its runs and its replay command</li>
  </ul>`;
}
