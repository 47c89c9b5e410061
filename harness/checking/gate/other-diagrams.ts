/** The diagrams of a project describe a system together, so a write that one of them draws is undrawn in none. */
import type { CheckOptions } from '../../core/checker/index.ts';
import { arrowIndexOf, hasContent } from '../../core/checker/planning/arrow-index.ts';
import { isUndrawnWrite } from '../../core/checker/summary/undrawn-writes.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent, Trace } from '../../core/trace/index.ts';
import type { Note, SpecVerdict } from '../../core/verdict/index.ts';
import { matchEvents } from '../driver/event-arrows.ts';
import { prepareTrace } from '../driver/prepare-trace.ts';

/** Before a check: the contract in which its operator may also send the creations and updates that the others draw. */
export function withWritesOfOthers(contract: Contract, all: readonly Contract[]): Contract {
  const { flow } = contract;
  if (flow?.operator === undefined || all.length === 1) return contract;
  const { callers, allowed } = flow.operator;
  const drawn = all
    .flatMap((other) => (other === contract ? [] : (other.flow?.operator ?? [])))
    .filter((other) => other.callers.some((caller) => callers.includes(caller)))
    .flatMap((other) => other.drawn ?? []);
  return { ...contract, flow: { ...flow, operator: { ...flow.operator, allowed: [...allowed, ...drawn] } } };
}

/** During a check: whether an event of this trace is a write that some diagram draws. No verdict needs to list it. */
export function drawnWriteTest(
  all: readonly Contract[],
  given: Trace,
  options: CheckOptions,
): (sourced: SourcedEvent) => boolean {
  const writes = all.flatMap((contract) => {
    const { trace } = prepareTrace(contract, given, options);
    const matches = matchEvents(contract, trace);
    return trace.events.filter(({ event }, at) => isUndrawnWrite(event) && (matches[at]?.messages.length ?? 0) > 0);
  });
  const places = new Set(writes.map(placeOf));
  return (sourced) => places.has(placeOf(sourced));
}

const placeOf = ({ source, line, event }: SourcedEvent): string => `${event.seq} ${line} ${source}`;

/** After a check: removes the notes on the undrawn updates and deletions that the others draw. It needs no trace. */
export function withoutWritesOfOthers(verdict: SpecVerdict, { spec }: Contract, all: readonly Contract[]): SpecVerdict {
  // The contract of a scenario may be a copy of the project's, with the members of its groups.
  const others = all.filter((other) => other.spec !== spec);
  const isDrawn = (label: string): boolean =>
    others.some((other) =>
      arrowIndexOf(other).matching({ seq: 0, from: '', to: '', kind: 'call', label }, null, null).some(hasContent),
    );
  const isExcused = ({ kind, subjects: [label] = [] }: Note): boolean =>
    kind === 'undrawn-write' && label !== undefined && isDrawn(label);
  return { ...verdict, notes: verdict.notes.filter((note) => !isExcused(note)) };
}
