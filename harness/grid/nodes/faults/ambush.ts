/** Waits for the place of a fault. The node's links deliver only what was sent before the last look at the trace. */
import { contractFor, isFailure, quickCheck } from '../../verdicts.ts';
import type { Cluster } from '../cluster.ts';
import { sizeOf } from '../log-bytes.ts';
import type { Node } from '../node.ts';
import { wireNowMs } from '../wire/clock.ts';
import type { Watched } from './brake.ts';
import type { Evidence, Line } from './evidence.ts';
import type { Fault } from './fault.ts';
import { memberAt, sightingsOf, type Sighting } from './sightings.ts';
import { strikesProcesses } from './strike.ts';

const POLL_MS = 2;
/** A receiver gets so long to act on a message before a fault that comes after it. */
const RECEIPT_MS = 30;

/** The node that meets a fault, and the line at which it does. */
export interface Struck extends Line {
  readonly node: Node;
}

export class Ambush {
  /** The longest that a message may have waited for our next look. */
  longestWaitMs = 0;
  readonly #fault: Fault;
  readonly #cluster: Cluster;
  readonly #evidence: Evidence;
  readonly #candidates: readonly Node[];

  constructor(fault: Fault, cluster: Cluster, evidence: Evidence) {
    [this.#fault, this.#cluster, this.#evidence] = [fault, cluster, evidence];
    this.#candidates = cluster.nodes.filter(({ settings }) => settings === fault.role);
  }

  /** Returns with the links still closed, or with undefined once the client's run is over without that place. */
  async during(runClient: () => Promise<unknown>): Promise<Struck | undefined> {
    const cluster = this.#cluster;
    let deadline = Infinity;
    let openedMs = wireNowMs();
    await this.#openUntil(openedMs, this.#watched());
    void runClient().then(() => (deadline = performance.now() + cluster.setting.quietMs));
    for (let isOver = false; !isOver;) {
      await cluster.wait(POLL_MS);
      const [nowMs, watched] = [wireNowMs(), this.#watched()];
      const struck = (await this.#evidence.read()) ? await this.#find() : undefined;
      this.longestWaitMs = Math.max(this.longestWaitMs, wireNowMs() - openedMs);
      if (struck !== undefined) return struck;
      await this.#openUntil(nowMs, watched);
      openedMs = nowMs;
      isOver = deadline < Infinity && (performance.now() > deadline || this.#conforms());
    }
    await cluster.tell({ kind: 'gates', table: {} });
    return undefined;
  }

  async #openUntil(ms: number, watched: readonly Watched[] = []): Promise<void> {
    await this.#cluster.tell({
      kind: 'gates',
      table: Object.fromEntries(this.#candidates.map(({ name }) => [name, ms])),
      watched,
    });
  }

  /** What a crash or a pause interrupts depends on the steps inside the node, which no gate holds back. */
  #watched(): readonly Watched[] {
    const { kind, side } = this.#fault;
    return (strikesProcesses(kind) && side === undefined ? this.#candidates : []).map((node) => {
      const file = this.#cluster.fileOf(node);
      return { pid: Number(node.process?.pid), file, size: sizeOf(file) };
    });
  }

  async #find(): Promise<Struck | undefined> {
    const { point, member, nth, side } = this.#fault;
    const isOwn = (one: Sighting): boolean =>
      this.#evidence.lineOf(one) !== undefined && (member === undefined || this.#nodeAt(one)?.name === member);
    const runs = sightingsOf(point, this.#evidence.latest(), this.#cluster.members);
    const [sighting] = runs.flatMap((run) => run.filter(isOwn).slice(nth - 1));
    const line = sighting && this.#evidence.lineOf(sighting);
    if (sighting === undefined || line === undefined) return undefined;
    if (side === 'after') await this.#deliver(line);
    const node = this.#nodeAt(sighting) ?? (await this.#lastAsked());
    return node && { ...line, node };
  }

  /** On the wire, a line is a message. */
  async #deliver({ line }: Line): Promise<void> {
    await this.#openUntil(Number(this.#evidence.latest().wire?.messages[line - 2]?.readMs));
    await this.#cluster.wait(RECEIPT_MS);
  }

  #nodeAt(sighting: Sighting): Node | undefined {
    const name = memberAt(
      sighting,
      this.#candidates.map((one) => one.name),
    );
    return this.#candidates.find((one) => one.name === name);
  }

  /** For a line that names no member. */
  async #lastAsked(): Promise<Node | undefined> {
    const { routes } = await this.#cluster.tell({ kind: 'look' });
    const asked = routes.flatMap((route) => this.#candidates.filter(({ name }) => route.split(':').includes(name)));
    return asked.at(-1) ?? this.#candidates[0];
  }

  #conforms(): boolean {
    const { setting, members } = this.#cluster;
    const played = { trace: this.#evidence.latest(), stuck: null };
    const verdicts = setting.contracts.map((contract) => quickCheck(contractFor(contract, members), played));
    return verdicts.some(({ outcome }) => outcome === 'conforms') && !verdicts.some(isFailure);
  }
}
