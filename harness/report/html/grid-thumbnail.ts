/** The summary of a diagram's grid in the index: the result of each operation at each replica count. */
import { counted, someAndMore } from '../../core/base/text/index.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import type { RunGrid } from '../types.ts';
import { operationsOf, worstOf } from './run-grid.ts';
import { RESULT_LOOKS } from './scenario-banner.ts';

type GridRow = RunGrid['rows'][number];

const OPERATIONS_MAX = 4;
const SCHEDULES_MAX = 2;

/** The operations that fail come first. */
export function gridThumbnail(grid: RunGrid | undefined): Markup {
  const played = grid?.rows ?? [];
  const operations = operationsOf(played);
  const lines = operations
    .slice(0, OPERATIONS_MAX)
    .map(([operation, rows]) => html`<p><span>${operation}, by replicas:</span> ${rows.map(replicaCount)}</p>`);
  const more = operations.length - OPERATIONS_MAX;
  const rest = more > 0 ? html`<p><span>and ${counted(more, 'more operation')}</span></p>` : NOTHING;
  const timings = html`<p class="timings">${timingsText(played, grid?.varied)}</p>`;
  return lines.length === 0 ? NOTHING : html`<div class="squares">${timings}${lines}${rest}</div>`;
}

/** `timings varied (19 schedules); fails with slow store`. */
function timingsText(rows: readonly GridRow[], varied: RunGrid['varied']): string {
  if (varied?.timings !== true) return 'timings not varied';
  const schedules = [
    ...Map.groupBy(
      rows.flatMap(({ cells }) => cells),
      ({ schedule }) => schedule,
    ),
  ];
  const failing = schedules.filter(([, cells]) => cells.some(({ result }) => result === 'fails')).map(([name]) => name);
  const where = failing.length === 0 ? '' : `; fails with ${someAndMore(failing, SCHEDULES_MAX)}`;
  return `timings varied (${counted(schedules.length, 'schedule')})${where}`;
}

/** A count fails if it does so under any schedule. */
function replicaCount(row: GridRow): Markup {
  const { tone, glyph } = RESULT_LOOKS[worstOf([row])];
  return html`<b class="run ${tone}">${glyph} ${row.replicas}</b>`;
}
