/** Says whose run a message may belong to, whatever the diagram. */
import { countWhile } from '../../core/base/collections/index.ts';
import { isHeartbeat } from '../../core/base/words/index.ts';
import { WIRE_CLIENT, WIRE_DISK, type WireClient, type WireMessage, type WireRecord } from '../../core/trace/index.ts';
import { kindOf } from './kinds.ts';
import { teaches } from './lessons.ts';

const linkOf = ({ from, to }: Pick<WireMessage, 'from' | 'to'>): string => `${from}\n${to}`;

const hasClient = ({ from, to }: WireMessage): boolean => from === WIRE_CLIENT || to === WIRE_CLIENT;

export class Links {
  readonly #record: WireRecord;
  readonly #byLink: ReadonlyMap<string, readonly WireMessage[]>;
  /** By connection of a client: the IDs that it has sent on it. */
  readonly #connectionIds = new Map<number, readonly string[]>();
  /** By HTTP request: the IDs in its response. A worker that polls learns its run only from that. */
  readonly #answerIds: ReadonlyMap<number | undefined, readonly string[] | undefined>;
  /** Each link with each kind of message that it carries while there is no client. */
  readonly #idleKinds: ReadonlySet<string>;
  /** Each connection with each node that has sent lines or chunks on it. */
  readonly #speakers: ReadonlySet<string>;
  readonly #byClient = new Map<WireClient, WireMessage[]>();

  constructor(record: WireRecord) {
    const messages = record.messages.filter(({ form }) => form !== 'sync');
    this.#record = record;
    this.#byLink = Map.groupBy(record.messages, linkOf);
    for (const { from, connection, runs } of messages)
      if (from === WIRE_CLIENT && runs !== undefined) this.#connectionIds.getOrInsert(connection, runs);
    this.#answerIds = new Map(messages.map(({ answers, runs }) => [answers, runs]));
    this.#speakers = new Set(
      messages.flatMap(({ connection, from, form }) => (form === 'http' ? [] : `${connection} ${from}`)),
    );
    const idle = messages.filter((one) => one.runs === undefined && this.#clientsAt(one).length === 0);
    this.#idleKinds = new Set(idle.map((one) => `${linkOf(one)}\n${kindOf(one)}`));
    for (const message of messages)
      for (const client of this.#ownersOf(message)) this.#byClient.getOrInsert(client, []).push(message);
  }

  /** Those with its ID, and if it is alone, all that its scenario has besides heartbeats. */
  of(client: WireClient): readonly WireMessage[] {
    return this.#byClient.get(client) ?? [];
  }

  /** The syncs of a node, which are of no run. */
  syncsOf(node: string): readonly WireMessage[] {
    return this.#byLink.get(linkOf({ from: node, to: WIRE_DISK })) ?? [];
  }

  /** All that went in the opposite direction. */
  backFrom({ from, to }: WireMessage): readonly WireMessage[] {
    return this.#byLink.get(linkOf({ from: to, to: from })) ?? [];
  }

  /** Those of them that were read after it was delivered. */
  backAfter(message: WireMessage): readonly WireMessage[] {
    const back = this.backFrom(message);
    return back.slice(countWhile(back, ({ readMs }) => readMs <= (message.deliveredMs ?? Infinity)));
  }

  /** Whether its connection also has messages of its receiver, apart from the HTTP request that opened a stream. */
  isInDialog({ connection, to }: WireMessage): boolean {
    return this.#speakers.has(`${connection} ${to}`);
  }

  /** Whether the message, or a client's connection as a whole, has this client's ID. */
  hasId(message: WireMessage, { id }: WireClient): boolean {
    return this.#idsOf(message).includes(id);
  }

  /** Whether each undisturbed client sends such a request twice. A single one may have timed out, as on a busy machine. */
  isUsuallyRepeated(request: WireMessage): boolean {
    const isAlike = (one: WireMessage): boolean => one.from === WIRE_CLIENT && kindOf(one) === kindOf(request);
    return this.#record.scenarios
      .filter(teaches)
      .flatMap(({ clients }) => clients.map((client) => this.of(client).filter(isAlike)))
      .filter((own) => own.length > 0)
      .every((own) => new Set(own.map(({ text }) => text)).size < own.length);
  }

  /** Whether only the response to this request has a run's ID. */
  isPoll({ id, runs }: WireMessage): boolean {
    return runs === undefined && this.#answerIds.get(id) !== undefined;
  }

  /** Whether it has only the IDs of other clients of its scenario. */
  isOfOthers(message: WireMessage, client: WireClient): boolean {
    return !this.hasId(message, client) && this.#clientsAt(message).some((other) => this.hasId(message, other));
  }

  /** Whether such messages also flow between runs. All binary ones are of one kind. */
  isHeartbeat(message: WireMessage): boolean {
    if (message.runs !== undefined || hasClient(message)) return false;
    return this.#idleKinds.has(`${linkOf(message)}\n${kindOf(message)}`) || isHeartbeat(kindOf(message));
  }

  #idsOf(message: WireMessage): readonly string[] {
    if (hasClient(message)) return this.#connectionIds.get(message.connection) ?? [];
    return message.runs ?? this.#answerIds.get(message.id) ?? [];
  }

  #clientsAt({ readMs }: WireMessage): readonly WireClient[] {
    return this.#record.scenarios.findLast(({ startMs }) => startMs <= readMs)?.clients ?? [];
  }

  /** Beside a current ID, an earlier one is only data, as in a page of a database. */
  #ownersOf(message: WireMessage): readonly WireClient[] {
    const [ids, current] = [this.#idsOf(message), this.#clientsAt(message)];
    if (ids.length === 0) return current.length === 1 && !this.isHeartbeat(message) ? current : [];
    const named = current.filter(({ id }) => ids.includes(id));
    if (named.length > 0) return named;
    return this.#record.scenarios.flatMap(({ clients }) => clients.filter(({ id }) => ids.includes(id)));
  }
}
