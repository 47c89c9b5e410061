/** The next steps of a diagram, as the terminal has them. They stand above its pictures. */
import { html, NOTHING, type Markup } from './markup.ts';
import type { NextStep } from '../wording/next-steps.ts';
import { remedyTexts } from '../text/remedy-lines.ts';
import type { Suggestion } from '../types.ts';
import { commandBlock, replayBlock, section } from './elements.ts';
import type { SpecView } from './spec-view.ts';

/** The terminal indents the entries, which a binding must have at the start of a line. */
const ENTRY_INDENT = 2;

/** All remedies are with their diffs, below the pictures. Without the script, which fits the pictures, there is no room for one here. */
export function nextBox({ spec, steps, replay, grid }: SpecView): Markup {
  const remedies = (spec.remedies ?? []).slice(0, 1).map((remedy) => {
    const { edits, loss } = remedyTexts(remedy);
    return html`<div class="step scripted">
      <p><b>Remedy:</b> ${edits}<span class="muted loss">${loss}</span></p>
      ${commandBlock(remedy.command)}
    </div>`;
  });
  const steady = grid?.steadyFailure;
  const replayRow =
    steady === undefined
      ? replayBlock(replay)
      : replayBlock(steady.replay, `Replay a larger failure, seen in all ${steady.plays} plays`);
  const rows = [...steps.map(stepRow), ...remedies, replayRow].filter((row) => row !== NOTHING);
  return rows.length === 0 ? NOTHING : html`<div class="next of-verdict">${rows}</div>`;
}

function stepRow(step: NextStep): Markup {
  if (step.kind === 'hint') return html`<p class="muted">${step.text}</p>`;
  const { text, lines, cost } = step;
  return html`<div class="step">
    <p><b>Next:</b> <span class="advice">${text}</span></p>
    ${lines.length === 0 ? NOTHING : commandBlock(lines.join('\n'))}${cost === undefined ? NOTHING : html`<p>${cost}</p>`}
  </div>`;
}

/** The binding entries that the terminal suggests. */
export function suggestionsCard(suggestions: readonly Suggestion[] = []): Markup {
  if (suggestions.length === 0) return NOTHING;
  const body = html`<div class="next suggestions" tabindex="0">${suggestions.map(suggestionRows)}</div>`;
  return html`<div class="card">${section({ title: 'Suggestions', note: '', isOpen: true }, body)}</div>`;
}

function suggestionRows({ lines, command, entryCount = 0 }: Suggestion): Markup {
  const start = lines.length - entryCount;
  const entries = lines.slice(start).map((line) => line.slice(ENTRY_INDENT));
  const copies = [entries.join('\n'), command ?? ''].filter((text) => text !== '');
  return html`<pre>${lines.slice(0, start).join('\n')}</pre>
    ${copies.map(commandBlock)}`;
}
