import type { RunningSystem, StartOptions } from '../../harness/control-plane/scenario-runner/index.ts';
import type { Trace } from '../../harness/core/trace/index.ts';
import { ControllerManager, DeploymentController } from '../controllers/index.ts';
import { Kubelet } from '../kubelet/index.ts';
import { mutantsOf, refuseUnknownMutants } from '../mutants.ts';
import { podAddresses, runningContainers } from '../nodes.ts';
import { Scheduler } from '../scheduler/index.ts';
import { createRecorder, type Recorder } from '../tracing/index.ts';
import { SimulatedApiServer } from './api-server.ts';
import { createLane, EventLoop } from './event-loop.ts';
import { FaultSchedule } from './fault-schedule.ts';
import { inject } from './inject.ts';
import { SimulatedProcess } from './process.ts';
import { SimulatedRuntime } from './runtime.ts';
import { createSimulatedStore } from './store.ts';
import { API_URL, type World } from './world.ts';

/** Virtual time allowed for starting, for one request of the user, and for finishing. */
const TIMEOUT_MS = 600_000;
const USER_RETRY_MS = 10;
/** Fixed, so that a run does not depend on the machine. */
const NODE = { capacity: { cpu: '64', memory: '256Gi' }, podsMax: 1000 };

/** Starts the reference components on a virtual clock and an in-memory network. Equal inputs give byte-identical traces. */
export async function startSimulation(options: StartOptions): Promise<RunningSystem> {
  refuseUnknownMutants(options.mutants);
  const world = createWorld(options);
  const { loop, faults, recorder, apiServer } = world;
  const idleTimes: number[] = [];
  let hasTimedOut = false;
  const runUntilIdle = async (timeoutMs = TIMEOUT_MS): Promise<boolean> => {
    hasTimedOut = !(await loop.runUntil(() => loop.isIdle(), timeoutMs + faults.delayMs));
    if (!hasTimedOut) idleTimes.push(loop.now());
    return !hasTimedOut;
  };
  const mutants = new Set(options.mutants);
  const nodes = startNodes(world, options.nodes, mutants);
  await runUntilIdle();
  const processes = [...nodes.map(({ kubelet }) => kubelet), ...startControlPlane(world, mutants)];
  const runtimes = nodes.map(({ runtime }) => runtime);
  await runUntilIdle();
  return {
    apiUrl: API_URL,
    traceUrl: API_URL,
    followsKubernetes: true,
    simulation: {
      advance: async (ms) => {
        await loop.runUntil(() => false, ms);
      },
      runUntilIdle,
      inject: (fault) => {
        inject(fault, faults, { processes, runtimes });
      },
      firedFaults: () => faults.fired,
      eventHitBy: (fault) => faults.hits.get(fault),
      hasWriteInFlight: () => world.writesInFlight.size > 0,
      timeline: () => ({ stalls: loop.stalls, disconnects: apiServer.disconnects, idleTimes }),
    },
    fetch: (url, init) => fetchAsUser(world, url, init),
    readTrace: () => Promise.resolve({ value: traceOf(recorder), diagnostics: [] }),
    containers: () => runningContainers(runtimes),
    pause: (name) => setPaused(processes, name, true),
    resume: (name) => setPaused(processes, name, false),
    finish: async () => {
      if (!hasTimedOut && (await runUntilIdle())) recorder.finish();
    },
    stop: () => {
      loop.stop();
      return Promise.resolve();
    },
  };
}

function createWorld(options: StartOptions): World {
  const faults = new FaultSchedule();
  const loop = new EventLoop(options, faults);
  const now = (): number => loop.now();
  // The virtual time limits bound the number of events.
  const recorder = createRecorder({ now, eventsMax: Infinity });
  const { store, compact } = createSimulatedStore(loop, faults);
  const mutants = mutantsOf('apiserver', options.mutants);
  const apiServer = new SimulatedApiServer({
    ...options,
    store,
    recorder,
    mutants,
    clock: loop,
    sources: { now, random: fixedRandom() },
  });
  loop.stallWhile(() => !apiServer.isUp());
  return { loop, faults, recorder, compact, apiServer, writesInFlight: new Set() };
}

/** Park and Miller's minimal standard generator, for names and UIDs. */
function fixedRandom(): () => number {
  const modulus = 2 ** 31 - 1;
  let state = 1;
  return () => (state = (state * 48_271) % modulus) / modulus;
}

function startNodes(
  world: World,
  count: number,
  mutants: ReadonlySet<string>,
): readonly { runtime: SimulatedRuntime; kubelet: SimulatedProcess }[] {
  const nextPodIp = podAddresses();
  return Array.from({ length: count }, (_, index) => {
    const node = `node-${index + 1}`;
    const runtime = new SimulatedRuntime(world, node);
    const kubelet = new SimulatedProcess(world, {
      name: 'kubelet',
      onNodeFailure: () => {
        runtime.killAll();
      },
      mutants,
      create: (environment, link) =>
        new Kubelet({ ...NODE, environment, node, nextPodIp, mutants, runtime: runtime.connect(link) }),
    });
    return { runtime, kubelet };
  });
}

function startControlPlane(world: World, mutants: ReadonlySet<string>): readonly SimulatedProcess[] {
  return [
    new SimulatedProcess(world, {
      name: 'controller-manager',
      mutants,
      create: (environment) => new ControllerManager(environment, mutants),
    }),
    new SimulatedProcess(world, {
      name: 'deployment-controller',
      mutants,
      create: (environment) => new DeploymentController(environment),
    }),
    new SimulatedProcess(world, {
      name: 'scheduler',
      mutants,
      create: (environment) => new Scheduler({ environment, mutants }),
    }),
  ];
}

function setPaused(processes: readonly SimulatedProcess[], name: string, isPaused: boolean): Promise<void> {
  const named = processes.filter((one) => one.name === name);
  for (const one of named) one.setPaused(isPaused);
  if (named.length > 0) return Promise.resolve();
  const names = [...new Set(processes.map((one) => one.name))].join(', ');
  return Promise.reject(new Error(`unknown component ${JSON.stringify(name)}; expected one of ${names}`));
}

/**
 * Sends a user's request and runs the simulation until the reply. The simulation is paused otherwise, so real timing
 * has no effect.
 */
async function fetchAsUser(
  { loop, faults, apiServer }: World,
  url: string,
  { method = 'GET', headers, body }: RequestInit,
): Promise<Response> {
  const request = {
    method,
    target: url.slice(API_URL.length),
    headers: Object.fromEntries(new Headers(headers)),
    body: typeof body === 'string' ? body : undefined,
  };
  let reply: Response | undefined;
  const send = (): void => {
    // The user waits for a restarting server, so that every step takes effect exactly once.
    if (!apiServer.isUp()) loop.after(USER_RETRY_MS, send);
    else
      apiServer.call(request, ({ statusCode }, text) => {
        reply = new Response(text, { status: statusCode });
      });
  };
  loop.send(createLane(undefined), send);
  await loop.runUntil(() => reply !== undefined, TIMEOUT_MS + faults.delayMs);
  if (reply === undefined) throw new Error(`no reply within ${TIMEOUT_MS / 1000} s of virtual time`);
  return reply;
}

function traceOf(recorder: Recorder): Trace {
  const reading = recorder.read();
  const lines = reading.kind === 'lines' ? reading.lines : [];
  // Line 1 is the begin marker.
  const events = lines
    .filter((line) => 'from' in line)
    .map((event, index) => ({ event, source: 'simulation', line: index + 2 }));
  return { events, begun: true, ended: recorder.isFinished() };
}
