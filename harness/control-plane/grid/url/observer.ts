/** Gives the scenarios that are being played their events. */
import type { Trace } from '../../../core/trace/index.ts';
import { translateControlPlane } from '../../../sources/kubernetes/own-words/index.ts';
import type { LiveScenario } from './live-scenario.ts';
import { progressIn } from './own-events.ts';
import type { TraceWindow } from './trace-window.ts';

/** Reading the events of many scenarios is slow. So in their first polls, any new record counts as progress. */
const UNREAD_POLLS = 6;

export class Observer {
  readonly #window: TraceWindow;
  readonly #live: readonly LiveScenario[];
  #unreadPolls: number;
  #read: Trace | undefined;
  #progress = 0;

  constructor(window: TraceWindow, live: readonly LiveScenario[]) {
    this.#window = window;
    this.#live = live;
    window.focus(live.map(({ name }) => name));
    this.#unreadPolls = live.length > 1 ? UNREAD_POLLS : 0;
  }

  get scenarioCount(): number {
    return this.#live.length;
  }

  /** Polls the endpoint. Returns whether a scenario has advanced. */
  async hasAdvanced(): Promise<boolean> {
    const { size } = this.#window;
    await this.#window.poll();
    this.#unreadPolls--;
    if (this.#unreadPolls >= 0 && this.#window.size > size) return true;
    const before = this.#progress;
    this.update();
    return this.#window.size > size && this.#progress !== before;
  }

  /** Reads the records that have been polled. */
  update(): void {
    const { trace } = this.#window;
    if (trace === this.#read) return;
    this.#read = trace;
    const translated = translateControlPlane(trace);
    for (const one of this.#live) one.observe(translated);
    this.#progress = this.#live.reduce((total, one) => total + progressIn(one.trace), 0);
  }
}
