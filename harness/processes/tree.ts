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
  const members = new Map<number, number>();
  const isNew = ({ pid, parent, group }: LinuxProcess): boolean =>
    !members.has(pid) && (group === leader || members.has(parent) || procFile(pid, 'environ').includes(mark));
  // A process that is not stopped yet may start another.
  for (let found; (found = (linuxProcesses() ?? []).filter(isNew)).length > 0;)
    for (const { pid, group } of found) {
      members.set(pid, group);
      signalProcess(pid, 'SIGSTOP');
    }
  const guards = [...new Set(members.values())]
    .filter((group) => group !== leader)
    .map((group) => guard(String(group)));
  return {
    hasStopped: haveStopped([...members.keys()]),
    release(signal) {
      for (const pid of members.keys()) signalProcess(pid, signal);
      signalGroup(leader, signal);
      for (const unguard of guards) unguard();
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
