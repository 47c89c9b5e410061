/** Says what recorded times prove. The order of events, the rules between runs and the time limits all ask here. */
import { TOLERANCES } from './tolerances.ts';

/** Unless the user states otherwise, two clocks are trusted to agree this closely. */
export const DEFAULT_SKEW_MS = 1_000;

/** A recorded time. */
export interface Stamp {
  /** Equal for the times of one writer. */
  readonly clock: string;
  /** The processes of one machine share its clock, but each rounds the times itself. */
  readonly host?: string | undefined;
  /** NaN if there is none. */
  readonly timeMs: number;
  /** How much later the real time may be: 999 for a time in whole seconds. */
  readonly slackMs: number;
}

/** The least and the most time that can have passed. Both are NaN if a time is missing. */
export interface Elapsed {
  readonly minMs: number;
  readonly maxMs: number;
}

/** The time from one stamp to another. `one` is proven to be the earlier if `minMs` is above 0. */
export function elapsedBetween(one: Stamp, other: Stamp, skewMs: number): Elapsed {
  const recordedMs = other.timeMs - one.timeMs;
  const marginMs = marginBetween(one, other, skewMs);
  return { minMs: recordedMs - one.slackMs - marginMs, maxMs: recordedMs + other.slackMs + marginMs };
}

function marginBetween(one: Stamp, other: Stamp, skewMs: number): number {
  if (one.clock === other.clock) return 0;
  return one.host !== undefined && one.host === other.host ? Math.min(skewMs, TOLERANCES.tickMs) : skewMs;
}
