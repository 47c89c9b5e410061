import { type Clock, pause } from './client/index.ts';
import type { Recorder } from './tracing/index.ts';

export interface QuiescenceOptions {
  readonly recorder: Recorder;
  readonly clock: Clock;
  readonly isBusy: () => boolean;
  /** The required time without events. It must be at least the longest message delay. */
  readonly quietMs: number;
  /** The timeout. Some systems never become idle, for example during a crash loop. */
  readonly waitMaxMs: number;
}

const POLL_MS = 5;

/**
 * Waits until no message is in flight, no component is busy and no event has occurred recently. Returns false on
 * timeout.
 */
export async function becameQuiet(options: QuiescenceOptions): Promise<boolean> {
  const { recorder, clock, isBusy, quietMs, waitMaxMs } = options;
  const begun = clock.now();
  let lastChange = begun;
  const stopListening = recorder.onChange(() => {
    lastChange = clock.now();
  });
  try {
    while (clock.now() - begun < waitMaxMs) {
      const isStill = !isBusy() && recorder.inFlight() === 0;
      if (!isStill) lastChange = clock.now();
      if (clock.now() - lastChange >= quietMs) return true;
      await pause(clock, POLL_MS);
    }
    return false;
  } finally {
    stopListening();
  }
}
