/** Plays a square's faults on a cluster that has served one client. */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  faultRecordOf,
  isBetweenClients,
  RECOVERY_MS,
  type FaultClient,
  type FaultEvent,
  type FaultFacts,
} from '../../../core/trace/index.ts';
import { PLAIN } from '../../schedules.ts';
import { runClient, type ClientEnd } from '../clients.ts';
import type { Cluster } from '../cluster.ts';
import { NodeFailure, PortTaken, type Node } from '../node.ts';
import { readerOf } from '../reads/reader.ts';
import type { Observation } from '../recording.ts';
import type { NodeSquare } from '../scenarios.ts';
import { restartNode } from '../start-up.ts';
import { SHORT_HOLD_MS } from '../wire/hold.ts';
import { Ambush, type Struck } from './ambush.ts';
import type { Evidence } from './evidence.ts';
import type { Fault } from './fault.ts';
import { findingsOf, isAmong, NOTHING, type Findings } from './findings.ts';
import { hasRoleMoved, leadingNode } from './leading-node.ts';
import { BETWEEN_CLIENTS } from './points.ts';
import { cutOffPeers, heal, strike } from './strike.ts';
import { besideAmbushes, betweenAmbushes } from './turns.ts';

const LOOK_AGAIN_MS = 200;
/** So many clients are sent for each member until one comes to the place of a fault. */
const TRIES_PER_MEMBER = 3;
/** By how much we may be late in ending a fault, and in passing a message on before one. The system may time out on either. */
const LATE_MAX_MS = { end: 1000, message: 200 };

/** Marks a scenario that blocks after we were late. */
export const TOO_BUSY = { text: 'a fault (the machine was too busy to play it in time)', subject: 'late faults' };

/** `first` is the scenario of the client before the faults. */
export const observeFaults = (
  cluster: Cluster,
  evidence: Evidence,
  first: Observation,
  square: NodeSquare,
): Promise<Observation> => new FaultPlay(cluster, evidence, first, square).run();

/** The whole scenario at one moment. */
interface Look extends Findings {
  readonly observation: Observation;
  /** It differs once anything has happened. */
  readonly state: string;
}

class FaultPlay {
  readonly #cluster: Cluster;
  readonly #evidence: Evidence;
  readonly #first: Observation;
  readonly #square: NodeSquare;
  readonly #startedAt = performance.now();
  readonly #events: FaultEvent[] = [];
  readonly #clients: FaultClient[];
  readonly #running: Promise<unknown>[] = [];
  #last: readonly ClientEnd[] = [];
  #unstruck: Fault | undefined;
  #stuck: string | null = null;
  /** The nodes whose fault has not healed yet. */
  #down: readonly Node[] = [];
  /** The most by which we were later than `LATE_MAX_MS` allows. */
  #lateMs = 0;
  #lastLook: Look | undefined;

  constructor(cluster: Cluster, evidence: Evidence, first: Observation, square: NodeSquare) {
    [this.#cluster, this.#evidence, this.#first, this.#square] = [cluster, evidence, first, square];
    this.#clients = first.runs.slice(-1).map((run) => ({ run, turn: 'before', exit: '0', ms: 0 }));
  }

  async run(): Promise<Observation> {
    for (const fault of this.#square.faults ?? [])
      if (this.#goesOn && this.#unstruck === undefined)
        await (fault.point === BETWEEN_CLIENTS ? this.#playBetweenClients(fault) : this.#play(fault));
    if (this.#events.length === 0) return { ...this.#first, square: this.#square, unstruck: this.#unstruck };
    if (this.#goesOn) await this.#recover();
    const { observation, texts, violations } = await this.#look();
    // A longer fault may stop more runs, but it excuses no broken promise.
    const onlyBlocks = texts.length > 0 && violations.length === 0;
    if (onlyBlocks && this.#lateMs > 0) return { ...observation, unplayed: TOO_BUSY };
    // The trace ends here, so it has nothing that the reads cause.
    if (this.#goesOn) await readerOf(this.#cluster)?.readQuietly(this.#ends);
    const reads = readerOf(this.#cluster)?.factsOf(this.#ends, this.#startedAt);
    return { ...observation, reads, hasRoleMoved: hasRoleMoved(this.#cluster, this.#first, observation) };
  }

  /** After a node has ended or failed to restart, its clients would only wait. */
  get #goesOn(): boolean {
    return this.#stuck === null && this.#exited.length === 0;
  }

  get #exited(): readonly Node[] {
    return this.#cluster.nodes.filter((node) => node.exit !== undefined && !this.#down.includes(node));
  }

  get #ends(): readonly Pick<ClientEnd, 'run' | 'exit' | 'endedAt'>[] {
    return this.#clients.map(({ run, exit, ms }) => ({
      run,
      exit: exit === '0' ? 0 : exit,
      endedAt: this.#startedAt + ms,
    }));
  }

  get #nowMs(): number {
    return Math.round(performance.now() - this.#startedAt);
  }

  /** One client meets the fault, and another starts in the middle of it. */
  async #play(fault: Fault): Promise<void> {
    const cluster = this.#cluster;
    const mayOverlap = cluster.setting.system.client.count !== 1 && this.#evidence.mayOverlap;
    const struck = await this.#strikeAtPlace(fault);
    if (struck === undefined) {
      this.#unstruck = fault;
      return;
    }
    const endMs = Number(this.#events.at(-1)?.ms) + fault.ms;
    await cluster.wait(fault.ms / 2);
    if (mayOverlap) void this.#startClient('during');
    await cluster.wait(Math.max(0, endMs - this.#nowMs));
    const healedMs = await this.#heal(fault);
    this.#lateMs = Math.max(this.#lateMs, healedMs - endMs - LATE_MAX_MS.end);
    if (!mayOverlap) await Promise.all(this.#running);
  }

  /** The fault lasts until the runs that it has started are over, so none of them may stop because it has healed. */
  async #playBetweenClients(fault: Fault): Promise<void> {
    const cluster = this.#cluster;
    await Promise.all(this.#running);
    const node = leadingNode(fault.role, cluster, (await this.#look()).observation.history.own.read().trace);
    if (node === undefined) return;
    await this.#evidence.begin(this.#square.schedule);
    await this.#strike(fault, { node, ...this.#evidence.endOf(node.name) });
    await cluster.wait(fault.ms);
    await this.#watch(NOTHING, this.#nowMs + cluster.setting.system.waitMs);
    await this.#heal(fault);
  }

  /** Sends clients until one comes to the place. If none reaches its member, another member has that part in this cluster. */
  async #strikeAtPlace(fault: Fault): Promise<Struck | undefined> {
    const tries = TRIES_PER_MEMBER * Math.max(...Object.values(this.#square.counts));
    await Promise.all(this.#running);
    await this.#followRole();
    for (let left = tries; left >= 0 && this.#goesOn; left--) {
      const struck = await besideAmbushes(() => this.#ambush(left > 0 ? fault : { ...fault, member: undefined }));
      if (struck !== undefined) return struck;
      this.#retitleLast(this.#events.length === 0 ? 'before' : 'during');
    }
    return undefined;
  }

  async #ambush(fault: Fault): Promise<Struck | undefined> {
    await this.#evidence.begin(this.#square.schedule);
    const ambush = new Ambush(fault, this.#cluster, this.#evidence);
    const struck = await ambush.during(() => this.#startClient('victim'));
    this.#lateMs = Math.max(this.#lateMs, ambush.longestWaitMs - LATE_MAX_MS.message);
    if (struck !== undefined)
      await this.#strike(fault, fault.failover?.id === 'long' ? await this.#isolate(struck) : struck);
    return struck;
  }

  /** The node hears only its clients for a moment, so it may confirm what its peers will never get. */
  async #isolate({ node }: Struck): Promise<Struck> {
    await cutOffPeers(node, this.#cluster);
    await Promise.race([this.#running.at(-1), sleep(SHORT_HOLD_MS)]);
    await this.#evidence.read();
    return { node, ...this.#evidence.endOf(node.name) };
  }

  #retitleLast(turn: FaultClient['turn']): void {
    this.#clients.push(...this.#clients.splice(-1).map((client) => ({ ...client, turn })));
  }

  async #followRole(): Promise<void> {
    if (this.#goesOn && this.#events.length > 0 && !(await this.#evidence.followRole()))
      this.#stuck =
        'after the fault, no member served a run of the drawn shape; if that takes longer, raise --wait-timeout';
  }

  async #strike(fault: Fault, { node, log, line }: Struck): Promise<void> {
    const { kind, point, failover } = fault;
    const peers = this.#cluster.nodes.filter((one) => one !== node && one.settings === node.settings);
    this.#down = failover?.id === 'all' ? [node, ...peers] : [node];
    for (const { name } of this.#down)
      this.#events.push({ kind, node: name, detail: point.label, ms: this.#nowMs, log, line });
    if (!(await strike(fault, this.#down, this.#cluster)))
      this.#stuck = `the ${kind} of ${node.name} missed a process; run all of them as the user who runs asdrawn`;
  }

  /** Returns when we had done our part, after which a node may still need time to start. */
  async #heal({ kind }: Fault): Promise<number> {
    await this.#evidence.read();
    const places = this.#down.map(({ name }) => ({ node: name, detail: '', ...this.#evidence.endOf(name) }));
    await heal(kind, this.#down, this.#cluster);
    const healedMs = this.#nowMs;
    if (kind === 'crash' && this.#stuck === null) await Promise.all(this.#down.map((node) => this.#restart(node)));
    this.#down = [];
    for (const place of places)
      this.#events.push({ ...place, kind: kind === 'crash' ? 'restart' : 'heal', ms: this.#nowMs });
    return healedMs;
  }

  /** A node that ends has not recovered. One that is slow, or whose port is taken, leaves the scenario undecided. */
  async #restart(node: Node): Promise<void> {
    try {
      await restartNode(this.#cluster, node);
    } catch (error) {
      if (!(error instanceof NodeFailure || error instanceof PortTaken)) throw error;
      if (error instanceof PortTaken) this.#stuck = `${node.name} could not listen on its port again; set SO_REUSEADDR`;
      else if (this.#cluster.ended === undefined) this.#stuck = `after its crash, ${error.message}`;
    }
  }

  /** The last client comes once the system is quiet. If it fails before the system has had its time, another follows it. */
  async #recover(): Promise<void> {
    const cluster = this.#cluster;
    const recoveredMs = this.#nowMs + RECOVERY_MS;
    await Promise.all(this.#running);
    await cluster.tell({ kind: 'end-delays' });
    await this.#followRole();
    // A last client that failed early would count as one during the fault.
    if (isBetweenClients(this.#facts())) await cluster.wait(RECOVERY_MS);
    const known = await this.#settle(NOTHING, recoveredMs);
    const isEarly = this.#nowMs < recoveredMs;
    if ((await this.#serveLast(known)) || !isEarly) return;
    this.#retitleLast('during');
    this.#last = [];
    await cluster.wait(Math.max(0, recoveredMs - this.#nowMs));
    await this.#serveLast(await this.#settle(NOTHING, 0));
  }

  /** Returns whether its run adds nothing to what is `known`. */
  async #serveLast(known: Findings): Promise<boolean> {
    if (!this.#goesOn) return true;
    await this.#evidence.begin(PLAIN);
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
    for (;;) {
      const isLast = this.#nowMs >= deadline || !this.#goesOn;
      const findings = await this.#look();
      if (isLast || isAmong(findings, known) || findings.isFinal) return findings;
      await cluster.wait(LOOK_AGAIN_MS);
    }
  }

  /** Checks the scenario again only if it has changed. */
  async #look(): Promise<Look> {
    await this.#evidence.read();
    const state = (): string => JSON.stringify([this.#evidence.size, this.#facts(), this.#stuck, this.#unstruck?.ms]);
    if (this.#lastLook?.state !== state())
      this.#lastLook = await betweenAmbushes(async () => {
        await this.#evidence.read();
        const [own, observation] = [state(), await this.#observation()];
        return { state: own, observation, ...findingsOf(observation, this.#cluster.setting) };
      });
    return this.#lastLook;
  }

  /** Undefined if the grid was stopped meanwhile, which the next wait reports. */
  #startClient(turn: FaultClient['turn']): Promise<ClientEnd | undefined> {
    const running = runClient(this.#cluster, this.#square, this.#running.length + 1, 0).then(
      (end) => {
        const ms = Math.round(end.endedAt - this.#startedAt);
        this.#clients.push({ run: end.run, turn, exit: String(end.exit ?? 'no answer'), ms });
        return end;
      },
      () => undefined,
    );
    this.#running.push(running);
    return running;
  }

  async #observation(): Promise<Observation> {
    // Only a client that the system has served must have a run.
    const run = { square: this.#square, clients: this.#last.filter(({ exit }) => exit === 0), hasReached: true };
    const seen = await this.#evidence.observe(run, faultRecordOf(this.#facts()));
    const reads = readerOf(this.#cluster)?.factsOf([], this.#startedAt);
    return { ...seen, reads, stuck: this.#stuck, crash: undefined, unstruck: this.#unstruck };
  }

  #facts(): FaultFacts {
    const exits = this.#exited
      .filter(() => this.#stuck === null)
      .map(({ name, exit }): FaultEvent => ({
        ...{ kind: 'exit', node: name, detail: String(exit), ms: this.#nowMs },
        ...this.#evidence.endOf(name),
      }));
    return {
      nodes: this.#cluster.nodesByParticipant(),
      groups: this.#cluster.members,
      events: [...this.#events, ...exits],
      clients: this.#clients,
    };
  }
}
