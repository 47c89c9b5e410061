/** Chooses the source for a contract and a trace. A new kind of trace gets its line in `sourceOf`. */
import { nativeSource } from '../core/check.ts';
import { objectSource, secondCreationsOf } from './kubernetes/objects/index.ts';
import { contractForTranslation } from './kubernetes/own-words/index.ts';
import { withMembers } from '../core/checker/matching/members.ts';
import type { PlannedTrace } from '../core/checker/planning/plan.ts';
import type { FoundRuns, Source } from '../core/source.ts';
import type { Contract } from '../core/contract/index.ts';
import type { Trace } from '../core/trace/index.ts';
import { registerConventions } from '../core/operations/index.ts';
import { TRACE_SOURCES, type CheckPlan, type Prepared } from './table.ts';

// A saved result has span events, although no span was read.
registerConventions(() => TRACE_SOURCES.spans().conventions);

type Events = Pick<Trace, 'events'>;

/** The source of any trace but a recording of calls, which serves all its diagrams at once (extras/calls/checker/). */
export const sourceOf = (contract: Contract, trace: Events): Source<CheckPlan> =>
  withObjects(contract, isOfSpans(trace) ? TRACE_SOURCES.spans().source : eventSourceOf(contract));

/** A control plane whose events were translated is not held to the values that it does not record. */
const planeSource: Source<CheckPlan> = {
  plan: (contract, trace) => nativeSource.plan(contractForTranslation(contract, trace), trace),
  findRuns(plan, events) {
    const found = nativeSource.findRuns(plan, events);
    return { ...found, secondCreationsOf: (key) => secondCreationsOf(found.events, key) };
  },
};

const eventSourceOf = ({ isOfControlPlane }: Contract): Source<CheckPlan> =>
  isOfControlPlane === true ? planeSource : nativeSource;

/** Whether the events were made from spans or HTTP exchanges. */
export const isOfSpans = ({ events }: Events): boolean =>
  events.length > 0 && events.every(({ event }) => event.span !== undefined);

const withObjects = ({ flow }: Contract, source: Source<CheckPlan>): Source<CheckPlan> =>
  flow === undefined ? source : objectSource(flow, source);

/** Plans the check of a trace. */
export const planCheck = (contract: Contract, trace: PlannedTrace): CheckPlan =>
  sourceOf(contract, trace).plan(contract, trace);

/** Like `planCheck`, for events that `fitEvents` has already rewritten. One example of each kind of event is enough. */
export const planFitted = (contract: Contract, trace: PlannedTrace): CheckPlan =>
  withObjects(contract, isOfSpans(trace) ? fittedSpanSource() : nativeSource).plan(
    withMembers(contract, trace.events),
    trace,
  );

function fittedSpanSource(): Source<CheckPlan> {
  const { source, planSpans } = TRACE_SOURCES.spans();
  return { ...source, plan: planSpans };
}

/** The runs of span events that have already been adapted, as those of a large trace are. */
export function runsOfAdapted(prepared: Prepared): FoundRuns {
  const { plan, events } = prepared;
  const { source, foundRunsOf } = TRACE_SOURCES.spans();
  return withObjects(plan.contract, { ...source, findRuns: () => foundRunsOf(prepared) }).findRuns(plan, events);
}
