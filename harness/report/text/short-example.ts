/** One failing instance in a few lines: the events around the failure, and the reason. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { printable } from '../../core/base/diagnostics/index.ts';
import { eventPlace } from '../../core/base/text/index.ts';
import type { Excerpt, InstanceVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import type { Cause } from '../causes.ts';
import { instanceName, loggedLine, recordedLabel, placeName, strayName } from '../summary.ts';
import { cut } from '../terminal.ts';
import type { TextContext } from './context.ts';
import { alignmentLines, codeLines, eventTable } from './full-example.ts';

const LABEL_COLUMNS = 60;
const LOGGED_COLUMNS = 200;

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
  const rows = eventsToShow(instance, detail.events).map((row) => ({
    cells: cellsOf(spec, row),
    isMarked: row.violating,
  }));

  return [
    printable(`example   ${instanceName(instance)}${place}`),
    ...eventTable(withoutRepeatedLines(rows)),
    ...(violation === undefined ? [] : [`because   ${printable(withShortPlaces(spec, violation.text))}`]),
    ...also.map(({ text }) => `also      ${printable(withShortPlaces(spec, text))}`),
    ...omissions.take(codeLines(spec, instance), detail.codeSites, 'code location'),
    // An incomplete instance has an alignment only if --finish asked for it.
    ...(instance.outcome === 'incomplete' ? alignmentLines(spec, instance) : []),
  ];
}

/** The violating event, the event that it should have followed, and those nearest to it. Without one, the last events. */
function eventsToShow({ excerpt, violations }: InstanceVerdict, max: number): readonly Excerpt[] {
  const at = excerpt.findIndex(({ violating }) => violating);
  if (at < 0) return excerpt.slice(-max);
  const [violation] = violations;
  const related = violation?.kind === 'out-of-order' ? violation.mustFollow : null;
  const relatedAt = excerpt.findIndex(({ arrow }, index) => index > at && arrow !== null && arrow === related);
  const end = Math.max(at, relatedAt) + 1;
  if (end - at < max) return excerpt.slice(Math.max(0, end - max)).slice(0, max);
  return excerpt.filter((_, index) => index === relatedAt || (index >= at && index < at + max - 1));
}

/** One line of a log may be a request and its reply. */
const withoutRepeatedLines: (rows: Parameters<typeof eventTable>[0]) => typeof rows = (rows) =>
  groupsOf(rows, (row) => (row.cells.length === 2 ? row.cells.join() : row)).map((equal) => ({
    cells: equal[0].cells,
    isMarked: equal.some(({ isMarked }) => isMarked),
  }));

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
