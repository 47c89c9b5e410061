import { groupsOf } from '../../core/base/collections/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { usesDifference } from '../wording/differences.ts';
import { shortened } from '../disclosure/long-text.ts';
import { coverageProviso } from '../wording/call-statuses.ts';
import { shareText } from '../wording/checked-share.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import { isPartialPass } from '../wording/pass-proviso.ts';
import { playsTexts } from '../scenarios/scenario-totals.ts';
import { drawSequence, type Mark, type RowStyle } from '../sequence/sequence-svg.ts';
import {
  ARROW_GLYPH,
  countTexts,
  arrowName,
  headOf,
  instanceCounts,
  instancesLine,
  instanceTotal,
  isUnseen,
  meaningOf,
  OUTCOMES,
  specHead,
  statusMeaning,
  totalsLine,
} from '../wording/summary.ts';
import { GREY_LEGEND, uncheckedAtOf } from '../wording/unchecked-texts.ts';
import { inAllScenarios, type ArrowTotal } from './arrow-totals.ts';
import { changeSection } from './change-section.ts';
import { capitalized, chips, outcomeText, section } from './elements.ts';
import { actualDiagram, instanceDetails, INSTANCES_PER_PAGE, instanceTable, traceLink } from './instance-view.ts';
import { unpackDetail, type PageData, type PageSpec, type Tables } from './model.ts';
import { nextBox } from './next-box.ts';
import { openBox } from './open-points.ts';
import { runGrid, smallestText } from './run-grid.ts';
import { RESULT_LOOKS } from './scenario-banner.ts';
import { violationLines } from './source-lines.ts';
import { ARROW_TONES, specTables } from './spec-tables.ts';
import type { SpecView } from './spec-view.ts';
import { arrowClass } from './thumbnail.ts';

/** One spec: its diagram beside its first instance, then the details. The script refills the `data-slot` elements. */
export function specCard(view: SpecView, page: PageSpec, { tables, traceUrl }: PageData): Markup {
  const { spec, id, noun } = view;
  const [instance] = page.instances;
  const packed = instance?.detail ?? page.unmatched;
  const detail = packed && unpackDetail(packed, tables);
  const marks = new Map(detail?.marks);
  return html`<section class="card" id="${id}">
    ${cardHeader(view, traceLink(traceUrl, detail))} ${smallestFailure(view)}${nextBox(view)}${openBox(view)}
    <div data-slot="scenario"></div>
    <div class="compare with-lines">
      <div data-slot="source">${violationLines(detail?.source)}</div>
      <figure>
        <figcaption>
          <b>Diagram</b> <span class="muted mono">${spec.spec.file}</span
          ><label class="enlarge end"><input type="checkbox" /> Enlarge</label>
        </figcaption>
        <div class="pane" data-slot="expected" tabindex="0">${expectedDiagram(view, marks)}</div>
      </figure>
      <figure>
        <figcaption><b>What actually happened</b> ${picker(instance?.name ?? '', noun)}</figcaption>
        <div class="pane" data-slot="actual" tabindex="0">${actualDiagram(page, instance, detail)}</div>
      </figure>
    </div>
    ${legend(view, marksIn(page, tables))}${runGrid(view)}${changeSection(view)}
    <div data-slot="details">${instanceDetails(page, detail)}</div>
    ${instanceSection(view, page)}${specTables(view, marks)}${facts(view)}
  </section>`;
}

function cardHeader({ spec, diagram, name, noun, share, grid }: SpecView, link: Markup): Markup {
  const { glyph, tone, word } = specHead(spec);
  const notes = spec.notes.length === 0 ? [] : `${counted(spec.notes.length, 'note')} below`;
  const totals = instanceCounts([spec]);
  const counts = OUTCOMES.map((outcome) => ({ ...headOf(outcome), count: totals[outcome] })).filter(
    ({ count }) => count > 0,
  );
  return html`<header>
    ${outcomeText(tone, word, glyph)}
    <h2 tabindex="-1">${diagram?.title ?? name}</h2>
    <span class="muted">${[`${shareText(share)} checked`, totalsLine(spec, noun), notes].flat().join(' · ')}</span>
    ${grid === undefined ? NOTHING : html`<button class="link scripted of-verdict" data-grid="">Go to the grid ↓</button>`}
    <span class="end" data-slot="link">${link}</span>
    ${grid === undefined ? chips('outcome', noun, counts) : NOTHING}
  </header>`;
}

/** Names the scenario on which the page opens. */
function smallestFailure({ grid, cell }: SpecView): Markup {
  if (grid?.scenario === undefined || cell === undefined) return NOTHING;
  return html`<p class="opening ${RESULT_LOOKS[cell.result].tone} of-verdict">
    <b>${capitalized(smallestText(cell))}:</b> ${grid.scenario.note} <b class="tone">${playsTexts(cell).join()}</b>
    <span class="where muted">${grid.summary}</span>
  </p>`;
}

const picker = (name: string, noun: string): Markup =>
  html`<span class="static muted mono">${name}</span
    ><span class="picker scripted">
      <select data-slot="picker" aria-label="${capitalized(noun)}"></select>
      <button data-move="-1" aria-label="Previous ${noun}">‹</button>
      <span class="muted" data-slot="position"></span>
      <button data-move="1" aria-label="Next ${noun}">›</button>
    </span>`;

function expectedDiagram(view: SpecView, marks: ReadonlyMap<number, Mark>): Markup {
  const { spec, diagram, messages } = view;
  if (diagram === null || spec.arrows.some(({ style }) => style === 'step')) return stepList(view, marks);
  const arrows = new Map(view.arrows.map((arrow) => [messages[arrow.index], arrow]));
  const styles = diagram.messages.map((message): RowStyle | undefined => {
    const arrow = arrows.get(message);
    return (
      arrow && {
        attributes: html`id="${view.id}-arrow-${arrow.index}" data-arrow="${arrow.index}"`,
        name: `${shortened(arrowName(arrow), 500)} (line ${arrow.line}): ${meaningOf(arrow)}`,
        status: arrowClass(arrow),
        gutter: `${message.at.file === undefined ? '' : '↪'}${arrow.line}`,
        badge: badgeText(arrow),
        mark: marks.get(arrow.index) ?? null,
      }
    );
  });
  return drawSequence({
    diagram,
    styles,
    isUnseen: (fragment, operand) => isUnseen(spec.coverage.fragments, fragment, operand),
    uncheckedAt: uncheckedAtOf(spec),
    loopMarks: view.grid && marks,
  });
}

/** `✗ 4` for an arrow that 4 instances violate, `✓ 20` for one seen in 20 instances. */
function badgeText(arrow: ArrowTotal): string {
  const { status, instances, failures } = arrow;
  if (arrow.mismatch !== undefined) return '?';
  const count = status === 'violates' ? failures : instances;
  const isCounted = ['seen', 'violated', 'never seen'].includes(statusMeaning(arrow));
  return `${ARROW_GLYPH[status]}${isCounted ? ` ${count}` : ''}${usesDifference(arrow) ? ' ≠' : ''}`;
}

function stepList(view: SpecView, marks: ReadonlyMap<number, Mark>): Markup {
  const numbers = new Map(view.diagram?.steps.map(({ number, at }) => [at.line, number]));
  const items = view.arrows.map(
    (arrow) =>
      html`<li>
        <button
          id="${view.id}-arrow-${arrow.index}"
          data-arrow="${arrow.index}"
          data-mark="${marks.get(arrow.index)?.tone ?? ''}"
        >
          <span class="ordinal">${numbers.get(arrow.line) ?? arrow.index + 1}</span>
          <span class="tone ${ARROW_TONES[arrow.status]}">${badgeText(arrow)}</span>
          <span>${arrowName(arrow)} <b class="mark">${marks.get(arrow.index)?.text ?? ''}</b></span>
        </button>
      </li>`,
  );
  return html`<ol class="steps">
    ${items}
  </ol>`;
}

const ANSWER_MARKS = [
  { text: 'had arrived', tone: 'ok', meaning: 'an answer that came in time' },
  { text: 'not counted', tone: 'warn', meaning: 'an answer that came too late or does not qualify' },
] as const;

/** The texts of the marks in the pictures of a diagram's runs. */
function marksIn({ instances, scenarios }: PageSpec, { shapes }: Tables): ReadonlySet<string | undefined> {
  const runs = [...instances, ...scenarios.flatMap((one) => one.instances)];
  const steps = runs.flatMap(({ outcome, detail }) => (outcome === 'violates' ? (detail?.[1] ?? []) : []));
  return new Set(steps.map(([shape]) => shapes[shape]?.mark?.text));
}

const SLOW_LEGEND = html`<li class="slow-legend">
  <span class="tone void">slow:</span> the scenario delays this link
</li>`;

function legend({ spec, arrows, noun, grid }: SpecView, marks: ReadonlySet<string | undefined>): Markup {
  const entries = groupsOf(arrows, statusMeaning).map(
    ([arrow]) =>
      html`<li>
        <span class="tone ${ARROW_TONES[arrow.status]}">${ARROW_GLYPH[arrow.status]}</span> ${statusMeaning(arrow)}
      </li>`,
  );
  const answers = ANSWER_MARKS.filter(({ text }) => marks.has(text)).map(
    ({ text, tone, meaning }) => html`<li><span class="tone ${tone}">${text}:</span> ${meaning}</li>`,
  );
  const errata = spec.arrows.some(usesDifference) ? html`<li>≠ corrected by the binding</li>` : NOTHING;
  const grey = spec.uncheckedTexts === undefined ? NOTHING : html`<li class="prose">${GREY_LEGEND}</li>`;
  return html`<ul class="facts">
    ${entries}${errata}${grey}${answers} ${grid === undefined ? NOTHING : SLOW_LEGEND}
    <li>Beside each arrow: its source line and a count of ${noun}s${inAllScenarios(grid)}</li>
    <li class="scripted end">Click an arrow for its events</li>
  </ul>`;
}

const SCOPES: Readonly<Record<SpecView['spec']['outcome'], string>> = {
  violates: 'the smallest failure',
  conforms: 'all scenarios',
  incomplete: 'one scenario',
  inconclusive: 'one scenario',
  vacuous: 'one scenario',
};

/** A passing grid counts the runs of all scenarios, and lists those of one. */
function scopeOfRuns({ spec, grid }: Pick<SpecView, 'spec' | 'grid'>): string {
  return grid === undefined ? '' : ` of ${SCOPES[spec.outcome]}`;
}

function instanceSection({ spec, noun, grid }: SpecView, page: PageSpec): Markup {
  if (page.instances.length === 0) return NOTHING;
  const hidden = page.instances.length - INSTANCES_PER_PAGE;
  const unlisted = instanceTotal(spec) - page.instances.length;
  const list = section(
    {
      title: `${capitalized(noun)}s${scopeOfRuns({ spec, grid })}`,
      note: instancesLine(spec, noun),
      isOpen: spec.outcome !== 'conforms',
    },
    html`<div class="instances" data-slot="instances">
        ${instanceTable(page, page.instances.slice(0, INSTANCES_PER_PAGE))}
        ${hidden > 0 ? html`<p class="muted">Enable JavaScript to see ${counted(hidden, `more ${noun}`)}.</p>` : NOTHING}
      </div>
      ${unlisted > 0 ? html`<p class="muted">Counted but not listed or searchable: ${counted(unlisted, `more ${noun}`)}.</p>` : NOTHING}`,
  );
  return html`<div class="of-verdict">${list}</div>`;
}

const facts = ({ spec, noun, grid }: SpecView): Markup =>
  html`<ul class="facts">
    ${grid === undefined ? html`<li>${counted(spec.counts.events, 'event')} read</li>` : html`<li>In all scenarios:</li>`}
    <li>${spec.isOfCalls === true ? '' : 'arrows, including replies: '}${countTexts(spec).join(' · ')}</li>
    ${coverageFact(spec)}
    <li>order: ${spec.order}</li>
    ${spec.key.length === 0 ? NOTHING : html`<li>${noun} key: ${spec.key.join(', ')}</li>`}
    <li>${spec.binding === null ? 'no binding' : html`binding: <code>${spec.binding}</code>`}</li>
  </ul>`;

/** Full coverage would seem to contradict the heading of a partial pass, which says that not everything was checked. */
const coverageFact = (spec: SpecView['spec']): Markup =>
  isPartialPass(spec) && spec.coverage.percent === 100
    ? NOTHING
    : html`<li>coverage of arrows, branches and loops: ${spec.coverage.percent}%${coverageProviso(spec)}</li>`;
