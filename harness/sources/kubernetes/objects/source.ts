/** Kubernetes objects as a source. It adds to the source that reads the trace's events. */
import type { Contract, Flow, FlowStep } from '../../../core/contract/index.ts';
import type { Plan, PlannedTrace } from '../../../core/checker/planning/plan.ts';
import type { Unobservable } from '../../../core/checker/planning/unobservable.ts';
import type { Source } from '../../../core/source.ts';
import { findObjectRuns } from './find-runs.ts';
import { isAuditLog } from '../../../core/trace/index.ts';
import { findOwnerRuns } from '../owners/index.ts';

/** The source for a diagram that the vocabulary has read. A run is what one change does to an object. */
export const objectSource = <Own extends Plan>(flow: Flow, events: Source<Own>): Source<Own> => ({
  plan: (contract, trace) => planOf(contract, flow, trace, events),
  findRuns: (...given) => ({
    ...events.findRuns(...given),
    runsOf: (input) => (flow.isOfAnyKind === true ? findOwnerRuns : findObjectRuns)(input.contract.flow ?? flow, input),
  }),
});

/** The arrows that are no requests to the API server. One on an impossible route stays, and violates. */
const NOT_A_REQUEST = /^(watch|report change|pull image)$|container/;

function planOf<Own extends Plan>(contract: Contract, flow: Flow, trace: PlannedTrace, events: Source<Own>): Own {
  if (!isAuditLog(trace)) return events.plan(contract, trace);
  const hidden = new Map(
    [...flow.steps.entries()]
      .filter(([, { action = '' }]) => NOT_A_REQUEST.test(action))
      .map(([message]) => [message, { reason: 'an audit log has only the requests to the API server' }]),
  );
  const { unobservable } = events.plan(contract, { ...trace, hidden });
  const removed = new Map([...unobservable].filter(([message]) => flow.steps[message]?.action !== 'message'));
  return events.plan(withObservableStart(contract, flow, removed), { ...trace, unobservable: [], hidden: removed });
}

/**
 * Starts the runs at the first arrow that the trace can show. A read or a plain status report is passed over, because it
 * happens in every flow. Nothing replaces a crash, without which no arrow below it is due.
 */
function withObservableStart(contract: Contract, flow: Flow, removed: ReadonlyMap<unknown, Unobservable>): Contract {
  if (!removed.has(flow.start)) return contract;
  const start = flow.steps.findIndex((step, at) => step.isInput === true || (!removed.has(at) && isDistinctive(step)));
  return start < 0 ? contract : { ...contract, flow: { ...flow, start } };
}

const isDistinctive = ({ action, statesPhase }: FlowStep): boolean =>
  statesPhase === true || ['create', 'bind', 'delete', 'evict', 'scale'].includes(String(action));
