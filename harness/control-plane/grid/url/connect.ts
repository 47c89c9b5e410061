/** Makes a plane of a server. Its trace is read once before anything is created. */
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { followTrace } from '../../../sources/endpoint/index.ts';
import { loadTarget, TargetError } from '../../kubernetes/index.ts';
import { asError, PLAIN_START, type SystemUnderTest } from '../../scenario-runner/index.ts';
import type { GridServer, Plane, Temporary } from '../types.ts';
import { Client } from './client.ts';
import { Delays } from './delays.ts';
import { REQUEST_MS } from './http.ts';
import type { ServerOptions } from './options.ts';
import { ServerPlane } from './server-plane.ts';
import { errorOf, TraceWindow } from './trace-window.ts';

/** Throws `FuzzError` if an address is invalid, or the endpoint serves no trace. */
export async function connect(
  { target, endpoint, isTemporary = false }: GridServer & Temporary,
  options: ServerOptions,
): Promise<ServerPlane> {
  const { namespace = 'default', images = ['pause', 'pause:2'], signal = new AbortController().signal } = options;
  const trace = { timeoutMs: REQUEST_MS, pollMs: REQUEST_MS, ...options.trace, signal };
  const server = await serverUrl(target);
  const follower = await followTrace(endpoint, trace);
  if ('code' in follower) throw errorOf(follower);
  const window = new TraceWindow(follower, options);
  await window.poll();
  const { source, headers } = follower.target;
  const access = { headers: { ...headers, ...trace.headers }, timeoutMs: trace.timeoutMs, signal };
  const delays = new Delays(source, access);
  // The headers may hold credentials, which are meant for the endpoint's server alone.
  const isOneServer = new URL(server).origin === new URL(source).origin;
  const client = new Client({ server, namespace, images }, isOneServer ? access : { ...access, headers: {} });
  return new ServerPlane({ client, window, delays, isTemporary, fixedTiming: await delays.reset() }, options);
}

/** Starts the system once for the whole grid, and stops it with the plane. */
export async function startAndConnect(system: SystemUnderTest, options: ServerOptions): Promise<Plane> {
  const { signal = new AbortController().signal } = options;
  const running = await system.start(PLAIN_START, { signal }).catch((error: unknown) => {
    throw new FuzzError(`${system.name} did not start: ${asError(error).message}`, 'see its output for the cause');
  });
  const { apiUrl: target, traceUrl: endpoint, namespace, images } = running;
  try {
    const plane = await connect({ target, endpoint, isTemporary: true }, { ...options, namespace, images });
    return {
      isSimulated: false,
      play: (scenarios, schedule) => plane.play(scenarios, schedule),
      routesOf: (contract, recordings) => plane.routesOf(contract, recordings),
      readLateEvents: () => plane.readLateEvents(),
      fixedTiming: () => plane.fixedTiming(),
      close: () => plane.close().finally(() => running.stop()),
    };
  } catch (error) {
    await running.stop();
    throw error;
  }
}

async function serverUrl(target: string): Promise<string> {
  try {
    return (await loadTarget()).parseServerUrl(target);
  } catch (error) {
    throw error instanceof TargetError ? new FuzzError(`${error.code} ${error.message}`, error.hint) : error;
  }
}
