import { closeSync, constants, openSync, writeSync } from 'node:fs';
import { packetWriter } from '../record/packets.ts';
import type { Sink } from '../record/part.ts';
import { newId } from '../record/recording.ts';

// Saved now, because the bundle would otherwise look it up on each call and could find a test's mock.
const write = writeSync;

/**
 * Writes parts to the CLI's pipe, or returns undefined if the CLI has gone. The writes block, so they survive
 * `process.exit` and signals, and they leave no handle that keeps the process running.
 */
export function openPipeSink(pipe: string): Sink | undefined {
  let descriptor: number | undefined;
  try {
    // Opening a FIFO that has no reader would wait for ever. With O_NONBLOCK it fails.
    if (process.platform !== 'win32') closeSync(openSync(pipe, constants.O_WRONLY | constants.O_NONBLOCK));
    descriptor = openSync(pipe, constants.O_WRONLY);
  } catch {
    return undefined;
  }
  return packetWriter(newId(), (packet) => {
    try {
      if (descriptor !== undefined) write(descriptor, packet);
    } catch {
      descriptor = undefined;
    }
  });
}
