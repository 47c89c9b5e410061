/** Finds the object of a message that names none, from the messages before it. */
import type { Field } from './fields.ts';
import { isNamed, kindNamed, objectKey, type Message } from './message.ts';

const ID_FIELD =
  /[. ](?:\w{0,11}id|corr|correlation|req|request|call|rpc|re|ref|container|flow|trace|span|cause|\w+ (?:to|by))$/;
const CONTAINER_ID = /\b(?=[a-f]*\d)[\da-f]{6,64}\b/g;

/** What the messages so far say about the objects that are being worked on. */
export class Context {
  /** By ID: the latest message with it for each object. */
  readonly #byId = new Map<string, Map<string, Message>>();
  /** The latest message about each pod that has neither reported its status nor been deleted. */
  readonly #starting = new Map<string, Message>();
  /** By participant: the latest message about a workload that it received. */
  readonly #workloads = new Map<string, Message>();
  readonly #ids = new Map<Message, readonly Field[]>();

  add(message: Message): void {
    if (!isNamed(message)) return;
    const key = objectKey(message);
    for (const id of this.#idsOf(message))
      this.#byId.getOrInsertComputed(textOf(id), () => new Map()).set(key, message);
    if (message.names.pod === undefined) this.#workloads.set(message.to.name, message);
    else if (['update status', 'delete'].includes(String(message.cause?.action))) this.#starting.delete(key);
    else this.#starting.set(key, message);
  }

  /** Names the object, if only one is possible. The name of a new object comes later, from its write or its reply. */
  complete(message: Message): void {
    if (isNamed(message) || [undefined, 'create', 'open watch', 'load'].includes(message.action)) return;
    const [only, rival] = this.#candidatesFor(message);
    message.isAmbiguous = rival !== undefined;
    if (only !== undefined && rival === undefined) message.names = { ...only.names, ...message.names };
  }

  /** The messages that share the most IDs with this one. A `requestId` may also be the other's `id`. */
  closestTo(message: Message, others: readonly Message[]): readonly Message[] {
    if (others.length < 2) return others;
    const scores = others.map((other) => {
      const theirs = [...this.#idsOf(other), { path: '.id', value: String(other.sourced.event.seq) }];
      const valueAt = (path: string): string | undefined => theirs.find((id) => id.path === path)?.value;
      return this.#idsOf(message).filter(({ path, value }) => (valueAt(path) ?? valueAt('.id')) === value).length;
    });
    const best = Math.max(...scores);
    return others.filter((_, at) => scores[at] === best);
  }

  #candidatesFor(message: Message): readonly Message[] {
    const { kind, from, sourced } = message;
    const fits = ({ names }: Message): boolean => kind === undefined || kindNamed(names) === kind;
    const identified = [{ path: '.id', value: String(sourced.event.parent) }, ...this.#idsOf(message)]
      .map((id) => [...(this.#byId.get(textOf(id))?.values() ?? [])].filter(fits))
      .find(({ length }) => length === 1);
    if (identified !== undefined) return identified;
    if (kind !== 'pod') return [this.#workloads.get(from.name) ?? []].flat().filter(fits);
    const starting = [...this.#starting.values()];
    const own = starting.filter((latest) => [latest.from.name, latest.to.name].includes(from.name));
    return from.role === 'etcd' ? starting : own;
  }

  #idsOf(message: Message): readonly Field[] {
    return this.#ids.getOrInsertComputed(message, () => [
      ...message.fields.filter(({ path }) => ID_FIELD.test(path)),
      ...(message.sourced.event.label.match(CONTAINER_ID) ?? []).map((value) => ({ path: '.container id', value })),
    ]);
  }
}

const textOf = ({ path, value }: Field): string => `${path}=${value}`;
