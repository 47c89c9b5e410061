/** Renders the parts of the review page that change: the result, the diagram and what its selected arrow needs. */
import type { LogReview, Review, ReviewedArrow } from '../review/index.ts';
import { isUncheckedCall, type ArrowVerdict } from '../../core/verdict/index.ts';
import { NOT_A_CALL } from '../../core/contract/arrows/unsettled.ts';
import { callStatusWord } from '../../report/wording/call-statuses.ts';
import { OUTCOME_TONES, warningCard } from '../../report/html/elements.ts';
import { html, NOTHING, type Markup } from '../../report/html/markup.ts';
import { drawSequence, type RowStyle } from '../../report/sequence/sequence-svg.ts';
import { specHead } from '../../report/wording/summary.ts';
import { actions } from './actions.ts';
import { answerPanel, arrowTitle, foundList, guessList, pathList } from './calls.ts';
import { failureParts } from './failure.ts';
import { foundLines, LOG_CAPTION, logAnswerPanel, logOffers, logRun, runIdChoices, type Unsaved } from './log.ts';
import { isGoodGuess, isRed, isUnsettled, select, selectableArrows, type Selectable } from './selection.ts';
import type { Choices, PageParts, PageSources, PageState, ReviewView, Selection } from './types.ts';

type Parts = Readonly<Record<string, Markup>>;

/** The parts that depend on the selected arrow, when it needs none of them. */
const BLANK: Parts = {
  violation: NOTHING,
  run: NOTHING,
  ways: NOTHING,
  offers: NOTHING,
  answer: NOTHING,
  found: NOTHING,
  guesses: NOTHING,
};
const CAPTION = html`<b>Recorded calls</b> <span class="muted">Choose the one that it means</span>`;

/** Renders the page for a review that already includes the state's choices. */
export async function reviewParts(view: ReviewView, state: PageState, sources: PageSources): Promise<PageParts> {
  const { review, specs } = view;
  const arrows = selectableArrows(view);
  const selection = select(arrows, state);
  const [shown, spec] = [review.diagrams[selection.diagram], specs[selection.diagram]];
  const common = { actions: actions(review, arrows, state), warnings: warningCard(review.warnings) };
  if (shown === undefined || spec === undefined) return { parts: markupOf(common), selection };
  const own = arrows.filter(({ diagram }) => diagram === selection.diagram);
  const selected = own.find(({ arrow }) => arrow === selection.arrow);
  const styles = spec.diagram.messages.map((_, index) => {
    const arrow = own.find((one) => one.arrow === index);
    // Any proposal for a log can be accepted, but none is known to be good.
    return (
      arrow &&
      rowStyle(
        shown.log === undefined ? arrow : { ...arrow, isGoodGuess: false },
        shown.log === undefined ? isAnswered(state, arrow) : unsavedIn(state, arrow) !== undefined,
        arrow === selected,
      )
    );
  });
  const parts = {
    ...common,
    ...BLANK,
    caption: CAPTION,
    result: html`${diagramPicker(review, selection.diagram)} <span class="muted mono">${shown.file}</span>
      <span id="outcome" class="end tone ${OUTCOME_TONES[specHead(spec.verdict).tone]}">${shown.result}</span>
      ${review.diagrams.length > 1 ? SET_ASIDE : NOTHING} <span id="strength" class="muted">${shown.strength}</span>`,
    diagram: drawSequence({ diagram: spec.diagram, styles }),
    details: detailList([...(shown.log?.outlook ?? []), ...(shown.log?.gate ?? []), ...shown.details]),
    next: nextCommand(review, arrows, state, sources),
    guesses: guessList(arrows.filter(isGoodGuess)),
    paths: pathList(shown.paths),
    ...(shown.log === undefined
      ? { ...questionParts(selected, state, sources), ...(await failureParts(spec, own, selection, sources)) }
      : {
          ...logParts(selected, shown.log, state, sources),
          paths: logRun(shown, shown.log),
          offers: logOffers(shown, shown.log),
        }),
  };
  return { parts: markupOf(parts), selection };
}

const SET_ASIDE = html`<button id="aside" data-rule="set-aside" title="List it under exclude in the config">
  Set aside
</button>`;

const markupOf = (parts: Parts): PageParts['parts'] =>
  Object.fromEntries(Object.entries(parts).map(([id, { markup }]) => [id, markup]));

const isAnswered = ({ answers }: Choices, { diagram, arrow }: Selection): boolean =>
  answers.some((one) => one.diagram === diagram && one.arrow === arrow);

/** The offers for a log move no arrow, so the answers before them still have their places. */
function unsavedIn(state: PageState, arrow: Selection): Unsaved {
  if (isAnswered(state, arrow)) return 'answers';
  return state.rounds?.some((round) => isAnswered(round, arrow)) === true ? 'rounds' : undefined;
}

/** Once nothing is left to answer. */
function nextCommand(
  { exitCode }: Review,
  arrows: readonly Selectable[],
  { rounds = [], answers }: Choices,
  { checkCommand }: PageSources,
): Markup {
  if (checkCommand === undefined || exitCode !== 0 || arrows.some(isUnsettled)) return NOTHING;
  return html`<b>Next:</b> ${rounds.length + answers.length > 0 ? 'save, and then run' : 'run'}
    <code>${checkCommand}</code>`;
}

function questionParts(selected: Selectable | undefined, state: PageState, { search }: PageSources): Parts {
  if (selected === undefined) return { answer: html`<p class="muted">This diagram has no calls to review.</p>` };
  if (selected.isReply) return {};
  return {
    answer: answerPanel(selected, isAnswered(state, selected)),
    ...(state.search !== undefined && { found: foundList(search(state.search), state.search) }),
  };
}

function logParts(selected: Selectable | undefined, log: LogReview, state: PageState, { search }: PageSources): Parts {
  return {
    caption: LOG_CAPTION,
    guesses: runIdChoices(log),
    ...(selected !== undefined && { answer: logAnswerPanel(selected, unsavedIn(state, selected), log) }),
    ...(state.search !== undefined && { found: foundLines(search(state.search)) }),
  };
}

function diagramPicker({ diagrams }: Review, shown: number): Markup {
  if (diagrams.length === 1) return html`<h2>${diagrams[0]?.name ?? ''}</h2>`;
  const options = diagrams.map(({ name, arrows, result }, index) => {
    const left = result === 'violates' ? 0 : arrows.filter(isUnsettled).length;
    return html`<option value="${index}" ${index === shown ? html`selected` : NOTHING}>
      ${index + 1} of ${diagrams.length}: ${name} (${left === 0 ? result : `${left} to review`})
    </option>`;
  });
  return html`<select id="picker" aria-label="Diagram">
    ${options}
  </select>`;
}

const detailList = (details: readonly string[]): Markup =>
  details.length === 0
    ? NOTHING
    : html`<ul tabindex="0" aria-label="About the result">
        ${details.map((text) => html`<li>${text}</li>`)}
      </ul>`;

function rowStyle(arrow: Selectable, isUnsaved: boolean, isSelected: boolean): RowStyle {
  const isOpen = isUnsettled(arrow) && !isRed(arrow);
  const status = isOpen ? arrow.state : arrow.status;
  const unsettled = arrow.state === 'open' ? '! open' : arrow.isGoodGuess ? '≈ good guess' : '? guessed';
  const badge = isOpen ? unsettled : knownBadge(arrow, arrow.status);
  return {
    attributes: html`id="arrow-${arrow.index}" data-arrow="${arrow.index}" aria-current="${String(isSelected)}"`,
    name: `${arrowTitle(arrow)} (line ${arrow.line}): ${badge.slice(2)}${isUnsaved ? ', not saved' : ''}`,
    status: isSelected ? `${status} selected` : status,
    gutter: `${arrow.line}${isUnsaved ? '*' : ''}`,
    badge,
    mark: null,
  };
}

function knownBadge(arrow: ReviewedArrow, status: ArrowVerdict['status']): string {
  if (status !== 'violates' && isUncheckedCall(arrow))
    return `${status === 'unseen' ? '○' : '–'} ${callStatusWord(arrow)}`;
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
