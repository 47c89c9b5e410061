/** The list of errors and causes at the top of the report, and of each diagram's page. */
import { counted } from '../../core/base/text/index.ts';
import { causeShare } from '../failures/causes.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { scenarioCauses } from '../scenarios/scenario-causes.ts';
import { OUTCOME_MEANING, specHead, waiverText } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';
import { hrefOf } from './address.ts';
import { OUTCOME_TONES, outcomeText } from './elements.ts';
import { causeItem } from './scenario-panel.ts';
import type { SpecView } from './spec-view.ts';

const CAUSES_MAX = 100;

/** One line of the list. An error or a failed invariant has no `view`. */
export interface ListedCause {
  readonly item: Markup;
  readonly view?: SpecView;
  /** An index into `view.causes`; -1 if the line is about the whole diagram. */
  readonly cause?: number;
}

/** Errors, then the failures of each spec grouped by cause. A scenario's causes are ordered by likelihood. */
export function listedCauses(
  { errors = [], run, scenario }: ReportInput,
  views: readonly SpecView[],
  listsAll: boolean,
): ListedCause[] {
  // A stuck scenario is one cause, although it makes every diagram inconclusive.
  const isOnlyStuck = ({ spec, causes }: SpecView): boolean =>
    run.stuck !== undefined && causes.length === 0 && spec.outcome !== 'violates';
  const ofSpecs = new Map(views.filter((view) => !isOnlyStuck(view)).map((view) => [view.spec, causeItems(view)]));
  const ranked = (scenario !== undefined && listsAll ? scenarioCauses({ run }) : []).flatMap((cause) =>
    cause.origin === undefined
      ? { item: causeItem(cause) }
      : (ofSpecs.get(cause.origin.spec)?.[cause.origin.index] ?? []),
  );
  const ofErrors = errors.map(({ code, message, hint, file, line }) => ({
    item: html`<li class="bad">
      <p>
        <span>${outcomeText('violates', code)} ${message} <span class="muted">Hint: ${hint}</span></span
        ><span class="end muted mono">${file}:${line}</span>
      </p>
    </li>`,
  }));
  return [...ofErrors, ...new Set([...ranked, ...[...ofSpecs.values()].flat()])];
}

export const causeList = (causes: readonly ListedCause[]): Markup =>
  causes.length === 0
    ? NOTHING
    : html`<ul class="causes" aria-label="Failures by cause" tabindex="0">
        ${causes.map(({ item }) => item)}
      </ul>`;

function causeItems(view: SpecView): readonly ListedCause[] {
  const { id, name, address, spec, causes } = view;
  const { waiver, outcome, reason } = spec;
  const head = specHead(spec);
  const item = (
    cause: number,
    { tone, word }: Omit<typeof head, 'glyph'>,
    text: string,
    place = name,
  ): ListedCause => ({
    view,
    cause,
    item: html`<li class="${OUTCOME_TONES[tone]}">
      <a href="${hrefOf(address)}" data-spec="${id}" data-cause="${cause}"
        ><span>${outcomeText(tone, `${word}:`)} ${text}</span><span class="end muted mono">${place}</span></a
      >
    </li>`,
  });
  if (waiver !== undefined)
    return [item(-1, head, waiver.kind === 'unexpected-pass' ? waiverText(waiver) : waiver.reason)];
  if (causes.length === 0)
    return outcome === 'conforms' && reason === undefined ? [] : [item(-1, head, reason ?? OUTCOME_MEANING[outcome])];
  const items = causes
    .slice(0, CAUSES_MAX)
    .map((cause, index) =>
      item(
        index,
        { tone: cause.outcome, word: causeShare(spec, cause) },
        cause.title,
        cause.arrow && `${cause.arrow.file}:${cause.arrow.line}`,
      ),
    );
  return causes.length > CAUSES_MAX
    ? [...items, item(-1, head, counted(causes.length - CAUSES_MAX, 'more cause'))]
    : items;
}
