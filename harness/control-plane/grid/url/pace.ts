/** Decides when a server has finished reacting to a request. Only its trace can show that. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Observer } from './observer.ts';
import type { ServerOptions } from './options.ts';

const POLL_MS = 100;
const POLL_MAX_MS = 1000;
const QUIET_MIN_MS = 200;
/** The first scenario of an operation waits this long, to learn how long the server pauses between two messages. */
const FIRST_QUIET_MS = 1000;
const QUIET_MAX_MS = 3000;
const WAIT_TIMEOUT_MS = 10_000;
const WAIT_MAX_MS = 60_000;

/** The work that follows a request. */
export interface Work {
  /** Polls the trace. */
  readonly observer: Observer;
  /** Whether the trace so far lacks no pod and no drawn message. */
  readonly isWhole: () => boolean;
  /** The longest delay of a route. */
  readonly delayMs: number;
  readonly isFirst: boolean;
}

export class Pace {
  /** When the current wait gives up. */
  #deadline = 0;
  readonly #options: ServerOptions;
  /** The longest silence, apart from delays, after which a message still came. */
  #pauseMs = 0;
  #hasWaitedInVain = false;

  constructor(options: ServerOptions) {
    this.#options = options;
  }

  /** Polls until the trace is quiet. Returns why it gave up, if it did. */
  async waitFor(work: Work): Promise<string | undefined> {
    // A server may work on one scenario after the other.
    const waitMaxMs = (this.#options.waitMaxMs ?? WAIT_MAX_MS) * work.observer.scenarioCount;
    this.#deadline = performance.now() + waitMaxMs;
    await this.#pause(POLL_MS);
    await work.observer.hasAdvanced();
    do {
      if (performance.now() > this.#deadline)
        return `events are still arriving after ${waitMaxMs / 1000} s (--max-wait)`;
    } while (await this.#advances(work));
    return undefined;
  }

  /** Polls until the work advances, or the silence has lasted long enough. */
  async #advances(work: Work): Promise<boolean> {
    const visited = new Set<string>();
    const startedAt = performance.now();
    let changedAt = startedAt;
    let silentMs = 0;
    let isWhole: boolean | undefined;
    for (let pollAt = changedAt + POLL_MS + Math.min(work.delayMs, POLL_MS); ;) {
      await this.#pause(Math.max(0, pollAt - performance.now()));
      // A slow response proves no silence, so the time of the request counts.
      const askedAt = performance.now();
      if (await work.observer.hasAdvanced()) {
        if (work.delayMs === 0) this.#pauseMs = Math.max(this.#pauseMs, silentMs);
        return true;
      }
      isWhole ??= work.isWhole();
      const waitedMs = askedAt - startedAt;
      if (!isWhole && visitsMore(work, visited)) {
        this.#deadline += askedAt - changedAt;
        changedAt = askedAt;
      }
      silentMs = askedAt - changedAt - work.delayMs;
      pollAt = askedAt + POLL_MS + Math.min(waitedMs / 4, POLL_MAX_MS);
      if (silentMs >= Math.max(this.#quietMs(work), isWhole ? 0 : this.#timeoutMs())) break;
    }
    this.#hasWaitedInVain ||= !isWhole;
    return false;
  }

  #pause(ms: number): Promise<void> {
    // A timer may fire a moment early, which would cost another poll.
    return sleep(ms + 2, undefined, { signal: this.#options.signal });
  }

  #quietMs({ isFirst }: Work): number {
    const learned = Math.min(QUIET_MAX_MS, 1.5 * this.#pauseMs);
    return this.#options.quietMs ?? Math.max(learned, isFirst ? FIRST_QUIET_MS : QUIET_MIN_MS);
  }

  /** Once the full time has not brought a missing message, the same bug need not cost it again in each square. */
  #timeoutMs(): number {
    const shortMs = Math.max(FIRST_QUIET_MS, 3 * this.#pauseMs);
    return this.#options.waitTimeoutMs ?? (this.#hasWaitedInVain ? shortMs : WAIT_TIMEOUT_MS);
  }
}

/**
 * A periodic loop also visits the objects that the server did not delete, and a delay holds it up at each. Our scenarios
 * may wait behind them, so nothing is missing until the loop has been round once.
 */
function visitsMore({ observer }: Work, visited: Set<string>): boolean {
  const { size } = visited;
  for (const name of observer.otherObjects) visited.add(name);
  return visited.size > size;
}
