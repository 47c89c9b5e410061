/** Reads what each message does, with the table that reads the labels of arrows. */
import { getOrCompute, groupBy } from '../../../core/base/collections/index.ts';
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import { kindOf, lookUp, nounIn, wordsOf } from '../vocabulary/index.ts';
import { valuesAt } from './fields.ts';
import { kindNamed, objectKey, partyOf, type Message } from './message.ts';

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
    const { from, to, kind } = message;
    const texts = phrasesOf(message);
    const key = JSON.stringify([from.name, to.name, kind, texts]);
    Object.assign(
      message,
      getOrCompute(readings, key, () => readingOf(message, texts)),
    );
    settleObject(message);
  }
}

/** A prefix such as `kv.` or `RuntimeService/` names the interface. */
const INTERFACE =
  /^\/?(?:[\w.]*(?:service|kv)|v\d\w*|k8s|kube|core|apps|api_?server|rpc|db|storage|store|sched|rsc?|cm|client|dev|dockerd)[./:_](?=[a-z])/i;
/** These only say what sort of message or object it is. */
const NO_PHRASE = /^(?:pods?|replica_?sets?|deployments?|request|response|call|reply|send|rpc|http|a?sync|message)$/i;

function phrasesOf({ texts, fields }: Message): readonly string[] {
  const [part] = valuesAt(fields, /resource$|kind$/).flatMap(
    (value) => /\b(?:binding|status|eviction)$/i.exec(value) ?? [],
  );
  return texts
    .filter((text) => !NO_PHRASE.test(text))
    .map((text) => text.replace(INTERFACE, ''))
    .map((text) => (part === undefined ? text : `${text} ${part}`));
}

/** `write skipped` records that nothing was sent. */
const NOT_DONE = /\b(?:skip\w*|dropped|ignored|omitted|never|dry run|not (?:sent|stored|written|done))\b/;
const DELEGATION =
  /\b(?:delegat|handl|hand (?:off|over)|sync|reconcil|dispatch|enqueu|process|forward|notif|chang|event|trigger)/;

function readingOf(message: Message, texts: readonly string[]): Reading {
  const { kind, route, from, sourced } = message;
  const words = wordsIn(message);
  if (kind === 'other' || /self|other/.test(route)) return { isOutside: true };
  if (NOT_DONE.test(words) || sourced.event.kind === 'lost') return {};
  if (route === 'controller>controller')
    return from.name === 'ControllerManager' && DELEGATION.test(words) ? { action: 'delegate' } : {};
  const readings = texts.flatMap((text) => [text, firstClauseOf(text)]).map((text) => readText(message, text));
  return readings.find(({ action, isOutside }) => action !== undefined || isOutside === true) ?? {};
}

const firstClauseOf = (text: string): string => text.replace(/\s*(?:[,;{]|->|→| - ).*/s, '');

/** One diagram draws notifications from etcd. They have the words of those from the API server. */
const FROM_STORE = /^etcd>(?=scheduler|kubelet|controller)/;

function readText(message: Message, recorded: string): Reading {
  const { to } = message;
  const from = FROM_STORE.test(message.route) ? API : message.from;
  const text = to.role === 'api' ? recorded : withoutRequest(recorded, to.role);
  const words = wordsOf(text);
  const noun = message.names.pod !== undefined && nounIn(words) !== 'other' ? 'pods' : nounIn(words);
  const read = lookUp({ from, to, route: `${from.role}>${to.role}`, text, words, noun }, findRequest(text));
  if (read.reason !== undefined || ['other', 'nodes'].includes(String(read.noun))) return { isOutside: true };
  if (read.action === 'message') return {};
  const isRun = read.parts?.includes('create container') === true && read.action === 'start container';
  return { action: isRun ? 'run container' : read.action };
}

/** The words for the requests that the API server does not serve. The first row that fits applies. */
const REQUEST_WORDS: readonly (readonly [RegExp, string])[] = [
  [/^runtime POST .*\/images\/.*/, 'pull image'],
  [/^runtime POST .*\/(create|start|run|stop|kill)$/, '$1 container'],
  [/^runtime POST .*\/containers$/, 'create container'],
  [/^runtime DELETE .*/, 'remove container'],
  [/^etcd POST .*\/kv\/(put|txn|range|delete).*/, '$1'],
  [/^(?:scheduler|kubelet|controller) .*(?:WATCH|watch|notify|event).*/, 'watch event'],
];

function withoutRequest(text: string, receiver: string): string {
  const request = findRequest(text);
  if (request === null) return text;
  const line = `${receiver} ${request.method} ${request.path}${request.query?.includes('watch') === true ? '?watch' : ''}`;
  const row = REQUEST_WORDS.find(([pattern]) => pattern.test(line));
  return row === undefined ? text : line.replace(...row);
}

/** Corrects the object of the requests whose words and fields name another one. */
function settleObject(message: Message): void {
  const { from, to, action, names } = message;
  if (to.role !== 'api') return;
  if (isPoll(message)) message.action = 'open watch';
  if (from.name !== 'ReplicaSetController') return;
  if (action === 'create' || action === 'delete') message.kind = 'pod';
  if (action === 'list') message.names = { ...(names.replicaset !== undefined && { replicaset: names.replicaset }) };
  if (action === 'list') message.kind = 'replicaset';
}

/** A component that asks for news has, in effect, a watch. */
function isPoll({ action, from, names }: Message): boolean {
  if (action === 'list') return ['scheduler', 'kubelet'].includes(from.role);
  return action === 'watch' || (action === 'get' && from.name === 'ControllerManager' && kindNamed(names) !== 'pod');
}

/** Corrects the actions that only the other messages about an object explain. */
export function settleVerbs(messages: readonly Message[]): void {
  for (const own of groupBy(messages, objectKey).values()) {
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
