import type { Io } from '../io.ts';

/** The interval between progress lines when standard error is not a terminal. */
const QUIET_MS = 10_000;

/** `\r` goes back to where the line begins, and the sequence clears it. */
const CLEARED_LINE = '\r\u001b[K';

export interface FuzzProgress {
  /** A run has ended. After the first one with `isBroken`, runs count as shrinking. */
  readonly endRun: (isBroken: boolean) => void;
  /** No run follows. */
  readonly end: () => void;
}

/** Prints progress to standard error. `runs` is Infinity for a timed search; `now` returns milliseconds. */
export function createFuzzProgress(
  io: Pick<Io, 'err' | 'isErrorTerminal'>,
  runs: number,
  now: () => number,
): FuzzProgress {
  const start = now();
  const isWatched = io.isErrorTerminal === true;
  let toldAt = start;
  let done = 0;
  let shrinks = 0;
  const tell = (): void => {
    const seconds = Math.round((now() - start) / 1_000);
    const far =
      shrinks === 0
        ? `${done}${runs === Infinity ? '' : ` of ${runs}`} runs`
        : `failed after ${done} runs, shrunk in ${shrinks} more so far`;
    io.err(isWatched ? `${CLEARED_LINE}fuzz: ${far}, ${seconds} s` : `fuzz: ${far}, ${seconds} s\n`);
  };
  if (isWatched) tell();
  let wasBroken = false;
  return {
    endRun(isBroken) {
      if (wasBroken) shrinks += 1;
      else done += 1;
      wasBroken ||= isBroken;
      if (!isWatched && now() - toldAt < QUIET_MS) return;
      toldAt = now();
      tell();
    },
    end() {
      if (isWatched) io.err(CLEARED_LINE);
    },
  };
}
