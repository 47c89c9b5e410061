/** Starts a command so that it can be stopped together with every process that it starts. */
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import spawn from 'cross-spawn';
import { problem, reasonOf, type Problem } from '../files.ts';
import { shellWord, WINDOWS_SHELL } from '../shell-word.ts';

const STDERR = 2;

export type Environment = Readonly<NodeJS.ProcessEnv>;

/** A command and its descendants. On POSIX systems, a descendant that starts its own group, as daemons do, is not included. */
export interface ProcessGroup {
  readonly leader: ChildProcess;
  readonly signal: (name: NodeJS.Signals) => void;
  /** Describes each process that is still running. On Windows, only the command itself is known. */
  readonly members: () => readonly string[];
  /** Until this is called, the group is killed if this process ends. */
  readonly release: () => void;
}

/** The command's output goes to the file descriptor `output`, or else to standard error, which keeps standard output free for the verdict. */
export function startGroup(
  command: readonly string[],
  env: Environment,
  { platform, start } = { platform: process.platform, start: spawn },
  { output, folder }: { readonly output?: number | undefined; readonly folder?: string | undefined } = {},
): ProcessGroup {
  const [program = '', ...args] = command;
  const options: SpawnOptions = {
    env,
    cwd: folder,
    stdio: output === undefined ? ['inherit', STDERR, STDERR] : ['ignore', output, output],
  };
  if (platform !== 'win32') return posixGroup(() => start(program, args, { ...options, detached: true }));
  // cmd.exe does not understand Node's \" for a quote. With /s, it removes the outer quotes and runs the rest as it is.
  const isShellLine = command.slice(0, -1).join(' ') === WINDOWS_SHELL.join(' ');
  const leader = isShellLine
    ? start(program, args.with(-1, `"${args.at(-1) ?? ''}"`), { ...options, windowsVerbatimArguments: true })
    : start(program, args, options);
  return windowsGroup(leader, start.sync);
}

/** The error for a command that could not be started. */
export const cannotRun = ([program = '']: readonly string[], error: unknown): Problem =>
  problem('CLI413', program, `cannot run the command: ${reasonOf(error)}`, hintForProgram(program, error));

function hintForProgram(program: string, error: unknown): string {
  const file = shellWord(program);
  const interpreter = `name its interpreter first, as in -- node ${file} or -- sh ${file}`;
  if (String(error).includes('EACCES')) return `make it executable with chmod +x ${file}, or ${interpreter}`;
  // A name without a folder is looked up only in PATH, and a #! line may name a program that is missing.
  if (existsSync(program)) return `give its path, as in ./NAME, and check its #! line; or ${interpreter}`;
  return "check its name; for pipes, && or VAR=value, use -- sh -c '...'";
}

function windowsGroup(leader: ChildProcess, run: typeof spawn.sync): ProcessGroup {
  const isRunning = (): boolean => leader.pid !== undefined && leader.exitCode === null && leader.signalCode === null;
  const kill = (): void => {
    if (!isRunning()) return;
    run('taskkill', ['/pid', String(leader.pid), '/t', '/f'], { stdio: 'ignore' });
    leader.kill();
  };
  process.on('exit', kill);
  return {
    leader,
    signal: (name) => {
      // The console has already sent Ctrl-C to all its processes. Windows has no other way to ask a process to stop.
      if (name !== 'SIGINT') kill();
    },
    members: () => (isRunning() ? [`pid ${String(leader.pid)}`] : []),
    release: () => process.off('exit', kill),
  };
}

/**
 * A shell script that kills the group if asdrawn gets SIGKILL, on which no handler can run. It reads the group's ID
 * from a pipe, and acts if the pipe closes without a second line.
 */
const GUARD = 'read group && { read line || kill -s KILL -- -$group; }';

/** Starts a shell script that outlives this process, and reads from a pipe. */
export function startGuard(...args: readonly string[]): ChildProcess {
  const guard = spawn('/bin/sh', ['-c', ...args], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
  guard.on('error', () => undefined).stdin?.on('error', () => undefined);
  return guard;
}

/** Removes a temporary folder if a signal ends this process before `dispose`. Without /bin/sh, the folder stays. */
export function removedOnKill(folder: string): { readonly dispose: () => Promise<void> } {
  const guard = startGuard('read line || rm -rf -- "$1"', 'sh', folder);
  return {
    dispose: () => {
      guard.stdin?.end('\n');
      return Promise.resolve();
    },
  };
}

function posixGroup(startLeader: () => ChildProcess): ProcessGroup {
  const guard = startGuard(GUARD);
  let leader: ChildProcess | undefined;
  try {
    leader = startLeader();
  } finally {
    if (leader?.pid === undefined) guard.stdin?.end();
    else guard.stdin?.write(`${leader.pid}\n`);
  }
  const { pid } = leader;
  if (pid === undefined) return { leader, signal: () => undefined, members: () => [], release: () => undefined };
  const signal = (name: NodeJS.Signals | 0): boolean => {
    try {
      return process.kill(-pid, name);
    } catch {
      return false;
    }
  };
  // The group has left the terminal's session, so Ctrl-Z and resizing reach it only through us.
  const handlers = Object.entries({
    exit: () => signal('SIGKILL'),
    SIGTSTP: () => signal('SIGSTOP') && process.kill(process.pid, 'SIGSTOP'),
    SIGCONT: () => signal('SIGCONT'),
    SIGWINCH: () => signal('SIGWINCH'),
  });
  for (const [event, handler] of handlers) process.on(event, handler);
  return {
    leader,
    signal,
    members: () => (signal(0) ? (linuxMembers(pid) ?? [`process group ${pid}`]) : []),
    release: () => {
      for (const [event, handler] of handlers) process.off(event, handler);
      guard.stdin?.end('\n');
    },
  };
}

const linuxMembers = (group: number): readonly string[] | undefined =>
  linuxProcesses()?.flatMap((one) => (one.group === group ? `${one.name} (pid ${one.pid})` : []));

/** Leaves out zombies, which stay in their group for ever in a container without an init process. Null without /proc. */
export function linuxProcesses(): readonly { pid: number; name: string; group: number }[] | null {
  const statusOf = (pid: string): readonly string[] =>
    /^\d+ \((.*)\) (\S) \d+ (\d+) /s.exec(procFile(pid, 'stat')) ?? [];
  if (statusOf('self').length === 0) return null;
  return readdirSync('/proc')
    .filter((entry) => /^\d+$/.test(entry))
    .flatMap((pid) => {
      const [, name = '', state = 'Z', group] = statusOf(pid);
      return state === 'Z' ? [] : [{ pid: Number(pid), name, group: Number(group) }];
    });
}

/** A file of a process in /proc. Empty if the process has ended, or the file cannot be read. */
export function procFile(pid: string | number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}
