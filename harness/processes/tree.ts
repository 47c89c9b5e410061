/** Stops a command with all its descendants, also those in other sessions. Only Linux shows more than its group. */
import { setTimeout as sleep } from 'node:timers/promises';
import { guard } from './guard.ts';
import { linuxProcesses, procFile, type LinuxProcess } from './process-group.ts';
import { signalGroup, signalProcess } from './signal-group.ts';

const POLL_MS = 2;
const WAIT_MS = 2000;

/** Processes that got SIGSTOP. They are killed if asdrawn ends before they get another signal. */
export interface Frozen {
  /** Whether all have stopped in time. Those of another user do not. */
  readonly hasStopped: Promise<boolean>;
  readonly release: (signal: 'SIGCONT' | 'SIGKILL') => void;
}

/** `mark` is in the environment of its descendants, and so finds those whose parent has ended. */
export function freezeTree(leader: number, mark: string): Frozen {
  signalGroup(leader, 'SIGSTOP');
  const members = new Set<number>();
  /** By group. The leader's has its guard already. */
  const guards = new Map<number, () => void>([[leader, () => undefined]]);
  const marked = new Map<number, boolean>();
  const isMarked = (pid: number): boolean =>
    marked.getOrInsertComputed(pid, () => procFile(pid, 'environ').includes(mark));
  const isNew = ({ pid, parent, group }: LinuxProcess): boolean =>
    !members.has(pid) && (group === leader || members.has(parent) || isMarked(pid));
  // A process that is not stopped yet may start another.
  for (let found; (found = (linuxProcesses() ?? []).filter(isNew)).length > 0;)
    for (const { pid, group } of found) {
      members.add(pid);
      guards.getOrInsertComputed(group, () => guard(String(group)));
      signalProcess(pid, 'SIGSTOP');
    }
  return {
    hasStopped: haveStopped([...members]),
    release(signal) {
      for (const pid of members) signalProcess(pid, signal);
      signalGroup(leader, signal);
      for (const unguard of guards.values()) unguard();
    },
  };
}

async function haveStopped(pids: readonly number[]): Promise<boolean> {
  // One that waits for a disk, or for a stopped child to start, stops before it does anything else.
  const runs = (pid: number): boolean => /\) [RS] [^)]*$/.test(procFile(pid, 'stat'));
  for (let waitedMs = 0; pids.some(runs); waitedMs += POLL_MS) {
    if (waitedMs > WAIT_MS) return false;
    await sleep(POLL_MS);
  }
  return true;
}
