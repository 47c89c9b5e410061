/** Translates the events of a control plane into those of docs/kubernetes/implementers.md. It never sees a diagram. */
import { counted } from '../../../core/base/text/index.ts';
import type { SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { eventsOf } from './events.ts';
import { readLateNotifications } from './late-notifications.ts';
import { linkMessages } from './links.ts';
import { isNamed, messagesOf, type Message } from './message.ts';
import { readObjects } from './objects.ts';
import { addOwners, addOwnWrites, separateNamesakes } from './owners.ts';
import { isInOwnWords } from './recognize.ts';
import { readRepeats } from './repeats.ts';
import { readTimerSyncs } from './timer-syncs.ts';
import { readVerbs, settleVerbs } from './verbs.ts';
import { readWatches } from './watches.ts';

/** No pass adds, removes or moves a message. */
const PASSES = [
  readObjects,
  readVerbs,
  linkMessages,
  separateNamesakes,
  settleVerbs,
  addOwners,
  addOwnWrites,
  readRepeats,
  readWatches,
  readTimerSyncs,
  readLateNotifications,
];

/** The messages of a trace, and the event of each. */
export interface Translation {
  readonly messages: readonly Message[];
  readonly events: readonly SourcedEvent[];
  /** The messages whose object the trace does not show. */
  readonly unplaced: readonly Message[];
}

const translations = new WeakMap<Trace['events'], Translation | undefined>();

/** Undefined unless the trace is a control plane's in its own words. */
export function translationOf(trace: Trace): Translation | undefined {
  const { events } = trace;
  if (!translations.has(events)) translations.set(events, isInOwnWords(trace) ? translate(events) : undefined);
  return translations.get(events);
}

/** Translates these events without asking whether they are a control plane's. */
export function translate(events: Trace['events']): Translation {
  const messages = messagesOf(events);
  for (const pass of PASSES) pass(messages);
  const translation = { messages, events: eventsOf(messages), unplaced: messages.filter(isUnplaced) };
  for (const { event } of translation.events) origins.set(event, translation);
  return translation;
}

const origins = new WeakMap<SourcedEvent['event'], Translation>();

/** The translation that these events came from, also if they are only a part of it. */
export function translationBehind({ events }: Trace): Translation | undefined {
  const translated = events.find(({ event }) => origins.has(event));
  return translated && origins.get(translated.event);
}

function isUnplaced(message: Message): boolean {
  if (message.isAmbiguous === true && message.isReply === true) return true;
  return (
    !isNamed(message) && (message.isAmbiguous === true || ['create', 'delete', 'bind'].includes(String(message.action)))
  );
}

/**
 * Translates the events of a control plane that records them in its own words, such as
 * `{"from":"kubelet-1","to":"dockerd","message":"run","pod":"web"}`. Any other trace is returned as it is.
 */
export function translateControlPlane(trace: Trace): Trace {
  const translation = translationOf(trace);
  if (translation === undefined) return trace;
  const { events, unplaced } = translation;
  const [first] = unplaced;
  if (first === undefined) return { ...trace, events };
  const { label, seq } = first.sourced.event;
  const loss =
    `the object of ${counted(unplaced.length, 'message')} is unknown, such as ${JSON.stringify(label)} (event ${seq}); ` +
    'record it in a field such as "pod"';
  return { ...trace, events, losses: [...(trace.losses ?? []), loss] };
}
