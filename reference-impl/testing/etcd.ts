import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Daemon, freePorts } from './daemon.ts';

/** A single-member etcd on loopback. */
export interface Etcd {
  /** `HOST:PORT` of the client API. */
  readonly address: string;
  /** Kills the server and starts it again on the same port and data. */
  restart(): Promise<void>;
  /** Kills the server and deletes its data. */
  stop(): Promise<void>;
}

/** Starts an empty etcd from the `etcd` program on PATH. */
export async function startEtcd(): Promise<Etcd> {
  const dir = await mkdtemp(join(tmpdir(), 'asdrawn-etcd-'));
  const [address = '', peer = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const args = [
    '--data-dir=data',
    `--listen-client-urls=http://${address}`,
    `--advertise-client-urls=http://${address}`,
    `--listen-peer-urls=http://${peer}`,
    `--initial-advertise-peer-urls=http://${peer}`,
    `--initial-cluster=default=http://${peer}`,
    // A single member cannot lose an election, so a short timeout only makes it start sooner.
    '--heartbeat-interval=4',
    '--election-timeout=20',
  ];
  let daemon = new Daemon('etcd', args, dir);
  const ready = (): Promise<void> => daemon.ready(() => daemon.output.includes('ready to serve client requests'));
  const etcd: Etcd = {
    address,
    restart: async () => {
      await daemon.stop();
      daemon = new Daemon('etcd', args, dir);
      await ready();
    },
    stop: async () => {
      await daemon.stop();
      await rm(dir, { recursive: true, force: true });
    },
  };
  try {
    await ready();
  } catch (error) {
    await etcd.stop();
    throw error;
  }
  return etcd;
}
