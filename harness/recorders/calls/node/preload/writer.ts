/** Appends records to this thread's file. The functions are taken now, because tests replace them later. */
import { openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { threadId } from 'node:worker_threads';
import type { CallsRecord } from '../../protocol.ts';
import { plan } from './plan.ts';

const BUFFER_LENGTH_MAX = 1 << 16;
/** Records are dropped beyond this, which happens only while the file cannot be written. */
const BACKLOG_LENGTH_MAX = 1 << 26;
const FLUSH_DELAY_MS = 20;

const real = { openSync, writeSync, setTimeout, stringify: JSON.stringify, now: performance.now.bind(performance) };
const { timeOrigin } = performance;
let lastTime = 0;
let descriptor: number | undefined;
let buffer = '';
let isStarted = false;
let isScheduled = false;

/** Microseconds since the epoch, later than any earlier result. */
export function now(): number {
  lastTime = Math.max(lastTime + 1, Math.floor((timeOrigin + real.now()) * 1000));
  return lastTime;
}

/** The last result of `now`. It changes whenever a call starts or ends. */
export const latestTime = (): number => lastTime;

export function write(record: CallsRecord): void {
  if (!isStarted) {
    isStarted = true;
    write({ kind: 'process', language: 'node', pid: process.pid });
    flush();
  }
  if (buffer.length > BACKLOG_LENGTH_MAX) return;
  buffer += `${real.stringify(record)}\n`;
  if (buffer.length > BACKLOG_LENGTH_MAX) buffer += '{"kind":"gap","reason":"the record file cannot be written"}\n';
  if (buffer.length > BUFFER_LENGTH_MAX) flush();
  else if (!isScheduled) {
    isScheduled = true;
    real.setTimeout(flushLater, FLUSH_DELAY_MS).unref();
  }
}

function flushLater(): void {
  isScheduled = false;
  flush();
}

/** Writes the buffered records. Call it before anything that may lead another process to kill this one. */
export function flush(): void {
  if (buffer === '') return;
  try {
    descriptor ??= real.openSync(join(plan.folder, `node-${process.pid}-${threadId}-${now()}.ndjson`), 'a');
    real.writeSync(descriptor, buffer);
    buffer = '';
  } catch {
    // A test may have replaced the file system below `node:fs`. The next flush tries again.
  }
}
