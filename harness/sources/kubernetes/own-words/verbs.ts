/** Reads what each message does, with the table that reads the labels of arrows. */
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import { kindOf, lookUp, nounIn, wordsOf } from '../vocabulary/index.ts';
import { valuesAt } from './fields.ts';
import { isHousekeeping, phrasesOf } from './phrases.ts';
import { isNamed, kindNamed, objectKey, partyOf, type Message } from './message.ts';

type Reading = Pick<Message, 'action' | 'isOutside'>;

const API = partyOf('ApiServer');

/** All that a message says, as lower-case words. */
export const wordsIn = ({ texts }: Message): string => texts.map(wordsOf).join(' ');

/** Whether it asks the API server to change an object. */
export const isWrite = ({ action, to }: Message): boolean =>
  action !== 'delegate' && to.role === 'api' && kindOf({ action }) === 'write';

/** Sets `action` as if no message were a reply. */
export function readVerbs(messages: readonly Message[]): void {
  const readings = new Map<string, Reading>();
  for (const message of messages) {
    const { from, to, kind, texts, fields, sourced } = message;
    if (sourced.event.kind === 'lost') continue;
    const key = JSON.stringify([
      from.name,
      to.name,
      kind,
      texts,
      isNamed(message),
      valuesAt(fields, /resource$|kind$/),
    ]);
    Object.assign(
      message,
      readings.getOrInsertComputed(key, () => readingOf(message)),
    );
    settleObject(message);
  }
}

function readingOf(message: Message): Reading {
  const { kind, route, from } = message;
  if (kind === 'other' || /self|other/.test(route) || isHousekeeping(message)) return { isOutside: true };
  // The controller manager has only one thing to say to a controller.
  if (route === 'controller>controller') return from.name === 'ControllerManager' ? { action: 'delegate' } : {};
  const readings = phrasesOf(message).map((text) => readText(message, text));
  return readings.find(({ action, isOutside }) => action !== undefined || isOutside === true) ?? {};
}

/** One diagram draws notifications from etcd. They have the words of those from the API server. */
const FROM_STORE = /^etcd>(?=scheduler|kubelet|controller)/;

function readText(message: Message, text: string): Reading {
  const { to } = message;
  const from = FROM_STORE.test(message.route) ? API : message.from;
  const words = wordsOf(text);
  const noun = message.names.pod !== undefined && nounIn(words) !== 'other' ? 'pods' : nounIn(words);
  const read = lookUp({ from, to, route: `${from.role}>${to.role}`, text, words, noun }, findRequest(text));
  if (read.reason !== undefined || ['other', 'nodes'].includes(String(read.noun))) return { isOutside: true };
  if (read.action === 'message') return {};
  const isRun = read.parts?.includes('create container') === true && read.action === 'start container';
  return { action: isRun ? 'run container' : read.action };
}

/** Corrects the object of the requests whose words and fields name another one. */
function settleObject(message: Message): void {
  const { from, to, action, names } = message;
  if (to.role !== 'api') return;
  if (isGetOfPod(message)) message.action = 'get';
  if (isPoll(message)) message.action = 'open watch';
  if (from.name !== 'ReplicaSetController') return;
  if (action === 'create' || action === 'delete') message.kind = 'pod';
  if (action === 'list') message.names = { ...(names.replicaset !== undefined && { replicaset: names.replicaset }) };
  if (action === 'list') message.kind = listsWorkloads(message) ? 'other' : 'replicaset';
}

/** A periodic loop lists the ReplicaSets themselves before it lists the pods of each. */
const listsWorkloads = (message: Message): boolean =>
  message.names.replicaset === undefined && /^(?!.*\bpods?\b).*\breplica ?sets\b/.test(wordsIn(message));

/** `pods.get` has a plural, but reads one pod. */
const isGetOfPod = (message: Message): boolean =>
  message.action === 'list' &&
  message.from.role !== 'controller' &&
  message.names.pod !== undefined &&
  /\bget\b/.test(wordsIn(message));

/** A component that asks for news has, in effect, a watch. */
function isPoll({ action, from, names }: Message): boolean {
  if (action === 'list') return ['scheduler', 'kubelet'].includes(from.role);
  return action === 'watch' || (action === 'get' && from.name === 'ControllerManager' && kindNamed(names) !== 'pod');
}

/** Corrects the actions that only the other messages about an object explain. */
export function settleVerbs(messages: readonly Message[]): void {
  for (const own of Map.groupBy(messages, objectKey).values()) {
    const has = (action: Message['action']): boolean => own.some((message) => message.action === action);
    // The ReplicaSet's diagram draws `docker run` for the creation, and binds a pod by patching its status.
    if (has('start container') && !has('create container'))
      rename(
        own.filter(({ action }) => action === 'run container'),
        'create container',
      );
    rename(own.filter(isPlacement), has('bind') ? undefined : 'bind');
    rename(
      own.filter(({ action, from }) => action === 'update' && from.role === 'kubelet'),
      'update status',
    );
    const [, ...later] = own.filter(({ action }) => action === 'create');
    rename(
      later.filter((message) => /\bappl[yi]/.test(wordsIn(message))),
      'update',
    );
  }
}

const isPlacement = (message: Message): boolean =>
  message.route === 'scheduler>api' &&
  ['update', 'update status'].includes(String(message.action)) &&
  !/unschedulable|fail/.test(wordsIn(message));

function rename(messages: readonly Message[], action: Message['action']): void {
  for (const message of messages) message.action = action;
}
