import type Docker from 'dockerode';
import type { ContainerConfig, ContainerState, ContainerStatus, LogLine } from './types.ts';

/** The label that says which node of which cluster a container belongs to. */
export const OWNER_LABEL = 'asdrawn.owner';
/** Holds the container's configuration, so that a restarted kubelet can adopt the container. */
const CONFIG_LABEL = 'asdrawn.config';
const FRAME_HEADER_BYTES = 8;

/** Creates a client for the engine at exactly this socket. */
export async function connectToDocker(socketPath: string): Promise<Docker> {
  const { default: Client } = await import('dockerode');
  // dockerode prefers a host from DOCKER_HOST to the socket, unless the host is overridden too.
  return new Client({ socketPath, host: undefined, port: undefined, protocol: 'http' });
}

/** The request that creates a container. It gets no network, mounts or extra privileges. */
export function toCreateOptions(config: ContainerConfig, owner: string): Docker.ContainerCreateOptions {
  const { name, podName, podNamespace, podUid, attempt } = config;
  return {
    name: ['asdrawn', name, podName, podNamespace, podUid, attempt].join('_'),
    Image: config.image,
    Env: Object.entries(config.env).map(([key, value]) => `${key}=${value}`),
    // Not the io.kubernetes.* labels: a real kubelet on the same engine would remove those containers as orphans.
    Labels: { [OWNER_LABEL]: owner, [CONFIG_LABEL]: JSON.stringify(config) },
    HostConfig: { NetworkMode: 'none' },
  };
}

/** Converts the engine's description of a container that `toCreateOptions` created. */
export function toContainerStatus({ Id, Config, State }: Docker.ContainerInspectInfo): ContainerStatus {
  const config = JSON.parse(Config.Labels[CONFIG_LABEL] ?? '{}') as ContainerConfig;
  return { id: Id, config, state: toState(State) };
}

function toState(state: Docker.ContainerInspectInfo['State']): ContainerState {
  if (state.Status === 'created') return { kind: 'created' };
  const startedAt = Date.parse(state.StartedAt);
  if (state.Running) return { kind: 'running', pid: state.Pid, startedAt };
  return { kind: 'exited', exitCode: state.ExitCode, startedAt, finishedAt: Date.parse(state.FinishedAt) };
}

/** Splits the engine's log reply: each frame has a header with its length, a timestamp, a space and one line. */
export function toLogLines(frames: Buffer): readonly LogLine[] {
  const lines: LogLine[] = [];
  for (let offset = 0; offset + FRAME_HEADER_BYTES <= frames.length;) {
    const start = offset + FRAME_HEADER_BYTES;
    offset = start + frames.readUInt32BE(offset + 4);
    const frame = frames.toString('utf8', start, offset);
    const space = frame.indexOf(' ');
    lines.push({ time: Date.parse(frame.slice(0, space)), text: frame.slice(space + 1) });
  }
  return lines;
}

/** The HTTP status of an error reply from the engine. Undefined for a connection error. */
export function statusCodeOf(error: unknown): unknown {
  return typeof error === 'object' && error !== null && 'statusCode' in error ? error.statusCode : undefined;
}
