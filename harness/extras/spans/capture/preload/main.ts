/** The preload of `--capture`. It runs first in each Node process and worker thread of the command. */
import { isMainThread } from 'node:worker_threads';
import { SETTINGS_VARIABLE, type PipeSettings } from '../record/packets.ts';
import { safely } from '../record/wrap.ts';
import { followChildren, followScripts } from './children.ts';
import { detachSockets } from './context.ts';
import type { Host } from './host.ts';
import { observeClients } from './http-client.ts';
import { observeServers } from './http-server.ts';
import { observeHttp2Clients } from './http2.ts';
import { openPipeSink } from './pipe-sink.ts';
import { observeUndici } from './undici.ts';

/** Marks that a preload has run. If another copy of asdrawn runs inside the command, a second preload is loaded too. */
const LOADED = Symbol.for('asdrawn.capture');
/** Package managers are not recorded, because their requests go to a registry. */
const PACKAGE_MANAGER = /(?:^|[\\/])(?:npm|npx|pnpm|pnpx|yarn|yarnpkg|corepack)(?:-cli|-[\d.]+)?(?:\.[cm]?js)?$/;

function start(settings: string): void {
  const { pipe, bodyBytesMax } = JSON.parse(settings) as PipeSettings;
  const argv = process.argv.slice(1);
  if (PACKAGE_MANAGER.test(argv[0] ?? '')) {
    followScripts(process);
    return;
  }
  const sink = openPipeSink(pipe);
  if (sink === undefined) return;
  const host: Host = { output: { sink, bodyBytesMax }, recordings: new WeakMap() };
  Object.defineProperty(globalThis, LOADED, { value: true });
  if (isMainThread) sink({ kind: 'process', pid: process.pid, parentPid: process.ppid, folder: process.cwd(), argv });
  detachSockets();
  observeServers(host);
  observeClients(host);
  observeHttp2Clients(host);
  observeUndici(host);
  followChildren(settings);
}

const settings = process.env[SETTINGS_VARIABLE];
if (settings !== undefined && !(LOADED in globalThis))
  safely(() => {
    start(settings);
  });
