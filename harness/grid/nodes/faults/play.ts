/** Plays a square's faults on a cluster that has served one client. */
import {
  faultRecordOf,
  isBetweenClients,
  RECOVERY_MS,
  type FaultClient,
  type FaultEvent,
  type FaultFacts,
} from '../../../core/trace/index.ts';
import { runClient, type ClientEnd } from '../clients.ts';
import { sourceOf, type Cluster } from '../cluster.ts';
import { Stretch } from '../history.ts';
import { NodeFailure, PortTaken, type Node } from '../node.ts';
import { observationOf, type Served } from '../observe.ts';
import type { Struck } from '../proxy-types.ts';
import type { Observation } from '../recording.ts';
import type { NodeSquare } from '../scenarios.ts';
import { restartNode } from '../start-up.ts';
import type { Fault } from './fault.ts';
import { findingsOf, isAmong, NOTHING, type Findings } from './findings.ts';
import { leadingNode } from './leading-node.ts';
import { BETWEEN_CLIENTS } from './points.ts';
import { triggerOf } from './trigger.ts';

const POLL_MS = 10;
const LOOK_AGAIN_MS = 200;

/** `first` is the scenario of the client before the faults. */
export const observeFaults = (served: Served, first: Observation, square: NodeSquare): Promise<Observation> =>
  new FaultPlay(served, first, square).run();

class FaultPlay {
  readonly #served: Served;
  readonly #cluster: Cluster;
  readonly #first: Observation;
  readonly #square: NodeSquare;
  readonly #startedAt = performance.now();
  readonly #events: FaultEvent[] = [];
  readonly #clients: FaultClient[];
  readonly #running: Promise<unknown>[] = [];
  /** By log: how many lines have been read. */
  readonly #lines = new Map<string, number>();
  #logs: Stretch;
  #last: readonly ClientEnd[] = [];
  #unstruck: Fault | undefined;
  #stuck: string | null = null;
  /** The node whose fault has not healed yet. */
  #down: string | undefined;

  constructor(served: Served, first: Observation, square: NodeSquare) {
    [this.#served, this.#cluster, this.#first, this.#square] = [served, served.cluster, first, square];
    this.#clients = first.runs.map((run) => ({ run, turn: 'before', exit: '0', ms: 0 }));
    this.#logs = first.history.own;
    this.#count(this.#logs.read().logs);
  }

  async run(): Promise<Observation> {
    await this.#cluster.tell({ kind: 'begin', timing: this.#square.schedule });
    for (const fault of this.#square.faults ?? [])
      if (this.#goesOn && this.#unstruck === undefined)
        await (fault.point === BETWEEN_CLIENTS ? this.#playBetweenClients(fault) : this.#play(fault));
    if (this.#events.length === 0) return { ...this.#first, square: this.#square, unstruck: this.#unstruck };
    if (this.#goesOn) await this.#recover();
    await this.#read();
    return this.#observation();
  }

  /** After a node has ended or failed to restart, its clients would only wait. */
  get #goesOn(): boolean {
    return this.#stuck === null && this.#exited.length === 0;
  }

  get #exited(): readonly Node[] {
    return this.#cluster.nodes.filter(({ name, exit }) => exit !== undefined && name !== this.#down);
  }

  get #nowMs(): number {
    return Math.round(performance.now() - this.#startedAt);
  }

  /** One client meets the fault, and another starts in the middle of it. */
  async #play(fault: Fault): Promise<void> {
    const cluster = this.#cluster;
    const mayOverlap = cluster.setting.system.client.count !== 1;
    const struck = await this.#strike(fault);
    if (struck === undefined) {
      this.#unstruck = fault;
      return;
    }
    const { node, log, line } = struck;
    this.#events.push({ kind: fault.kind, node, detail: fault.point.label, ms: this.#nowMs, log: sourceOf(log), line });
    await cluster.wait(fault.ms / 2);
    if (mayOverlap) void this.#startClient('during');
    await cluster.wait(fault.ms / 2);
    await this.#heal(fault, node);
    if (!mayOverlap) await Promise.all(this.#running);
  }

  /** The fault lasts until the runs that it has started are over, so none of them may stop because it has healed. */
  async #playBetweenClients(fault: Fault): Promise<void> {
    const cluster = this.#cluster;
    await Promise.all(this.#running);
    await this.#read();
    const node = leadingNode(fault.role, cluster, this.#logs.read().trace);
    if (node === undefined) return;
    const { name } = node;
    await cluster.tell({ kind: 'strike', fault: fault.kind, target: { name, pid: node.process?.pid } });
    const place = { log: sourceOf(name), line: this.#linesOf(name) };
    this.#events.push({ kind: fault.kind, node: name, detail: fault.point.label, ms: this.#nowMs, ...place });
    this.#down = name;
    await cluster.wait(fault.ms);
    await this.#watch(NOTHING, this.#nowMs + cluster.setting.system.waitMs);
    this.#down = undefined;
    await this.#heal(fault, name);
  }

  /** Undefined if the arrow has not come by the time that a missing message is waited for. */
  async #strike(fault: Fault): Promise<Struck | undefined> {
    const cluster = this.#cluster;
    await this.#read();
    const trigger = triggerOf(fault, cluster, this.#first.history.own.read(), (name) => this.#linesOf(name));
    if (trigger === undefined) return undefined;
    await cluster.tell({ kind: 'arm', trigger });
    let deadline = Infinity;
    void this.#startClient('victim').then(() => (deadline = this.#nowMs + cluster.setting.quietMs));
    while ((await cluster.tell({ kind: 'look' })).struck === undefined && this.#nowMs < deadline)
      await cluster.wait(POLL_MS);
    return (await cluster.tell({ kind: 'disarm' })).struck;
  }

  async #heal({ kind }: Fault, name: string): Promise<void> {
    await this.#read();
    const place = { node: name, detail: '', log: sourceOf(name), line: this.#linesOf(name) };
    await this.#cluster.tell({ kind: 'heal' });
    if (kind === 'crash') await this.#restart(name);
    this.#events.push({ ...place, kind: kind === 'crash' ? 'restart' : 'heal', ms: this.#nowMs });
  }

  /** A node that ends has not recovered. One that is slow, or whose port is taken, leaves the scenario undecided. */
  async #restart(name: string): Promise<void> {
    try {
      await restartNode(this.#cluster, name);
    } catch (error) {
      if (!(error instanceof NodeFailure || error instanceof PortTaken)) throw error;
      if (error instanceof PortTaken) this.#stuck = `${name} could not listen on its port again; set SO_REUSEADDR`;
      else if (this.#cluster.ended === undefined) this.#stuck = `after its crash, ${error.message}`;
    }
  }

  /** The last client comes once the system is quiet. If it fails before the system has had its time, another follows it. */
  async #recover(): Promise<void> {
    const cluster = this.#cluster;
    const recoveredMs = this.#nowMs + RECOVERY_MS;
    await Promise.all(this.#running);
    await cluster.tell({ kind: 'end-delays' });
    // A last client that failed early would count as one during the fault.
    if (isBetweenClients(this.#facts())) await cluster.wait(RECOVERY_MS);
    const known = await this.#settle(NOTHING, recoveredMs);
    const isEarly = this.#nowMs < recoveredMs;
    if ((await this.#serveLast(known)) || !isEarly) return;
    this.#clients.push(...this.#clients.splice(-1).map((client) => ({ ...client, turn: 'during' as const })));
    this.#last = [];
    await cluster.wait(Math.max(0, recoveredMs - this.#nowMs));
    await this.#serveLast(await this.#settle(NOTHING, 0));
  }

  /** Returns whether its run adds nothing to what is `known`. */
  async #serveLast(known: Findings): Promise<boolean> {
    if (!this.#goesOn) return true;
    this.#last = [await this.#startClient('after')].flatMap((end) => end ?? []);
    return isAmong(await this.#settle(known, 0), known);
  }

  /** Waits until the logs show no more than what is `known`, or until nothing more is waited for. */
  async #settle(known: Findings, earliestEndMs: number): Promise<Findings> {
    const cluster = this.#cluster;
    await cluster.rest();
    return this.#watch(known, Math.max(earliestEndMs, this.#nowMs + cluster.setting.quietMs));
  }

  async #watch(known: Findings, deadline: number): Promise<Findings> {
    const cluster = this.#cluster;
    await this.#read();
    let findings = await this.#findings();
    while (!isAmong(findings, known) && !findings.isFinal && this.#nowMs < deadline && this.#goesOn) {
      await cluster.wait(LOOK_AGAIN_MS);
      if (await this.#read()) findings = await this.#findings();
    }
    return findings;
  }

  async #findings(): Promise<Findings> {
    return findingsOf(await this.#observation(), this.#cluster.setting);
  }

  /** Undefined if the grid was stopped meanwhile, which the next wait reports. */
  #startClient(turn: FaultClient['turn']): Promise<ClientEnd | undefined> {
    const running = runClient(this.#cluster, this.#square, this.#running.length + 1, 0).then(
      (end) => {
        this.#clients.push({ run: end.run, turn, exit: String(end.exit ?? 'no answer'), ms: this.#nowMs });
        return end;
      },
      () => undefined,
    );
    this.#running.push(running);
    return running;
  }

  /** Returns whether anything is new. */
  async #read(): Promise<boolean> {
    const logs = await this.#cluster.readNew();
    this.#count(logs);
    this.#logs = this.#logs.followedBy(Stretch.of(logs, this.#cluster.setting.trace));
    return logs.some(({ text }) => text !== '');
  }

  #count(logs: readonly { readonly source: string; readonly text: string }[]): void {
    for (const { source, text } of logs)
      this.#lines.set(source, (this.#lines.get(source) ?? 0) + text.split('\n').length - 1);
  }

  #linesOf(name: string): number {
    return this.#lines.get(sourceOf(name)) ?? 0;
  }

  async #observation(): Promise<Observation> {
    const cluster = this.#cluster;
    const own = this.#logs.followedBy(Stretch.of([faultRecordOf(this.#facts())], cluster.setting.trace));
    const { routes } = await cluster.tell({ kind: 'look' });
    // Only a client that the system has served must have a run.
    const run = { square: this.#square, clients: this.#last.filter(({ exit }) => exit === 0), hasReached: true };
    const seen = observationOf(this.#served, run, { startUp: undefined, whole: own, own }, routes);
    return { ...seen, stuck: this.#stuck, crash: undefined, unstruck: this.#unstruck };
  }

  #facts(): FaultFacts {
    const { nodes, members, setting } = this.#cluster;
    const namesOf = (role: string): readonly string[] =>
      nodes.filter((node) => node.role === role).map(({ name }) => name);
    const exits = this.#exited
      .filter(() => this.#stuck === null)
      .map(({ name, exit }): FaultEvent => ({
        ...{ kind: 'exit', node: name, detail: String(exit), ms: this.#nowMs },
        ...{ log: sourceOf(name), line: this.#linesOf(name) },
      }));
    return {
      nodes: Object.fromEntries(
        setting.system.roles.flatMap(({ id, participants }) => participants.map((one) => [one, namesOf(id)])),
      ),
      groups: members,
      events: [...this.#events, ...exits],
      clients: this.#clients,
    };
  }
}
