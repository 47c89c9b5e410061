/** What all clusters of a grid share: a temporary folder, free ports, the processes, and the thread of the proxies. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { randomInt, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { packagePath } from '../../../sources/files/index.ts';
import { HOST } from './placeholders.ts';
import type { ProxyReply, ProxyRequest, Traffic } from './proxy-types.ts';

/** Below the ephemeral ports, so that no outgoing connection takes one. Listening on `port + count` reserves a port. */
const PORTS = { first: 20_000, count: 6_000, tries: 200 };
const IS_WINDOWS = process.platform === 'win32';

/**
 * A script that outlives this process. Each line of its input lists the running process groups. At the end of its input,
 * it kills those, and the processes that have left their groups, which Linux shows by the mark in their environment.
 */
const GUARD = `while read line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group"; done
for file in $(grep -lsF "$1" /proc/[0-9]*/environ); do folder=\${file%/environ}; kill -s KILL "\${folder#/proc/}"; done
rm -rf -- "$2"`;

/** A port that no other grid will choose until it is released. */
export interface Port {
  readonly number: number;
  readonly release: () => void;
}

/** A command that was started. */
export interface Started {
  /** Its exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>;
  /** Kills it with all that it has started. */
  readonly stop: () => Promise<void>;
}

export class Machine {
  readonly folder = mkdtempSync(join(tmpdir(), 'asdrawn-grid-'));
  readonly #mark = randomUUID();
  readonly #guard = spawn('/bin/sh', ['-c', GUARD, 'sh', `ASDRAWN_GRID=${this.#mark}`, this.folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  readonly #guardEnded = once(this.#guard, 'close').catch(() => undefined);
  readonly #groups = new Set<number>();
  readonly #thread = new Worker(packagePath(join('dist', 'preload', 'proxies.cjs')), { execArgv: [] });
  readonly #waiting = new Map<number, (reply: ProxyReply) => void>();
  #requests = 0;

  constructor() {
    this.#guard.stdin.on('error', () => undefined);
    this.#thread.on('message', (reply: ProxyReply) => this.#waiting.get(reply.id)?.(reply));
  }

  async ask(request: ProxyRequest): Promise<Traffic> {
    const id = ++this.#requests;
    const reply = await new Promise<ProxyReply>((resolve) => {
      this.#waiting.set(id, resolve);
      this.#thread.postMessage({ id, request });
    });
    this.#waiting.delete(id);
    if ('traffic' in reply) return reply.traffic;
    throw new FuzzError(`a proxy failed: ${reply.error}`, 'run the grid again');
  }

  /** Runs a line of the shell. Its standard output and its standard error are appended to these files. */
  start(command: string, cwd: string, files: readonly [output: string, errors: string]): Started {
    const descriptors = files.map((file) => openSync(file, 'a'));
    // Python holds back what it prints to a file.
    const env = { PYTHONUNBUFFERED: '1', ...process.env, ASDRAWN_GRID: this.#mark };
    const child = spawn(command, { shell: true, cwd, env, detached: !IS_WINDOWS, stdio: ['ignore', ...descriptors] });
    for (const descriptor of descriptors) closeSync(descriptor);
    const ended = once(child, 'exit').then(() => child.exitCode ?? String(child.signalCode), String);
    this.#track(child, 'add');
    const stop = async (): Promise<void> => {
      if (this.#groups.has(Number(child.pid))) kill(child);
      this.#track(child, 'delete');
      await ended;
    };
    return { ended, stop };
  }

  async freePort(): Promise<Port> {
    for (let tries = 0; tries < PORTS.tries; tries++) {
      const number = PORTS.first + randomInt(PORTS.count);
      const lock = await listen(number + PORTS.count);
      const probe = lock && (await listen(number));
      if (probe !== undefined)
        return once(probe.close(), 'close').then(() => ({ number, release: () => void lock?.close() }));
      lock?.close();
    }
    throw new FuzzError('no port is free', `free some ports from ${PORTS.first} to ${PORTS.first + 2 * PORTS.count}`);
  }

  /** The clusters must have been stopped. */
  async close(): Promise<void> {
    this.#guard.stdin.end();
    await Promise.all([this.#thread.terminate(), this.#guardEnded]);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  #track({ pid }: ChildProcess, change: 'add' | 'delete'): void {
    if (pid !== undefined) this.#groups[change](pid);
    this.#guard.stdin.write(`${[...this.#groups].join(' ')}\n`);
  }
}

function kill({ pid }: ChildProcess): void {
  try {
    if (IS_WINDOWS) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    else process.kill(-Number(pid), 'SIGKILL');
  } catch {
    // All its processes have ended.
  }
}

/** Undefined if the port is in use. */
async function listen(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  return once(server.listen(port, HOST), 'listening').then(
    () => server,
    () => undefined,
  );
}
