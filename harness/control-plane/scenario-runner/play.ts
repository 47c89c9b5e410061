import { isDeepStrictEqual } from 'node:util';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { fetchTrace } from '../../sources/endpoint/index.ts';
import { translateControlPlane } from '../../sources/kubernetes/own-words/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { probeApi } from './api-probe.ts';
import { drive, type Driven } from './drive.ts';
import type { Fault } from './faults.ts';
import { INVARIANTS, needsSimulation, type InvariantName, type NotChecked } from './invariant-table.ts';
import {
  busyLoops,
  checkHistory,
  conditionsIn,
  isHistoryInvariant,
  lateSteps,
  readHistory,
  withRepetition,
  type History,
} from './invariants/index.ts';
import { checksInLevel, isInvariantInLevel, type Level } from './levels.ts';
import { asError, TIMEOUTS, within, type Timeouts } from './timeouts.ts';
import type { InvariantResults } from './recording.ts';
import { brokenInTrace, hasRequests } from './requests/index.ts';
import { canPlay, type Scenario } from './scenario.ts';
import { watchUncaughtErrors } from './uncaught-errors.ts';
import type { RunningSystem, SystemUnderTest } from './types.ts';
import { fieldAt } from './field-at.ts';

/** The step at which a scenario got stuck, counted from 0, and for how long its polls had found the same state. */
export interface Stall {
  readonly step: number;
  readonly unchangedMs?: number | undefined;
}

/** The message that a fault has hit. `step` is the fault's index in the scenario. */
export interface FaultHit {
  readonly step: number;
  readonly event: TraceEvent;
}

export type Played =
  | (InvariantResults & {
      readonly kind: 'played';
      readonly trace: Trace;
      readonly diagnostics: readonly Diagnostic[];
      /** Why the system did not reach an awaited state. */
      readonly stuck: string | null;
      readonly stall?: Stall;
      readonly firedFaults: readonly Fault[];
      readonly hits?: readonly FaultHit[];
      /** A sentence for each fault that never occurred in a simulation. */
      readonly unmetFaults?: readonly string[];
      /** Only for a scenario of requests: the names of the `API_GOALS` that it reached. */
      readonly covered?: readonly string[];
    })
  | {
      readonly kind: 'failed';
      readonly message: string;
      readonly hint: string;
      /** The system had started, so the steps may have caused the failure. */
      readonly isDuringSteps?: true;
      /** The step that was rejected, counted from 0. */
      readonly step?: number;
    };

export interface PlayOptions {
  /** Aborts the run. The system is still stopped. */
  readonly signal?: AbortSignal;
  /** The time limit of one `await` or `settle` step. */
  readonly awaitTimeoutMs?: number | undefined;
  /** The steps are known to be valid, so a rejected request breaks an invariant and is not a mistake in the scenario. */
  readonly areStepsValid?: boolean;
  /** The result has only the invariants up to this level. Default: `kubernetes`. */
  readonly level?: Level | undefined;
  readonly timeouts?: Partial<Timeouts>;
  /** Reports errors that the system throws outside of any call. Default: this process. */
  readonly errorSource?: NodeJS.EventEmitter;
}

/** Starts the system, plays the scenario, and fetches the trace from its endpoint. Always stops the system. */
export async function play(system: SystemUnderTest, scenario: Scenario, options: PlayOptions = {}): Promise<Played> {
  if (!canPlay(system, scenario))
    return {
      kind: 'failed',
      message: `"${scenario.name}" has faults, cordons, requests, latencies or delivery choices, which ${system.name} does not support`,
      hint: 'run it on a simulated system, or remove the `fault`, `cordon`, `uncordon` and `request` steps, `latencyMs` and `choices`',
    };
  const timeouts: Timeouts = { ...TIMEOUTS, ...options.timeouts };
  const uncaught = watchUncaughtErrors(options.errorSource ?? process);
  const signals = [uncaught.signal, ...(options.signal === undefined ? [] : [options.signal])];
  try {
    const played = await playOnce(system, scenario, { ...options, timeouts, signal: AbortSignal.any(signals) });
    const error = uncaught.first();
    if (error === null) return played;
    return {
      kind: 'failed',
      message: `${system.name} threw outside of any call: ${error.message}`,
      hint: 'the system under test must catch the errors in its timers, sockets and promises',
      isDuringSteps: true,
    };
  } finally {
    uncaught.end();
  }
}

/** The invariants that a run which broke none has not checked, including those that its scenario did not ask for. */
export function skippedChecks({ held, notChecked }: InvariantResults): readonly NotChecked[] {
  const needs: Partial<Record<InvariantName, string>> = {
    settles: 'a simulation',
    'on-time': 'a simulation',
    'api-rules': '"probesApi": true in the scenario',
  };
  const others = INVARIANTS.filter((name) => !held.includes(name) && !notChecked.some((one) => one.name === name));
  return [...notChecked, ...others.map((name) => ({ name, needs: [needs[name] ?? 'a settle step in the scenario'] }))];
}

interface RunOptions extends PlayOptions {
  readonly timeouts: Timeouts;
  readonly signal: AbortSignal;
}

async function playOnce(system: SystemUnderTest, scenario: Scenario, options: RunOptions): Promise<Played> {
  const { timeouts } = options;
  const notStarted = (reason: string, hint: string): Played => failed(`${system.name} did not start: ${reason}`, hint);
  let started: unknown;
  try {
    started = await start(system, scenario, options);
  } catch (error) {
    return notStarted(asError(error).message, 'check the `start` part of the scenario');
  }
  const missing = findMissingMember(started);
  if (missing !== null) {
    await abandon(started, timeouts);
    return notStarted(missing, START_HINT);
  }
  // findMissingMember has validated the shape.
  const running = started as RunningSystem;
  const played = await driveAndReadTrace(system, running, scenario, options);
  try {
    // No abort signal is passed, because the system must also be stopped after an interruption.
    await within(timeouts.stopMs, 'stop()', () => running.stop());
    return played;
  } catch (error) {
    const message = `${system.name} could not be stopped: ${asError(error).message}`;
    return played.kind === 'failed'
      ? played
      : failed(message, 'its processes may still be running; find and stop them');
  }
}

const messageOf = ({ broken }: Pick<InvariantResults, 'broken'>): string => broken.map((one) => one.message).join('; ');
const failed = (message: string, hint: string): Played => ({ kind: 'failed', message, hint });

async function start(system: SystemUnderTest, scenario: Scenario, { timeouts, signal }: RunOptions): Promise<unknown> {
  const cancelled = new AbortController();
  let starting: Promise<unknown> | undefined;
  try {
    return await within(
      timeouts.startMs,
      'starting',
      () => (starting = system.start(scenario.start, { signal: cancelled.signal })),
      signal,
    );
  } catch (error) {
    cancelled.abort();
    // Stop the system once start() returns, because it may already have spawned processes, and only its result can stop
    // them.
    await abandon(starting, timeouts);
    throw error;
  }
}

/** Stops a system that will not be used. Errors are dropped, because the caller reports the one that came first. */
async function abandon(starting: unknown, { stopMs }: Timeouts): Promise<void> {
  const stopWhenStarted = async (): Promise<void> => {
    const started: unknown = await starting;
    const stopSystem = fieldAt(started, 'stop');
    if (typeof stopSystem === 'function') await Reflect.apply(stopSystem, started, []);
  };
  await within(stopMs, 'stop()', stopWhenStarted).catch(() => undefined);
}

async function driveAndReadTrace(
  system: SystemUnderTest,
  running: RunningSystem,
  scenario: Scenario,
  options: RunOptions,
): Promise<Played> {
  const { timeouts, signal, level } = options;
  try {
    const driven = await drive(running, scenario, options);
    if (driven.kind === 'invalid' || (driven.kind === 'refused' && options.areStepsValid !== true))
      return {
        kind: 'failed',
        message: `step ${driven.step + 1} of "${scenario.name}": ${messageOf(driven)}`,
        hint: 'correct the scenario',
        step: driven.step,
        isDuringSteps: true,
      };
    await within(timeouts.finishMs, 'finish()', () => running.finish(), signal);
    const { value: recorded, diagnostics } = await (running.readTrace?.(signal) ??
      fetchTrace(running.traceUrl, { signal }));
    const trace = translateControlPlane(recorded);
    if (hasRequests(scenario.steps)) return { ...resultOfRequests(running, scenario, driven, trace), diagnostics };
    const stuck = driven.kind === 'done' ? null : driven;
    const writes = readHistory(scenario.steps, trace);
    const history = checkHistory(scenario.steps, trace, writes);
    const asksForProbe = scenario.probesApi === true && stuck === null && history.broken.length === 0;
    const follows = system.external === true ? 'a gitVersion at GET /version' : 'followsKubernetes';
    const probed =
      asksForProbe && running.followsKubernetes === true
        ? await probeApi(running, { requestMs: timeouts.requestMs, signal })
        : { broken: [], ...(asksForProbe && { needs: follows }) };
    const spinning = running.simulation === undefined ? [] : busyLoops(trace);
    const timing = checkTiming(running, scenario, writes);
    const broken = [
      ...history.broken,
      ...timing.broken,
      ...spinning,
      ...withRepetition(stuck?.broken ?? [], trace),
      ...probed.broken,
    ].filter(({ invariant }) => isInvariantInLevel(invariant, level));
    const notChecked = [
      ...(running.containers === undefined
        ? [{ name: 'containers-match', needs: ['access to the container runtime, through --system'] }]
        : []),
      ...(driven.kind === 'done' ? driven.notChecked : []),
      ...(probed.needs === undefined ? [] : [{ name: 'api-rules', needs: [probed.needs] }]),
      ...(probed.needs === follows ? [{ name: 'the nodes in matches-model', needs: [follows] }] : []),
      ...history.notChecked,
      ...timing.notChecked,
    ];
    const firedFaults = running.simulation?.firedFaults() ?? [];
    // The model is compared only once the pods and all counts are right, so a difference from it is not slowness.
    const isBehind = stuck !== null && stuck.broken.some(({ invariant }) => invariant !== 'matches-model');
    const isSettled = stuck === null && scenario.steps.some((step) => step.do === 'settle');
    const isChecked = (name: InvariantName): boolean => {
      if (!isInvariantInLevel(name, level)) return false;
      if (name === 'api-rules') return asksForProbe && probed.needs === undefined;
      if (name === 'accepts-requests') return stuck === null;
      if (needsSimulation(name) && (running.simulation === undefined || stuck !== null)) return false;
      if (name === 'settles') return true;
      return (isSettled || isHistoryInvariant(name)) && !notChecked.some((one) => one.name === name);
    };
    const held = INVARIANTS.filter((name) => isChecked(name) && !broken.some(({ invariant }) => invariant === name));
    return {
      kind: 'played',
      trace,
      diagnostics,
      stuck: isBehind ? messageOf(stuck) : null,
      ...(isBehind && { stall: { step: stuck.step, unchangedMs: stuck.unchangedMs } }),
      broken,
      notChecked: checksInLevel(notChecked, level),
      held,
      reached: conditionsIn(writes, held),
      firedFaults,
      hits: faultHits(running, scenario.steps, trace),
      unmetFaults: unmetFaults(running, scenario.steps, stuck?.step),
    };
  } catch (error) {
    return {
      kind: 'failed',
      message: `${system.name}: ${asError(error).message}`,
      hint: 'the system under test failed; see its output for the cause',
      isDuringSteps: true,
    };
  }
}

function faultHits({ simulation }: RunningSystem, steps: Scenario['steps'], { events }: Trace): readonly FaultHit[] {
  return steps.flatMap((fault, step) => {
    const id = fault.do === 'fault' ? simulation?.eventHitBy?.(fault) : undefined;
    const hit = id === undefined ? undefined : events.find(({ event }) => event.id === id);
    return hit === undefined ? [] : [{ step, event: hit.event }];
  });
}

/** A fault waits for a fitting message. If its `request` is misspelt, or its `skip` too high, none comes. */
function unmetFaults({ simulation }: RunningSystem, steps: Scenario['steps'], stuckAt?: number): readonly string[] {
  if (simulation === undefined) return [];
  const fired = simulation.firedFaults();
  return steps
    .slice(0, stuckAt)
    .flatMap((step, index) =>
      step.do === 'fault' && !fired.some((fault) => isDeepStrictEqual(fault, step))
        ? `step ${index + 1} (${step.fault}) was not performed: no later message fits this fault`
        : [],
    );
}

/** Checks `on-time`, if the system is a simulation. */
function checkTiming(
  { simulation }: RunningSystem,
  { start }: Scenario,
  history: History,
): Pick<InvariantResults, 'broken' | 'notChecked'> {
  const timeline = simulation?.timeline?.();
  if (timeline !== undefined) return { broken: lateSteps(history, start, timeline), notChecked: [] };
  return { broken: [], notChecked: simulation ? [{ name: 'on-time', needs: ['timeline() in the simulation'] }] : [] };
}

/** A scenario of requests has a model of its own, and reports what it covered instead of conditions of interest. */
function resultOfRequests(running: RunningSystem, { steps }: Scenario, driven: Driven, trace: Trace) {
  const { broken = [], covered = [] } = { broken: undefined, covered: undefined, ...driven };
  return {
    kind: 'played',
    trace,
    stuck: null,
    broken: [...brokenInTrace(steps, trace), ...busyLoops(trace), ...withRepetition(broken, trace)],
    notChecked: [],
    held: [],
    reached: [],
    covered,
    firedFaults: running.simulation?.firedFaults() ?? [],
    hits: faultHits(running, steps, trace),
  } as const;
}

const START_HINT = 'start() must return {apiUrl, traceUrl, pause, resume, finish, stop}; see the RunningSystem type';
const URLS = ['apiUrl', 'traceUrl'];
const FUNCTIONS = ['pause', 'resume', 'finish', 'stop'];

/** Describes the first required member that the result of start() lacks, or returns null. */
function findMissingMember(started: unknown): string | null {
  if (typeof started !== 'object' || started === null) return 'start() did not return an object';
  const typeOf = (name: string): string => typeof Reflect.get(started, name);
  const url = URLS.find((name) => typeOf(name) !== 'string');
  if (url !== undefined) return `the result of start() has no string "${url}"`;
  const method = FUNCTIONS.find((name) => typeOf(name) !== 'function');
  return method === undefined ? null : `the result of start() has no function "${method}"`;
}
