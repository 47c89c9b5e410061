import { CLEAR_LINE, type Io } from '../io.ts';

/** The interval between progress lines when standard error is not a terminal. */
const QUIET_MS = 10_000;

export interface FuzzProgress {
  /** A run has ended. After the first one with `hasFailed`, runs count as shrinking. */
  readonly endRun: (hasFailed: boolean) => void;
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
  const isTerminal = io.isErrorTerminal === true;
  let printedAt = start;
  let done = 0;
  let shrinks = 0;
  const print = (): void => {
    const seconds = Math.round((now() - start) / 1_000);
    const status =
      shrinks === 0
        ? `${done}${runs === Infinity ? '' : ` of ${runs}`} runs`
        : `failed after ${done} runs, shrunk in ${shrinks} more so far`;
    io.err(isTerminal ? `${CLEAR_LINE}fuzz: ${status}, ${seconds} s` : `fuzz: ${status}, ${seconds} s\n`);
  };
  if (isTerminal) print();
  let isShrinking = false;
  return {
    endRun(hasFailed) {
      if (isShrinking) shrinks += 1;
      else done += 1;
      isShrinking ||= hasFailed;
      if (!isTerminal && now() - printedAt < QUIET_MS) return;
      printedAt = now();
      print();
    },
    end() {
      if (isTerminal) io.err(CLEAR_LINE);
    },
  };
}
