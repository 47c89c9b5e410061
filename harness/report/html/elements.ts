import type { Outcome } from '../../core/verdict/index.ts';
import { html, NOTHING, verbatim, type Markup } from './markup.ts';
import { originText, type Origin } from '../wording/origin.ts';
import { OUTCOME_GLYPH, type Head } from '../wording/summary.ts';
import type { Fact } from './model.ts';

/** A CSS class that sets the colours of an element. */
export type Tone = 'ok' | 'bad' | 'warn' | 'void' | 'info' | 'quiet';

export const OUTCOME_TONES: Readonly<Record<Outcome, Tone>> = {
  conforms: 'ok',
  violates: 'bad',
  incomplete: 'warn',
  inconclusive: 'warn',
  vacuous: 'void',
};

export const outcomeText = (outcome: Outcome, word: string = outcome, glyph = OUTCOME_GLYPH[outcome]): Markup =>
  html`<span class="tone ${OUTCOME_TONES[outcome]}">${glyph} ${word}</span>`;

export const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Buttons that filter by a word. `key` is the part of the page's state that they set, and `noun` is what they count. One word needs no filter. */
export function chips(
  key: 'outcome' | 'result',
  noun: string,
  counts: readonly (Head & { readonly count: number })[],
): Markup {
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  if (counts.length < 2) return NOTHING;
  const buttons = counts.map(
    ({ tone, word, glyph, count }) =>
      html`<button data-${key}="${word}">
        ${outcomeText(tone, word, glyph)} <span class="count">${count}</span>
      </button>`,
  );
  return html`<div class="filters scripted" role="group" aria-label="Filter ${noun}s by ${key}">
    <button data-${key}="">All ${noun}s <span class="count">${total}</span></button>${buttons}
  </div>`;
}

export const factList = (facts: readonly Fact[]): Markup =>
  facts.length === 0
    ? NOTHING
    : html`<dl class="pairs">
        ${facts.map(
          ([name, value]) =>
            html`<dt>${name}</dt>
              <dd>${value}</dd>`,
        )}
      </dl>`;

/** A table that scrolls sideways if it must. A heading that starts with `#` marks a column of numbers. */
export function table(headings: readonly string[], rows: readonly Markup[]): Markup {
  const cells = headings.map((text) =>
    text.startsWith('#') ? html`<th class="number">${text.slice(1)}</th>` : html`<th>${text}</th>`,
  );
  return html`<div class="scroll" tabindex="0">
    <table>
      <thead>
        <tr>
          ${cells}
        </tr>
      </thead>
      <tbody>
        ${rows}
      </tbody>
    </table>
  </div>`;
}

/** A table cell with these CSS classes, such as `number`, or `long` for text that may wrap anywhere. */
export const cell = (content: Markup | string | number, classes?: string): Markup =>
  classes === undefined ? html`<td>${content}</td>` : html`<td class="${classes}">${content}</td>`;

export const row = (...cells: readonly Markup[]): Markup =>
  verbatim(`<tr>${cells.map(({ markup }) => markup).join(' ')}</tr>`);

/** A collapsible table. Nothing if it has no rows. */
export const tableSection = (
  heading: Parameters<typeof section>[0],
  headings: readonly string[],
  rows: readonly Markup[],
): Markup => (rows.length === 0 ? NOTHING : section(heading, table(headings, rows)));

/** A collapsible section. */
export function section(
  { title, note, isOpen = false }: { readonly title: string; readonly note: string; readonly isOpen?: boolean },
  body: Markup,
): Markup {
  const content = html`<summary>${title} <span class="muted">${note}</span></summary>
    ${body}`;
  return isOpen ? html`<details open="open">${content}</details>` : html`<details>${content}</details>`;
}

/** A card with one warning on each line. */
export const warningCard = (warnings: readonly string[]): Markup =>
  warnings.length === 0
    ? NOTHING
    : html`<div class="card">${warnings.map((text) => html`<p class="warning warn">${text}</p>`)}</div>`;

/** The result at the top of a report. */
export const resultSeal = ({ glyph, word, tone }: Head): Markup =>
  html`<div class="result ${OUTCOME_TONES[tone]}">
    <span class="seal" aria-hidden="true">${glyph}</span>
    <h1>${word}</h1>
  </div>`;

/** The first line of a report. Its tooltip has the whole hash. */
export const originLine = (origin: Origin | undefined): Markup =>
  origin === undefined
    ? NOTHING
    : html`<p class="origin muted" title="${origin.commit ?? ''}">${originText(origin)}</p>`;

/** The title of a report's tab. */
export const pageTitle = ({ glyph, word }: Head, subject: string, origin: Origin | undefined): string =>
  [`${glyph} ${word}`, subject, origin?.project ?? []].flat().join(' - ');

/** A generated script, and the hash by which the content security policy allows it. */
export interface PageScript {
  readonly SCRIPT: string;
  readonly SCRIPT_HASH: string;
}

/** A whole report. It can load nothing, and run no other script. */
export function reportPage(title: string, { SCRIPT, SCRIPT_HASH }: PageScript, style: string, body: Markup): string {
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src '${SCRIPT_HASH}'; base-uri 'none'; form-action 'none'`;
  const page = html`<html lang="en">
    <head>
      <meta charset="utf-8" />
      <meta name="generator" content="asdrawn" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta http-equiv="Content-Security-Policy" content="${verbatim(policy)}" />
      <title>${title}</title>
      ${verbatim(`<style>${style}</style>`)}
    </head>
    <body>
      ${body}${verbatim(`<script>${SCRIPT}</script>`)}
    </body>
  </html>`;
  return `<!doctype html>\n${page.markup}\n`;
}

/** A command, or lines to paste, with a button that copies them. */
export const commandBlock = (text: string): Markup =>
  html`<div class="command">
    <code>${text}</code><button class="scripted" data-copy="" aria-live="polite">Copy</button>
  </div>`;

/** The command that plays a scenario again, if there is one. */
export const replayBlock = (command = '', heading = 'Replay'): Markup =>
  command === '' ? NOTHING : html`<div class="step"><b>${heading}:</b> ${commandBlock(command)}</div>`;
