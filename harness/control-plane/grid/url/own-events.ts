/** Finds the events of one scenario among those of a server that has other objects too. */
import type { SourcedEvent, Trace, TraceEvent } from '../../../core/trace/index.ts';
import { isOfTimerSync, translateControlPlane } from '../../../sources/kubernetes/own-words/index.ts';
import { RETRIED } from './http.ts';

const OBJECT_NAMES = ['k8s.deployment.name', 'k8s.replicaset.name', 'k8s.pod.name'];
/** A controller may repeat a message for ever, as a periodic list does. So only its first few count as progress. */
const REPEATS_MAX = 6;

const objectsOf = ({ attributes = {} }: TraceEvent): readonly string[] =>
  OBJECT_NAMES.filter((key) => key in attributes).map((key) => String(attributes[key]));

export const isAboutObject = ({ event }: SourcedEvent): boolean => objectsOf(event).length > 0;

/** By name: the translated events of each of these objects, from a trace in the server's own words. */
export const eventsByObject = (trace: Trace, names: readonly string[]): ReadonlyMap<string, Trace> =>
  splitByObject(withoutRetried(translateControlPlane(trace)), names);

/**
 * By name: the events about that object and its dependents, and those that belong to no scenario, such as the opening of
 * a watch. Every scenario is checked with the latter, so they must be few.
 */
export function splitByObject(trace: Trace, names: readonly string[]): ReadonlyMap<string, Trace> {
  const namedByText = new Map<string, readonly string[]>();
  const namedIn = (text: string): readonly string[] =>
    namedByText.getOrInsertComputed(text, () => names.filter((name) => text.includes(name)));
  const childLabels = new Map(trace.events.toReversed().map(({ event }) => [event.parent, event.label]));
  const ownersById = new Map<string | undefined, readonly string[]>();
  const ownersOf = (event: TraceEvent): readonly string[] => {
    const objects = objectsOf(event);
    if (objects.length > 0) return namedIn(objects.join('\n'));
    // A request that creates a Kubernetes Event has no name, but its write has.
    const write = event.label.startsWith('POST ') && event.id !== undefined ? childLabels.get(event.id) : undefined;
    const named = namedIn([event.label, write].join('\n'));
    return named.length > 0 ? named : (ownersById.get(event.replyTo ?? event.parent) ?? names);
  };
  const events = new Map(names.map((name): [string, SourcedEvent[]] => [name, []]));
  for (const one of trace.events) {
    const owners = ownersOf(one.event);
    if (one.event.id !== undefined) ownersById.set(one.event.id, owners);
    for (const name of owners) events.get(name)?.push(one);
  }
  return new Map([...events].map(([name, own]) => [name, { ...trace, events: own }]));
}

/** The trace without those of our own requests that we had to repeat, and without their replies and writes. */
function withoutRetried(trace: Trace): Trace {
  const refusals = trace.events.filter(
    ({ event }) => event.to === 'User' && [...RETRIED, 503].includes(Number(event.status)),
  );
  const ids = new Set(refusals.flatMap(({ event }) => event.replyTo ?? []));
  const isRetried = ({ id, parent, replyTo }: TraceEvent): boolean =>
    [id, parent, replyTo].some((one) => one !== undefined && ids.has(one));
  for (const { event } of trace.events) if (isRetried(event) && event.id !== undefined) ids.add(event.id);
  return { ...trace, events: trace.events.filter(({ event }) => !isRetried(event)) };
}

/** Equal for an event and its repetitions. */
export const messageOf = (event: TraceEvent): string =>
  [event.from, event.to, event.label, ...objectsOf(event)].join('\n');

/** A number that grows while the server works on the objects of this trace. */
export function progressIn({ events }: Trace): number {
  const counts = new Map<string, number>();
  for (const { event } of events.filter(isAboutObject)) {
    if (isOfTimerSync(event)) continue;
    const message = messageOf(event);
    counts.set(message, Math.min(REPEATS_MAX, (counts.get(message) ?? 0) + 1));
  }
  return [...counts.values()].reduce((total, count) => total + count, 0);
}
