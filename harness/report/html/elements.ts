import type { Outcome } from '../../checking/verdict/index.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import { OUTCOME_GLYPH } from '../summary.ts';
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
