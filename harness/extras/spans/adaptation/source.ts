import { withMembers } from '../../../core/checker/matching/members.ts';
import { drawingOf } from '../../../core/checker/planning/drawing.ts';
import type { Source } from '../../../core/source.ts';
import { fitEvents } from './fitting/passes.ts';
import { planSpans, type CheckPlan } from './plan.ts';
import { prepareEvents } from './prepare.ts';
import { foundRunsOf } from './review/doubts.ts';

/** Events that were made from spans or HTTP exchanges. A run is a request, or several requests that share a value. */
export const spanSource: Source<CheckPlan> = {
  plan(drawn, trace) {
    const contract = withMembers(drawn, trace.events);
    return planSpans(contract, { ...trace, events: fitEvents(drawingOf(contract), trace.events) });
  },
  findRuns: (plan, events, statesMax) => foundRunsOf(prepareEvents(plan, events, statesMax)),
};
