/** The summary of a diagram's grid in the index: the result of each operation at each replica count. */
import { groupBy } from '../../core/base/collections/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import type { RunGrid, RunResult } from '../types.ts';
import { RESULT_LOOKS } from './scenario-banner.ts';

type GridRow = RunGrid['rows'][number];

const OPERATIONS_MAX = 4;
const WORST_FIRST: readonly RunResult[] = ['fails', 'inconclusive', 'holds', 'not reached'];

const rankOf = (rows: readonly GridRow[]): number =>
  Math.min(...rows.flatMap(({ cells }) => cells.map(({ result }) => WORST_FIRST.indexOf(result))));

/** The operations that fail come first. */
export function gridThumbnail(grid: RunGrid | undefined): Markup {
  const played = (grid?.rows ?? []).filter(({ cells }) => cells.length > 0);
  const operations = [...groupBy(played, ({ operation }) => operation)].sort(([, a], [, b]) => rankOf(a) - rankOf(b));
  const lines = operations
    .slice(0, OPERATIONS_MAX)
    .map(([operation, rows]) => html`<p><span>${operation}, by replicas:</span> ${rows.map(replicaCount)}</p>`);
  const more = operations.length - OPERATIONS_MAX;
  const rest = more > 0 ? html`<p><span>and ${counted(more, 'more operation')}</span></p>` : NOTHING;
  return lines.length === 0 ? NOTHING : html`<div class="squares">${lines}${rest}</div>`;
}

/** A count fails if it does so under any schedule. */
function replicaCount(row: GridRow): Markup {
  const { tone, glyph } = RESULT_LOOKS[WORST_FIRST[rankOf([row])] ?? 'not reached'];
  return html`<b class="run ${tone}">${glyph} ${row.replicas}</b>`;
}
