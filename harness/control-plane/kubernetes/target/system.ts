import type { Level, RunningSystem, SystemUnderTest } from '../../scenario-runner/index.ts';
import type { Connection } from './connection.ts';
import { skippingEarlierRuns } from './earlier-runs.ts';
import { awaitRunTrace, type TraceWaitOptions } from './run-trace.ts';
import { Workspace } from './workspace.ts';

export interface TargetSystemOptions extends TraceWaitOptions {
  readonly connection: Connection;
  /** An existing, empty namespace. Default: a new one for each run. */
  readonly namespace?: string | undefined;
  /** Below `kubernetes`, the target need not have namespaces. */
  readonly level?: Level | undefined;
  /** The image of new pods, and the image that rollouts switch to. */
  readonly images: readonly [string, string];
}

/** A control plane that is already running. Starting it opens a namespace, and stopping it deletes the run's objects. */
export function createTargetSystem(options: TargetSystemOptions): SystemUnderTest {
  return { name: `the run on ${options.connection.server}`, external: true, start: () => start(options) };
}

async function start(options: TargetSystemOptions): Promise<RunningSystem> {
  const workspace = new Workspace(options.connection, options.namespace);
  const { level = 'kubernetes' } = options;
  let { readTrace } = options;
  let startMarker: string;
  let isKubernetes: boolean;
  try {
    isKubernetes = await workspace.hasVersion();
    if (level === 'kubernetes') await workspace.open();
    else if (await workspace.openOrUseDefault()) readTrace = await skippingEarlierRuns(readTrace, workspace.namespace);
    startMarker = await workspace.mark('start');
  } catch (error) {
    await workspace.close();
    throw error;
  }
  const { namespace } = workspace;
  let hasWritten = false;
  const cannotPause = (): Promise<never> =>
    Promise.reject(new Error('its components cannot be paused through the API'));
  return {
    apiUrl: options.connection.server,
    traceUrl: '',
    namespace,
    images: options.images,
    ...(isKubernetes && { followsKubernetes: true }),
    shared: { openProbeNamespace: () => workspace.openProbeNamespace() },
    fetch: (url, init) => {
      hasWritten ||= init.method !== 'GET';
      return workspace.fetch(url, init);
    },
    // A scenario that only reads, as shrinking may try, has no events on a target that does not record reads.
    readTrace: async (signal) =>
      !hasWritten
        ? { value: { events: [], begun: true, ended: true }, diagnostics: [] }
        : awaitRunTrace(
            { namespace, startMarker, endMarker: await workspace.mark('end'), objectNames: workspace.objectNames() },
            { ...options, readTrace },
            signal,
          ),
    pause: cannotPause,
    resume: cannotPause,
    // The target keeps running. `readTrace` waits until the namespace is quiet.
    finish: () => Promise.resolve(),
    stop: () => workspace.close(),
  };
}
