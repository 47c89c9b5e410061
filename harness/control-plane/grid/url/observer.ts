/** Gives the scenarios that are being played their events. */
import type { Trace } from '../../../core/trace/index.ts';
import type { LiveScenario } from './live-scenario.ts';
import { eventsByObject, progressIn } from './own-events.ts';
import type { TraceWindow } from './trace-window.ts';

/** Reading the events of many scenarios is slow. So for this many polls after progress, any new record counts as more. */
const UNREAD_POLLS = 6;

export class Observer {
  readonly #window: TraceWindow;
  readonly #live: readonly LiveScenario[];
  readonly #unreadPollsMax: number;
  #unreadPolls: number;
  #read: Trace | undefined;
  #progress = 0;
  #askedAt = performance.now();

  constructor(window: TraceWindow, live: readonly LiveScenario[]) {
    this.#window = window;
    this.#live = live;
    window.focus(live.map(({ name }) => name));
    this.#unreadPollsMax = live.length > 1 ? UNREAD_POLLS : 0;
    this.#unreadPolls = this.#unreadPollsMax;
  }

  get scenarioCount(): number {
    return this.#live.length;
  }

  /** The objects of earlier scenarios that the latest poll had events about. */
  get otherObjects(): ReadonlySet<string> {
    return this.#window.otherObjects;
  }

  /** Polls the endpoint. Returns whether a scenario has advanced. */
  async hasAdvanced(): Promise<boolean> {
    const { size } = this.#window;
    this.#askedAt = performance.now();
    await this.#window.poll();
    if (this.#window.size === size) return false;
    if (this.#unreadPolls-- > 0) return true;
    const before = this.#progress;
    this.update();
    if (this.#progress === before) return false;
    this.#unreadPolls = this.#unreadPollsMax;
    return true;
  }

  /** Reads the records that have been polled. The next ones are read too, so that a heartbeat breaks no silence. */
  update(): void {
    this.#unreadPolls = 0;
    const { trace } = this.#window;
    if (trace === this.#read) return;
    this.#read = trace;
    const byName = eventsByObject(
      trace,
      this.#live.map(({ name }) => name),
    );
    for (const one of this.#live) one.observe(byName.get(one.name) ?? one.trace, this.#askedAt);
    this.#progress = this.#live.reduce((total, one) => total + progressIn(one.trace), 0);
  }
}
