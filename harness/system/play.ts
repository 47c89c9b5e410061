import type { Diagnostic } from '../diagnostics/index.ts';
import { fetchTrace, type Trace } from '../trace/index.ts';
import { drive } from './drive.ts';
import type { Fault } from './faults.ts';
import { checkHistory, type BrokenInvariant } from './invariants.ts';
import { asError, PATIENCE, within, type Patience } from './patience.ts';
import { needsSimulation, type Scenario } from './scenario.ts';
import { listenForStrays, type StraySource } from './stray-errors.ts';
import type { RunningSystem, SystemUnderTest } from './types.ts';
import { fieldAt } from './user-client.ts';

export type Played =
  | {
      readonly kind: 'played';
      readonly trace: Trace;
      readonly diagnostics: readonly Diagnostic[];
      /** Why the system did not reach an awaited state. */
      readonly stuck: string | null;
      readonly broken: readonly BrokenInvariant[];
      readonly firedFaults: readonly Fault[];
    }
  | { readonly kind: 'failed'; readonly message: string; readonly hint: string };

export interface PlayOptions {
  /** Aborts the run. The system is still stopped. */
  readonly signal?: AbortSignal;
  /** The time limit of one `await` or `settle` step. */
  readonly awaitTimeoutMs?: number | undefined;
  /** The steps are known to be valid, so a rejected request breaks an invariant and is not a mistake in the scenario. */
  readonly areStepsValid?: boolean;
  readonly patience?: Partial<Patience>;
  /** Reports errors that the system throws outside of any call. Default: this process. */
  readonly strays?: StraySource;
}

/** Starts the system, plays the scenario, and fetches the trace from its endpoint. Always stops the system. */
export async function play(system: SystemUnderTest, scenario: Scenario, options: PlayOptions = {}): Promise<Played> {
  if (needsSimulation(scenario) && system.simulated !== true)
    return {
      kind: 'failed',
      message: `"${scenario.name}" has faults, latencies or delivery choices, which ${system.name} does not support`,
      hint: 'run it on a simulated system, or remove the `fault` steps, `latencyMs` and `choices`',
    };
  const patience: Patience = { ...PATIENCE, ...options.patience };
  const strays = listenForStrays(options.strays ?? process);
  const signals = [strays.signal, ...(options.signal === undefined ? [] : [options.signal])];
  try {
    const played = await playOnce(system, scenario, { ...options, patience, signal: AbortSignal.any(signals) });
    const stray = strays.first();
    if (stray === null) return played;
    return {
      kind: 'failed',
      message: `${system.name} threw outside of any call: ${stray.message}`,
      hint: 'the system under test must catch the errors in its timers, sockets and promises',
    };
  } finally {
    strays.end();
  }
}

interface Bounds extends PlayOptions {
  readonly patience: Patience;
  readonly signal: AbortSignal;
}

async function playOnce(system: SystemUnderTest, scenario: Scenario, bounds: Bounds): Promise<Played> {
  const { patience } = bounds;
  let started: unknown;
  try {
    started = await start(system, scenario, bounds);
  } catch (error) {
    return {
      kind: 'failed',
      message: `${system.name} did not start: ${asError(error).message}`,
      hint: 'check the `start` part of the scenario',
    };
  }
  const missing = missingIn(started);
  if (missing !== null) {
    await abandon(started, patience);
    return notRunning(system, missing);
  }
  // Its form was checked one line above; a compiler cannot follow a table of names.
  const running = started as RunningSystem;
  const played = await drivenAndRead(system, running, scenario, bounds);
  const unstopped = await stop(system, running, patience);
  return played.kind === 'failed' || unstopped === null ? played : unstopped;
}

async function start(system: SystemUnderTest, scenario: Scenario, { patience, signal }: Bounds): Promise<unknown> {
  const cancelled = new AbortController();
  let starting: Promise<unknown> | undefined;
  try {
    return await within(
      patience.startMs,
      'starting',
      () => (starting = system.start(scenario.start, { signal: cancelled.signal })),
      signal,
    );
  } catch (error) {
    cancelled.abort();
    // start() may already have spawned processes, and only its result can stop them.
    await abandon(starting, patience);
    throw error;
  }
}

/** Stops a system that will not be used. Errors are dropped, because the caller reports the one that came first. */
async function abandon(starting: unknown, { stopMs }: Patience): Promise<void> {
  const stopWhenStarted = async (): Promise<void> => {
    const started: unknown = await starting;
    const stopSystem = fieldAt(started, 'stop');
    if (typeof stopSystem === 'function') await Reflect.apply(stopSystem, started, []);
  };
  await within(stopMs, 'stop()', stopWhenStarted).catch(() => undefined);
}

async function drivenAndRead(
  system: SystemUnderTest,
  running: RunningSystem,
  scenario: Scenario,
  bounds: Bounds,
): Promise<Played> {
  const { patience, signal } = bounds;
  try {
    const driven = await drive(running, scenario, bounds);
    if (driven.kind === 'refused' && bounds.areStepsValid !== true)
      return {
        kind: 'failed',
        message: `step ${driven.step + 1} of "${scenario.name}": ${driven.message}`,
        hint: 'correct the scenario',
      };
    await within(patience.finishMs, 'finish()', () => running.finish(), signal);
    const { value: trace, diagnostics } = await (running.readTrace?.(signal) ??
      fetchTrace(running.traceUrl, { signal }));
    const stuck = driven.kind === 'done' ? null : driven;
    const broken = [...(stuck?.broken ?? []), ...checkHistory(scenario.steps, trace)];
    const firedFaults = running.simulation?.firedFaults() ?? [];
    return { kind: 'played', trace, diagnostics, stuck: stuck?.message ?? null, broken, firedFaults };
  } catch (error) {
    return {
      kind: 'failed',
      message: `${system.name}: ${asError(error).message}`,
      hint: 'the system under test failed; see its output for the cause',
    };
  }
}

async function stop(system: SystemUnderTest, running: RunningSystem, { stopMs }: Patience): Promise<Played | null> {
  try {
    // Not ended by an interruption: it is what an interruption is for.
    await within(stopMs, 'stop()', () => running.stop());
    return null;
  } catch (error) {
    return {
      kind: 'failed',
      message: `${system.name} could not be stopped: ${asError(error).message}`,
      hint: 'its processes may still be running; find and stop them',
    };
  }
}

const URLS = ['apiUrl', 'traceUrl'];
const FUNCTIONS = ['pause', 'resume', 'finish', 'stop'];

/** What a started system lacks, or null. */
function missingIn(started: unknown): string | null {
  if (typeof started !== 'object' || started === null) return 'start() did not return an object';
  const typeOf = (name: string): string => typeof Reflect.get(started, name);
  const url = URLS.find((name) => typeOf(name) !== 'string');
  if (url !== undefined) return `the result of start() has no string "${url}"`;
  const method = FUNCTIONS.find((name) => typeOf(name) !== 'function');
  return method === undefined ? null : `the result of start() has no function "${method}"`;
}

const notRunning = (system: SystemUnderTest, missing: string): Played => ({
  kind: 'failed',
  message: `${system.name} did not start: ${missing}`,
  hint: 'start() must return {apiUrl, traceUrl, pause, resume, finish, stop}; see the RunningSystem type',
});
