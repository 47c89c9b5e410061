/** Compares the pods in a trace with the count that was asked for, which the trace itself need not record. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../../core/trace/index.ts';
import type { Step } from '../../scenario-runner/index.ts';
import { countsIn } from '../operations.ts';
import type { Objection } from '../../../grid/index.ts';
import { countObjection, doubtObjection } from '../count-run.ts';
import type { PodCount } from '../types.ts';

const POD = 'k8s.pod.name';
const DESIRED = 'k8s.replicas.desired';

/** By name: the first of these events about each pod. */
type Pods = ReadonlyMap<string, SourcedEvent>;

/** The name of the pod that an event is about. */
export const podOf = ({ event }: SourcedEvent): string => String(event.attributes?.[POD]);

function podsOf({ events }: Trace, isMeant: (event: TraceEvent) => boolean): Pods {
  const named = events.filter(({ event }) => isMeant(event) && event.attributes?.[POD] !== undefined);
  return new Map(groupsOf(named, podOf).map(([first]) => [podOf(first), first]));
}

const isDeletion = ({ label }: TraceEvent): boolean => /^DELETE \S*\/pods\//.test(label);

const isRunningReport = ({ from, label, attributes = {} }: TraceEvent): boolean =>
  from === 'Kubelet' && label.endsWith('/status') && attributes['k8s.pod.phase'] !== 'Pending';

/** The pods that the trace names, apart from those whose creation was refused. */
function createdPods(trace: Trace): Pods {
  const refusals = trace.events.map(({ event }) => event).filter(({ status = 200 }) => status >= 400);
  const refused = new Set(refusals.flatMap(({ replyTo }) => replyTo ?? []));
  return podsOf(trace, ({ kind, id }) => kind !== 'reply' && (id === undefined || !refused.has(id)));
}

/** The pods that were created, and that no component has asked to delete. */
export function livePods(trace: Trace): readonly string[] {
  const deleted = podsOf(trace, isDeletion);
  return [...createdPods(trace).keys()].filter((pod) => !deleted.has(pod));
}

/** Whether the object has as many pods as the steps ask for. `mustRun`: a kubelet has also reported each. */
export function hasItsPods(trace: Trace, steps: readonly Step[], { mustRun }: { readonly mustRun: boolean }): boolean {
  if (steps.at(-1)?.do === 'delete') return true;
  const live = livePods(trace);
  const running = podsOf(trace, isRunningReport);
  return live.length === countsIn(steps).at(-1) && (!mustRun || live.every((pod) => running.has(pod)));
}

/** What is wrong with the number of pods after these steps. */
export function miscount(trace: Trace, steps: readonly Step[]): Objection | undefined {
  const counts = countsIn(steps);
  const created = createdPods(trace).size;
  const asked = `the request was for ${counts.join(', then ')} ${counts.at(-1) === 1 ? 'pod' : 'pods'}`;
  const wrong = (text: string): Objection => countObjection(podCount(trace, steps), `${asked}, but ${text}`);
  if (hasItsPods(trace, steps, { mustRun: false })) {
    // Any other step replaces pods.
    const isSurplus = counts.length === steps.length && created > creationsFor(counts);
    return isSurplus ? wrong(`${counted(created, 'pod')} got created`) : undefined;
  }
  if (created === 0 && trace.events.some(({ event }) => event.to === 'Docker'))
    return doubtObjection('the pods cannot be counted; record the name of the pod in its events');
  return wrong(`the trace ends with ${livePods(trace).length}`);
}

function podCount(trace: Trace, steps: readonly Step[]): PodCount {
  const asked = countsIn(steps);
  const deleted = podsOf(trace, isDeletion);
  // A step without a count replaces pods, so each deletion needs a creation.
  const needed = asked.length === steps.length ? creationsFor(asked) : deleted.size + Number(asked.at(-1));
  return {
    asked,
    requests: trace.events.filter(({ event }) => event.from === 'User' && !event.label.startsWith('GET ')),
    creates: { pods: [...createdPods(trace)], needed },
    deletes: { pods: [...deleted], needed: needed - Number(asked.at(-1)) },
  };
}

function creationsFor(counts: readonly number[]): number {
  let total = 0;
  let before = 0;
  for (const count of counts) {
    total += Math.max(0, count - before);
    before = count;
  }
  return total;
}

const WORKLOAD_WRITE = /^(?:POST|PUT|PATCH) \S*\/(?:replicasets|deployments)\b/;

/** Gives each request of the user, and the write that follows it, the count that it asked for, if the trace has no counts. */
export function withAskedCounts(trace: Trace, steps: readonly Step[]): Trace {
  const counts = countsIn(steps);
  const isWrite = ({ event }: SourcedEvent): boolean => WORKLOAD_WRITE.test(event.label);
  const requests = trace.events.filter((one) => isWrite(one) && one.event.from === 'User');
  if (requests.length !== counts.length) return trace;
  const events = [...trace.events];
  for (const [at, request] of requests.entries()) {
    const start = trace.events.indexOf(request);
    const stored = trace.events.slice(start).find((one) => isWrite(one) && one.event.to === 'Etcd');
    for (const one of [request, stored ?? request]) {
      const attributes = { [DESIRED]: Number(counts[at]), ...one.event.attributes };
      events[trace.events.indexOf(one)] = { ...one, event: { ...one.event, attributes } };
    }
  }
  return { ...trace, events };
}
