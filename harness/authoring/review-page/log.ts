/** Renders the right side of the review page for a log: the selected arrow, one run, and the changes that help. */
import type {
  DiagramReview,
  LoggedLine,
  LogOffer,
  LogReview,
  ReviewedArrow,
  TestedOperation,
} from '../review/index.ts';
import { groupsOf } from '../../core/base/collections/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { html, NOTHING, type Markup } from '../../report/html/markup.ts';
import { jsonAttribute, meaningOf, questionHeading } from './calls.ts';

export const LOG_CAPTION = html`<b>The log</b> <span class="muted">Choose the line of this arrow</span>`;

const lineButton = (line: TestedOperation, arrows = ''): Markup =>
  html`<li>
    <button data-meaning="${jsonAttribute(meaningOf(line))}">
      <span class="muted">${line.location ?? ''}</span> <code>${line.call}</code> <b>${arrows}</b>
    </button>
  </li>`;

const entryButton = (key: string, value: string, text: string): Markup =>
  html`<button
    type="button"
    data-key="${key}"
    data-alone=""
    aria-describedby="question"
    data-meaning="${jsonAttribute({ value })}"
  >
    <kbd>${key}</kbd> ${text}
  </button>`;

/** `rounds`: the answer came before an offer that is not saved either, so only "Undo" can take it back. */
export type Unsaved = 'answers' | 'rounds' | undefined;

/** Empty unless an entry has one phrase. */
const phraseIn = (entry = ''): string => /^\{ line: '((?:[^']|'')*)' \}$/.exec(entry)?.[1]?.replaceAll("''", "'") ?? '';

/** The ways to answer for an arrow. */
export function logAnswerPanel(arrow: ReviewedArrow, unsaved: Unsaved, log: LogReview): Markup {
  const { candidates, note, value, equals = [] } = arrow;
  const known = html`${unsaved === undefined ? 'The binding says:' : 'Your answer, not saved yet:'}
    <code>${value ?? ''}</code>`;
  const items = candidates.map(
    (one, at) =>
      html`<li>
        <button
          class="candidate"
          data-key="${at + 1}"
          aria-describedby="question"
          data-meaning="${jsonAttribute(meaningOf(one))}"
        >
          <kbd>${at + 1}</kbd> <span><code>${one.call}</code></span>
          <span class="muted"
            >${one.location === undefined ? '' : `${counted(one.testCount, 'line')}, such as line ${one.location}`}</span
          >
        </button>
      </li>`,
  );
  return html`${questionHeading(arrow)}
    <p class="row" data-equals="${jsonAttribute(equals)}">
      <span>${value === undefined ? 'Which line of the log is this arrow?' : known}</span>
      ${unsaved === 'answers' ? html`<button id="remove">Remove this answer</button>` : NOTHING}
    </p>
    ${equals.length === 0 ? NOTHING : html`<p class="muted">A line also answers ${counted(equals.length, 'equal arrow')}.</p>`}
    ${note === undefined ? NOTHING : html`<p class="muted">${note}</p>`}
    <ol>
      ${items}
    </ol>
    <form class="row" id="own-phrase">
      <input
        id="phrase"
        aria-label="Phrase"
        placeholder="A phrase that its lines have"
        value="${phraseIn(value ?? candidates[0]?.value)}"
        required=""
        autocomplete="off"
        spellcheck="false"
      />
      <button>Use this phrase</button>
    </form>
    <form class="row" role="search">
      ${entryButton('n', log.notLogged, 'Not logged')} ${entryButton('b', log.untested, 'No run takes its branch')}
      <input
        id="typed"
        aria-label="Search the log"
        placeholder="Search all lines"
        autocomplete="off"
        spellcheck="false"
      />
      <button>List</button>
    </form>`;
}

/** The result of a search. */
export function foundLines(found: readonly TestedOperation[]): Markup {
  const total = groupsOf(found, ({ value }) => value).reduce((sum, [{ testCount }]) => sum + testCount, 0);
  const isAll = total <= found.length;
  return html`<h3 role="status">
      ${counted(Math.max(total, found.length), 'line')}${isAll ? '' : '; the first of each kind is listed'}
    </h3>
    <ul>
      ${found.map((line) => lineButton(line))}
    </ul>`;
}

/** The values that may separate the runs. */
export function runIdChoices({ runIds }: LogReview): Markup {
  if (runIds.length === 0) return NOTHING;
  const buttons = runIds.map(
    ({ name, text, isInUse }) =>
      html`<li>
        <button class="candidate" data-rule="${name}" aria-pressed="${String(isInUse)}">
          <span>${isInUse ? 'In use' : 'Use'}</span> <code>${name}</code> <span class="muted">${text}</span>
        </button>
      </li>`,
  );
  return html`<h3>Which value is the same in all lines of one run?</h3>
    <ul id="run-ids">
      ${buttons}
    </ul>`;
}

/** One run and the other lines, each with its arrow. */
export function logRun({ arrows }: DiagramReview, { runs, run, others }: LogReview): Markup {
  const labelsOf = (line: LoggedLine): string =>
    arrows
      .filter(({ index }) => line.arrows.includes(index))
      .map(({ text, state }) => `← ${text}${state === 'known' ? '' : ' (proposed)'}`)
      .join(' ');
  const list = (lines: readonly LoggedLine[]): Markup =>
    html`<ul>
      ${lines.map((line) => lineButton(line, labelsOf(line)))}
    </ul>`;
  return html`<h3>${runs > 1 ? `One of ${runs} runs` : 'The log'}</h3>
    ${list(run)}
    ${
      others.length === 0
        ? NOTHING
        : html`<h3>Other lines</h3>
            ${list(others)}`
    }`;
}

/** The changes that were tried on the sample. They stay in view below the diagram. */
export function logOffers({ arrows }: DiagramReview, { offers, passes }: LogReview): Markup {
  if (offers.length === 0) return NOTHING;
  const isSettled = arrows.every(({ state }) => state === 'known');
  return html`<h3>
      ${passes ? 'Stricter rules' : 'Changes that help'}
      <span class="muted">${isSettled ? '' : 'Answer every arrow first'}</span>
    </h3>
    <ul tabindex="0">
      ${offers.map((offer) => offerItem(offer, isSettled))}
    </ul>`;
}

const offerItem = ({ name, lines, effect, result }: LogOffer, isSettled: boolean): Markup =>
  html`<li>
    <button data-rule="${name}" ${isSettled ? NOTHING : html`disabled`}>
      <span class="apply">Add</span> <code>${lines.join('; ')}</code>
      <span class="muted">With it, ${effect}; ${result}.</span>
    </button>
  </li>`;
