import { counted } from '../../core/base/text/index.ts';
import {
  type ArrowVerdict,
  type ChoiceCoverage,
  type SpecVerdict,
  IN_NO_RUN,
  remarksOf,
  UNDECIDED,
  uncheckedCount,
} from '../../core/verdict/index.ts';
import { shareText, uncheckedArrows } from '../wording/checked-share.ts';
import { html, NOTHING, type Markup } from './markup.ts';
import type { Mark } from '../sequence/sequence-svg.ts';
import {
  ARROW_GLYPH,
  ARROW_MEANING,
  arrowName,
  choiceName,
  meaningOf,
  milliseconds,
  MISMATCH_WORDS,
  notedArrows,
  uncheckedRows,
  unmatchedTraffic,
} from '../wording/summary.ts';
import { firstPlaceText, UNDRAWN_WRITES_HINT, undrawnWritesOf, writeText } from '../wording/undrawn-writes.ts';
import { inAllScenarios, type ArrowTotal } from './arrow-totals.ts';
import { capitalized, cell, row, section, tableSection, type Tone } from './elements.ts';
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
  ...view.updates.map(updateSection),
  notes(view),
  undrawnWritesTable(view),
  differences(view),
  uncheckedTextTable(view.spec),
  arrowTable(view),
  fragmentTable(view),
  unmatchedTable(view),
  sourceListing(view, marks),
];

/** The line, with the file if a `ref` included it from another one. */
const lineCell = ({ spec }: SpecVerdict, { file, line }: { readonly file: string; readonly line: number }): Markup =>
  html`<td class="number">${file === spec.file ? line : `${file}:${line}`}</td>`;

const statusCell = (status: ArrowVerdict['status'], text = ARROW_MEANING[status]): Markup =>
  html`<td class="tone ${ARROW_TONES[status]}">${ARROW_GLYPH[status]} ${text}</td>`;

function notes({ spec, isOfScenario }: SpecView): Markup {
  const remarks = remarksOf(spec);
  if (remarks.length === 0) return NOTHING;
  const list = html`<ul class="notes">
    ${remarks.map((text) => html`<li>${text}</li>`)}
  </ul>`;
  return section(
    { title: 'Notes', note: String(remarks.length), isOpen: !isOfScenario || uncheckedCount(spec) > 0 },
    list,
  );
}

/** For the words that the terminal prints without a reason. */
const PLAIN_REASONS: Readonly<Partial<Record<string, string>>> = {
  [UNDECIDED]: 'the log has lines for it, but nothing is checked until it is settled which lines are which arrow',
  [IN_NO_RUN]: 'the trace has such an event, but in no run of this diagram',
  'never seen': 'no event of a run matched it',
  'needs review': 'the binding does not yet say which event it is',
  [MISMATCH_WORDS]: 'its binding matches other events than its label describes, or was written for another label',
  mocked: 'a mock took the call',
  'other sender': 'another participant made the call',
  'not recorded': 'the recording cannot show it',
};

/** The first table has exactly what the diagram's heading does not count as checked. */
function differences({ spec, share }: SpecView): Markup {
  const unchecked = new Set(uncheckedArrows(spec));
  const noted = new Map([...notedArrows(spec), ...uncheckedRows(spec)].map((one) => [one.arrow, one]));
  const rowOf = (arrow: ArrowVerdict): Markup => {
    const { word, reason } = noted.get(arrow) ?? { word: wordWithoutNote(arrow), reason: '' };
    return row(
      lineCell(spec, arrow),
      cell(word),
      cell(arrowName(arrow), 'long'),
      cell(reason || PLAIN_REASONS[word] || 'no reason was given', 'long'),
    );
  };
  const tableOf = (title: string, note: string, arrows: readonly ArrowVerdict[]): Markup =>
    tableSection({ title, note, isOpen: true }, ['#Line', 'Kind', 'Arrow', 'Reason'], arrows.map(rowOf));
  const others = spec.arrows.filter((arrow) => noted.has(arrow) && !unchecked.has(arrow));
  return html`${tableOf('Not checked as drawn', shareText({ ...share, checked: unchecked.size }), [...unchecked])}${tableOf('Notes on other arrows', '', others)}`;
}

/** An arrow that only violates by its absence was never seen either. */
const wordWithoutNote = (arrow: ArrowVerdict): string => meaningOf({ ...arrow, status: 'unseen' });

function uncheckedTextTable(spec: SpecVerdict): Markup {
  const rows = (spec.uncheckedTexts ?? []).map((one) =>
    row(lineCell(spec, one), cell(one.kind), cell(one.text, 'long'), cell(one.how, 'long')),
  );
  const heading = { title: 'Text that is not checked', note: String(rows.length), isOpen: false };
  return tableSection(heading, ['#Line', 'Kind', 'Text', 'Reason'], rows);
}

/** The diagram as text, with the numbers that do not fit beside an arrow. */
function arrowTable({ spec, arrows, diagram, noun, grid }: SpecView): Markup {
  const latencies = (['p50', 'p95', 'max'] as const).filter((name) =>
    arrows.some((arrow) => timeOf(arrow, name) !== ''),
  );
  const rows = arrows.map((arrow) => {
    const { events, instances, violations } = arrow;
    const times = latencies.map((name) => timeOf(arrow, name));
    const numbers = [events, instances, violations, ...times].map((value) => cell(value, 'number'));
    return row(
      lineCell(spec, arrow),
      cell(arrowName(arrow), 'long'),
      statusCell(arrow.status, meaningOf(arrow)),
      ...numbers,
    );
  });
  const numbered = ['Events', `${capitalized(noun)}s`, 'Violations', ...latencies].map((name) => `#${name}`);
  const heading = {
    title: 'Every arrow',
    note: counted(rows.length, 'row') + inAllScenarios(grid),
    isOpen: diagram === null,
  };
  return tableSection(heading, ['#Line', 'Arrow', 'Result', ...numbered], rows);
}

function timeOf({ latencyMs, slowestMs }: ArrowTotal, name: 'p50' | 'p95' | 'max'): string {
  const times: Partial<typeof latencyMs> = slowestMs === undefined ? latencyMs : { max: slowestMs };
  const ms = times?.[name];
  return ms === undefined ? '' : milliseconds(ms);
}

function fragmentTable({ spec, noun, grid }: SpecView): Markup {
  const { fragments, seen, possible } = spec.coverage;
  const rows = fragments.flatMap((fragment) =>
    fragment.choices.map((choice, index) => {
      const guard = index === 0 && choice.kind !== 'operand' && fragment.text !== '' ? `[${fragment.text}] ` : '';
      return row(
        lineCell(spec, { ...fragment, line: choice.line ?? fragment.line }),
        cell(index === 0 ? fragment.kind : ''),
        cell(guard + choiceName(choice), 'long'),
        statusCell(CHOICE_STATUS[choice.status]),
        cell(choice.status === 'left-out' ? '' : choice.instances, 'number'),
      );
    }),
  );
  const heading = {
    title: 'Branches and loops',
    note: `${seen} of ${possible} seen${inAllScenarios(grid)}, including arrows`,
  };
  return tableSection(heading, ['#Line', 'Fragment', 'Path', 'Coverage', `#${capitalized(noun)}s`], rows);
}

function undrawnWritesTable({ spec, isOfScenario }: SpecView): Markup {
  const { writes, more } = undrawnWritesOf(spec);
  const rows = writes.map((write) =>
    row(cell(write.events, 'number'), cell(writeText(write), 'long'), cell(firstPlaceText(write), 'long')),
  );
  const note = `${more === 0 ? '' : `${more} more are not listed; `}${UNDRAWN_WRITES_HINT.replaceAll('`', '')}`;
  return tableSection(
    { title: 'Undrawn writes', note, isOpen: !isOfScenario },
    ['#Events', 'Message', 'First in'],
    rows,
  );
}

function unmatchedTable({ spec, grid }: SpecView): Markup {
  const rows = unmatchedTraffic(spec).map(({ from, to, label, events }) =>
    row(cell(events, 'number'), cell(html`${from} → ${to}: ${label}`, 'long')),
  );
  const heading = {
    title: 'Unmatched events',
    note: `between participants of the diagram${grid === undefined ? '' : ', in one scenario'}`,
  };
  return tableSection(heading, ['#Events', 'Message'], rows);
}

/** The lines of the diagram and a few around them, since the document may be long. */
function sourceListing({ spec, lines: source }: SpecView, marks: ReadonlyMap<number, Mark>): Markup {
  const own = spec.arrows.filter(({ file }) => file === spec.spec.file);
  if (source.length === 0 || own.length === 0) return NOTHING;
  const arrows = new Map(own.map(({ line, index }) => [line, index]));
  const from = Math.max(1, own.reduce((first, { line }) => Math.min(first, line), Infinity) - SOURCE_MARGIN);
  const to = own.reduce((last, { line }) => Math.max(last, line), 1) + SOURCE_MARGIN;
  const lines = source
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
