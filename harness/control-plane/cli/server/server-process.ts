/** The processes of a server that `conformance` has started. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Problem } from '../../../cli/files.ts';
import { graceMs } from '../../../cli/interrupt.ts';
import { includingDetached } from '../../../cli/processes/detached-processes.ts';
import { cannotRun, startGroup, type ProcessGroup } from '../../../cli/processes/process-group.ts';

const POLL_MS = 25;
/** A process needs a moment to end after SIGKILL. One that is blocked in the kernel may never end. */
const WAIT_AFTER_KILL_MS = 2000;

/** Starts the command, whose output goes to this file descriptor. */
export async function startServer(
  command: readonly string[],
  options: { readonly output: number; readonly folder: string | undefined },
): Promise<ProcessGroup | Problem> {
  let group: ProcessGroup | undefined;
  try {
    group = includingDetached((variables) => startGroup(command, { ...process.env, ...variables }, undefined, options));
    // On Windows, cmd.exe starts even for an unknown program, and the error comes at its exit. `endOf` reports that.
    group.leader.on('error', () => undefined);
    await once(group.leader, 'spawn');
    return group;
  } catch (error) {
    group?.release();
    return cannotRun(command, error);
  }
}

/** How the server has ended, if it has. A script that starts it in the background may succeed before that. */
export function endOf({ leader: { exitCode, signalCode }, members }: ProcessGroup): string | undefined {
  if (signalCode !== null) return `was ended by ${signalCode}`;
  if (exitCode === null || (exitCode === 0 && members().length > 0)) return undefined;
  return `ended with exit code ${exitCode}`;
}

/** Stops every process of the server. Returns whether SIGTERM was enough. */
export async function stopServer(group: ProcessGroup): Promise<boolean> {
  const hasObeyed = await endsAfter(group, 'SIGTERM', graceMs());
  if (!hasObeyed) await endsAfter(group, 'SIGKILL', WAIT_AFTER_KILL_MS);
  group.release();
  return hasObeyed;
}

async function endsAfter(group: ProcessGroup, signal: NodeJS.Signals, limitMs: number): Promise<boolean> {
  const deadline = performance.now() + limitMs;
  group.signal(signal);
  while (group.members().length > 0) {
    if (performance.now() > deadline) return false;
    await sleep(POLL_MS);
  }
  return true;
}
