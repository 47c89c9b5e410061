/** Decides which notification gives a component a new object, as the diagrams draw it. The others report changes. */
import { DELETION_WORDS } from '../vocabulary/index.ts';
import { objectKey, type Message } from './message.ts';
import { wordsIn } from './verbs.ts';

/** The words of the notification that each component waits for. */
const AWAITED: Readonly<Partial<Record<string, RegExp>>> = {
  Scheduler: /\b(?:new|added|created|unscheduled|unassigned|unbound)\b/,
  Kubelet: /\b(?:bound|assigned|scheduled)\b/,
};

/** Sets `watchType`, and the `cause` of what a notification sets off. */
export function readWatches(messages: readonly Message[]): void {
  for (const own of Map.groupBy(
    messages.filter(({ repeat }) => repeat === undefined),
    objectKey,
  ).values()) {
    const notifications = own.filter(({ action }) => action === 'watch');
    for (const message of notifications)
      message.watchType = DELETION_WORDS.test(wordsIn(message)) ? 'DELETED' : 'MODIFIED';
    const changes = notifications.filter(({ watchType }) => watchType !== 'DELETED');
    for (const [watcher, received] of Map.groupBy(changes, ({ to }) => to.name))
      for (const message of additions(watcher, received, own)) message.watchType = 'ADDED';
    addCauses(own);
  }
}

/** If no words tell, it is the last one before the component acts, because every change may be sent to everyone. */
function additions(watcher: string, received: readonly Message[], all: readonly Message[]): readonly Message[] {
  const awaited = AWAITED[watcher];
  if (awaited === undefined) return received.slice(0, 1);
  const act = all.find(({ from, action = 'open watch' }) => from.name === watcher && action !== 'open watch');
  const toActor = received.filter(({ sourced }) => sourced.event.to === act?.sourced.event.from);
  const own = toActor.length > 0 ? toActor : received;
  const stated = own.filter((message) => awaited.test(wordsIn(message)));
  if (stated.length > 0) return ofSameChange(stated, all);
  const before = act === undefined ? own : own.filter((message) => all.indexOf(message) < all.indexOf(act));
  const last = before.at(-1);
  if (last === undefined) return own.slice(0, 1);
  // A component that does not hear of later changes got the same notification twice.
  return before.length === own.length ? own.filter((message) => wordsIn(message) === wordsIn(last)) : [last];
}

/** A kubelet may hear of a `bound pod` again when its own status has been stored. That is no second addition. */
function ofSameChange(notifications: readonly Message[], all: readonly Message[]): readonly Message[] {
  const since = all.slice(all.findIndex((message) => message === notifications[0]));
  const write = since.find(({ action }) => action === 'persist');
  return since.slice(0, write && since.indexOf(write)).filter((message) => notifications.includes(message));
}

/** By the route and action of a message: the action that causes it. */
const CAUSES: Readonly<Partial<Record<string, Message['action']>>> = {
  'controller list': 'delegate',
  'api watch': 'report change',
};

function addCauses(messages: readonly Message[]): void {
  const latest = new Map<Message['action'], Message>();
  for (const message of messages) {
    const action = CAUSES[`${message.from.role} ${message.action}`];
    if (action !== undefined) message.cause = latest.get(action);
    latest.set(message.action, message);
  }
}
