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
import { wireNowMs, wireOriginMs } from './clock.ts';

/** A scenario, whose clients are those of the cluster from this index until the next scenario's. */
interface Played extends Omit<WireScenario, 'clients'> {
  readonly firstClient: number;
  /** It is left out of later records, with its messages. */
  isDropped: boolean;
  hold?: WireHold | undefined;
}

export class WireRecorder {
  readonly #cluster: Cluster;
  /** The messages between these times are left out. */
  readonly #skipped: (readonly [startMs: number, endMs: number])[] = [];
  readonly #messages = new Map<number, WireMessage>();
  readonly #played: Played[] = [];
  /** Lines and syncs count down, so that they have no `id` of a message. */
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

  /** Leaves out what has come from this time until now. */
  async skipSince(startMs: number): Promise<void> {
    await this.readAll();
    this.#skipped.push([startMs, wireNowMs()]);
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
    // A sync is reported before its node goes on, so each that came before these messages is there by now.
    const syncs = (await this.#cluster.disks.readNew()).map((sync) => ({ id: --this.#lineId, ...sync }));
    for (const message of [...messages, ...syncs]) this.#messages.set(message.id, message);
    return { messages: [...messages, ...syncs], nowMs };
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
    const { clients, members, setting } = this.#cluster;
    const scenarios = this.#played.flatMap(({ isDropped, firstClient, ...scenario }, at) =>
      isDropped ? [] : { ...scenario, clients: clients.slice(firstClient, this.#played[at + 1]?.firstClient) },
    );
    // A member may catch up while the grid looks for a role.
    const checked = scenarios.slice(first).flatMap((scenario) => scenario.clients.map(({ id }) => id));
    const isKept = ({ readMs, runs = [] }: WireMessage): boolean =>
      !this.#skipped.some(([startMs, endMs]) => startMs < readMs && readMs < endMs) &&
      (this.#played.findLast(({ startMs }) => startMs <= readMs)?.isDropped === false ||
        runs.some((run) => checked.includes(run)));
    return {
      nodes: this.#cluster.nodesByParticipant(),
      groups: members,
      originMs: Math.round(wireOriginMs()),
      first,
      diskObstacle: setting.disk.obstacle,
      scenarios,
      messages: [...this.#messages.values()].filter(isKept).sort((one, other) => one.readMs - other.readMs),
    };
  }

  facts(): WireFacts {
    return { ...this.record(), source: '', contracts: this.#cluster.setting.contracts };
  }
}

const ownTargetsOf = ({ contracts }: Cluster['setting']) =>
  contracts.flatMap(targetsOf).filter(({ messages: [first] }) => first?.from === first?.to);
