/** Renders the parts of the review page that change: the actions, the result and the diagram. */
import type { Answer, DiagramReview, Review, ReviewedArrow } from '../../authoring/review/index.ts';
import { counted } from '../../base/text/index.ts';
import { isUncheckedCall, type ArrowVerdict } from '../../checking/verdict/index.ts';
import { NOT_A_CALL } from '../../diagrams/contract/arrows/unsettled.ts';
import { CALL_STATUS_WORDS } from '../call-statuses.ts';
import { OUTCOME_TONES, warningCard } from '../html/elements.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import { drawSequence, type RowStyle } from '../sequence/sequence-svg.ts';
import { specHead } from '../summary.ts';
import { answerPanel, arrowTitle, guessList, jsonAttribute, meaningOf, pathList } from './calls.ts';
import type { PageParts, PageState, ReviewView, Selection } from './types.ts';

/** An arrow with the index of its diagram. */
type Placed = ReviewedArrow & Selection;

/** Renders the page for a review that already includes the state's answers. */
export function reviewParts({ review, specs }: ReviewView, state: PageState): PageParts {
  const arrows = review.diagrams.flatMap((one, diagram) =>
    one.arrows.map((arrow): Placed => ({ ...arrow, diagram, arrow: arrow.index })),
  );
  const selection = select(arrows, state);
  const [shown, spec] = [review.diagrams[selection.diagram], specs[selection.diagram]];
  const common = { actions: actions(arrows, state.answers), warnings: warningCard(review.warnings) };
  if (shown === undefined || spec === undefined) return { parts: markupOf(common), selection };
  const answers = state.answers.filter(({ diagram }) => diagram === selection.diagram);
  const isAnswered = (index: number): boolean => answers.some(({ arrow }) => arrow === index);
  const styles = spec.diagram.messages.map((_, index) => {
    const arrow = shown.arrows.find((one) => one.index === index);
    return arrow && rowStyle(arrow, spec.verdict.arrows[index], isAnswered(index), index === selection.arrow);
  });
  const selected = shown.arrows.find(({ index }) => index === selection.arrow);
  const parts = {
    ...common,
    result: html`${diagramPicker(review, selection.diagram)} <span class="muted mono">${shown.file}</span>
      <span id="outcome" class="end tone ${OUTCOME_TONES[specHead(spec.verdict).tone]}">${shown.result}</span>
      <span id="strength" class="muted">${shown.strength}</span>`,
    diagram: drawSequence({ diagram: spec.diagram, styles }),
    details: detailList(shown),
    answer: answerPanel(selected, isAnswered(selection.arrow)),
    guesses: guessList(arrows.filter(isGoodGuess)),
    paths: pathList(shown.paths),
  };
  return { parts: markupOf(parts), selection };
}

const markupOf = (parts: Readonly<Record<string, Markup>>): PageParts['parts'] =>
  Object.fromEntries(Object.entries(parts).map(([id, { markup }]) => [id, markup]));

const isUnsettled = ({ state }: ReviewedArrow): boolean => state !== 'known';
const isGoodGuess = (arrow: ReviewedArrow): boolean => isUnsettled(arrow) && arrow.isGoodGuess;

/** The arrow to show. The search for an unsettled one goes on through the later diagrams, and then starts over. */
function select(arrows: readonly Placed[], { selection, shouldAdvance }: PageState): Selection {
  const own = arrows.filter(({ diagram }) => diagram === selection.diagram);
  const later = arrows.filter(({ diagram, arrow }) => (diagram - selection.diagram || arrow - selection.arrow) > 0);
  const next = shouldAdvance ? [...later, ...arrows].find(isUnsettled) : undefined;
  const { diagram, arrow } =
    next ?? own.find((one) => one.arrow === selection.arrow) ?? own.find(isUnsettled) ?? own[0] ?? selection;
  return { diagram, arrow };
}

function actions(arrows: readonly Placed[], answers: readonly Answer[]): Markup {
  const guesses = arrows
    .filter(isGoodGuess)
    .flatMap(({ diagram, arrow, candidates: [best] }) => (best ? { diagram, arrow, ...meaningOf(best) } : []));
  const left = arrows.filter(isUnsettled).length;
  const progress = left === 0 ? 'No arrow needs review' : `Needs review: ${counted(left, 'arrow')}`;
  const enabledIf = (count: number): Markup => (count > 0 ? NOTHING : html`disabled`);
  return html`<span id="progress" class="tone ${left === 0 ? 'ok' : 'warn'}" data-left="${left}">${progress}</span>
    <button id="confirm" data-answers="${jsonAttribute(guesses)}" ${enabledIf(guesses.length)}>
      Confirm all good guesses (${guesses.length})
    </button>
    <button id="undo" ${enabledIf(answers.length)}>Undo</button>
    <button id="save" ${enabledIf(answers.length)}>
      ${answers.length === 0 ? 'Save' : `Save ${counted(answers.length, 'answer')}`}
    </button>`;
}

function diagramPicker({ diagrams }: Review, shown: number): Markup {
  if (diagrams.length === 1) return html`<h2>${diagrams[0]?.name ?? ''}</h2>`;
  const options = diagrams.map(({ name, arrows, result }, index) => {
    const left = arrows.filter(isUnsettled).length;
    return html`<option value="${index}" ${index === shown ? html`selected` : NOTHING}>
      ${index + 1} of ${diagrams.length}: ${name} (${left === 0 ? result : `${left} to review`})
    </option>`;
  });
  return html`<select id="picker" aria-label="Diagram">
    ${options}
  </select>`;
}

const detailList = ({ details }: DiagramReview): Markup =>
  details.length === 0
    ? NOTHING
    : html`<ul tabindex="0" aria-label="About the result">
        ${details.map((text) => html`<li>${text}</li>`)}
      </ul>`;

function rowStyle(
  arrow: ReviewedArrow,
  verdict: ArrowVerdict | undefined,
  isAnswered: boolean,
  isSelected: boolean,
): RowStyle {
  const status = isUnsettled(arrow) ? arrow.state : (verdict?.status ?? 'unseen');
  const unsettled = arrow.state === 'open' ? '! open' : arrow.isGoodGuess ? '≈ good guess' : '? guessed';
  const badge = isUnsettled(arrow) ? unsettled : knownBadge(arrow, verdict?.status ?? 'unseen');
  return {
    attributes: html`id="arrow-${arrow.index}" data-arrow="${arrow.index}" aria-current="${String(isSelected)}"`,
    name: `${arrowTitle(arrow)} (line ${arrow.line}): ${badge.slice(2)}${isAnswered ? ', not saved' : ''}`,
    status: isSelected ? `${status} selected` : status,
    gutter: `${arrow.line}${isAnswered ? '*' : ''}`,
    badge,
    mark: null,
  };
}

function knownBadge(arrow: ReviewedArrow, status: ArrowVerdict['status']): string {
  if (isUncheckedCall(arrow)) return `${status === 'unseen' ? '○' : '–'} ${CALL_STATUS_WORDS[arrow.callStatus]}`;
  return arrow.value === NOT_A_CALL ? `– ${NOT_A_CALL}` : KNOWN_BADGES[status];
}

const KNOWN_BADGES: Readonly<Record<ArrowVerdict['status'], string>> = {
  conforms: '✓ known',
  standing: '✓ known',
  violates: '✗ violates',
  unseen: '○ never seen',
  absent: '⊘ absent',
  unobservable: '– not checked',
};
