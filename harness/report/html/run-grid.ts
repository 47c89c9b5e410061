/** A diagram's result at each replica count and schedule. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { isRace, playsTexts, scenariosText, withScenarioCounts } from '../scenarios/scenario-totals.ts';
import type { GridCell, RunGrid, RunResult } from '../types.ts';
import { withUniqueNames } from '../wording/unique-names.ts';
import { section } from './elements.ts';
import { RESULT_LOOKS } from './scenario-banner.ts';
import type { SpecView } from './spec-view.ts';

type GridRow = RunGrid['rows'][number];

/** A cell of the grid. Its name identifies it in a link, and `position` is its index among all squares. */
export interface Square extends GridCell {
  readonly name: string;
  readonly position: number;
  readonly row: GridRow;
}

/** What a square can be besides its result. Each has a CSS class. */
const LABELS = [
  { name: 'smallest', applies: ({ isSmallest }: GridCell) => isSmallest === true, textOf: smallestText },
  { name: 'race', applies: isRace, textOf: () => 'a race: its plays had different results' },
] as const;

/** What the page calls the scenario that a verdict describes. An undecided one is no failure. */
export function smallestText({ result }: GridCell): string {
  return result === 'fails' ? 'smallest failure' : 'smallest undecided scenario';
}

/** As in `random delays 2`. */
const NUMBERED = / \d+$/;

const WORST_FIRST: readonly RunResult[] = ['fails', 'inconclusive', 'holds', 'not reached'];

/** The worst result of any square in these rows. */
export const worstOf = (rows: readonly GridRow[]): RunResult =>
  WORST_FIRST.find((worst) => rows.some(({ cells }) => cells.some(({ result }) => result === worst))) ?? 'not reached';

/** The rows of each operation that was played. Those with faults stand together. The smallest failure comes first, and then the worst. */
export function operationsOf(rows: readonly GridRow[]): readonly (readonly [string, readonly GridRow[]])[] {
  const rankOf = (own: readonly GridRow[]): number =>
    own.some(({ cells }) => cells.some(({ isSmallest }) => isSmallest)) ? -1 : WORST_FIRST.indexOf(worstOf(own));
  const played = rows.filter(({ cells }) => cells.length > 0);
  const ranked = [...Map.groupBy(played, ({ operation }) => operation)].sort(
    ([, one], [, other]) => rankOf(one) - rankOf(other),
  );
  return groupsOf(ranked, ([, own]) => own[0]?.cells[0]?.hasFaults === true).flat();
}

const byNumbers = (one: string, other: string): number => one.localeCompare(other, 'en', { numeric: true });

/** The squares of a grid, row by row. */
export function squaresOf(grid: RunGrid | undefined): readonly Square[] {
  const rows = operationsOf(grid?.rows ?? []).flatMap(([, own]) =>
    own.toSorted((one, other) => byNumbers(one.replicas, other.replicas)),
  );
  const named = rows.flatMap((row) =>
    row.cells.map((cell) => ({ ...cell, row, name: `${row.operation}, replicas: ${row.replicas}, ${cell.schedule}` })),
  );
  return withUniqueNames(named).map((square, position) => ({ ...square, position }));
}

/** One table for each operation, with a row for each replica count and a column for each of its schedules. */
export function runGrid({ grid, spec }: Pick<SpecView, 'grid' | 'spec'>): Markup {
  if (grid === undefined) return NOTHING;
  const { summary, notPlayed = [] } = grid;
  const notes = [...new Set([...notPlayed, ...grid.notes])];
  const squares = squaresOf(grid);
  const tables = [...Map.groupBy(squares, ({ row }) => row.operation)].map(([operation, own]) =>
    operationTable(operation, own, scenariosText([withScenarioCounts(spec, { rows: [{ cells: own }] })])),
  );
  return section(
    { title: 'Replica counts and schedules', note: summary, isOpen: true },
    html`${notes.length === 0 ? NOTHING : html`<pre class="run-notes">${notes.join('\n')}</pre>`}
    ${squares.length === 0 ? NOTHING : [legend(squares), html`<div class="grid">${tables}</div>`]}`,
  );
}

function operationTable(operation: string, squares: readonly Square[], totals: string): Markup {
  const rows = [...Map.groupBy(squares, ({ row }) => row)];
  const schedules = columnsOf(rows.map(([, own]) => own));
  return html`<div class="scroll">
    <table>
      <caption>
        <b>${operation}</b>
        <span class="muted">${totals}</span>
      </caption>
      <thead>
        <tr>
          <th scope="col">Replicas</th>
          ${schedules.map((schedule) => html`<th scope="col"><span>${schedule}</span></th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(([row, own]) => gridRow(row, own, schedules))}
      </tbody>
    </table>
  </div>`;
}

/** Fewer delays come first, and numbered schedules last. Equal columns keep their order in the row of the smallest failure, and then in the others. */
function columnsOf(rows: readonly (readonly Square[])[]): readonly string[] {
  const columns: string[] = [];
  const ordered = [...rows.filter((row) => row.some(({ isSmallest }) => isSmallest)), ...rows];
  for (const row of ordered) {
    let next = columns.length;
    for (const { schedule } of row.toReversed())
      if (columns.includes(schedule)) next = columns.indexOf(schedule);
      else columns.splice(next, 0, schedule);
  }
  const bySchedule = Map.groupBy(ordered.flat(), ({ schedule }) => schedule);
  const delaysOf = (schedule: string): number => bySchedule.get(schedule)?.[0]?.slowLinks?.length ?? 0;
  const numbered = columns.filter((schedule) => NUMBERED.test(schedule)).sort(byNumbers);
  const others = columns.filter((schedule) => !numbered.includes(schedule));
  return [...others.sort((one, other) => delaysOf(one) - delaysOf(other)), ...numbered];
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

function squareButton(square: Square): Markup {
  const { position, schedule, result } = square;
  const { tone, glyph } = RESULT_LOOKS[result];
  const classes = ['run', tone, ...LABELS.filter(({ applies }) => applies(square)).map(({ name }) => name)].join(' ');
  const title = [`${schedule}: ${result}`, ...squareLabels(square)].join('; ');
  return html`<button class="${classes}" data-square="${position}" title="${title}">${glyph}</button>`;
}

/** `smallest failure`, and how its plays went. */
export const squareLabels = (cell: GridCell): readonly string[] => [
  ...(cell.isSmallest === true ? [smallestText(cell)] : []),
  ...playsTexts(cell),
];

function legend(squares: readonly Square[]): Markup {
  const entry = (classes: string, glyph: string, text: string): Markup =>
    html`<li><span class="run ${classes}">${glyph}</span> ${text}</li>`;
  const results = Object.entries(RESULT_LOOKS)
    .filter(([result]) => squares.some((square) => square.result === result))
    .map(([result, { tone, glyph }]) => entry(tone, glyph, result));
  const labels = LABELS.flatMap(({ name, applies, textOf }) => {
    const example = squares.find(applies);
    if (example === undefined) return [];
    const { tone, glyph } = RESULT_LOOKS[example.result];
    return entry(`${tone} ${name}`, glyph, textOf(example));
  });
  return html`<ul class="facts grid-legend">
    ${results}${labels}
    <li>no square: not played</li>
    <li class="end">
      A square is one scenario, and may have several runs.
      <span class="scripted">Click it for its replay command.</span>
    </li>
  </ul>`;
}
