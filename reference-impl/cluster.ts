import type { Fault } from '../harness/control-plane/scenario-runner/index.ts';
import type { RunningContainer, RunningSystem, StartOptions } from '../harness/control-plane/scenario-runner/types.ts';
import { textAt } from './api/index.ts';
import { type ApiServer, createApiServer } from './apiserver/index.ts';
import { ApiClient, type Component, type Environment, systemClock } from './client/index.ts';
import { isContainerKill, KillingRuntime } from './container-kills.ts';
import { ControllerManager, DeploymentController } from './controllers/index.ts';
import { createEventWriter, EventExpiry, NamespaceController } from './housekeeping/index.ts';
import { Kubelet } from './kubelet/index.ts';
import { mutantsOf, refuseUnknownMutants } from './mutants.ts';
import { podAddresses, runningContainers } from './nodes.ts';
import { becameQuiet } from './quiescence.ts';
import type { ContainerRuntime, ImageRegistry } from './runtime/index.ts';
import { Scheduler } from './scheduler/index.ts';
import { createMemStore, prefixRange, type Store } from './store/index.ts';
import { createRecorder, createTraceEndpoint, type Recorder } from './tracing/index.ts';

export interface ClusterOptions extends StartOptions {
  /** Follow the ReplicaSet diagram to the letter, also where Kubernetes does not. */
  readonly isAsDrawn?: boolean;
  /** The API's port. The default, 0, picks a free one. The trace is served on another port. */
  readonly port?: number;
  readonly tracePort?: number;
  /** Default: an in-memory store. The cluster closes it when it stops. */
  readonly store?: Store;
  /** Creates the container runtime of a node. Default: one process per container. */
  readonly createRuntime?: (node: string) => ContainerRuntime;
  readonly images?: ImageRegistry;
  readonly restartBackoffMs?: number;
  readonly heartbeatMs?: number;
  /** Enables Events and the cleanup of deleted namespaces. Both add requests to the trace. */
  readonly housekeeping?: { readonly eventTtlMs: number; readonly queuedEventsMax?: number };
  readonly bodyBytesMax?: number;
  readonly traceEventsMax?: number;
  /** Called when a component meets an error that it will retry. */
  readonly report?: (component: string, problem: string) => void;
}

/** A running control plane with its nodes. */
export interface Cluster extends RunningSystem {
  /** The processes of the containers that run now, over all nodes. */
  containerPids(): Promise<readonly number[]>;
}

const NODES_MAX = 1000;
const QUIET_MS = 40;
const FINISH_WAIT_MAX_MS = 15_000;
/** A component is resumed after this time even if the system is not idle. */
const RESUME_WAIT_MAX_MS = 2_000;

/** Starts everything, and resolves when the nodes are ready and the controllers and the scheduler watch. */
export async function startCluster(options: ClusterOptions): Promise<Cluster> {
  const cluster = new RunningCluster(options, options.store ?? createMemStore());
  try {
    refuseUnknownMutants(options.mutants);
    if (!Number.isInteger(options.nodes) || options.nodes < 1 || options.nodes > NODES_MAX) {
      throw new Error(`a cluster has 1 to ${NODES_MAX} nodes, not ${options.nodes}`);
    }
    await cluster.start();
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  return cluster;
}

class RunningCluster implements Cluster {
  readonly followsKubernetes = true;
  apiUrl = '';
  traceUrl = '';
  readonly #options: ClusterOptions;
  readonly #recorder: Recorder;
  readonly #store: Store;
  /** Cleanup functions, in order of creation. */
  readonly #open: (() => Promise<void> | void)[] = [];
  readonly #runtimes: ContainerRuntime[] = [];
  /** The components, by the name that `pause` takes. There is one kubelet for each node. */
  readonly #components = new Map<string, Component[]>();
  readonly #nextAddress = podAddresses();
  /** Addresses of the pods that were in the store at start-up. */
  readonly #usedAddresses = new Set<string | undefined>();
  readonly #lifetimesMs: number[] = [];
  #isFinished = false;
  #stopped: Promise<void> | undefined;

  constructor(options: ClusterOptions, store: Store) {
    this.#options = options;
    this.#store = store;
    this.#open.push(() => store.close());
    this.#recorder = createRecorder(options.traceEventsMax === undefined ? {} : { eventsMax: options.traceEventsMax });
  }

  async start(): Promise<void> {
    await this.#readStoredState();
    await this.#refuseOtherKeys();
    const { watchStore } = await this.#startServers();
    const environment = await this.#startHousekeeping({
      apiUrl: this.apiUrl,
      recorder: this.#recorder,
      clock: systemClock,
      ...(this.#options.isAsDrawn === true && { asDrawn: { watchStore } }),
      mutants: new Set(this.#options.mutants),
      report: (component, problem) => {
        if (this.#stopped === undefined) this.#options.report?.(component, problem);
      },
    });
    // Nodes start first, so that the scheduler's initial list has them all.
    await Promise.all(this.#nodeNumbers().map((number) => this.#startNode(environment, number)));
    await Promise.all(this.#controlPlane(environment).map((component) => component.start()));
  }

  pause(component: string): Promise<void> {
    return this.#each(component, (one) => {
      one.pause();
    });
  }

  /** Waits for messages in flight first, so that the component resumes with up-to-date caches. */
  async resume(component: string): Promise<void> {
    if (this.#components.has(component)) await this.#becameQuiet(RESUME_WAIT_MAX_MS);
    await this.#each(component, (one) => {
      one.resume();
    });
  }

  inject(fault: Fault): void {
    if (isContainerKill(fault)) this.#lifetimesMs.push(fault.ms);
  }

  async containerPids(): Promise<readonly number[]> {
    const containers = await Promise.all(this.#runtimes.map((runtime) => runtime.listContainers()));
    return containers.flat().flatMap(({ state }) => (state.kind === 'running' ? [state.pid] : []));
  }

  containers(): Promise<readonly RunningContainer[]> {
    return runningContainers(this.#runtimes);
  }

  async finish(): Promise<void> {
    if (this.#isFinished || this.#stopped !== undefined) return;
    this.#isFinished = true;
    const isQuiet = await this.#becameQuiet(FINISH_WAIT_MAX_MS);
    if (!isQuiet) {
      const problem = `still busy after ${FINISH_WAIT_MAX_MS} ms, so the trace is cut short`;
      this.#options.report?.('cluster', problem);
    }
    // The end marker is written first, so that the shutdown is not traced.
    this.#recorder.finish();
    await Promise.all(this.#all().map((component) => component.stop()));
  }

  stop(): Promise<void> {
    this.#stopped ??= this.#free();
    return this.#stopped;
  }

  #becameQuiet(waitMaxMs: number): Promise<boolean> {
    const { replyDelaysMs, watchDelaysMs } = this.#options;
    return becameQuiet({
      recorder: this.#recorder,
      clock: systemClock,
      isBusy: () => this.#all().some((component) => component.isBusy()),
      // A delayed message causes no visible activity while it waits.
      quietMs: QUIET_MS + Math.max(0, ...replyDelaysMs, ...watchDelaysMs),
      waitMaxMs,
    });
  }

  async #free(): Promise<void> {
    // Stop them concurrently, because a kubelet may be waiting for a container that ignores SIGTERM.
    const runtimes = this.#runtimes.map((runtime) => runtime.close());
    try {
      await Promise.all([...runtimes, ...this.#all().map((component) => component.stop())]);
    } finally {
      for (const close of this.#open.toReversed()) await close();
    }
  }

  async #startServers(): Promise<ApiServer> {
    const { dispatch, replyDelaysMs, watchDelaysMs, mutants, port, tracePort, bodyBytesMax } = this.#options;
    const recorder = this.#recorder;
    const store = this.#store;
    const server = createApiServer({
      store,
      recorder,
      dispatch,
      isAsDrawn: this.#options.isAsDrawn === true,
      replyDelaysMs,
      watchDelaysMs,
      mutants: mutantsOf('apiserver', mutants),
      logSourceOf: (node) => this.#runtimes[nodeNumberOf(node) - 1],
      ...(bodyBytesMax === undefined ? {} : { bodyBytesMax }),
    });
    const api = await server.listen(port);
    this.#open.push(() => api.close());
    const trace = await createTraceEndpoint(recorder).listen(tracePort);
    this.#open.push(() => trace.close());
    this.apiUrl = api.url;
    this.traceUrl = trace.url;
    return server;
  }

  /** Workloads under the keys of the other mode would seem deleted, and the garbage collector would delete their pods. */
  async #refuseOtherKeys(): Promise<void> {
    const { isAsDrawn = false } = this.#options;
    for (const prefix of isAsDrawn ? ['replicasets', 'deployments'] : ['apps']) {
      const { kvs } = await this.#store.range({ ...prefixRange(`/registry/${prefix}/`), limit: 1 });
      const mode = `${isAsDrawn ? 'without' : 'with'} --as-drawn`;
      if (kvs.length > 0) throw new Error(`the store holds workloads of a cluster ${mode}\nhint: start it ${mode}`);
    }
  }

  /** A durable store may hold the nodes and pods of an earlier run. */
  async #readStoredState(): Promise<void> {
    const stored = async (resource: string, ...path: readonly string[]): Promise<(string | undefined)[]> => {
      const { kvs } = await this.#store.range(prefixRange(`/registry/${resource}/`));
      return kvs.map(({ value }) => textAt(JSON.parse(value), ...path));
    };
    for (const address of await stored('pods', 'status', 'podIP')) this.#usedAddresses.add(address);
    // A stored node without a kubelet would stay Ready, and its pods would never run.
    const nodes = Math.max(0, ...(await stored('nodes', 'metadata', 'name')).map(nodeNumberOf));
    if (nodes > this.#options.nodes)
      throw new Error(`the store holds a cluster of ${nodes} nodes\nhint: start it with --nodes ${nodes}`);
  }

  #nextPodIp(): string {
    let address = this.#nextAddress();
    while (this.#usedAddresses.has(address)) address = this.#nextAddress();
    return address;
  }

  /** Returns the environment for the other components. */
  async #startHousekeeping(environment: Environment): Promise<Environment> {
    const { housekeeping } = this.#options;
    if (housekeeping === undefined) return environment;
    const components = [new EventExpiry(environment, housekeeping.eventTtlMs), new NamespaceController(environment)];
    for (const component of components) this.#add('housekeeping', component);
    await Promise.all(components.map((component) => component.start()));
    const client = new ApiClient(environment, { userAgent: 'controller-manager/events' });
    this.#open.push(() => {
      client.stop();
    });
    return { ...environment, recordEvent: createEventWriter(environment, client, housekeeping.queuedEventsMax) };
  }

  #nodeNumbers(): readonly number[] {
    return Array.from({ length: this.#options.nodes }, (_, index) => index + 1);
  }

  async #startNode(environment: Environment, number: number): Promise<void> {
    const { images, mutants, restartBackoffMs, heartbeatMs } = this.#options;
    const runtime =
      this.#options.createRuntime?.(`node-${number}`) ??
      new KillingRuntime(images === undefined ? {} : { images }, this.#lifetimesMs);
    this.#runtimes.push(runtime);
    const kubelet = new Kubelet({
      environment,
      node: `node-${number}`,
      runtime,
      nextPodIp: () => this.#nextPodIp(),
      mutants: new Set(mutantsOf('kubelet', mutants)),
      ...(restartBackoffMs === undefined ? {} : { restartBackoffMs }),
      ...(heartbeatMs === undefined ? {} : { heartbeatMs }),
    });
    this.#add('kubelet', kubelet);
    await kubelet.start();
  }

  #controlPlane(environment: Environment): readonly Component[] {
    const { mutants } = this.#options;
    const manager = new ControllerManager(environment, new Set(mutantsOf('controllers', mutants)));
    const deployments = new DeploymentController(environment);
    const scheduler = new Scheduler({ environment, mutants: new Set(mutantsOf('scheduler', mutants)) });
    this.#add('controller-manager', manager);
    this.#add('replicaset-controller', manager.replicaSets);
    this.#add('garbage-collector', manager.garbage);
    this.#add('deployment-controller', deployments);
    this.#add('scheduler', scheduler);
    return [manager, deployments, scheduler];
  }

  #add(name: string, component: Component): void {
    this.#components.set(name, [...(this.#components.get(name) ?? []), component]);
  }

  #each(name: string, act: (component: Component) => void): Promise<void> {
    const found = this.#components.get(name);
    const names = [...this.#components.keys()].join(', ');
    if (found === undefined) {
      return Promise.reject(new Error(`no component ${JSON.stringify(name)}; choose one of: ${names}`));
    }
    found.forEach(act);
    return Promise.resolve();
  }

  #all(): readonly Component[] {
    return [...this.#components.values()].flat();
  }
}

/** The number in a node's name, or 0 for a node that this cluster did not create. */
function nodeNumberOf(name: string | undefined): number {
  return Number(/^node-(\d+)$/.exec(name ?? '')?.[1] ?? 0);
}
