import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../../../../testing/cli/built-cli.ts';
import { linuxProcesses } from '../../../../processes/process-group.ts';

const SPEC = join(process.cwd(), 'docs/examples/shop/checkout.md');
const TEST = join(process.cwd(), 'harness/extras/spans/inject/testdata/careless-test.cjs');
/** No request is sent to these. */
const PROXIES = ['--proxy', 'API_URL=http://127.0.0.1:1', '--proxy', 'REDIS_URL=redis://127.0.0.1:1'];

const root = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

/** Resolves when the command has started its servers, or asdrawn has ended. */
async function startFuzz(ending: 'hang' | 'crash', ...flags: string[]) {
  const cwd = mkdtempSync(join(root, 'case-'));
  const file = join(cwd, 'started.json');
  const args = [BUILT_CLI, 'fuzz', SPEC, ...PROXIES, '--quiet-period', '0', ...flags];
  const child = spawn(process.execPath, [...args, '--', process.execPath, TEST, file, ending], {
    cwd,
    env: { ...process.env, TMPDIR: cwd },
    stdio: 'ignore',
  });
  const exited = once(child, 'exit').then(() => child.exitCode ?? child.signalCode);
  while (!existsSync(file) && child.exitCode === null) await delay(20);
  return { child, exited, file };
}

function isRunning(pid: number): boolean {
  try {
    // A zombie has ended, although it can still be signalled.
    return linuxProcesses()?.some((one) => one.pid === pid) ?? process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** The command's processes that still run, and the ports of the run that still accept connections. */
async function leftovers(file: string): Promise<string[]> {
  const { pids, ports } = JSON.parse(readFileSync(file, 'utf8')) as { pids: number[]; ports: number[] };
  const open = ports.map(async (port) => {
    const socket = connect(port, '127.0.0.1');
    // A proxy whose target is down resets the connection, and that may be seen before `connect`.
    const isOpen = await once(socket, 'connect').then(
      Boolean,
      (error: unknown) => (error as NodeJS.ErrnoException).code !== 'ECONNREFUSED',
    );
    socket.destroy();
    return isOpen ? [`port ${port}`] : [];
  });
  return [...pids.filter(isRunning).map((pid) => `pid ${pid}`), ...(await Promise.all(open)).flat()];
}

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)('after %s, no process or port is left', async (signal, code) => {
  const { child, exited, file } = await startFuzz('hang');
  expect(await leftovers(file)).toHaveLength(8);
  child.kill(signal);
  expect(await exited).toBe(code);
  expect(await leftovers(file)).toEqual([]);
});

test('after a timeout, no process or port is left', async () => {
  let run = await startFuzz('hang', '--timeout', '1s');
  // On a busy machine, the servers may need longer to start.
  if (!existsSync(run.file)) run = await startFuzz('hang', '--timeout', '15s');
  expect(await run.exited).toBe(2);
  expect(await leftovers(run.file)).toEqual([]);
});

test('after a crash of the command, no process or port is left', async () => {
  const { exited, file } = await startFuzz('crash');
  expect(await exited).toBe(2);
  expect(await leftovers(file)).toEqual([]);
});

test('after SIGKILL of asdrawn, the processes and ports go too', async () => {
  const { child, exited, file } = await startFuzz('hang');
  child.kill('SIGKILL');
  await exited;
  for (let tries = 0; tries < 200 && (await leftovers(file)).length > 0; tries++) await delay(50);
  expect(await leftovers(file)).toEqual([]);
});
