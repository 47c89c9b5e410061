/** Holds one arrow while a client runs. Its links wait for each look at their messages, so the one reading finds the arrow. */
import type { WireMessage } from '../../../core/trace/index.ts';
import { messagesOfArrow } from '../../../sources/wire/index.ts';
import type { Cluster } from '../cluster.ts';
import type { GateTable } from './gates.ts';
import type { Hold } from './hold.ts';
import type { HoldPlace } from './plan.ts';
import type { WireRecorder } from './recorder.ts';

const POLL_MS = { searching: 4, holding: 25 };
/** The members that are not held have this long to answer. Hardly any election is over sooner. */
const PEERS_OPEN_MS = 150;
/** Half a step of the proxies' clock. */
const JUST_BEFORE_MS = 0.0005;

const linkOf = ({ from, to }: Pick<WireMessage, 'from' | 'to'>): string => `${from}:${to}`;

/** What a hold needs of its scenario. */
export interface HoldScene {
  readonly cluster: Cluster;
  readonly recorder: WireRecorder;
  /** The links that are also held once the hold may have caused an election, which could answer for the held members. */
  readonly peerLinks: readonly string[];
  /** Whether what has been recorded violates a diagram, whatever follows. */
  readonly violates: () => boolean;
}

export class Holding {
  readonly #scene: HoldScene;
  readonly #hold: Hold;
  readonly #place: HoldPlace;
  /** By member: the links on which its message may come. */
  readonly #members: readonly (readonly string[])[];
  /** By link. */
  readonly #held = new Map<string, WireMessage>();
  #startMs = Infinity;
  #nowMs = 0;
  #clientEndMs = Infinity;
  #hasChecked = false;

  constructor(hold: Hold, place: HoldPlace, scene: HoldScene) {
    const { links, enough } = place;
    const chosen = { first: links.slice(0, enough), last: links.slice(-enough), one: links.slice(-1) }[hold.members];
    [this.#hold, this.#place, this.#scene] = [hold, place, scene];
    this.#members = chosen.map((own) => own.map(([from, to]) => linkOf({ from, to })));
  }

  /** The messages that were held. None if the arrow did not come. */
  get held(): readonly WireMessage[] {
    return [...this.#held.values()];
  }

  /** Returns the result of `runClient`. */
  async during<Result>(runClient: () => Promise<Result>): Promise<Result> {
    const { cluster } = this.#scene;
    await this.#look();
    const running = runClient().finally(() => (this.#clientEndMs = this.#nowMs));
    running.catch(() => undefined);
    while (!this.#isOver()) {
      await cluster.wait(this.#searchedLinks.length > 0 ? POLL_MS.searching : POLL_MS.holding);
      await this.#look();
    }
    await cluster.tell({ kind: 'gates', table: {} });
    return running;
  }

  get #searchedLinks(): readonly string[] {
    return this.#members.filter((links) => !links.some((link) => this.#held.has(link))).flat();
  }

  async #look(): Promise<void> {
    const { cluster, recorder } = this.#scene;
    const { messages, nowMs } = await recorder.readAll();
    const searched = this.#searchedLinks;
    this.#nowMs = nowMs;
    if (messages.some((message) => searched.includes(linkOf(message)))) this.#search();
    if (this.#held.size > 0)
      recorder.noteHold({ messages: this.held.map(({ id }) => id), startMs: this.#startMs, endMs: nowMs });
    await cluster.tell({ kind: 'gates', table: this.#gates() });
  }

  #search(): void {
    const { contract, arrows } = this.#place;
    for (const message of messagesOfArrow(contract, this.#scene.recorder.facts(), Number(arrows[0]))) {
      if (message.deliveredMs !== undefined || !this.#searchedLinks.includes(linkOf(message))) continue;
      this.#held.set(linkOf(message), message);
      this.#startMs = Math.min(this.#startMs, this.#nowMs);
    }
  }

  #gates(): GateTable {
    const isolatedMs = this.#startMs + PEERS_OPEN_MS;
    return Object.fromEntries([
      ...this.#searchedLinks.map((link) => [link, this.#nowMs] as const),
      ...this.#scene.peerLinks.map((link) => [link, Math.min(isolatedMs, this.#searchedMs(link))] as const),
      ...this.held.map((message) => [linkOf(message), message.readMs - JUST_BEFORE_MS] as const),
    ]);
  }

  #searchedMs(link: string): number {
    return this.#searchedLinks.includes(link) ? this.#nowMs : Infinity;
  }

  /** A client that has its answer early has decided the scenario, so the rest of the hold is spared. */
  #isOver(): boolean {
    const { cluster, violates } = this.#scene;
    if (this.#held.size === 0) return this.#nowMs > this.#clientEndMs + cluster.setting.quietMs;
    if (this.#nowMs > this.#startMs + this.#hold.ms) return true;
    if (this.#hasChecked || this.#nowMs <= this.#clientEndMs) return false;
    this.#hasChecked = true;
    return violates();
  }
}
