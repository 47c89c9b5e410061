/** Ends processes: first they are asked, and then they are killed. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Processes } from './process-group.ts';

const GRACE_SECONDS = 1.5;
const GRACE_SECONDS_MAX = 86_400;
const POLL_MS = 25;
/** A process needs a moment to end after SIGKILL. One that is blocked in the kernel may never end. */
const WAIT_AFTER_KILL_MS = 2000;

/** How long the user's command or system may clean up after a signal. */
export function graceMs(): number {
  const seconds = Number.parseFloat(process.env['ASDRAWN_GRACE_SECONDS'] ?? '');
  return 1000 * (seconds >= 0 ? Math.min(seconds, GRACE_SECONDS_MAX) : GRACE_SECONDS);
}

/** Stops all these processes. Returns whether SIGTERM was enough. */
export async function stopProcesses(processes: Processes): Promise<boolean> {
  const hasObeyed = await endsAfter(processes, 'SIGTERM', graceMs());
  if (!hasObeyed) await endsAfter(processes, 'SIGKILL', WAIT_AFTER_KILL_MS);
  processes.release();
  return hasObeyed;
}

async function endsAfter(processes: Processes, signal: NodeJS.Signals, limitMs: number): Promise<boolean> {
  const deadline = performance.now() + limitMs;
  processes.signal(signal);
  while (processes.members().length > 0) {
    if (performance.now() > deadline) return false;
    await sleep(POLL_MS);
  }
  return true;
}
