import { setMaxListeners } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type Docker from 'dockerode';
import { textAt } from '../api/index.ts';
import { OWNER_LABEL, statusCodeOf, toContainerStatus, toCreateOptions, toLogLines } from './docker-api.ts';
import { LOG_LINES_MAX } from './log-buffer.ts';
import { RuntimeError } from './types.ts';
import type { ContainerConfig, ContainerEvent, ContainerRuntime, ContainerStatus, LogLine } from './types.ts';

export interface DockerRuntimeOptions {
  readonly docker: Docker;
  /** Identifies the cluster and node. The runtime lists and removes only containers labelled with it. */
  readonly owner: string;
  /** Whether an image that the engine does not have is pulled from its registry. */
  readonly pull: 'missing' | 'never';
  readonly logLinesMax?: number;
}

const RECONNECT_MS = 1000;
const NOT_MODIFIED = 304;
const NOT_FOUND = 404;
const CONFLICT = 409;

/** Runs containers on a Docker Engine. */
export class DockerRuntime implements ContainerRuntime {
  readonly #options: DockerRuntimeOptions;
  readonly #docker: Docker;
  readonly #listeners = new Set<(event: ContainerEvent) => void>();
  /** For each running container, a promise that resolves when its exit has been reported. */
  readonly #exits = new Map<string, Promise<void>>();
  readonly #creations = new Set<Promise<unknown>>();
  readonly #abort = new AbortController();
  #closing: Promise<void> | undefined;

  constructor(options: DockerRuntimeOptions) {
    this.#options = options;
    this.#docker = options.docker;
    // Every running container has one request that listens to the signal.
    setMaxListeners(0, this.#abort.signal);
  }

  async pullImage(image: string): Promise<string> {
    // The name becomes part of a request path.
    if (!/^\w[\w.:@-]*(\/\w[\w.:@-]*)*$/.test(image)) throw imageNotFound(image, 'not a valid image name');
    try {
      const found = await this.#docker.getImage(image).inspect().catch(ignore(NOT_FOUND));
      if (found === undefined) await this.#pull(image);
      return image;
    } catch (error) {
      throw statusCodeOf(error) === undefined ? error : imageNotFound(image, String(error));
    }
  }

  async createContainer(config: ContainerConfig): Promise<string> {
    if (this.#closing !== undefined) throw new RuntimeError('wrong-state', 'the runtime is closed');
    const creation = this.#docker.createContainer(toCreateOptions(config, this.#options.owner));
    this.#creations.add(creation);
    try {
      return (await creation).id;
    } catch (error) {
      if (statusCodeOf(error) === NOT_FOUND) throw imageNotFound(config.image, 'not pulled');
      throw new RuntimeError('start-failed', String(error));
    } finally {
      this.#creations.delete(creation);
    }
  }

  async startContainer(id: string): Promise<void> {
    const { state } = await this.containerStatus(id);
    if (state.kind !== 'created') throw new RuntimeError('wrong-state', `container ${id} is ${state.kind}`);
    try {
      await this.#docker.getContainer(id).start();
    } catch (error) {
      throw new RuntimeError('start-failed', String(error));
    }
    this.#watchExit(await this.containerStatus(id));
  }

  async stopContainer(id: string, graceMs: number): Promise<void> {
    const options = { t: Math.ceil(graceMs / 1000) };
    await this.#docker.getContainer(id).stop(options).catch(ignore(NOT_MODIFIED, NOT_FOUND));
    await this.#exits.get(id);
  }

  /** Succeeds for a container that `docker rm` has already removed, so that its pod can restart or terminate. */
  async removeContainer(id: string): Promise<void> {
    await this.#docker.getContainer(id).remove({ force: true, v: true }).catch(ignore(NOT_FOUND, CONFLICT));
    await this.#exits.get(id);
  }

  async listContainers(): Promise<readonly ContainerStatus[]> {
    const found = await Promise.all((await this.#ownIds()).map((id) => this.#inspect(id)));
    const containers = found.filter((container) => container !== undefined);
    // Containers of an earlier process are adopted here, and their exits must be reported too.
    for (const container of containers) if (container.state.kind === 'running') this.#watchExit(container);
    return containers;
  }

  async containerStatus(id: string): Promise<ContainerStatus> {
    const container = await this.#inspect(id);
    if (container === undefined) throw new RuntimeError('no-such-container', `no container ${id}`);
    return container;
  }

  async containerLogs(id: string): Promise<readonly LogLine[]> {
    const options = { stdout: true, stderr: true, timestamps: true, tail: this.#options.logLinesMax ?? LOG_LINES_MAX };
    const frames = await this.#docker.getContainer(id).logs(options).catch(ignore(NOT_FOUND, CONFLICT));
    if (frames === undefined) throw new RuntimeError('no-such-container', `no container ${id}`);
    return toLogLines(frames);
  }

  events(listener: (event: ContainerEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#listeners.clear();
    this.#abort.abort();
    await Promise.allSettled(this.#creations);
    await Promise.all((await this.#ownIds()).map((id) => this.removeContainer(id)));
  }

  async #pull(image: string): Promise<void> {
    if (this.#options.pull === 'never') throw imageNotFound(image, 'not on the engine, and pulling is turned off');
    // Without a tag, the engine would pull every tag of the repository.
    const reference = /[:@][^/]*$/.test(image) ? image : `${image}:latest`;
    const progress = await this.#docker.pull(reference, { abortSignal: this.#abort.signal });
    for await (const line of createInterface({ input: progress })) {
      const problem = line === '' ? undefined : textAt(JSON.parse(line), 'error');
      if (problem !== undefined) throw imageNotFound(image, problem);
    }
  }

  async #ownIds(): Promise<readonly string[]> {
    const filters = { label: [`${OWNER_LABEL}=${this.#options.owner}`] };
    return (await this.#docker.listContainers({ all: true, filters })).map(({ Id }) => Id);
  }

  async #inspect(id: string): Promise<ContainerStatus | undefined> {
    const info = await this.#docker.getContainer(id).inspect().catch(ignore(NOT_FOUND));
    return info === undefined ? undefined : toContainerStatus(info);
  }

  #watchExit(started: ContainerStatus): void {
    if (this.#exits.has(started.id)) return;
    const reported = this.#waitForExit(started).then((container) => {
      this.#exits.delete(started.id);
      for (const listener of this.#listeners) listener({ kind: 'died', container });
    });
    this.#exits.set(started.id, reported);
  }

  /** Unlike the engine's event stream, a wait request cannot miss an exit that happens while the connection is down. */
  async #waitForExit(started: ContainerStatus): Promise<ContainerStatus> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      try {
        await this.#docker.getContainer(started.id).wait({ abortSignal: signal }).catch(ignore(NOT_FOUND));
        const container = await this.#inspect(started.id);
        if (container === undefined) break;
        if (container.state.kind === 'exited') return container;
      } catch {
        await sleep(RECONNECT_MS, undefined, { signal }).catch(() => undefined);
      }
    }
    return asKilled(started);
  }
}

/** The status of a container that was removed by force, which sends SIGKILL. */
function asKilled(container: ContainerStatus): ContainerStatus {
  const { state } = container;
  if (state.kind !== 'running') return container;
  return { ...container, state: { kind: 'exited', exitCode: 137, startedAt: state.startedAt, finishedAt: Date.now() } };
}

function imageNotFound(image: string, reason: string): RuntimeError {
  return new RuntimeError('image-not-found', `image ${image}: ${reason}`);
}

/** A rejection handler that turns these statuses into undefined. */
function ignore(...statuses: readonly unknown[]): (error: unknown) => undefined {
  return (error) => {
    if (!statuses.includes(statusCodeOf(error))) throw error;
  };
}
