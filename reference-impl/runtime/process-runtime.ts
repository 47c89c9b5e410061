import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { constants } from 'node:os';
import { type Image, type ImageRegistry, localImages } from './images.ts';
import { LogBuffer } from './log-buffer.ts';
import {
  type ContainerConfig,
  type ContainerEvent,
  type ContainerRuntime,
  type ContainerState,
  type ContainerStatus,
  type LogLine,
  RuntimeError,
} from './types.ts';

export interface ProcessRuntimeOptions {
  readonly images?: ImageRegistry;
  /** Lines of output kept for each container. */
  readonly logLinesMax?: number;
}

interface Container {
  readonly id: string;
  readonly config: ContainerConfig;
  readonly image: Image;
  readonly log: LogBuffer;
  state: ContainerState;
  process?: ChildProcess;
  /** Resolves when the process is gone. */
  gone?: Promise<void>;
}

/** Signal numbers by name. A process that a signal kills has the exit code 128 plus that number. */
const signalNumbers: ReadonlyMap<string, number> = new Map(Object.entries(constants.signals));

const openRuntimes = new Set<ProcessRuntime>();

/** Cleans up if the process exits without `close`. An exit handler must be synchronous. */
function killEverything(): void {
  for (const runtime of openRuntimes) runtime.killAll();
}

/**
 * Runs each container as an operating system process in its own process group. There is no isolation: no namespaces,
 * resource limits or separate file system.
 */
export class ProcessRuntime implements ContainerRuntime {
  readonly #images: ImageRegistry;
  readonly #logLinesMax: number | undefined;
  readonly #pulled = new Map<string, Image>();
  readonly #containers = new Map<string, Container>();
  readonly #listeners = new Set<(event: ContainerEvent) => void>();
  #closed = false;

  constructor(options: ProcessRuntimeOptions = {}) {
    this.#images = options.images ?? localImages;
    this.#logLinesMax = options.logLinesMax;
    if (openRuntimes.size === 0) process.on('exit', killEverything);
    openRuntimes.add(this);
  }

  pullImage(name: string): Promise<string> {
    const image = this.#images(name);
    if (image === undefined) return refuse('image-not-found', `image ${name}: not found`);
    this.#pulled.set(name, image);
    return Promise.resolve(name);
  }

  createContainer(config: ContainerConfig): Promise<string> {
    const image = this.#pulled.get(config.image);
    if (image === undefined) return refuse('image-not-found', `image ${config.image} was not pulled`);
    if (this.#closed) return refuse('wrong-state', 'the runtime is closed');
    const id = randomBytes(32).toString('hex');
    this.#containers.set(id, { id, config, image, log: new LogBuffer(this.#logLinesMax), state: { kind: 'created' } });
    return Promise.resolve(id);
  }

  async startContainer(id: string): Promise<void> {
    const container = this.#find(id);
    if (container.state.kind !== 'created' || this.#closed) {
      throw new RuntimeError('wrong-state', `container ${id} is ${container.state.kind}`);
    }
    const [program, ...args] = container.image.argv;
    // Standard input is an unused pipe. It closes when this process dies, which ends the container.
    const child = spawn(program, args, {
      detached: true,
      env: { PATH: process.env['PATH'] ?? '', ...container.config.env },
      stdio: 'pipe',
    });
    container.process = child;
    container.log.capture(child.stdout);
    container.log.capture(child.stderr);
    // Ignore a broken pipe, because the container's exit is reported separately.
    child.stdin.on('error', () => undefined);
    container.gone = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        this.#exited(container, code, signal);
        resolve();
      });
      child.once('error', () => {
        resolve();
      });
    });
    await spawned(child);
    container.state = { kind: 'running', pid: child.pid ?? 0, startedAt: Date.now() };
  }

  async stopContainer(id: string, graceMs: number): Promise<void> {
    const container = this.#find(id);
    if (container.state.kind !== 'running' || container.gone === undefined) return;
    signalGroup(container, 'SIGTERM');
    const timer = setTimeout(() => {
      signalGroup(container, 'SIGKILL');
    }, graceMs);
    await container.gone;
    clearTimeout(timer);
  }

  async removeContainer(id: string): Promise<void> {
    const container = this.#find(id);
    signalGroup(container, 'SIGKILL');
    await container.gone;
    this.#containers.delete(id);
  }

  listContainers(): Promise<readonly ContainerStatus[]> {
    return Promise.resolve([...this.#containers.values()].map(statusOf));
  }

  containerStatus(id: string): Promise<ContainerStatus> {
    const container = this.#containers.get(id);
    return container === undefined
      ? refuse('no-such-container', `no container ${id}`)
      : Promise.resolve(statusOf(container));
  }

  containerLogs(id: string): Promise<readonly LogLine[]> {
    const log = this.#containers.get(id)?.log;
    return log === undefined ? refuse('no-such-container', `no container ${id}`) : Promise.resolve(log.lines());
  }

  events(listener: (event: ContainerEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.killAll();
    for (const container of this.#containers.values()) await container.gone;
    openRuntimes.delete(this);
    if (openRuntimes.size === 0) process.off('exit', killEverything);
    this.#listeners.clear();
  }

  /** Sends SIGKILL to all running containers, without waiting. */
  killAll(): void {
    for (const container of this.#containers.values()) signalGroup(container, 'SIGKILL');
  }

  /** Sends SIGKILL to one container, if it still runs. */
  kill(id: string): void {
    const container = this.#containers.get(id);
    if (container !== undefined) signalGroup(container, 'SIGKILL');
  }

  #find(id: string): Container {
    const container = this.#containers.get(id);
    if (container === undefined) throw new RuntimeError('no-such-container', `no container ${id}`);
    return container;
  }

  #exited(container: Container, code: number | null, signal: NodeJS.Signals | null): void {
    const startedAt = container.state.kind === 'running' ? container.state.startedAt : Date.now();
    const exitCode = code ?? 128 + (signalNumbers.get(signal ?? '') ?? 0);
    container.state = { kind: 'exited', exitCode, startedAt, finishedAt: Date.now() };
    const event: ContainerEvent = { kind: 'died', container: statusOf(container) };
    for (const listener of this.#listeners) listener(event);
  }
}

function refuse(code: RuntimeError['code'], message: string): Promise<never> {
  return Promise.reject(new RuntimeError(code, message));
}

function spawned(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    child.once('spawn', resolve);
    child.once('error', (error) => {
      reject(new RuntimeError('start-failed', error.message));
    });
  });
}

function statusOf({ id, config, state }: Container): ContainerStatus {
  return { id, config, state };
}

/** Signals the process group, so that the container's children end too. */
function signalGroup(container: Container, signal: NodeJS.Signals): void {
  const pid = container.process?.pid;
  if (pid === undefined || container.state.kind === 'exited') return;
  try {
    process.kill(-pid, signal);
  } catch (error) {
    // The process has already ended, and its exit event will follow.
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}
