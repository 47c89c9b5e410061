/** The diagram after a remedy, for the reports that draw the change. */
import { checkRuns } from '../../../checking/driver/index.ts';
import type { EditedDiagram, SpecVerdict } from '../../../core/verdict/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { TriedRemedy } from './find.ts';
import { checkOptionsOf, positionIn, type Project } from './project.ts';

/** Undefined if no remedy edits the diagram's file. */
export function editedDiagramOf(
  verdict: SpecVerdict,
  tried: readonly TriedRemedy[],
  show: (text: string) => string,
): EditedDiagram | undefined {
  const { project } = tried.find(({ remedy }) => remedy.files.includes(verdict.spec.file)) ?? {};
  const edited = project?.loaded.specs[positionIn(project, verdict.spec)];
  if (project === undefined || edited === undefined) return undefined;
  const locations = locationsByLine(project, edited.contract, verdict);
  return {
    diagram: withShownTexts(edited.diagram, show),
    locations: edited.diagram.messages.map(({ at }) => locations.get(at.line)),
  };
}

/** Reports mask only credentials in a diagram, but the new texts of this one come from the trace. */
function withShownTexts(diagram: Diagram, show: (text: string) => string): Diagram {
  return {
    ...diagram,
    participants: diagram.participants.map((one) => ({ ...one, label: show(one.label) })),
    messages: diagram.messages.map((one) => ({ ...one, text: show(one.text) })),
    fragments: diagram.fragments.map((fragment) => ({
      ...fragment,
      operands: fragment.operands.map((one) => ({ ...one, guard: show(one.guard) })),
    })),
  };
}

/** The code that made each call in the runs that failed, by the line of its arrow in the edited diagram. */
function locationsByLine(
  project: Project,
  contract: Contract,
  { instances }: SpecVerdict,
): ReadonlyMap<number | undefined, string | undefined> {
  const failed = new Set(instances.flatMap(({ excerpt }) => excerpt.map(({ event }) => event.traceId)));
  const events = project.trace.events.filter(({ event }) => failed.has(event.traceId));
  const after = checkRuns(contract, { ...project.trace, events }, { ...checkOptionsOf(project), timelines: true });
  const ofSpans = new Map(events.map(({ event }) => [event.id, event.span?.code?.location]));
  const calls = after.instances.flatMap(({ timeline = [] }) => timeline).filter(({ event }) => event.kind !== 'reply');
  const lines = new Map<number | null, number>(after.arrows.map(({ index, line }) => [index, line]));
  return new Map(
    calls
      .toReversed()
      .map(({ arrow, event }) => [
        lines.get(arrow),
        after.isOfCalls === true ? `${event.source}:${event.line}` : ofSpans.get(event.id),
      ]),
  );
}
