/** The invariant that clients back off from a failing server. */
import type { TraceEvent } from '../../trace/index.ts';
import type { Breach, History } from './history.ts';

const ATTEMPTS = 10;
/**
 * The minimum time for `ATTEMPTS` attempts. This is lenient: Kubernetes' work queues start at 5 ms and double the wait,
 * which takes over 2 s.
 */
const SPAN_MIN_MS = 250;

/** Finds a request that keeps failing and is retried at once, without any new cause. */
export function* hotLoops({ events }: History): Generator<Breach> {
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
    const key = JSON.stringify([from, label, attributes?.['k8s.node.name'], cause]);
    const status = statuses.get(id) ?? 0;
    const streak =
      kind === 'lost' || status === 429 || status >= 500 ? [...(streaks.get(key) ?? []), event].slice(-ATTEMPTS) : [];
    streaks.set(key, streak);
    const spanMs = (event.time ?? Infinity) - (streak[0]?.time ?? 0);
    if (streak.length === ATTEMPTS && spanMs < SPAN_MIN_MS)
      yield {
        message: `${from} sent the failing ${label} ${ATTEMPTS} times in ${Math.round(spanMs)} ms`,
        events: [streak[0], event],
      };
  }
}
