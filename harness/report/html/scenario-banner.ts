/** The heading of the open square of the grid. The page's script draws it. */
import { counted } from '../../core/base/text/index.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import type { RunResult } from '../types.ts';
import { replayBlock, type Tone } from './elements.ts';
import { unpackText, type PageScenario, type Tables } from './model.ts';

/** How a square shows its result. */
export const RESULT_LOOKS: Readonly<Record<RunResult, { readonly glyph: string; readonly tone: Tone }>> = {
  holds: { glyph: '✓', tone: 'ok' },
  fails: { glyph: '✗', tone: 'bad' },
  inconclusive: { glyph: '?', tone: 'warn' },
  'not reached': { glyph: '–', tone: 'quiet' },
};

/** The scenario's result, its notes, and the command that plays it again. */
export function scenarioBanner(scenario: PageScenario | undefined, tables: Tables): Markup {
  if (scenario === undefined) return NOTHING;
  const { name, result, runCount, instances } = scenario;
  const { glyph, tone } = RESULT_LOOKS[result];
  const shown = instances.length < runCount ? `, ${instances.length} in this report` : '';
  return html`<div class="banner ${tone}">
    <div class="title">
      <span class="tone">${glyph} ${result}</span>
      <h3 tabindex="-1">${name}</h3>
      <b class="tone">${unpackText(scenario.labels, tables)}</b>
      <span class="muted">${counted(runCount, 'run')}${shown}</span>
      <button class="end" data-grid="">Back to the grid</button>
    </div>
    <pre>${unpackText(scenario.notes, tables)}</pre>
    ${replayBlock(unpackText(scenario.replay, tables))}
  </div>`;
}
