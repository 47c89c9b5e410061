/** Gives each reply its call and each write its request. Messages that are linked are about the same object. */
import { Context } from './context.ts';
import { isNamed, kindNamed, KINDS, objectKey, type Message } from './message.ts';
import { replyEvidence } from './replies.ts';
import { isWrite } from './verbs.ts';

/** Calls that are never answered are forgotten after this many later ones between the same participants. */
const OPEN_CALLS_MAX = 2000;

/** Sets `isReply` and `cause`, and completes `names`. */
export function linkMessages(messages: readonly Message[]): void {
  const linker = new Linker(messages);
  for (const message of messages) linker.add(message);
  // A request may learn its name from its reply, when its write has already been linked.
  for (const message of messages) if (message.cause !== undefined) shareObject(message, message.cause);
}

class Linker {
  readonly #context = new Context();
  /** By sender and receiver: the calls without a reply. */
  readonly #open = new Map<string, Message[]>();
  /** The requests that have no write yet, also if they were answered. */
  readonly #unstored: Message[] = [];
  readonly #answered = new Set<Message>();
  /** The call of each reply so far. The same reply again answers it twice. */
  readonly #replied = new Map<string, Message>();
  /** By object: the latest request to change it. */
  readonly #latest = new Map<string, Message>();

  readonly #messages: readonly Message[];
  #addedCount = 0;

  constructor(messages: readonly Message[]) {
    this.#messages = messages;
  }

  add(message: Message): void {
    this.#addedCount++;
    if (!this.#takeReply(message)) this.#takeMessage(message);
    this.#context.add(message);
  }

  #callsFrom(from: string, to: string): Message[] {
    return this.#open.getOrInsertComputed(`${from}\n${to}`, () => []);
  }

  #takeReply(message: Message): boolean {
    const evidence = replyEvidence(message);
    if (evidence === 'none') return false;
    const open = this.#callsFrom(message.to.name, message.from.name);
    const calls = this.#candidates(message, open, message.sourced.event.replyTo);
    const call = this.#mostUrgentWrite(calls) ?? calls.at(-1) ?? this.#replied.get(replyKey(message));
    if (call === undefined && evidence === 'direction') return false;
    message.isAmbiguous = areRivals(calls);
    // The answer to a watch or a poll is the notification.
    message.isReply = call?.action !== 'open watch' || !isNamed(message);
    message.action = message.isReply ? undefined : 'watch';
    if (call !== undefined && message.isReply && !message.isAmbiguous) this.#answer(call, message, open);
    return true;
  }

  /**
   * Writes of one object overlap if a watcher overtakes the store's reply, and their replies look alike. If any pairing
   * lets each request wait for its write, then so does the one that serves the request which is answered first.
   */
  #mostUrgentWrite(calls: readonly Message[]): Message | undefined {
    const writes = calls.filter(({ to, cause }) => to.role === 'etcd' && cause && !this.#answered.has(cause));
    if (writes.length < 2) return undefined;
    for (const later of this.#messages.slice(this.#addedCount, this.#addedCount + OPEN_CALLS_MAX)) {
      const write = writes.find((one) => later.to.name === one.cause?.from.name && objectKey(later) === objectKey(one));
      if (write !== undefined && replyEvidence(later) !== 'none') return write;
    }
    return undefined;
  }

  #answer(call: Message, reply: Message, open: Message[]): void {
    if (isNamed(reply) && replyEvidence(reply) === 'stated') this.#replied.set(replyKey(reply), call);
    link(reply, call, open);
    this.#answered.add(call);
  }

  #takeMessage(message: Message): void {
    const { from, to, action } = message;
    if (action === 'persist' || action === 'remove') this.#takeWrite(message);
    else this.#context.complete(message);
    if (isWrite(message)) this.#latest.set(objectKey(message), message);
    if (isWrite(message) || (to.role === 'api' && action === undefined)) enqueue(this.#unstored, message);
    enqueue(this.#callsFrom(from.name, to.name), message);
  }

  #takeWrite(write: Message): void {
    const { parent } = write.sourced.event;
    const waiting = this.#unstored.filter((request) => !this.#answered.has(request));
    const answered = this.#unstored.filter((request) => this.#answered.has(request) && isWrite(request));
    const [requests = []] = [waiting, answered.reverse()]
      .map((some) => this.#candidates(write, some, parent))
      .filter(({ length }) => length > 0);
    const request = requests.find((one) => asksFor(one, write)) ?? requests[0] ?? this.#latest.get(objectKey(write));
    write.isAmbiguous = areRivals(requests);
    if (request !== undefined && !write.isAmbiguous) link(write, request, this.#unstored);
  }

  /** What the trace records narrows the choice: a link, then the object, then shared IDs. */
  #candidates(message: Message, earlier: readonly Message[], id: string | undefined): readonly Message[] {
    const linked = earlier.filter(({ sourced }) => id !== undefined && sourced.event.id === id);
    if (linked.length > 0) return linked;
    const possible = earlier.filter((other) => mayShareObject(message, other));
    const same = (all: readonly Message[]): readonly Message[] =>
      preferring(all, (other) => objectKey(other) === objectKey(message));
    const closest = this.#context.closestTo(message, isNamed(message) ? same(possible) : possible);
    const own = preferring(closest, ({ sourced }) => sourced.event.from === message.sourced.event.to);
    return same(preferring(own, ({ action }) => action !== 'open watch'));
  }
}

const replyKey = (reply: Message): string => [reply.route, objectKey(reply), ...reply.texts].join('\n');

function preferring(all: readonly Message[], isPreferred: (message: Message) => boolean): readonly Message[] {
  const preferred = all.filter(isPreferred);
  return preferred.length > 0 ? preferred : all;
}

/** A deletion may overlap another request for the same pod. */
const asksFor = (request: Message, write: Message): boolean =>
  isWrite(request) && (request.action === 'delete') === (write.action === 'remove');

const areRivals = (messages: readonly Message[]): boolean => new Set(messages.map(objectKey)).size > 1;

function mayShareObject(message: Message, earlier: Message): boolean {
  const { names } = message;
  if (earlier.action === 'open watch') return message.isOutside !== true;
  if (message.kind === 'other') return !isNamed(earlier);
  const common = KINDS.filter((kind) => kind in names && kind in earlier.names);
  if (common.some((kind) => names[kind] !== earlier.names[kind])) return false;
  if (kindNamed(names) === undefined || earlier.action === 'list') return true;
  if (isNamed(earlier)) return common.some((kind) => kind === kindNamed(names));
  return common.length > 0 || (earlier.action !== undefined && (earlier.kind ?? kindNamed(names)) === kindNamed(names));
}

function enqueue(queue: Message[], message: Message): void {
  if (queue.push(message) > OPEN_CALLS_MAX) queue.shift();
}

function link(message: Message, cause: Message, queue: Message[]): void {
  if (queue.includes(cause)) queue.splice(queue.indexOf(cause), 1);
  message.cause = cause;
  for (let above = message.cause; above.action !== 'list'; above = above.cause) {
    above.names = { ...message.names, ...above.names };
    if (above.cause === undefined) break;
  }
  shareObject(message, cause);
}

function shareObject(message: Message, cause: Message): void {
  message.names = cause.names;
  message.kind = cause.kind;
}
