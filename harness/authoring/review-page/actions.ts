/** Renders the header of the review page: the state of the whole gate, and the buttons. */
import type { Review } from '../review/index.ts';
import { counted } from '../../core/base/text/index.ts';
import type { Tone } from '../../report/html/elements.ts';
import { html, NOTHING, type Markup } from '../../report/html/markup.ts';
import { jsonAttribute, meaningOf } from './calls.ts';
import { isGoodGuess, isRed, isUnsettled, type Selectable } from './selection.ts';
import type { Choices } from './types.ts';

export function actions(review: Review, arrows: readonly Selectable[], { rounds = [], answers }: Choices): Markup {
  const guesses = arrows
    .filter(isGoodGuess)
    .flatMap(({ diagram, arrow, candidates: [best] }) => (best ? { diagram, arrow, ...meaningOf(best) } : []));
  const left = arrows.filter((one) => isUnsettled(one) || isRed(one)).length;
  const [tone, progress] = progressOf(review, arrows);
  const unsaved = [
    ...some([...rounds.flatMap((round) => round.answers), ...answers].length, 'answer', 'answers'),
    ...some(rounds.length, 'remedy', 'remedies'),
  ];
  const proviso = tone === 'ok' && unsaved.length > 0 ? ' once you save' : '';
  const enabledIf = (count: number): Markup => (count > 0 ? NOTHING : html`disabled`);
  return html`<span id="progress" class="tone ${tone}" data-left="${left}">${progress}${proviso}</span>
    <button id="confirm" data-answers="${jsonAttribute(guesses)}" ${enabledIf(guesses.length)}>
      ${review.diagrams[0]?.log === undefined ? 'Confirm all good guesses' : 'Accept all proposals'} (${guesses.length})
    </button>
    <button id="undo" ${enabledIf(unsaved.length)}>Undo</button>
    <button id="save" ${enabledIf(unsaved.length)}>Save ${unsaved.join(' and ')}</button>`;
}

const some = (count: number, one: string, many: string): string[] => (count === 0 ? [] : [counted(count, one, many)]);

/** It is green only if no arrow is red or needs review, and `check` would pass. */
function progressOf({ exitCode, diagrams }: Review, arrows: readonly Selectable[]): readonly [Tone, string] {
  const red = some(arrows.filter(isRed).length, 'arrow violates', 'arrows violate');
  const unsettled = some(arrows.filter(isUnsettled).length, 'arrow needs review', 'arrows need review');
  const failing =
    red.length > 0
      ? red
      : some(diagrams.filter(({ result }) => result === 'violates').length, 'diagram violates', 'diagrams violate');
  if (failing.length > 0) return ['bad', `✗ ${[...failing, ...unsettled].join(' · ')}`];
  if (unsettled.length > 0) return ['warn', unsettled.join()];
  return exitCode === 0
    ? ['ok', '✓ The check passes']
    : ['warn', `No arrow needs review, but check will return ${exitCode}`];
}
