/** Bounds the phases that follow a failure. On a running cluster, one stuck scenario can take 20 seconds. */
import { isCustomSystem } from './custom-target.ts';
import { INTERRUPTED } from './shrink.ts';
import type { FuzzOptions, FuzzResult } from './types.ts';

const PHASE_MS = 60_000;
const TIMER_MAX_MS = 2 ** 31 - 1;
const TIME_IS_UP = 'its time was up; fuzz --time sets the limit';

/** Whether the system is a cluster that was already running. */
export const isExternal = (system: FuzzOptions['system']): boolean =>
  !isCustomSystem(system) && system.external === true;

/** Whether the system runs on a virtual clock, so that its runs take no noticeable time. */
export const isSimulated = (system: FuzzOptions['system']): boolean =>
  !isCustomSystem(system) && system.simulated === true;

/** How long shrinking may take, and then the lower levels. Undefined if only their numbers of runs are limited. */
export const phaseLimitMs = ({
  system,
  timeMs,
  shrinkRunsMax,
}: Pick<FuzzOptions, 'system' | 'timeMs' | 'shrinkRunsMax'>): number | undefined =>
  timeMs ?? (isExternal(system) && shrinkRunsMax === undefined ? PHASE_MS : undefined);

/** Runs the search, and ends its shrinking `limitMs` after the first failure. The smallest failure so far is kept. */
export async function withShrinkLimit<Scenario>(
  limitMs: number | undefined,
  options: FuzzOptions<Scenario>,
  search: (options: FuzzOptions<Scenario>) => Promise<FuzzResult<Scenario>>,
): Promise<FuzzResult<Scenario>> {
  const limit = new TimeLimit(limitMs, options.signal);
  const onRun: FuzzOptions<Scenario>['onRun'] = (run, phase) => {
    if (phase === 'search' && run.findings.length > 0) limit.start();
    return options.onRun?.(run, phase);
  };
  const result = await search({ ...options, onRun, signal: limit.signal }).finally(() => {
    limit.stop();
  });
  const { failure } = result;
  return limit.hasExpired() && failure?.shrinkError === INTERRUPTED
    ? { ...result, failure: { ...failure, shrinkError: TIME_IS_UP } }
    : result;
}

/** It has its own timer, because Node may collect an `AbortSignal.timeout` that only `AbortSignal.any` refers to. */
export class TimeLimit {
  /** Aborts when the time is up, or the user interrupts. */
  readonly signal: AbortSignal;
  readonly #expiry = new AbortController();
  readonly #limitMs: number | undefined;
  #startedAt = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(limitMs: number | undefined, interruption: AbortSignal | undefined) {
    this.#limitMs = limitMs;
    this.signal = AbortSignal.any([this.#expiry.signal, interruption ?? []].flat());
  }

  start(): void {
    if (this.#limitMs === undefined) return;
    this.#startedAt = performance.now();
    this.#timer = setTimeout(
      () => {
        this.#expiry.abort();
      },
      Math.min(this.#limitMs, TIMER_MAX_MS),
    );
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  leftMs(): number | undefined {
    return this.#limitMs && Math.max(0, this.#startedAt + this.#limitMs - performance.now());
  }

  hasExpired(): boolean {
    return this.#expiry.signal.aborted;
  }
}
