import { html, NOTHING, type Markup } from './markup.ts';
import { diffLines, UPDATE_COMMAND, wordingOf } from '../wording/proposed-update.ts';
import type { ProposedUpdate } from '../types.ts';
import { cell, commandBlock, row, section, table } from './elements.ts';

const toneOf = (line: string): string => (/^\+(?!\+\+ )/.test(line) ? 'ok' : /^-(?!-- )/.test(line) ? 'bad' : '');

/** The diff that `asdrawn update` would apply, below the evidence for each change. */
export function updateSection(update: ProposedUpdate, position: number): Markup {
  const { title, hint } = wordingOf(update);
  const notes = update.notes.map((note) =>
    row(cell(html`<span class="${note.startsWith(' ') ? 'tone warn' : ''}">${note.trim()}</span>`, 'long')),
  );
  const lines = diffLines(update).map((line) => html`<span class="${toneOf(line)}"> ${line}</span>`);
  return section(
    { title, note: '', isOpen: position === 0 },
    html`<div class="next">
        <div class="step">
          <p>${hint}</p>
          ${commandBlock(update.command ?? UPDATE_COMMAND)}
        </div>
      </div>
      ${table(['Change'], notes)}
      ${lines.length === 0 ? NOTHING : html`<pre class="source" tabindex="0">${lines}</pre>`}`,
  );
}
