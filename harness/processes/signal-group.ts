/** Sends a signal to a process group. Returns whether it still exists. Windows has none. */
export function signalGroup(group: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(-group, name);
  } catch {
    return false;
  }
}

/** The same for one process, which may just have ended. */
export const signalProcess = (pid: number, name: NodeJS.Signals): boolean => signalGroup(-pid, name);
