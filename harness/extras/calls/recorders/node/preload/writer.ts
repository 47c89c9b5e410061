/** Appends records to this thread's file. The functions are taken now, because tests replace them later. */
import { performance } from 'node:perf_hooks';
import type { CallsRecord } from '../../protocol.ts';
import { LineFile } from './line-file.ts';

const BUFFER_LENGTH_MAX = 1 << 16;
const FLUSH_DELAY_MS = 20;

const real = { setTimeout, stringify: JSON.stringify, now: performance.now.bind(performance) };
const file = new LineFile('.ndjson');
const { timeOrigin } = performance;
let lastTime = 0;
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
  file.pending += `${real.stringify(record)}\n`;
  if (file.pending.length > BUFFER_LENGTH_MAX) flush();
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
  file.flush();
}
