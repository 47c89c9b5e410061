/** Decides whether a trace is a control plane's, in other words than those of docs/kubernetes/implementers.md. */
import { RECORDED_TEXT, type SourcedEvent, type Trace, type TraceEvent } from '../../../core/trace/index.ts';
import { isNamed, messagesOf, partyOf } from './message.ts';
import { readObjects } from './objects.ts';

type Events = Pick<Trace, 'events'>;

/** Whether the event is the result of a translation. */
export const isTranslated = ({ attributes }: TraceEvent): boolean => attributes?.[RECORDED_TEXT] !== undefined;

/** Whether an event has an attribute such as `k8s.pod.name`. */
export const hasKubernetesAttributes = ({ events }: Events): boolean =>
  events.some(({ event }) => Object.keys({ ...event.attributes }).some((name) => name.startsWith('k8s.')));

const GUIDE_LABEL = /^[A-Z]+ \/(?:api|apis|registry)\/\S*$/;

/** Nothing is inferred for such a system. The verdict names what its events lack. */
const followsGuide = (trace: Events): boolean =>
  trace.events.some(({ event }) => GUIDE_LABEL.test(event.label)) && hasKubernetesAttributes(trace);

/** This many events are searched for the name of an object. */
const SAMPLE_EVENTS = 1000;

/** Such a trace has an API server, and names a pod or a workload. */
export function isInOwnWords(trace: Events): boolean {
  const { events } = trace;
  const first = events[0]?.event;
  if (first === undefined || first.span !== undefined || isTranslated(first) || followsGuide(trace)) return false;
  const roles = rolesOf(events);
  if (![...roles.values()].includes('api')) return false;
  const start = events.findIndex(({ event }) => roles.get(event.from) === 'user');
  const sample = messagesOf(events.slice(Math.max(start, 0)).slice(0, SAMPLE_EVENTS));
  readObjects(sample);
  return sample.some(isNamed);
}

function rolesOf(events: readonly SourcedEvent[]): ReadonlyMap<string, string> {
  const names = new Set(events.flatMap(({ event }) => [event.from, event.to]));
  return new Map([...names].map((name) => [name, partyOf(name).role]));
}
