/** The command line of `npm run cluster`. */
import { parseArgs } from 'node:util';
import type { BackendOptions } from './backends.ts';
import type { ClusterOptions } from './cluster.ts';
import { QUEUED_EVENTS_MAX } from './housekeeping/index.ts';
import { LOG_LINES_MAX } from './runtime/index.ts';

export const USAGE = `Usage: npm run cluster -- [options]

Starts the reference control plane on loopback.

  --nodes N                 number of worker nodes (default: 2)
  --port PORT               port of the Kubernetes API (default: 8001)
  --trace-port PORT         port of the trace endpoint (default: any free port)
  --data-dir DIR            keep the cluster's objects in this folder (default: in memory)
  --store etcd://HOST:PORT  keep them in an etcd instead
  --runtime process|docker  how to run containers (default: process)
  --docker-socket PATH      socket of the Docker Engine; required with --runtime docker
  --pull missing|never      whether Docker pulls images that it does not have (default: missing)
  --free                    let watch events overtake the reply to the write, as Kubernetes does
  --as-drawn                follow the ReplicaSet diagram to the letter, where Kubernetes does not
  --mutant NAME             enable a planted bug; can be repeated
  --event-ttl SECONDS       how long "kubectl events" shows an event (default: 3600)
  --max-queued-events N     events that may wait to be written (default: ${QUEUED_EVENTS_MAX})
  --max-log-lines N         lines that "kubectl logs" shows per container (default: ${LOG_LINES_MAX})
  --max-body-mb N           size limit of a request body (default: 3)
  --max-trace-events N      trace events kept in memory (default: 200000)

Examples:
  npm run cluster -- --nodes 3 --data-dir .cluster
  npm run cluster -- --store etcd://127.0.0.1:2379`;

const FLAGS = {
  help: { type: 'boolean', short: 'h', default: false },
  nodes: { type: 'string', default: '2' },
  port: { type: 'string', default: '8001' },
  'trace-port': { type: 'string', default: '0' },
  'data-dir': { type: 'string' },
  store: { type: 'string' },
  runtime: { type: 'string', default: 'process' },
  'docker-socket': { type: 'string' },
  pull: { type: 'string', default: 'missing' },
  free: { type: 'boolean', default: false },
  'as-drawn': { type: 'boolean', default: false },
  mutant: { type: 'string', multiple: true },
  'event-ttl': { type: 'string', default: '3600' },
  'max-queued-events': { type: 'string', default: String(QUEUED_EVENTS_MAX) },
  'max-log-lines': { type: 'string', default: String(LOG_LINES_MAX) },
  'max-body-mb': { type: 'string', default: '3' },
  'max-trace-events': { type: 'string', default: '200000' },
} as const;

export interface CommandLine {
  readonly isHelp: boolean;
  readonly cluster: ClusterOptions;
  readonly backends: BackendOptions;
}

/** Parses the arguments. Throws an error whose message names the problem and the fix. */
export function parseCommandLine(args: readonly string[]): CommandLine {
  const { values } = parseArgs({ args: [...args], options: FLAGS });
  const integer = (flag: keyof typeof FLAGS, min: number, max: number): number => {
    const value = Number(values[flag]);
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    throw new Error(`--${flag} must be an integer from ${min} to ${max}`);
  };
  return {
    isHelp: values.help,
    cluster: {
      nodes: integer('nodes', 1, 1000),
      port: integer('port', 0, 65_535),
      tracePort: integer('trace-port', 0, 65_535),
      dispatch: values.free ? 'free' : 'respond-first',
      isAsDrawn: values['as-drawn'],
      mutants: values.mutant ?? [],
      replyDelaysMs: [],
      watchDelaysMs: [],
      housekeeping: {
        eventTtlMs: integer('event-ttl', 1, 2_000_000) * 1000,
        queuedEventsMax: integer('max-queued-events', 1, 1_000_000),
      },
      bodyBytesMax: integer('max-body-mb', 1, 500) * 1024 * 1024,
      traceEventsMax: integer('max-trace-events', 1, 10_000_000),
    },
    backends: {
      store: parseStore(values.store, values['data-dir']),
      runtime: parseRuntime(values.runtime, values['docker-socket'], values.pull),
      logLinesMax: integer('max-log-lines', 1, 10_000_000),
    },
  };
}

function parseStore(url: string | undefined, dir: string | undefined): BackendOptions['store'] {
  if (dir === '') throw new Error('--data-dir needs the path of a folder');
  if (url === undefined) return dir === undefined ? { kind: 'memory' } : { kind: 'folder', dir };
  if (dir !== undefined) throw new Error('--store and --data-dir both choose the store; use one of them');
  const address = /^etcd:\/\/((?:[\w.-]+|\[[\da-f:]+\]):\d{1,5})\/?$/i.exec(url)?.[1];
  if (address === undefined) throw new Error('--store must have the form etcd://HOST:PORT');
  return { kind: 'etcd', address };
}

function parseRuntime(kind: string, socket: string | undefined, pull: string): BackendOptions['runtime'] {
  if (kind !== 'process' && kind !== 'docker') throw new Error('--runtime must be "process" or "docker"');
  if (pull !== 'missing' && pull !== 'never') throw new Error('--pull must be "missing" or "never"');
  if (kind === 'process') {
    if (socket !== undefined) throw new Error('--docker-socket needs --runtime docker');
    return { kind };
  }
  const socketPath = socket?.replace(/^unix:\/\//, '') ?? '';
  // The API has no authentication, so giving it an engine must be an explicit choice.
  if (socketPath === '')
    throw new Error(
      '--runtime docker needs the engine\'s socket: add --docker-socket PATH ("docker context ls" shows it)',
    );
  return { kind, socketPath, pull };
}
