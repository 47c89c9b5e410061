/** Finds the pods that a scheduler or a kubelet has found by listing, as on a timer, before their notification came. */
import type { Message } from './message.ts';
import { POD_WATCHERS } from './repeats.ts';

/** Sets `timerSync` of those notifications. Only a list after the write that a component waits for explains its start. */
export function readLateNotifications(messages: readonly Message[]): void {
  /** By role and pod. */
  const storedAt = new Map<string, number>();
  const listedAt = new Map<string, number>();
  /** By component and pod, once the component has started on it. */
  const hadListed = new Map<string, boolean>();
  for (const [at, message] of messages.entries()) {
    const { from, to } = message.sourced.event;
    const { pod } = message.names;
    const request = message.cause ?? message;
    if (message.action === 'persist') storedAt.getOrInsertComputed(`${waitingFor(request)} ${pod}`, () => at);
    const isListed = Number(listedAt.get(from)) > Number(storedAt.get(`${message.from.role} ${pod}`));
    if (request.action === 'open watch') listedAt.set(request.sourced.event.from, at);
    else if (isStep(message)) hadListed.getOrInsertComputed(`${from} ${pod}`, () => isListed);
    if (message.watchType === 'ADDED' && hadListed.get(`${to} ${pod}`) === true) message.timerSync = 'late';
  }
}

const waitingFor = ({ action }: Message): string => (action === 'bind' ? 'kubelet' : 'scheduler');

const isStep = ({ from, action, repeat }: Message): boolean =>
  POD_WATCHERS.includes(from.role) && action !== undefined && repeat === undefined;
