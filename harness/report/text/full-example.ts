/** One failing instance with everything that the verdict knows about it, for `--verbose`. */
import { displayWidth, printable } from '../../core/base/diagnostics/index.ts';
import { eventPlace, firstOf } from '../../core/base/text/index.ts';
import {
  type ArrowVerdict,
  type Excerpt,
  type InstanceVerdict,
  type QuotedEvent,
  type SpecVerdict,
  type Violation,
} from '../../core/verdict/index.ts';
import { alignmentWords } from '../wording/alignment-words.ts';
import { hasOtherRun, runName } from '../failures/example-rows.ts';
import { faultWord, isLost, isOtherLine, lineRemark, wholeRun } from '../failures/whole-run.ts';
import {
  arrowName,
  eventDetails,
  eventsTaken,
  instanceName,
  loggedLine,
  recordedLabel,
  OUTCOME_GLYPH,
  OUTCOME_MEANING,
  placeName,
  siteText,
  violationWords,
} from '../wording/summary.ts';
import { cut, indent, padded, wrap, type Paint } from './terminal.ts';

const EXPECTED_MAX = 6;
const LATER_MAX = 20;
const EDITS_SHOWN = 6;
const DETAILS_COLUMNS = 100;
const RUN_COLUMNS = 9;

/** The instance's violations, code locations, smallest fix and events. */
export function fullExample(spec: SpecVerdict, instance: InstanceVerdict, paint: Paint): readonly string[] {
  const [first, ...later] = instance.violations;
  const outcome = paint(instance.outcome, `${OUTCOME_GLYPH[instance.outcome]} ${instance.outcome}`);
  const kind = first === undefined ? '' : ` (${violationWords(first)})`;
  const head = `${outcome}${kind}  ${printable(instanceName(instance))}  ${eventsTaken(instance)}`;
  const body =
    first === undefined
      ? [printable(instance.reason ?? OUTCOME_MEANING[instance.outcome]), ...expectedLines(spec, instance.expected)]
      : violationLines(spec, first);
  return [
    head,
    ...indent(2, body),
    ...indent(2, codeLines(spec, instance)),
    ...indent(2, laterLines(later)),
    ...indent(2, alignmentLines(spec, instance)),
    ...indent(2, excerptLines(spec, instance)),
  ];
}

function violationLines(spec: SpecVerdict, violation: Violation): readonly string[] {
  const arrow = spec.arrows[violation.arrow ?? -1];
  const { event } = violation;
  return [
    ...(arrow === undefined ? [] : [`arrow     ${placed(arrow)}`]),
    ...(event === null
      ? []
      : [
          `event     ${printable(`${eventPlace(event)}  seq ${event.seq}  ${event.from} → ${event.to}  ${event.kind}  ${event.label}`)}`,
          ...wrap(eventDetails(event).map(printable), '   ', DETAILS_COLUMNS).map((line) => `          ${line}`),
        ]),
    ...expectedLines(spec, violation.expected),
    `because   ${printable(violation.text)}`,
  ];
}

function expectedLines(spec: SpecVerdict, expected: readonly number[]): readonly string[] {
  const arrows = expected.flatMap((index) => spec.arrows[index] ?? []);
  const lines = arrows.map((arrow, index) => `${index === 0 ? 'expected' : '      or'}  ${placed(arrow)}`);
  return firstOf(lines, EXPECTED_MAX, (count) => `          and ${count} more`);
}

/** The errors that the spans recorded, and the code location of the violation. */
export const codeLines = (spec: SpecVerdict, { codeSites = [] }: InstanceVerdict): readonly string[] =>
  codeSites.map((site) => `${site.isFailed === true ? 'error' : 'code '}     ${printable(siteText(spec, site))}`);

function laterLines(later: readonly Violation[]): readonly string[] {
  if (later.length === 0) return [];
  const texts = later.map(({ text }) => printable(text));
  return ['later violations (may follow from the first):', ...indent(2, firstOf(texts, LATER_MAX))];
}

/** The smallest change that would make the instance conform. */
export function alignmentLines(spec: SpecVerdict, { alignment }: InstanceVerdict): readonly string[] {
  if (alignment === undefined) return [];
  const { head, sentences } = alignmentWords(spec, alignment);
  const said = `smallest fix: ${head}`;
  const [only] = sentences.map(printable);
  if (only !== undefined && sentences.length === 1) return [`${printable(said)}: ${only}`];
  const shown = sentences.slice(0, EDITS_SHOWN).map((sentence) => `  ${printable(sentence)}`);
  return [printable(said), ...shown, ...(sentences.length > EDITS_SHOWN ? ['  and more'] : [])];
}

function excerptLines(spec: SpecVerdict, instance: InstanceVerdict): readonly string[] {
  const isOfTwoRuns = hasOtherRun(instance);
  return eventTable(
    wholeRun(instance, instance.excerpt).map((row) => {
      const cells = excerptCells(spec, row);
      return asideRow(row) ?? eventRow(row, isOfTwoRuns ? withRunName(row, cells) : cells);
    }),
  );
}

/** Starts the first cell with `this run` or `other run`. */
export const withRunName = (row: Excerpt, [first, ...rest]: readonly string[]): readonly string[] => [
  `${padded(runName(row), RUN_COLUMNS)}  ${first}`,
  ...rest,
];

/** The last event is the one that broke the invariant. */
export const evidenceLines = (events: readonly QuotedEvent[]): readonly string[] =>
  eventTable(events.map((event, index) => ({ cells: eventCells(event, 90), isMarked: index === events.length - 1 })));

/** A row of `eventTable`. An `aside` is no event, and stands outside the columns. */
export interface TableRow {
  readonly cells: readonly string[];
  readonly isMarked: boolean;
  readonly aside?: string;
}

/** The row of an event with these cells. */
export const eventRow = (row: Excerpt, cells: readonly string[]): TableRow => ({
  cells: isLost(row) ? [...cells, '← lost'] : cells,
  isMarked: row.violating,
});

/** The rows of a report that are asides. */
export const ASIDES = /^ *· .*\n/gmu;

/** Undefined unless the row is a fault, or a line that is no arrow. `lineColumns` limits the width of such a line. */
export function asideRow(row: Excerpt, lineColumns = Infinity): TableRow | undefined {
  const { event } = row;
  const asideOf = (text: string): TableRow => ({ cells: [], isMarked: false, aside: printable(text) });
  if (row.isFault === true) return asideOf(`${event.label} of ${event.from}  ← ${faultWord(row)}`);
  if (!isOtherLine(row)) return undefined;
  return asideOf(`${eventPlace(event)}  ${cut(loggedLine(event) ?? '', lineColumns)}  ← ${lineRemark(row)}`);
}

/** Events in aligned columns, with the offending one marked. */
export function eventTable(rows: readonly TableRow[]): readonly string[] {
  const columns = [0, 1, 2].map((column) => Math.max(...rows.map(({ cells }) => displayWidth(cells[column] ?? ''))));
  return rows.map(({ cells, isMarked, aside }) =>
    aside === undefined
      ? `${isMarked ? '✗' : '|'} ${cells.map((cell, column) => padded(cell, columns[column] ?? 0)).join('  ')}`
      : `· ${aside}`,
  );
}

const eventCells = (event: QuotedEvent, labelColumns: number): readonly string[] =>
  [
    eventPlace(event),
    cut(`${event.from} → ${event.to}`, 50),
    loggedLine(event) ?? cut(recordedLabel(event), labelColumns),
  ].map(printable);

function excerptCells(spec: SpecVerdict, { event, arrow }: Excerpt): readonly string[] {
  const taken = spec.arrows[arrow ?? -1];
  return [
    ...eventCells(event, 60),
    taken === undefined ? '' : printable(`${placeName(spec, taken)} ${cut(taken.text, 40)}`),
  ];
}

const placed = (arrow: ArrowVerdict): string =>
  printable(`${arrow.file}:${arrow.line}:${arrow.column}  ${arrowName(arrow)}`);
