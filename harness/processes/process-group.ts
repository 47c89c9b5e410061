/** Starts a command so that it can be stopped together with every process that it starts. */
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { spawn, spawnSync } from 'cross-spawn';
import { cancelGuard, guard, prepareGuard } from './guard.ts';
import { WINDOWS_SHELL } from './shell.ts';
import { signalGroup } from './signal-group.ts';

const STDERR = 2;

export type Environment = Readonly<NodeJS.ProcessEnv>;

/** Processes that are stopped together. */
export interface Processes {
  readonly signal: (name: NodeJS.Signals) => void;
  /** Describes each process that is still running. On Windows, only the command itself is known. */
  readonly members: () => readonly string[];
  /** Until this is called, they are killed if this process ends. */
  readonly release: () => void;
}

/** A command and its descendants. On POSIX systems, a descendant that starts its own group, as daemons do, is not included. */
export interface ProcessGroup extends Processes {
  readonly leader: ChildProcess;
}

/** Where a command runs, and the file descriptors that get its standard output and its standard error. */
interface Surroundings {
  readonly output?: number | undefined;
  /** Default: `output`. */
  readonly errors?: number | undefined;
  readonly folder?: string | undefined;
}

/** The command's output goes to the file descriptor `output`, or else to standard error, which keeps standard output free for the verdict. */
export function startGroup(
  command: readonly string[],
  env: Environment,
  { platform, start, run } = { platform: process.platform, start: spawn, run: spawnSync },
  { output, errors = output, folder }: Surroundings = {},
): ProcessGroup {
  const [program = '', ...args] = command;
  const options: SpawnOptions = {
    env,
    cwd: folder,
    stdio: output === undefined ? ['inherit', STDERR, STDERR] : ['ignore', output, errors],
  };
  if (platform !== 'win32') return posixGroup(() => start(program, args, { ...options, detached: true }));
  // cmd.exe does not understand Node's \" for a quote. With /s, it removes the outer quotes and runs the rest as it is.
  const isShellLine = command.slice(0, -1).join(' ') === WINDOWS_SHELL.join(' ');
  const leader = isShellLine
    ? start(program, args.with(-1, `"${args.at(-1) ?? ''}"`), { ...options, windowsVerbatimArguments: true })
    : start(program, args, options);
  return windowsGroup(leader, run);
}

function windowsGroup(leader: ChildProcess, run: typeof spawnSync): ProcessGroup {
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

/** The IDs of the groups that have not been released. */
const groups = new Set<number>();

/** Returns whether any group got the signal. */
const signalAll = (name: NodeJS.Signals): boolean => [...groups].filter((one) => signalGroup(one, name)).length > 0;

/** The groups have left the terminal's session, so Ctrl-Z and resizing reach them only through us. */
const HANDLERS = Object.entries({
  exit: () => signalAll('SIGKILL'),
  SIGTSTP: () => signalAll('SIGSTOP') && process.kill(process.pid, 'SIGSTOP'),
  SIGCONT: () => signalAll('SIGCONT'),
  SIGWINCH: () => signalAll('SIGWINCH'),
});

function posixGroup(startLeader: () => ChildProcess): ProcessGroup {
  prepareGuard();
  let leader: ChildProcess | undefined;
  try {
    leader = startLeader();
  } finally {
    if (leader?.pid === undefined) cancelGuard();
  }
  const { pid } = leader;
  if (pid === undefined) return { leader, signal: () => undefined, members: () => [], release: () => undefined };
  const unguard = guard(String(pid));
  if (groups.size === 0) for (const [event, handler] of HANDLERS) process.on(event, handler);
  groups.add(pid);
  return {
    leader,
    signal: (name) => signalGroup(pid, name),
    members: () => (signalGroup(pid, 0) ? (linuxMembers(pid) ?? [`process group ${pid}`]) : []),
    release: () => {
      groups.delete(pid);
      if (groups.size === 0) for (const [event, handler] of HANDLERS) process.off(event, handler);
      unguard();
    },
  };
}

const linuxMembers = (group: number): readonly string[] | undefined =>
  linuxProcesses()?.flatMap((one) => (one.group === group ? `${one.name} (pid ${one.pid})` : []));

/** A process as /proc shows it. */
export interface LinuxProcess {
  readonly pid: number;
  readonly name: string;
  readonly parent: number;
  readonly group: number;
}

/** Leaves out zombies, which stay in their group for ever in a container without an init process. Null without /proc. */
export function linuxProcesses(): readonly LinuxProcess[] | null {
  const statusOf = (pid: string): readonly string[] =>
    /^\d+ \((.*)\) (\S) (\d+) (\d+) /s.exec(procFile(pid, 'stat')) ?? [];
  if (statusOf('self').length === 0) return null;
  return readdirSync('/proc')
    .filter((entry) => /^\d+$/.test(entry))
    .flatMap((pid) => {
      const [, name = '', state = 'Z', parent, group] = statusOf(pid);
      return state === 'Z' ? [] : [{ pid: Number(pid), name, parent: Number(parent), group: Number(group) }];
    });
}

/** A file of a process, or of another folder, in /proc. Empty if the process has ended, or the file cannot be read. */
export function procFile(pid: string | number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}
