/** Says on the first screen what was not checked, and what to do after a pass. The sections below have the details. */
import { counted, someAndMore } from '../../core/base/text/index.ts';
import { effectOf } from '../../core/verdict/index.ts';
import { uncheckedArrows } from '../wording/checked-share.ts';
import { placeName } from '../wording/summary.ts';
import { uncheckedTextCounts } from '../wording/unchecked-texts.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { failsGate, type SpecView } from './spec-view.ts';

const LISTED_MAX = 4;

const ALL_CHECKED = 'Everything that is drawn was checked, so there is nothing to do.';
const AFTER_PASS = 'nothing is required for this pass. To check more, follow the notes and tables of the diagram';

/** One entry for each kind of thing that the verdict leaves open. */
function openPoints({ spec, share, grid }: SpecView): readonly string[] {
  const places = uncheckedArrows(spec).map((arrow) => placeName(spec, arrow));
  const arrows = `${counted(places.length, share.unit)} (${someAndMore(places, LISTED_MAX)})`;
  return [
    ...(grid?.notPlayed ?? []),
    ...(places.length === 0 ? [] : [arrows]),
    ...spec.notes.filter((note) => effectOf(note) !== 'informs').map(({ text }) => text),
    ...uncheckedTextCounts([spec]),
  ];
}

/** For one diagram. One that fails has its next step in a box of its own. */
export function openBox(view: SpecView): Markup {
  const points = [...new Set(openPoints(view))];
  if (view.spec.outcome === 'conforms' && !failsGate(view.spec)) return passBox(points);
  return points.length === 0 ? NOTHING : html`<div class="unchecked of-verdict">${pointsRow(points)}</div>`;
}

/** For the index of a run that passes. */
export const openBoxOfAll = (views: readonly SpecView[]): Markup =>
  passBox(
    views.flatMap((view) =>
      openPoints(view)
        .slice(0, 1)
        .map((point) => `${view.name}: ${point}`),
    ),
  );

const passBox = (points: readonly string[]): Markup =>
  html`<div class="unchecked of-verdict">
    ${points.length === 0 ? html`<p>${ALL_CHECKED}</p>` : [pointsRow(points), html`<p><b>Next:</b> ${AFTER_PASS}</p>`]}
  </div>`;

/** The row is cut at its end, and its tooltip has the rest. */
const pointsRow = (points: readonly string[]): Markup =>
  html`<p title="${points.join('\n')}"><b>Not checked or certain:</b> ${points.join(' · ')}</p>`;
