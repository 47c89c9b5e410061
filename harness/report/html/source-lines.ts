/** The markup for lines of code and of diagrams. The page's script uses it too. */
import { runName, type RunLine } from '../failures/example-rows.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import type { SourceExcerpt } from '../types.ts';
import type { ViolationSource } from './model.ts';

/** The lines with their numbers, below `file:line`. */
export function excerptBlock({ file, first, lines, numbers = [], marked, note }: SourceExcerpt): Markup {
  const rows = lines.map((text, at) => {
    const number = numbers[at] ?? first + at;
    return html`<span class="${marked.includes(number) ? 'marked' : ''}"><i>${number}</i>${text}</span>`;
  });
  const warning = note === undefined ? NOTHING : html` <span class="tone warn">${note}</span>`;
  return html`<div class="file mono muted">${file}:${marked.join(', ')}${warning}</div>
    <pre class="source">${rows}</pre>`;
}

/** The diagram's line on the left and the code on the right, like the two panes below them. */
export function violationLines(source: ViolationSource | undefined): Markup {
  if (source === undefined) return NOTHING;
  const { diagram, code, unread, runs } = source;
  if (runs !== undefined) return runsTable(runs);
  const missing = unread.map(
    (place) => html`<p class="muted">Cannot show <code>${place}</code>: the project's source has no such line.</p>`,
  );
  const sides = [
    side('Lines of the diagram', diagram.map(excerptBlock)),
    side('Lines of code', [...code.map(excerptBlock), ...missing]),
  ];
  return html`<div class="lines ${code.length === 0 ? 'brief' : ''}">${sides}</div>`;
}

/** This run is on the right, above its picture. Each event has its own row, so that an overlap is visible. */
function runsTable(lines: readonly RunLine[]): Markup {
  const names = [runName({ isOfOtherRun: true }), runName({})];
  const rows = lines.map(
    (line) =>
      html`<tr>
        ${names.map((name) => (name === line.run ? runCell(line) : html`<td></td>`))}
      </tr>`,
  );
  return html`<table class="both-runs" aria-label="The two runs that break the rule">
    <tr>
      ${names.map((name) => html`<th scope="col">${name} <span class="mono">${lines.find(({ run }) => run === name)?.id ?? ''}</span></th>`)}
    </tr>
    ${rows}
  </table>`;
}

const runCell = ({ place, text, tone }: RunLine): Markup =>
  html`<td class="mono ${tone ?? ''}"><span class="muted">${place}</span> ${text}${tone === 'bad' ? ' ✗' : ''}</td>`;

const side = (label: string, blocks: readonly Markup[]): Markup =>
  blocks.length === 0 ? NOTHING : html`<div tabindex="0" role="group" aria-label="${label}">${blocks}</div>`;
