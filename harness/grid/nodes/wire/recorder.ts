/** Collects the history of one cluster from its proxies. */
import {
  targetsOf,
  type WireFacts,
  type WireHold,
  type WireMessage,
  type WireRecord,
  type WireScenario,
} from '../../../core/trace/index.ts';
import type { Schedule } from '../../schedules.ts';
import type { LogText } from '../../types.ts';
import { sourceOf, type Cluster } from '../cluster.ts';
import { wireNowMs } from './clock.ts';

/** A scenario, whose clients are those of the cluster from this index until the next scenario's. */
interface Played extends Omit<WireScenario, 'clients'> {
  readonly firstClient: number;
  /** It is left out of later records, with its messages. */
  isDropped: boolean;
  hold?: WireHold | undefined;
}

export class WireRecorder {
  readonly #cluster: Cluster;
  /** By run: the time from which its messages are left out. */
  readonly #forgotten = new Map<string, number>();
  readonly #messages = new Map<number, WireMessage>();
  readonly #played: Played[] = [];
  /** Lines count down, so that they have no `id` of a message. */
  #lineId = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** The number of scenarios that a record has by now. */
  get length(): number {
    return this.#played.filter(({ isDropped }) => !isDropped).length;
  }

  /** A scenario with a hold ends with the next one's start, since it shows nothing about later runs. */
  async begin(timing: Schedule, { isDisturbed }: Pick<WireScenario, 'isDisturbed'>): Promise<void> {
    await this.read();
    if (this.#played.at(-1)?.hold !== undefined) this.dropLast();
    this.#played.push({
      startMs: wireNowMs(),
      firstClient: this.#cluster.clients.length,
      isDisturbed,
      isDropped: false,
    });
    await this.#cluster.tell({ kind: 'begin', timing });
  }

  dropLast(): void {
    const last = this.#played.at(-1);
    if (last !== undefined) last.isDropped = true;
  }

  /** Drops the scenario that began at this time, and all later ones. */
  dropSince(startMs: number): void {
    for (const one of this.#played) one.isDropped ||= one.startMs >= startMs;
  }

  /** Leaves out the messages of these runs from this time on, also those that are still to come. */
  forget(runs: readonly string[], sinceMs: number): void {
    for (const run of runs) this.#forgotten.getOrInsert(run, sinceMs);
  }

  noteHold(hold: WireHold): void {
    const last = this.#played.at(-1);
    if (last !== undefined) last.hold = hold;
  }

  /** Returns what is new, and the time up to which all is known. */
  async read(): Promise<{ readonly messages: readonly WireMessage[]; readonly nowMs: number }> {
    const { drained } = await this.#cluster.tell({ kind: 'drain' });
    const { messages = [], discarded = [], nowMs = 0 } = drained ?? {};
    for (const id of discarded) this.#messages.delete(id);
    for (const message of messages) this.#messages.set(message.id, message);
    return { messages, nowMs };
  }

  /** Keeps the lines that may be a node's arrows to itself. */
  addLines(logs: readonly LogText[]): void {
    const { nodes, clients, setting } = this.#cluster;
    const finders = ownTargetsOf(setting).flatMap(({ finders: own, otherForms }) => [...own, ...otherForms]);
    for (const { name } of nodes)
      for (const text of logs.find(({ source }) => source === sourceOf(name))?.text.split('\n') ?? []) {
        if (!finders.some(({ find }) => find(text) !== undefined)) continue;
        const runs = clients.map(({ id }) => id).filter((id) => text.includes(id));
        const line = { id: --this.#lineId, from: name, to: name, connection: 0, text, readMs: wireNowMs() };
        this.#messages.set(line.id, { ...line, form: 'log', runs: runs.length === 0 ? undefined : runs });
      }
  }

  /** Reads the logs too, if a diagram needs them. */
  async readAll(): ReturnType<WireRecorder['read']> {
    if (ownTargetsOf(this.#cluster.setting).length > 0) this.addLines(await this.#cluster.readNew());
    return this.read();
  }

  /** `first` is the index of the first scenario to check. */
  record(first = this.length - 1): WireRecord {
    const { clients, members } = this.#cluster;
    const scenarios = this.#played.flatMap(({ isDropped, firstClient, ...scenario }, at) =>
      isDropped ? [] : { ...scenario, clients: clients.slice(firstClient, this.#played[at + 1]?.firstClient) },
    );
    const isKept = (message: WireMessage): boolean =>
      this.#played.findLast(({ startMs }) => startMs <= message.readMs)?.isDropped === false &&
      !this.#isForgotten(message, scenarios);
    return {
      nodes: this.#cluster.nodesByParticipant(),
      groups: members,
      originMs: ORIGIN_MS,
      first,
      scenarios,
      messages: [...this.#messages.values()].filter(isKept).sort((one, other) => one.readMs - other.readMs),
    };
  }

  /** A message without an ID is forgotten with the last client of its scenario. */
  #isForgotten({ readMs, runs }: WireMessage, scenarios: readonly WireScenario[]): boolean {
    const isOver = (run: string): boolean => readMs > Number(this.#forgotten.get(run));
    if (runs !== undefined) return runs.some(isOver);
    const clients = scenarios.findLast(({ startMs }) => startMs <= readMs)?.clients ?? [];
    return clients.length > 0 && clients.every(({ id }) => isOver(id));
  }

  facts(): WireFacts {
    return { ...this.record(), source: '', contracts: this.#cluster.setting.contracts };
  }
}

const ORIGIN_MS = Math.round(Date.now() - wireNowMs());

const ownTargetsOf = ({ contracts }: Cluster['setting']) =>
  contracts.flatMap(targetsOf).filter(({ messages: [first] }) => first?.from === first?.to);
