/** Appends to a file of the recording. The functions are taken now, because tests replace them later. */
import { openSync, unlinkSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { INTACT_FILE } from '../../result-protocol.ts';
import { plan } from './plan.ts';

const BACKLOG_LENGTH_MAX = 1 << 26;
/** Other errors pass: a test may have used up the descriptors, or replaced the file system below `node:fs`. */
const DISK_ERROR = /\b(?:ENOSPC|EDQUOT|EFBIG|EIO|EROFS)\b/;

const real = { openSync, unlinkSync, writeSync, byteLength: Buffer.byteLength.bind(Buffer) };
const stem = join(plan.folder, `node-${process.pid}-${threadId}-${Date.now()}`);
const intactPath = join(plan.folder, INTACT_FILE);
const files: LineFile[] = [];

/** One of this thread's files. It never throws: if text is lost, it tells the CLI. */
export class LineFile {
  /** The lines that are still to be written. */
  pending = '';
  readonly #path: string;
  #descriptor: number | undefined;

  constructor(suffix: string) {
    this.#path = stem + suffix;
    files.push(this);
  }

  flush(backlogLengthMax = BACKLOG_LENGTH_MAX): void {
    if (this.pending === '') return;
    try {
      this.#descriptor ??= real.openSync(this.#path, 'a');
      if (real.writeSync(this.#descriptor, this.pending) < real.byteLength(this.pending)) reportCut();
    } catch (error) {
      if (!DISK_ERROR.test(String(error)) && this.pending.length <= backlogLengthMax) return;
      reportCut();
    }
    this.pending = '';
  }
}

/** The thread is about to end, so text that cannot be written now is lost. */
export function flushAtExit(): void {
  for (const file of files) file.flush(0);
}

function reportCut(): void {
  try {
    real.unlinkSync(intactPath);
  } catch {
    // The cut has been reported already, or this process has outlived the recording.
  }
}
