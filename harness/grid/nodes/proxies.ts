/** Talks to the thread that runs the proxies of all clusters. */
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { packagePath } from '../../sources/files/index.ts';
import type { ProxyReply, ProxyRequest, Traffic } from './proxy-types.ts';

export class Proxies {
  readonly #thread = new Worker(packagePath(join('dist', 'preload', 'proxies.cjs')), { execArgv: [] });
  readonly #waiting = new Map<number, (reply: ProxyReply) => void>();
  #requests = 0;

  constructor() {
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

  async close(): Promise<void> {
    await this.#thread.terminate();
  }
}
