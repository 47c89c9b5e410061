/** The invariants that clients back off from a failing server, and do not poll an idle one. */
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import type { BrokenInvariant } from '../invariant-table.ts';
import type { Breach, History } from './history.ts';

/** Requests with one label back off separately if they come from different nodes, or are for different Deployments. */
const SUBJECTS = ['k8s.node.name', 'k8s.deployment.name'];
const ATTEMPTS = 10;
/**
 * The minimum time for `ATTEMPTS` attempts. This is lenient: Kubernetes' work queues start at 5 ms and double the wait,
 * which takes over 2 s.
 */
export const SPAN_MIN_MS = 250;

/** Whether the event is a lost request, or a reply after which a client should back off. */
export const isFailure = ({ kind, status = 0 }: TraceEvent): boolean => kind === 'lost' || asksToWait(status);

const asksToWait = (status: number): boolean => status === 429 || status >= 500;

/** Finds a request that keeps failing and is retried at once, without any new cause. */
export function* hotLoops({ events }: History): Generator<Breach> {
  if (!events.some(isFailure)) return;
  const byId = new Map(events.map((event) => [event.id, event]));
  const statuses = new Map(events.map(({ replyTo, status }) => [replyTo, status]));
  const streaks = new Map<string, TraceEvent[]>();
  for (const event of events) {
    const { from, to, kind, label, id = '', parent = '', attributes } = event;
    if (to !== 'ApiServer' || (kind !== 'call' && kind !== 'lost')) continue;
    // The controller manager starts each attempt of a controller with a separate message that names the object. So
    // compare that message's label and parent, since its ID differs every time.
    const handOver = byId.get(parent)?.from === 'ControllerManager' ? byId.get(parent) : undefined;
    const cause = handOver === undefined ? parent : [handOver.label, handOver.parent];
    const key = JSON.stringify([from, label, SUBJECTS.map((name) => attributes?.[name]), cause]);
    const status = statuses.get(id) ?? 0;
    const streak = kind === 'lost' || asksToWait(status) ? [...(streaks.get(key) ?? []), event].slice(-ATTEMPTS) : [];
    streaks.set(key, streak);
    const spanMs = (event.time ?? Infinity) - (streak[0]?.time ?? 0);
    if (streak.length === ATTEMPTS && spanMs < SPAN_MIN_MS)
      yield {
        message: `${from} sent the failing ${label} ${ATTEMPTS} times in ${Math.round(spanMs)} ms`,
        events: [streak[0], event],
      };
  }
}

const IDLE_READS_MAX = 100;

/** Finds a component that keeps reading the same thing while nothing is written. It waits by polling, or spins. */
export function busyLoops({ events }: Trace): readonly BrokenInvariant[] {
  const reads = new Map<string, number>();
  for (const { event } of events) {
    const { from, to, kind, label, attributes } = event;
    if (to === 'Etcd' && /^(?:PUT|DELETE) /.test(label)) reads.clear();
    if (to !== 'ApiServer' || kind !== 'call' || from === 'User' || !label.startsWith('GET ')) continue;
    const key = JSON.stringify([from, label, attributes?.['url.query'], attributes?.['k8s.node.name']]);
    reads.set(key, (reads.get(key) ?? 0) + 1);
    const message = `${from} sent ${label} ${IDLE_READS_MAX} times while nothing changed`;
    if (reads.get(key) === IDLE_READS_MAX) return [{ invariant: 'settles', message, events: [event] }];
  }
  return [];
}
