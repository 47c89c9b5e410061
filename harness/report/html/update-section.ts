import { html, NOTHING, type Markup } from '../markup.ts';
import { diffLines, UPDATE_HINT, UPDATE_TITLE } from '../proposed-update.ts';
import type { ProposedUpdate } from '../types.ts';
import { cell, row, section, table } from './elements.ts';

const toneOf = (line: string): string => (/^\+(?!\+\+ )/.test(line) ? 'ok' : /^-(?!-- )/.test(line) ? 'bad' : '');

/** The diff that `asdrawn update` would apply, below the evidence for each change. */
export function updateSection(update: ProposedUpdate | null): Markup {
  if (update === null) return NOTHING;
  const notes = update.notes.map((note) =>
    row(cell(html`<span class="${note.startsWith(' ') ? 'tone warn' : ''}">${note.trim()}</span>`, 'long')),
  );
  const lines = diffLines(update).map((line) => html`<span class="${toneOf(line)}"> ${line}</span>`);
  return section(
    { title: UPDATE_TITLE, note: UPDATE_HINT.replaceAll('`', ''), isOpen: true },
    html`${table(['Change'], notes)}
      <pre class="source" tabindex="0">${lines}</pre>`,
  );
}
