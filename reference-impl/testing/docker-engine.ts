import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import type Docker from 'dockerode';
import { connectToDocker } from '../runtime/index.ts';
import { Daemon, findProgram } from './daemon.ts';

/** A private Docker Engine without a network. */
export interface DockerEngine {
  readonly socketPath: string;
  /** Creates an image that runs a BusyBox shell script. No registry is involved. */
  addImage(name: string, script: string): Promise<void>;
  /** Stops the engine and deletes its images and containers. */
  stop(): Promise<void>;
}

const PROGRAMS = ['dockerd', 'containerd', 'runc', 'busybox', 'unshare', 'tar'];
const START_MS = 30_000;
const STOP_MS = 15_000;

/** Starts an engine and runs one container on it. Returns the reason as text if this machine cannot do that. */
export async function startDockerEngine(): Promise<DockerEngine | string> {
  const missing = PROGRAMS.find((program) => findProgram(program) === undefined);
  if (missing !== undefined) return `${missing} is not on PATH`;
  if (process.getuid?.() !== 0) return 'dockerd needs root';
  const dir = await mkdtemp(join(tmpdir(), 'asdrawn-docker-'));
  const socketPath = join(dir, 'docker.sock');
  const docker = await connectToDocker(socketPath);
  const daemons: Daemon[] = [];
  const engine: DockerEngine = {
    socketPath,
    addImage: async (repo, script) => {
      const changes = `CMD ${JSON.stringify(['/busybox', 'sh', '-c', script])}`;
      await text(await docker.importImage(join(dir, 'image.tar'), { repo, changes }));
    },
    stop: async () => {
      for (const daemon of daemons.toReversed()) await daemon.stop(STOP_MS);
      await rm(dir, { recursive: true, force: true });
    },
  };
  try {
    await writeFiles(dir, socketPath);
    const containerd = new Daemon('containerd', ['--config', 'containerd.toml'], dir);
    daemons.push(containerd);
    await containerd.ready(() => existsSync(join(dir, 'containerd.sock')), START_MS);
    // In an empty network namespace, the engine can neither change the machine's network nor reach a registry.
    const dockerd = new Daemon('unshare', ['--net', 'dockerd', '--config-file', 'daemon.json'], dir);
    daemons.push(dockerd);
    await dockerd.ready(() => docker.ping().then(() => true), START_MS);
    await runProbe(engine, docker);
    return engine;
  } catch (error) {
    await engine.stop();
    return `no engine could run a container: ${String(error).trim().split('\n').at(-1) ?? ''}`;
  }
}

async function writeFiles(dir: string, socketPath: string): Promise<void> {
  const quoted = (name: string): string => JSON.stringify(join(dir, name));
  const containerd = [
    'version = 2',
    `root = ${quoted('containerd')}`,
    `state = ${quoted('state')}`,
    'disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt"]',
    `[grpc]\naddress = ${quoted('containerd.sock')}`,
  ];
  const dockerd = {
    hosts: [`unix://${socketPath}`],
    containerd: join(dir, 'containerd.sock'),
    'data-root': join(dir, 'data'),
    'exec-root': join(dir, 'run'),
    pidfile: join(dir, 'docker.pid'),
    'deprecated-key-path': join(dir, 'key.json'),
    'storage-driver': 'vfs',
    bridge: 'none',
    iptables: false,
    'ip-forward': false,
    'ip-masq': false,
  };
  await writeFile(join(dir, 'containerd.toml'), containerd.join('\n'));
  await writeFile(join(dir, 'daemon.json'), JSON.stringify(dockerd));
  await copyFile(findProgram('busybox') ?? 'busybox', join(dir, 'busybox'));
  await promisify(execFile)('tar', ['-cf', 'image.tar', 'busybox'], { cwd: dir });
}

/** An engine may start and still be unable to run containers, or BusyBox may not be statically linked. */
async function runProbe(engine: DockerEngine, docker: Docker): Promise<void> {
  await engine.addImage('probe', 'exit 0');
  const container = await docker.createContainer({ Image: 'probe', HostConfig: { NetworkMode: 'none' } });
  await container.start();
  await container.wait();
  const { State } = await container.inspect();
  await container.remove();
  if (State.ExitCode !== 0) throw new Error(`busybox exited with ${State.ExitCode}; it must be statically linked`);
}
