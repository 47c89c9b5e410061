/** Finds the syncs of a controller that no notification has caused, as those of a periodic loop. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { Message } from './message.ts';
import { isWrite } from './verbs.ts';

/** The attribute with `Message.timerSync`. */
export const TIMER_SYNC = 'inferred.timer_sync';

/** Whether the event belongs to such a sync, and so may repeat for ever. */
export const isOfTimerSync = ({ attributes }: TraceEvent): boolean => (attributes?.[TIMER_SYNC] ?? 'late') !== 'late';

/** Whether the event belongs to such a sync of a controller that has yet to handle its notification. */
export const awaitsNotification = ({ attributes }: TraceEvent): boolean => attributes?.[TIMER_SYNC] === 'unnotified';

/** Sets `timerSync`. */
export function readTimerSyncs(messages: readonly Message[]): void {
  const byWorkload = Map.groupBy(messages, workloadOf);
  byWorkload.delete(undefined);
  for (const own of byWorkload.values()) {
    const ofWorkload = own.filter(({ names }) => names.pod === undefined);
    const working = workingLists(own);
    const isNotified = handlesLastChange(ofWorkload);
    for (const step of unpromptedSteps(ofWorkload)) {
      if (!isNotified) step.timerSync = 'unnotified';
      else step.timerSync = working.has(step) ? 'working' : 'idle';
    }
  }
  for (const reply of messages.filter(({ isReply }) => isReply)) reply.timerSync = reply.cause?.timerSync;
}

function workloadOf({ from, names }: Message): string | undefined {
  if (names.replicaset === undefined || from.name === 'DeploymentController') return names.deployment;
  return `replicaset/${names.replicaset}`;
}

const isList = ({ action, from }: Message): boolean => action === 'list' && from.role === 'controller';

/** A notification prompts one hand-over, and each of those one list. Several notifications may be handled at once. */
function unpromptedSteps(messages: readonly Message[]): ReadonlySet<Message> {
  const notified = new Set<string>();
  const handOvers: Message[] = [];
  const unprompted = new Set<Message>();
  for (const message of messages) {
    const { action, from, to } = message;
    if (action === 'watch') notified.add(to.name);
    if (action === 'delegate') {
      if (notified.delete(from.name)) handOvers.push(message);
      else unprompted.add(message);
    }
    if (isList(message) && !notified.delete(from.name) && handOvers.shift() === undefined) unprompted.add(message);
  }
  return unprompted;
}

/** Whether a notification after the user's last change has led to a list. A timer must not hide a broken watch. */
function handlesLastChange(messages: readonly Message[]): boolean {
  const isChange = ({ action, cause }: Message): boolean =>
    action === 'persist' && cause?.from.role === 'user' && cause.action !== 'delete';
  const since = messages.slice(messages.findLastIndex(isChange) + 1);
  const unprompted = unpromptedSteps(since);
  return since.some((message) => isList(message) && !unprompted.has(message));
}

/** The lists after which their controller changed more than a status. */
function workingLists(messages: readonly Message[]): ReadonlySet<Message | undefined> {
  const working = new Set<Message | undefined>();
  const latest = new Map<string, Message>();
  for (const message of messages) {
    if (isList(message)) latest.set(message.from.name, message);
    if (isWrite(message) && message.action !== 'update status') working.add(latest.get(message.from.name));
  }
  return working;
}
