import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const OUTPUT_LENGTH_MAX = 16 * 1024;
const POLL_MS_MAX = 200;

/** A server process that is killed, at the latest, when this process exits. */
export class Daemon {
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #exited: Promise<void>;
  #hasExited = false;
  #output = '';

  constructor(program: string, args: readonly string[], cwd: string, variables: NodeJS.ProcessEnv = {}) {
    this.#name = program;
    // Only PATH is inherited, so that KUBECONFIG, DOCKER_HOST, ETCD_* and proxy settings cannot redirect the server.
    const env = { PATH: process.env['PATH'] ?? '', HOME: cwd, ...variables };
    // Its own process group keeps Ctrl-C away from it: the owner first cleans up, and then stops it.
    const child = spawn(program, args, { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    const keep = (chunk: Buffer | Error): void => {
      this.#output = (this.#output + chunk.toString()).slice(-OUTPUT_LENGTH_MAX);
    };
    const kill = (): void => void child.kill('SIGKILL');
    child.stdout.on('data', keep);
    child.stderr.on('data', keep);
    process.on('exit', kill);
    this.#child = child;
    this.#exited = once(child, 'exit')
      .catch(keep)
      .then(() => {
        this.#hasExited = true;
        process.off('exit', kill);
      });
  }

  /** The most recent output of the process. */
  get output(): string {
    return this.#output;
  }

  /** Waits until `isReady` returns true. Rejects with the last output if the process exits or time runs out. */
  async ready(isReady: () => boolean | Promise<boolean>, timeoutMs = 60_000): Promise<void> {
    const isInTime = await waitUntil(() => this.#hasExited || isReady(), timeoutMs);
    if (isInTime && !this.#hasExited) return;
    const problem = isInTime ? 'exited' : `was not ready after ${timeoutMs / 1000} s`;
    throw new Error(`${this.#name} ${problem}: ${this.#output.trim().split('\n').slice(-3).join('\n')}`);
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Sends SIGTERM, then SIGKILL after the grace period. A grace period of 0 sends only SIGKILL. */
  async stop(graceMs = 0): Promise<void> {
    this.signal(graceMs === 0 ? 'SIGKILL' : 'SIGTERM');
    const timer = setTimeout(() => this.#child.kill('SIGKILL'), graceMs);
    await this.#exited;
    clearTimeout(timer);
  }
}

/** Polls a condition, and returns false on timeout. A rejection counts as "not yet". */
export async function waitUntil(isMet: () => boolean | Promise<boolean>, timeoutMs: number): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  for (let pauseMs = 5; performance.now() < deadline; pauseMs = Math.min(pauseMs * 1.3, POLL_MS_MAX)) {
    if (await Promise.resolve(isMet()).catch(() => false)) return true;
    await sleep(pauseMs);
  }
  return false;
}

/** The full path of a program on PATH. */
export function findProgram(name: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** Distinct loopback ports that are free at the moment. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const addresses = servers.map((server) => server.address());
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return addresses.flatMap((address) => (typeof address === 'object' && address !== null ? [address.port] : []));
}
