import { counted } from '../../base/text/index.ts';
import type { ArrowVerdict, ChoiceCoverage, SpecVerdict } from '../../checking/verdict/index.ts';
import { html, NOTHING, type Markup } from '../markup.ts';
import type { Mark } from '../sequence/sequence-svg.ts';
import {
  ARROW_GLYPH,
  ARROW_MEANING,
  arrowName,
  choiceName,
  milliseconds,
  notedArrows,
  unmatchedTraffic,
} from '../summary.ts';
import { firstPlaceText, UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from '../undrawn-writes.ts';
import { section, table, type Tone } from './elements.ts';
import type { SpecView } from './spec-view.ts';
import { updateSection } from './update-section.ts';

const SOURCE_LINES_MAX = 600;
const SOURCE_MARGIN = 4;

export const ARROW_TONES: Readonly<Record<ArrowVerdict['status'], Tone>> = {
  conforms: 'ok',
  violates: 'bad',
  unseen: 'quiet',
  absent: 'quiet',
  unobservable: 'info',
  standing: 'info',
};

const CHOICE_STATUS: Readonly<Record<ChoiceCoverage['status'], ArrowVerdict['status']>> = {
  seen: 'conforms',
  unseen: 'unseen',
  'left-out': 'unobservable',
};

/** The collapsible sections about a spec over all its instances. */
export const specTables = (view: SpecView, marks: ReadonlyMap<number, Mark>): readonly Markup[] => [
  updateSection(view.update),
  notes(view),
  undrawnWritesTable(view),
  differences(view.spec),
  arrowTable(view),
  fragmentTable(view.spec),
  unmatchedTable(view.spec),
  sourceListing(view, marks),
];

/** The line, with the file if a `ref` included it from another one. */
const lineCell = ({ spec }: SpecVerdict, { file, line }: { readonly file: string; readonly line: number }): Markup =>
  html`<td class="number">${file === spec.file ? line : `${file}:${line}`}</td>`;

const statusCell = (status: ArrowVerdict['status']): Markup =>
  html`<td class="tone ${ARROW_TONES[status]}">${ARROW_GLYPH[status]} ${ARROW_MEANING[status]}</td>`;

function notes({ spec: { remarks, unchecked = 0 }, isOfScenario }: SpecView): Markup {
  if (remarks.length === 0) return NOTHING;
  const list = html`<ul class="notes">
    ${remarks.map((text) => html`<li>${text}</li>`)}
  </ul>`;
  return section({ title: 'Notes', note: String(remarks.length), isOpen: !isOfScenario || unchecked > 0 }, list);
}

function differences(spec: SpecVerdict): Markup {
  const rows = notedArrows(spec).map(
    ({ word, arrow, reason }) =>
      html`<tr>
        ${lineCell(spec, arrow)}
        <td>${word}</td>
        <td class="long">${arrowName(arrow)}</td>
        <td class="long">${reason}</td>
      </tr>`,
  );
  if (rows.length === 0) return NOTHING;
  return section(
    { title: 'Not checked as drawn', note: counted(rows.length, 'arrow'), isOpen: true },
    table(['#Line', 'Kind', 'Arrow', 'Reason'], rows),
  );
}

/** The diagram as text, with the numbers that do not fit beside an arrow. */
function arrowTable({ spec, diagram }: SpecView): Markup {
  if (spec.arrows.length === 0) return NOTHING;
  const latencies = spec.arrows.some(({ latencyMs }) => latencyMs !== undefined)
    ? (['p50', 'p95', 'max'] as const)
    : [];
  const rows = spec.arrows.map((arrow) => {
    const { events, instances, violations, latencyMs } = arrow;
    const numbers = [
      events,
      instances,
      violations,
      ...latencies.map((name) => (latencyMs === undefined ? '' : milliseconds(latencyMs[name]))),
    ];
    return html`<tr>
      ${lineCell(spec, arrow)}
      <td class="long">${arrowName(arrow)}</td>
      ${statusCell(arrow.status)}${numbers.map((value) => html`<td class="number">${value}</td>`)}
    </tr>`;
  });
  const headings = [
    '#Line',
    'Arrow',
    'Result',
    '#Events',
    '#Instances',
    '#Violations',
    ...latencies.map((name) => `#${name}`),
  ];
  return section(
    { title: 'Every arrow', note: counted(rows.length, 'row'), isOpen: diagram === null },
    table(headings, rows),
  );
}

function fragmentTable(spec: SpecVerdict): Markup {
  const { fragments, seen, possible } = spec.coverage;
  const rows = fragments.flatMap((fragment) =>
    fragment.choices.map((choice, index) => {
      const guard = index === 0 && choice.kind !== 'operand' && fragment.text !== '' ? `[${fragment.text}] ` : '';
      return html`<tr>
        ${lineCell(spec, { ...fragment, line: choice.line ?? fragment.line })}
        <td>${index === 0 ? fragment.kind : ''}</td>
        <td class="long">${guard}${choiceName(choice)}</td>
        ${statusCell(CHOICE_STATUS[choice.status])}
        <td class="number">${choice.status === 'left-out' ? '' : choice.instances}</td>
      </tr>`;
    }),
  );
  if (rows.length === 0) return NOTHING;
  return section(
    { title: 'Branches and loops', note: `${seen} of ${possible} seen, including arrows` },
    table(['#Line', 'Fragment', 'Path', 'Coverage', '#Instances'], rows),
  );
}

function undrawnWritesTable({ spec, isOfScenario }: SpecView): Markup {
  const { writes, more } = undrawnWritesOf(spec);
  if (writes.length === 0) return NOTHING;
  const rows = writes.map(
    (write) =>
      html`<tr>
        <td class="number">${write.events}</td>
        <td class="long">${writeText(write)}</td>
        <td class="long">${firstPlaceText(write)}</td>
      </tr>`,
  );
  const note = `${more === 0 ? '' : `${more} more are not listed; `}${UNDRAWN_WRITES_HINT.replaceAll('`', '')}`;
  return section(
    { title: 'Undrawn writes', note, isOpen: !isOfScenario },
    table(['#Events', 'Message', 'First in'], rows),
  );
}

function unmatchedTable(spec: SpecVerdict): Markup {
  const unmatched = unmatchedTraffic(spec);
  if (unmatched.length === 0) return NOTHING;
  const rows = unmatched.map(
    ({ from, to, label, events }) =>
      html`<tr>
        <td class="number">${events}</td>
        <td class="long">${from} → ${to}: ${label}</td>
      </tr>`,
  );
  return section(
    { title: 'Unmatched events', note: 'between participants of the diagram' },
    table(['#Events', 'Message'], rows),
  );
}

/** The lines of the diagram and a few around them, since the document may be long. */
function sourceListing({ spec, source }: SpecView, marks: ReadonlyMap<number, Mark>): Markup {
  const own = spec.arrows.filter(({ file }) => file === spec.spec.file);
  if (source === undefined || own.length === 0) return NOTHING;
  const arrows = new Map(own.map(({ line, index }) => [line, index]));
  const from = Math.max(1, own.reduce((first, { line }) => Math.min(first, line), Infinity) - SOURCE_MARGIN);
  const to = own.reduce((last, { line }) => Math.max(last, line), 1) + SOURCE_MARGIN;
  const lines = source
    .split(/\r?\n/)
    .slice(from - 1, to)
    .slice(0, SOURCE_LINES_MAX)
    .map((text, index) => {
      const arrow = arrows.get(from + index) ?? -1;
      return html`<span data-source-of="${arrow}" data-mark="${marks.get(arrow)?.tone ?? ''}"
        ><i>${from + index}</i>${text}</span
      >`;
    });
  return section(
    { title: 'Source', note: `${spec.spec.file}, lines ${from} to ${from + lines.length - 1}` },
    html`<pre class="source" tabindex="0">${lines}</pre>`,
  );
}
