/** Reports a thread that runs without the recorder. This module and its imports must load in older releases of Node. */
import { plan } from './plan.ts';
import { logRecord } from './run-log.ts';
import { flush, write } from './writer.ts';

/** Adds a gap to the recording. */
export function leaveUnrecorded(reason: string): void {
  write({ kind: 'gap', reason });
  flush();
}

/** If a participant is JavaScript, this process may run it unseen, so the other processes cannot show a pass. */
export function refuseOldNode(): void {
  const reason = `Node ${process.version} cannot be recorded: recording needs Node 26 or later`;
  leaveUnrecorded(reason);
  if (plan.files.some((file) => /\.[cm]?[jt]sx?$/.test(file))) logRecord({ kind: 'loss', reason });
}
