/** Finds the events of one scenario among those of a server that has other objects too. */
import type { SourcedEvent, Trace, TraceEvent } from '../../../core/trace/index.ts';

const OBJECT_NAMES = ['k8s.deployment.name', 'k8s.replicaset.name', 'k8s.pod.name'];
/** A controller may repeat a message for ever, as a periodic list does. So only its first few count as progress. */
const REPEATS_MAX = 6;

const objectsOf = ({ attributes = {} }: TraceEvent): readonly string[] =>
  OBJECT_NAMES.flatMap((key) => attributes[key] ?? []).map(String);

export const isAboutObject = ({ event }: SourcedEvent): boolean => objectsOf(event).length > 0;

/** Keeps the events about this object and its dependents, and those about no object, such as the opening of a watch. */
export function eventsAbout(trace: Trace, name: string): Trace {
  const dropped = new Set<string | undefined>();
  const events = trace.events.filter(({ event }) => {
    const objects = objectsOf(event);
    const isKept =
      objects.length === 0 ? !dropped.has(event.replyTo ?? event.parent) : objects.some((one) => one.includes(name));
    if (!isKept && event.id !== undefined) dropped.add(event.id);
    return isKept;
  });
  return { ...trace, events };
}

/** A number that grows while the server works on the objects of this trace. */
export function progressIn({ events }: Trace): number {
  const counts = new Map<string, number>();
  for (const { event } of events.filter(isAboutObject)) {
    const message = [event.from, event.to, event.label, ...objectsOf(event)].join('\n');
    counts.set(message, Math.min(REPEATS_MAX, (counts.get(message) ?? 0) + 1));
  }
  return [...counts.values()].reduce((total, count) => total + count, 0);
}
