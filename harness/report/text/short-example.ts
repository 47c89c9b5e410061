/** One failing instance in a few lines: the events around the failure, and the reason. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { printable } from '../../core/base/diagnostics/index.ts';
import { eventPlace } from '../../core/base/text/index.ts';
import type { Excerpt, InstanceVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import type { Cause } from '../failures/causes.ts';
import { exampleRows, hasOtherRun } from '../failures/example-rows.ts';
import { tellingLines, wholeRun } from '../failures/whole-run.ts';
import { instanceName, loggedLine, recordedLabel, placeName, strayName } from '../wording/summary.ts';
import { cut } from './terminal.ts';
import type { TextContext } from './context.ts';
import {
  alignmentLines,
  asideRow,
  codeLines,
  eventRow,
  eventTable,
  withRunName,
  type TableRow,
} from './full-example.ts';

const LABEL_COLUMNS = 60;
const LOGGED_COLUMNS = 200;
/** The end of such a line often has the cause. */
const OTHER_LINE_COLUMNS = 400;

/** The first instance of a cause. */
export function shortExample(spec: SpecVerdict, cause: Cause, context: TextContext): readonly string[] {
  const { detail, omissions } = context;
  const [instance, ...others] = cause.instances;
  const [violation, ...later] = instance.violations;
  omissions.add(others.length, 'more example');
  // In a real instance, later violations often follow from the first. Stray messages are independent of each other.
  const also = omissions.take(later, strayName(instance) === undefined ? 0 : detail.unmatched - 1, 'later violation');
  const event = violation?.event ?? instance.excerpt.at(-1)?.event;
  const place = event === undefined ? '' : ` (${eventPlace(event)})`;

  return [
    printable(`example   ${instanceName(instance)}${place}`),
    ...eventTable(withoutRepeatedLines(tableRows(spec, instance, context))),
    ...(violation === undefined ? [] : [`because   ${printable(withShortPlaces(spec, violation.text))}`]),
    ...also.map(({ text }) => `also      ${printable(withShortPlaces(spec, text))}`),
    ...omissions.take(codeLines(spec, instance), detail.codeSites, 'code location'),
    // An incomplete instance has an alignment only if --finish asked for it.
    ...(instance.outcome === 'incomplete' ? alignmentLines(spec, instance) : []),
  ];
}

function tableRows(
  spec: SpecVerdict,
  instance: InstanceVerdict,
  { detail, omissions }: TextContext,
): readonly TableRow[] {
  const events = exampleRows(instance, detail.events);
  const lines = tellingLines(instance, events, detail.events);
  omissions.add((instance.otherLines?.length ?? 0) - lines.length, 'other line');
  const isOfTwoRuns = hasOtherRun(instance);
  return wholeRun(instance, events, lines).map(
    (row) =>
      asideRow(row, OTHER_LINE_COLUMNS) ??
      eventRow(row, isOfTwoRuns ? withRunName(row, placedCells(spec, row)) : cellsOf(spec, row)),
  );
}

/** One line of a log may be a request and its reply. */
const withoutRepeatedLines = (rows: readonly TableRow[]): readonly TableRow[] =>
  groupsOf(rows, (row) => (row.cells.length === 2 ? row.cells.join() : row)).map((equal) => ({
    ...equal[0],
    isMarked: equal.some(({ isMarked }) => isMarked),
  }));

/** The cells of a line of a log start with its place already. */
const placedCells = (spec: SpecVerdict, row: Excerpt): readonly string[] =>
  loggedLine(row.event) === undefined ? [printable(eventPlace(row.event)), ...cellsOf(spec, row)] : cellsOf(spec, row);

function cellsOf(spec: SpecVerdict, { event, arrow }: Excerpt): readonly string[] {
  const drawn = spec.arrows[arrow ?? -1];
  const logged = loggedLine(event);
  if (logged !== undefined) return [`${event.source}:${event.line}`, cut(logged, LOGGED_COLUMNS)].map(printable);
  return [
    cut(`${event.from} → ${event.to}`, 40),
    cut(recordedLabel(event), LABEL_COLUMNS),
    drawn === undefined ? '' : placeName(spec, drawn),
  ].map(printable);
}

/** Writes `(line 5)` for a place in the spec's own file, and shortens the long labels that the text quotes. */
export function withShortPlaces({ spec, arrows }: SpecVerdict, text: string): string {
  return arrows
    .filter((arrow) => arrow.text.length > LABEL_COLUMNS && text.includes(arrow.text))
    .reduce((result, arrow) => result.replaceAll(`"${arrow.text}"`, () => `"${cut(arrow.text, LABEL_COLUMNS)}"`), text)
    .replaceAll(`(${spec.file}:`, '(line ');
}
