/** The processes of a server that `conformance` has started. */
import { once } from 'node:events';
import type { Problem } from '../../../cli/files/files.ts';
import { cannotRun } from '../../../cli/processes/cannot-run.ts';
import { includingDetached } from '../../../processes/detached-processes.ts';
import { startGroup, type ProcessGroup } from '../../../processes/process-group.ts';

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
