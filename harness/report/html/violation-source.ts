/** Chooses the lines that the page shows above the diagrams of a failing instance. */
import { groupsOf } from '../../core/base/collections/index.ts';
import type { InstanceVerdict } from '../../core/verdict/index.ts';
import { bothRuns } from '../failures/example-rows.ts';
import { shortened } from '../disclosure/long-text.ts';
import { excerptOf } from '../failures/source-excerpt.ts';
import { placeOfSite, placesAround, withAttributes } from '../failures/source-places.ts';
import { isOtherLine, tellingLines, wholeRun } from '../failures/whole-run.ts';
import { arrowName, loggedLine } from '../wording/summary.ts';
import type { SourceExcerpt, SourcePlace } from '../types.ts';
import type { Step, ViolationSource } from './model.ts';
import type { SpecView } from './spec-view.ts';

/** With more, the marked arrow would leave the first screen of a laptop. */
const CONTEXT_LINES = 2;
const LOGGED_LINES_MAX = 5;
const OTHER_LINES_MAX = 3;
const PLACE_LENGTH_MAX = 200;
const EVENT_LENGTH_MAX = 300;

/** Undefined for an instance that conforms, or that points to no line. */
export function violationSource(
  view: SpecView,
  instance: InstanceVerdict,
  steps: readonly Step[],
): ViolationSource | undefined {
  if (instance.outcome === 'conforms') return undefined;
  const runs = bothRuns(instance).map((line) => ({ ...line, text: shortened(line.text, EVENT_LENGTH_MAX) }));
  if (runs.length > 0) return { diagram: [], code: [], unread: [], runs };
  const { code, unread } =
    aroundMissingCall(view, instance, steps) ?? loggedLines(instance) ?? codeAt(view, instance, sitePlaces(instance));
  const diagram = diagramLines(view, instance, code.length === 0 ? 0 : CONTEXT_LINES);
  return diagram.length + code.length + unread.length === 0 ? undefined : { diagram, code, unread };
}

type Code = Omit<ViolationSource, 'diagram'>;

/** Undefined unless the first violation is a missing function call whose neighbours are in the project. */
function aroundMissingCall(view: SpecView, instance: InstanceVerdict, steps: readonly Step[]): Code | undefined {
  const [first] = instance.violations;
  const gap = steps.findIndex(
    ({ source, arrow, kind }) => source === null && arrow === first?.arrow && kind !== 'reply',
  );
  // The events of other traces are located in the trace file.
  if (view.spec.isOfCalls !== true || first?.kind !== 'missing' || gap < 0) return undefined;
  const { code } = codeAt(view, instance, placesAround(steps, gap));
  const noted = code.map((excerpt) => ({ note: 'next to the missing call', ...excerpt }));
  return code.length === 0 ? undefined : { code: noted, unread: [] };
}

/** Undefined unless the events were read from the lines of a log. Each file has the lines around the violation. */
function loggedLines(instance: InstanceVerdict): Code | undefined {
  // Reading the excerpt masks it, which a run with a timeline needs only here.
  if (instance.timeline?.every(({ event }) => loggedLine(event) === undefined) === true) return undefined;
  const { excerpt } = instance;
  const at = excerpt.findIndex(({ violating }) => violating);
  const events = (at < 0 ? excerpt : excerpt.slice(0, at + 2)).slice(-LOGGED_LINES_MAX);
  const lines = tellingLines(instance, events, OTHER_LINES_MAX);
  const rows = wholeRun(instance, events, lines).filter(({ isFault }) => isFault !== true);
  const code = groupsOf(rows, ({ event }) => event.source).map((own): SourceExcerpt => {
    const byLine = new Map(own.map(({ event }) => [event.line, loggedLine(event) ?? '']));
    const violating = own.filter((row) => row.violating);
    const unusual = own.filter((row) => isOtherLine(row) && row.isUnusual);
    const [marked = []] = [violating, unusual, own.filter((row) => !isOtherLine(row)).slice(-1)]
      .filter(({ length }) => length > 0)
      .map((some) => some.map(({ event }) => event.line));
    return {
      file: own[0].event.source,
      first: own[0].event.line,
      lines: [...byLine.values()],
      numbers: [...byLine.keys()],
      marked,
    };
  });
  return rows.some(({ event }) => loggedLine(event) !== undefined) ? { code, unread: [] } : undefined;
}

/** The violating call comes first, and then the errors. */
const sitePlaces = ({ codeSites = [] }: InstanceVerdict): SourcePlace[] =>
  codeSites
    .toSorted((one, other) => Number(one.isFailed ?? false) - Number(other.isFailed ?? false))
    .flatMap(placeOfSite);

function codeAt({ excerptsAt }: SpecView, instance: InstanceVerdict, places: readonly SourcePlace[]): Code {
  const [first] = places;
  if (first === undefined || excerptsAt === undefined) return { code: [], unread: [] };
  const code = excerptsAt(
    places.map((place) => withAttributes(place, instance)),
    CONTEXT_LINES,
  );
  return { code, unread: code.length > 0 ? [] : [shortened(`${first.file}:${first.line}`, PLACE_LENGTH_MAX)] };
}

function diagramLines(
  { spec, lines, diagram }: SpecView,
  { violations: [first], expected }: InstanceVerdict,
  context: number,
): SourceExcerpt[] {
  const arrow = spec.arrows[(first === undefined ? expected[0] : first.arrow) ?? -1];
  if (arrow?.file !== spec.spec.file || arrow.line > lines.length) return [];
  // One row of a text drawing has only parts of lifelines, and often no label.
  if (diagram?.dialect === 'ascii')
    return [{ ...excerptOf(arrow.file, [arrowName(arrow)], [1], 0), first: arrow.line, marked: [arrow.line] }];
  return [excerptOf(arrow.file, lines, [arrow.line], context)];
}
