import type { Fault } from '../../harness/control-plane/scenario-runner/index.ts';
import { type ContainerEvent, type ContainerRuntime, type ContainerStatus, RuntimeError } from '../runtime/index.ts';
import { currentCause } from '../tracing/index.ts';
import { createLane } from './event-loop.ts';
import type { Link } from './link.ts';
import type { World } from './world.ts';

const EXIT_ON_SIGTERM = 143;
const EXIT_ON_SIGKILL = 137;
/** The maximum exits of one pod. With more, its back-off would outlast the time that a run has to settle. */
const EXITS_MAX = 5;

type ContainerExit = Extract<Fault, { readonly fault: 'container-exit' }>;

/** Simulates the containers of one node as plain records. They survive a restart of the kubelet. */
export class SimulatedRuntime {
  readonly #world: World;
  readonly #node: string;
  readonly #containers = new Map<string, ContainerStatus>();
  readonly #listeners = new Set<(event: ContainerEvent) => void>();
  /** The remaining exits of pods in a crash loop, by UID. */
  readonly #crashLoops = new Map<string, ContainerExit>();
  #created = 0;

  constructor(world: World, node: string) {
    this.#world = world;
    this.#node = node;
  }

  listContainers(): Promise<readonly ContainerStatus[]> {
    return Promise.resolve([...this.#containers.values()]);
  }

  /** Ends all running containers, by default as a power failure does. */
  killAll(exitCode = EXIT_ON_SIGKILL): void {
    for (const id of this.#containers.keys()) this.#exit(id, exitCode);
  }

  /** The runtime as one kubelet process sees it. Each call is a message on the `runtime` channel. */
  connect(link: Link): ContainerRuntime {
    const call = <T>(run: () => T | Promise<T>): Promise<T> => link.callRuntime(() => this.#call(run));
    return {
      pullImage: (image) => call(() => image),
      createContainer: (config) =>
        call(() => {
          const id = `${this.#node}-container-${++this.#created}`;
          this.#containers.set(id, { id, config, state: { kind: 'created' } });
          return id;
        }),
      startContainer: (id) =>
        call(() => {
          this.#start(id);
        }),
      stopContainer: (id, graceMs) => call(() => this.#stop(id, graceMs)),
      removeContainer: (id) => call(() => void this.#containers.delete(this.#find(id).id)),
      listContainers: () => call(() => this.listContainers()),
      containerStatus: (id) => call(() => this.#find(id)),
      events: (listener) => {
        this.#listeners.add(listener);
        return () => void this.#listeners.delete(listener);
      },
      close: () => Promise.resolve(),
    };
  }

  /** The current cause is the call's trace event, which has its name. */
  async #call<T>(run: () => T | Promise<T>): Promise<T> {
    const { loop, faults, recorder } = this.#world;
    const { request, reply } = faults.hold('kubelet', recorder.find(currentCause() ?? '')?.label ?? '', currentCause);
    await loop.travel(createLane('runtime'), { eventId: currentCause, delayMs: request?.ms });
    if (request?.fails === true || faults.fire('runtime-error', currentCause) !== undefined)
      throw new RuntimeError('start-failed', 'injected fault');
    if (reply === undefined) return run();
    const result = await run();
    await loop.travel(createLane(undefined), { delayMs: reply.ms });
    return result;
  }

  #start(id: string): void {
    const { loop, faults } = this.#world;
    const container = this.#find(id);
    if (container.state.kind !== 'created')
      throw new RuntimeError('wrong-state', `container ${id} is ${container.state.kind}`);
    this.#containers.set(id, { ...container, state: { kind: 'running', pid: 0, startedAt: loop.now() } });
    const { podUid, attempt } = container.config;
    if (attempt >= EXITS_MAX) return;
    const fault = this.#crashLoops.get(podUid) ?? faults.fire('container-exit', currentCause);
    if (fault === undefined) return;
    const { ms, code = 1, times = 1 } = fault;
    if (times > 1) this.#crashLoops.set(podUid, { ...fault, times: times - 1 });
    else this.#crashLoops.delete(podUid);
    loop.after(ms, () => {
      this.#exit(id, code);
    });
  }

  /** A container that takes longer than its grace period is killed. */
  async #stop(id: string, graceMs: number): Promise<void> {
    const hasStopped = await this.#world.loop.wait('runtime.stop', graceMs);
    this.#exit(this.#find(id).id, hasStopped ? EXIT_ON_SIGTERM : EXIT_ON_SIGKILL);
  }

  #exit(id: string, exitCode: number): void {
    const running = this.#containers.get(id);
    if (running?.state.kind !== 'running') return;
    const { startedAt } = running.state;
    const container: ContainerStatus = {
      ...running,
      state: { kind: 'exited', exitCode, startedAt, finishedAt: this.#world.loop.now() },
    };
    this.#containers.set(id, container);
    for (const listener of this.#listeners) listener({ kind: 'died', container });
  }

  #find(id: string): ContainerStatus {
    const container = this.#containers.get(id);
    if (container === undefined) throw new RuntimeError('no-such-container', `no container ${id}`);
    return container;
  }
}
