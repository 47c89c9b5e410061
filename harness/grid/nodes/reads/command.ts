/** Runs the `read` command once. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import type { Cluster } from '../cluster.ts';
import { sizeOf } from '../log-bytes.ts';
import { lastOutput } from '../logs.ts';

const POLL_MS = 20;
const OUTPUT_MIB_MAX = 16;

/** What a read has printed, or why it gave no answer. */
export type Answer = { readonly text: string } | { readonly failure: string; readonly details: string };

let count = 0;

/** No process of it is left afterwards. Throws `FuzzError` if it prints too much. */
export async function runRead(cluster: Cluster, command: string): Promise<Answer> {
  const { waitMs } = cluster.setting.system;
  const name = join(cluster.folder, `read-${++count}`);
  const files = [`${name}.out`, `${name}.err`] as const;
  const { ended, stop } = cluster.launchRead(command, files);
  const deadline = performance.now() + waitMs;
  try {
    let exit: number | string | undefined;
    while (exit === undefined && performance.now() < deadline) {
      exit = await Promise.race([ended, sleep(POLL_MS, undefined)]);
      cluster.throwIfStopped();
      if (files.some((file) => sizeOf(file) > OUTPUT_MIB_MAX * 1024 * 1024)) throw tooLong();
    }
    if (exit === 0) return { text: readFileSync(files[0], 'latin1') };
    const failure = exit === undefined ? `did not end within ${waitMs / 1000} s` : `ended with ${exit}`;
    return { failure, details: lastOutput('"read"', files[sizeOf(files[1]) > 0 ? 1 : 0]) };
  } finally {
    await stop();
    for (const file of files) rmSync(file, { force: true });
  }
}

const tooLong = (): FuzzError =>
  new FuzzError(
    `"read" printed more than ${OUTPUT_MIB_MAX} MiB`,
    'it must print what the system has of {run}, and end',
  );
