/** Says which arrows may be absent from a run, and why. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Contract, Flow, FlowStep } from '../../../core/contract/index.ts';
import type { Excuse, RunEvent } from '../../../core/checker/monitor/source-run.ts';
import type { Episode } from './history.ts';
import type { TriggeredRun } from './run-events.ts';
import { originOf } from './run-objects.ts';

/** By message. A reply, a write and a watch event may be absent together with their request. */
export function excusesOf(
  contract: Contract,
  flow: Flow,
  run: TriggeredRun,
  events: readonly RunEvent[],
): ReadonlyMap<number, Excuse> {
  const { messages } = contract;
  const present = presentIn(contract, events);
  const excuses = new Map<number, Excuse>();
  for (const [message, step] of flow.steps.entries()) {
    if (present.has(message)) continue;
    const reason = message === flow.start ? undefined : reasonFor(run, message, step);
    const unless = messages[message]?.replyOf ?? step.cause ?? -1;
    const inherited = excuses.get(unless);
    if (reason !== undefined) excuses.set(message, { reason });
    else if (inherited !== undefined) excuses.set(message, { ...inherited, unless });
  }
  return excuses;
}

/**
 * The messages that no iteration of a loop can lack, because none has more events. With an excuse, `status, start` would
 * pass `loop start, status` as two iterations that each lack one arrow.
 */
function presentIn({ messages }: Contract, events: readonly RunEvent[]): ReadonlySet<number> {
  const certain = events
    .filter(({ doubt }) => doubt === undefined)
    .map((event) => [...new Set(event.messages.map((one) => messages[one]?.entry?.of ?? one))]);
  const mostEvents = Math.max(0, ...groupsOf(certain.flat(), (message) => message).map(({ length }) => length));
  const unambiguous = groupsOf(certain.filter(({ length }) => length === 1).flat(), (message) => message);
  return new Set(unambiguous.filter(({ length }) => length === mostEvents).flat());
}

function reasonFor(run: TriggeredRun, message: number, step: FlowStep): string | undefined {
  const episode = originOf(run, step)?.fact.episode;
  // No user has to make a further request, and no container has to crash.
  const isOutstanding = step.isInput === true && run.events.get(message)?.length === 0;
  if (episode === undefined || isOutstanding || step.isOptional === true) return '';
  const omission = run.exceptions.find(({ omit }) => omit.includes(message))?.reason ?? reuseOf(step, episode);
  const ending = episode.endedPods.has(run.objects[step.objects].pod) ? 'the pod had ended' : undefined;
  return omission ?? ending ?? episode.excuse ?? run.exceptions.find(({ stop }) => stop)?.reason;
}

const reuseOf = ({ action, resource }: FlowStep, { isRollback }: Episode): string | undefined =>
  action === 'create' && resource === 'replicasets' && isRollback === true
    ? 'an earlier ReplicaSet was used again'
    : undefined;
