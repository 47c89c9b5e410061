/** A diagram's result at each replica count and schedule. */
import { counted } from '../../core/base/text/index.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import type { RunGrid, RunResult } from '../types.ts';
import { cell, row, section, table, type Tone } from './elements.ts';

const LOOKS: Readonly<Record<RunResult, { readonly glyph: string; readonly tone: Tone }>> = {
  holds: { glyph: '✓', tone: 'ok' },
  fails: { glyph: '✗', tone: 'bad' },
  'not reached': { glyph: '–', tone: 'quiet' },
};

/** One row for each operation and replica count, with a square for each schedule. */
export function runGrid(grid: RunGrid | undefined): Markup {
  if (grid === undefined) return NOTHING;
  const { summary, notes, rows } = grid;
  const lines = rows.map(({ operation, replicas, cells }, at) =>
    row(
      cell(rows[at - 1]?.operation === operation ? '' : operation),
      cell(replicas, 'number'),
      cell(html`${cells.map(({ schedule, result }) => square(result, `${schedule}: ${result}`))}`),
    ),
  );
  const legend = (['holds', 'fails', 'not reached'] as const).map(
    (result) => html`<li>${square(result, result)} ${result}</li>`,
  );
  const runs = counted(rows.flatMap(({ cells }) => cells).length, 'simulated run');
  return section(
    { title: 'Replica counts and schedules', note: `${runs} · ${summary}`, isOpen: true },
    html`${notes.length === 0 ? NOTHING : html`<pre class="run-notes">${notes.join('\n')}</pre>`}
      ${table(['Operation', '#Replicas', 'Schedules'], lines)}
      <ul class="facts">
        ${legend}
        <li>Point at a square for its schedule</li>
      </ul>`,
  );
}

const square = (result: RunResult, title: string): Markup =>
  html`<span class="run tone ${LOOKS[result].tone}" title="${title}">${LOOKS[result].glyph}</span>`;
