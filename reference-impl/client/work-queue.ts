import { withCause } from '../tracing/index.ts';
import { backoffMs, type Clock, type Timer } from './clock.ts';

/** The event that queued a key, and the resource that it concerned, such as `pods`. */
export interface Cause {
  /** Absent where the event was not traced. */
  readonly id: string | undefined;
  readonly resource: string;
}

export interface WorkQueueOptions {
  readonly clock: Clock;
  /** Processes one key. A rejection causes a retry with the same causes after a back-off. */
  readonly handle: (key: string, causes: readonly Cause[]) => Promise<void>;
  /** Called before a failed key is requeued. */
  readonly onFailure: (key: string, error: unknown) => void;
  /** The number of distinct keys that are processed concurrently. */
  readonly workers: number;
  readonly retryBaseMs?: number;
  readonly retryMaxMs?: number;
}

/** The most causes kept for one key. */
const CAUSES_MAX = 64;
/** A delayed key that is due within this time makes the queue busy. */
const IMMINENT_MS = 150;

interface Delayed {
  readonly timer: Timer;
  readonly due: number;
  readonly causes: readonly Cause[];
}

/**
 * A queue of keys to process. Adding a waiting key coalesces with it, and adding an active key processes it once more.
 * Each key keeps the events that queued it, so coalescing loses no causality.
 */
export class WorkQueue {
  readonly #options: WorkQueueOptions;
  /** Waiting keys, oldest first. */
  readonly #dirty = new Map<string, Cause[]>();
  readonly #processing = new Set<string>();
  readonly #delayed = new Map<string, Delayed>();
  readonly #failures = new Map<string, number>();
  readonly #drained = new Set<() => void>();
  #paused = false;
  #stopped = false;
  #pumpPlanned = false;

  constructor(options: WorkQueueOptions) {
    this.#options = options;
  }

  /** Queues a key. Processing starts asynchronously, so that events which arrive together are coalesced. */
  add(key: string, ...causes: readonly Cause[]): void {
    if (this.#stopped) return;
    const waiting = [...(this.#dirty.get(key) ?? []), ...causes];
    while (waiting.length > CAUSES_MAX) waiting.splice(causeToDrop(waiting), 1);
    this.#dirty.set(key, waiting);
    this.#planPump();
  }

  /** Queues a key after a delay, unless it is already scheduled earlier. */
  addAfter(key: string, delayMs: number, causes: readonly Cause[]): void {
    if (this.#stopped) return;
    const due = this.#options.clock.now() + delayMs;
    const planned = this.#delayed.get(key);
    if (planned !== undefined && planned.due <= due) return;
    planned?.timer.cancel();
    const timer = this.#options.clock.after(delayMs, () => {
      this.#delayed.delete(key);
      this.add(key, ...causes);
    });
    this.#delayed.set(key, { timer, due, causes });
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    this.#planPump();
  }

  isBusy(): boolean {
    if (this.#processing.size > 0) return true;
    if (this.#paused || this.#stopped) return false;
    const soon = this.#options.clock.now() + IMMINENT_MS;
    return this.#dirty.size > 0 || [...this.#delayed.values()].some(({ due }) => due <= soon);
  }

  /** Drops the waiting keys, and resolves when the active work has ended. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const { timer } of this.#delayed.values()) timer.cancel();
    this.#delayed.clear();
    this.#dirty.clear();
    if (this.#processing.size > 0) await new Promise<void>((resolve) => this.#drained.add(resolve));
  }

  #planPump(): void {
    if (this.#pumpPlanned) return;
    this.#pumpPlanned = true;
    queueMicrotask(() => {
      this.#pumpPlanned = false;
      this.#pump();
    });
  }

  #pump(): void {
    if (this.#paused || this.#stopped) return;
    for (const [key, causes] of this.#dirty) {
      if (this.#processing.size >= this.#options.workers) return;
      if (this.#processing.has(key)) continue;
      this.#dirty.delete(key);
      this.#processing.add(key);
      void withCause(causes.at(-1)?.id, () => this.#work(key, causes));
    }
  }

  async #work(key: string, causes: readonly Cause[]): Promise<void> {
    try {
      await this.#options.handle(key, causes);
      this.#failures.delete(key);
    } catch (error) {
      this.#retry(key, causes, error);
    }
    this.#processing.delete(key);
    if (this.#stopped && this.#processing.size === 0) for (const resolve of this.#drained) resolve();
    this.#planPump();
  }

  #retry(key: string, causes: readonly Cause[], error: unknown): void {
    // Requests are expected to fail after a stop, because their connections were closed.
    if (this.#stopped) return;
    this.#options.onFailure(key, error);
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    const { retryBaseMs = 5, retryMaxMs = 30_000 } = this.#options;
    this.addAfter(key, backoffMs(failures, retryBaseMs, retryMaxMs), causes);
  }
}

/**
 * The index of the oldest cause that is not the latest of its resource. Otherwise a burst of pod changes would hide that
 * the ReplicaSet was scaled, and the trace would give the sync the wrong cause.
 */
function causeToDrop(causes: readonly Cause[]): number {
  const index = causes.findIndex(({ resource }, at) => causes.findLastIndex((one) => one.resource === resource) > at);
  return Math.max(0, index);
}
