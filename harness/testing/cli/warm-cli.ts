/** Runs command lines in one long-lived process, because starting the CLI costs more than a small check. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { closeSync, fstatSync, ftruncateSync, mkdtempSync, openSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { BUILT_CLI } from './built-cli.ts';
import { isDeepRun } from '../jest/case-count.ts';

/** As from `spawnSync`. The output includes that of a recorded command. */
export interface CliResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** One run of the CLI. */
export interface CliRequest {
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

type Descriptors = Readonly<Record<'requests' | 'exitCodes' | 'stdout' | 'stderr', number>>;

let server: Descriptors | undefined;

/** A deep run starts the built CLI each time. A test of signals, standard input or the bundle must do so itself. */
export function runCli(
  args: readonly string[],
  { cwd = '.', env = process.env }: Partial<Omit<CliRequest, 'args'>> = {},
): CliResult {
  if (isDeepRun || process.platform === 'win32')
    return spawnSync(process.execPath, [BUILT_CLI, ...args], { cwd, env, encoding: 'utf8' });
  server ??= startServer();
  writeFileSync(server.requests, `${JSON.stringify({ args, cwd: resolve(cwd), env })}\n`);
  const exitCode = Buffer.alloc(1);
  const hasCrashed = readSync(server.exitCodes, exitCode) === 0;
  const result = { status: exitCode.readUInt8(), stdout: drain(server.stdout), stderr: drain(server.stderr) };
  if (!hasCrashed) return result;
  server = undefined;
  throw new Error(`The CLI has crashed:\n${result.stderr}`);
}

/** Named pipes can be read synchronously. The server ends with this process, when its requests close. */
function startServer(): Descriptors {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-warm-cli-'));
  const open = (name: string, flags: string): number => openSync(join(folder, name), flags);
  execFileSync('mkfifo', ['requests', 'exit-codes'], { cwd: folder });
  // Opening a pipe waits for its other end, except with `r+`.
  const requests = open('requests', 'r+');
  const otherEnds = [open('requests', 'r'), open('exit-codes', 'r+')];
  const own = { requests, exitCodes: open('exit-codes', 'r'), stdout: open('out', 'a+'), stderr: open('err', 'a+') };
  rmSync(folder, { recursive: true });
  const args = ['--single-threaded-gc', '--import=../jest/register-hooks.mjs', 'warm-cli-server.ts'];
  spawn(process.execPath, args, {
    cwd: import.meta.dirname,
    stdio: ['ignore', own.stdout, own.stderr, ...otherEnds],
  }).unref();
  otherEnds.forEach(closeSync);
  return own;
}

function drain(file: number): string {
  const content = Buffer.alloc(fstatSync(file).size);
  readSync(file, content, { position: 0 });
  ftruncateSync(file);
  return content.toString();
}
