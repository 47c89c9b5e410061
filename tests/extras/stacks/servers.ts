import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, realpathSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run, runOrThrow, start, type Job } from './processes.ts';
import type { Stack } from './stacks.ts';

const CONDA_PACKAGES = {
  postgres: 'postgresql=17',
  'redis-server': 'redis-server=8.8',
  traefik: 'traefik=3.7',
  mongod: 'mongodb=8',
  'rabbitmq-server': 'rabbitmq-server=4.2',
  gradle: 'gradle=9.3',
};
const DEBIAN_POSTGRES = '/usr/lib/postgresql';
const NOBODY = 65534;

/** Makes a stack's programs available on this process's PATH. Missing servers are installed under `folder`. */
export async function installPrograms(
  stack: Pick<Stack, 'name' | 'toolchain' | 'servers'>,
  folder: string,
): Promise<void> {
  const absent = stack.toolchain.filter((program) => !locate(program));
  if (absent.length > 0) throw new Error(`not on PATH: ${absent.join(', ')}`);
  if (existsSync(DEBIAN_POSTGRES))
    for (const version of readdirSync(DEBIAN_POSTGRES)) appendToPath(join(DEBIAN_POSTGRES, version, 'bin'));

  const missing = stack.servers.filter((program) => !locate(program));
  if (missing.length === 0) return;
  if (!locate('micromamba'))
    throw new Error(`not on PATH: ${missing.join(', ')}. Install them, or micromamba, which then installs them.`);
  const prefix = join(folder, `${stack.name}-servers`);
  const packages = missing.map((program) => CONDA_PACKAGES[program]);
  await runOrThrow(['micromamba', 'create', '-y', '-p', prefix, '-c', 'conda-forge', ...packages]);
  appendToPath(join(prefix, 'bin'));
}

/** Starts an empty PostgreSQL server on loopback, and returns the variables that name it. */
export async function startPostgres(folder: string): Promise<NodeJS.ProcessEnv> {
  const bin = dirname(realpathSync(locate('postgres') ?? 'postgres'));
  const data = mkdtempSync(join(folder, 'postgres-'));
  // PostgreSQL refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : undefined;
  if (user) chownSync(data, user.uid, user.gid);
  const options = { cwd: data, ...user };
  await runOrThrow([join(bin, 'initdb'), '-D.', '-Upostgres', '-Atrust', '-EUTF8', '--no-locale', '-N'], options);
  const port = await freePort();
  const server = start([join(bin, 'postgres'), '-D.', '-h127.0.0.1', `-p${port}`, '-F', '-k', ''], options);
  await waitUntilReady(server, [join(bin, 'pg_isready'), '-h127.0.0.1', `-p${port}`, '-Upostgres']);
  return { PGHOST: '127.0.0.1', PGPORT: port, PGUSER: 'postgres', PGDATABASE: 'postgres', PGSSLMODE: 'disable' };
}

/** Starts an empty Redis server on loopback, and returns the variable that names it. */
export async function startRedis(folder: string): Promise<NodeJS.ProcessEnv> {
  const port = await freePort();
  const server = start(['redis-server', '--bind', '127.0.0.1', '--port', port, '--save', ''], { cwd: folder });
  await waitUntilReady(server, ['redis-cli', '-p', port, 'ping']);
  return { REDIS_URL: `redis://127.0.0.1:${port}` };
}

/** Waits until the probe succeeds. */
export async function waitUntilReady(server: Job, probe: readonly string[]): Promise<void> {
  for (let attempt = 0; attempt < 150; attempt++) {
    if ((await run(probe)).code === 0) return;
    await sleep(200);
  }
  await server.stop();
  const { stdout, stderr } = await server.result;
  throw new Error(`"${probe.join(' ')}" still fails after 30 s. The server's output:\n${stdout}${stderr}`);
}

export async function freePort(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return String(port);
}

function locate(program: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return folders.map((folder) => join(folder, program)).find((path) => existsSync(path));
}

function appendToPath(folder: string): void {
  process.env['PATH'] = [process.env['PATH'], folder].join(delimiter);
}
