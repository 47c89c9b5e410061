/** Renders the right side of the review page: the selected arrow's candidates, and the recorded call trees. */
import type {
  CallTree,
  Candidate,
  Meaning,
  RecordedOperation,
  RecordedPath,
  ReviewedArrow,
  TestedOperation,
} from '../review/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { NOT_A_CALL } from '../../core/contract/arrows/unsettled.ts';
import { factList, section } from '../../report/html/elements.ts';
import { shortened } from '../../report/disclosure/long-text.ts';
import { escapeText, html, NOTHING, verbatim, type Markup } from '../../report/html/markup.ts';
import { withoutBreaks } from '../../report/wording/summary.ts';

const TEXT_MAX = 300;
const OPEN_PATHS_MAX = 3;
const FOUND_MAX = 200;

/** The part of an operation that an answer needs. */
export const meaningOf = ({ value, participants }: Meaning): Meaning => ({ value, participants });

/** JSON for a quoted attribute. The `html` template would shorten it, and replace its invisible characters. */
export const jsonAttribute = (value: unknown): Markup =>
  verbatim(
    escapeText(
      JSON.stringify(value).replace(/[^ -~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`),
    ),
  );

/** `Shop → Orders: place the order`, on one line. */
export const arrowTitle = ({ from, to, text }: ReviewedArrow): string =>
  shortened(withoutBreaks(`${from} → ${to}${text === '' ? '' : `: ${text}`}`), TEXT_MAX);

/** The heading of the selected arrow. */
export const questionHeading = (arrow: ReviewedArrow): Markup =>
  html`<h2 id="question">${arrowTitle(arrow)} <span class="muted">line ${arrow.line}</span></h2>`;

/** The ways to answer for an arrow. */
export function answerPanel(arrow: ReviewedArrow, isAnswered: boolean): Markup {
  const { candidates, note, value } = arrow;
  return html`${questionHeading(arrow)}
    <p class="row">
      <span>${stateText(arrow, isAnswered)}</span>
      ${isAnswered ? html`<button id="remove">Remove this answer</button>` : NOTHING}
    </p>
    ${note === undefined ? NOTHING : html`<p class="muted">${note}</p>`}
    <ol>
      ${candidates.map((one, at) => candidateItem(one, at + 1, one.value === value))}
    </ol>
    <form class="row" role="search">
      <button
        type="button"
        data-key="n"
        aria-describedby="question"
        data-meaning="${jsonAttribute({ value: NOT_A_CALL })}"
      >
        <kbd>n</kbd> Not a call
      </button>
      <input
        id="typed"
        aria-label="Search the recorded calls"
        placeholder="Search all recorded calls"
        autocomplete="off"
        spellcheck="false"
      />
      <button>List</button>
    </form>`;
}

/** The result of a search. Its text may be an answer too, for a pattern or a call that was not recorded. */
export function foundList(found: readonly TestedOperation[], text: string): Markup {
  const rest = found.length - FOUND_MAX;
  const items = found.slice(0, FOUND_MAX).map((one) => html`<li>${operationButton(one, [])}</li>`);
  const typed = html`<li>
    <button id="use" data-meaning="${jsonAttribute({ value: text.trim() })}">
      Use <code>${text.trim()}</code> as typed
    </button>
  </li>`;
  return html`<h3 role="status">${counted(found.length, 'recorded call')}</h3>
    <ul>
      ${items} ${rest > 0 ? html`<li class="muted">and ${rest} more; add a word</li>` : NOTHING}
      ${text.trim() === '' ? NOTHING : typed}
    </ul>`;
}

const operationButton = (operation: RecordedOperation, facts: readonly string[]): Markup =>
  html`<button data-meaning="${jsonAttribute(meaningOf(operation))}">
    <code>${shortened(operation.call, TEXT_MAX)}</code>
    <span class="muted">${[...facts, ...factsOf(operation)].join(' · ')}</span>
  </button>`;

function stateText({ state, value, candidates }: ReviewedArrow, isAnswered: boolean): Markup {
  if (state === 'known' && value === undefined)
    return html`Its label names its call. If it means another call, choose that.`;
  if (state === 'known')
    return html`${isAnswered ? 'Your answer, not saved yet:' : 'The binding says:'} <code>${value ?? ''}</code>`;
  if (candidates.length > 0) return html`Which call does this arrow mean?`;
  return html`No recorded call resembles this arrow. Search for it, or mark it as not a call.`;
}

function candidateItem(candidate: Candidate, key: number, isChosen: boolean): Markup {
  const { call, tests, testCount } = candidate;
  const names = someOf(tests, testCount);
  const made = tests.length === 0 ? counted(testCount, 'run') : `${counted(testCount, 'test')}: ${names}`;
  return html`<li>
    <button
      class="candidate"
      data-key="${key}"
      aria-pressed="${String(isChosen)}"
      aria-describedby="question"
      data-meaning="${jsonAttribute(meaningOf(candidate))}"
    >
      <kbd>${key}</kbd>
      <span
        ><code>${shortened(call, TEXT_MAX)}</code> <span class="muted">${factsOf(candidate).join(' · ')}</span></span
      >
      ${testCount === 0 ? NOTHING : html`<span class="muted" title="${names}">${made}</span>`}
    </button>
  </li>`;
}

const factsOf = ({ receiver, location, isMock }: RecordedOperation): string[] =>
  [location?.startsWith(`${receiver}:`) === true ? '' : receiver, isMock ? 'mock' : '', location ?? ''].filter(
    (text) => text !== '',
  );

const someOf = (names: readonly string[], count: number): string =>
  [...names.map((name) => shortened(name, TEXT_MAX)), ...(names.length > 0 && count > names.length ? ['…'] : [])].join(
    '; ',
  );

/** What "Confirm all good guesses" would answer. */
export const guessList = (arrows: readonly ReviewedArrow[]): Markup =>
  arrows.length === 0
    ? NOTHING
    : section(
        { title: 'Good guesses', note: `${arrows.length} to confirm` },
        factList(arrows.map((arrow) => [arrowTitle(arrow), arrow.candidates[0]?.call ?? ''])),
      );

/** The call trees of a diagram, in which every call is a possible answer. */
export function pathList(paths: readonly RecordedPath[]): Markup {
  const trees = paths.map(({ tree, later = [], tests, count }, at) =>
    section(
      { title: counted(count, 'run'), note: someOf(tests, count), isOpen: at < OPEN_PATHS_MAX },
      html`<ul>
        ${[tree, ...later].map((one) => treeItem(one))}
      </ul>`,
    ),
  );
  const none = html`<p class="muted">
    Nothing in the recording looks like the start of this diagram. Does a test run it?
  </p>`;
  return html`<h3>Call trees</h3>
    ${trees.length === 0 ? none : trees}`;
}

function treeItem(tree: CallTree): Markup {
  const { times, hasFailed, children, omitted = 0 } = tree;
  const facts = [...(times > 1 ? [`${times} times`] : []), ...(hasFailed ? ['failed'] : [])];
  const rest = omitted === 0 ? [] : [html`<li class="muted">and ${counted(omitted, 'more call')}</li>`];
  const inner = [...children.map(treeItem), ...rest];
  return html`<li>
    ${operationButton(tree, facts)}
    ${
      inner.length === 0
        ? NOTHING
        : html`<ul>
            ${inner}
          </ul>`
    }
  </li>`;
}
