import { printable } from '../../../core/base/diagnostics/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import type { FuzzFinding } from '../../scenario-search/index.ts';
import { foundLine } from '../../../cli/fuzz/failure-store.ts';
import { CLEAR_LINE, type Io } from '../../../cli/io.ts';

/** The interval between progress lines when standard error is not a terminal. It doubles while all runs pass. */
const QUIET_MS = 10_000;
const QUIET_MAX_MS = 300_000;

export interface FuzzProgress {
  /** A run has ended, with its first finding if it failed, and the file that it was saved in. After the first failure, runs count as shrinking. */
  readonly endRun: (finding: FuzzFinding | undefined, file?: string) => void;
  /** No run follows. */
  readonly end: () => void;
}

interface Plan {
  /** Infinity for a timed search. */
  readonly runs: number;
  /** Absent if the report follows the first failure so soon that it needs no line of its own. */
  readonly shrinking?: { readonly limitMs: number | undefined } | undefined;
}

/** `, for at most 60 s`, or nothing without a limit. */
export const limitText = (limitMs: number | undefined): string =>
  limitMs === undefined ? '' : `, for at most ${Math.ceil(limitMs / 1_000)} s`;

/** Prints progress to standard error. `now` returns milliseconds. */
export function createFuzzProgress(
  io: Pick<Io, 'err' | 'isErrorTerminal'>,
  { runs, shrinking }: Plan,
  now: () => number,
): FuzzProgress {
  const start = now();
  const isTerminal = io.isErrorTerminal === true;
  const clear = isTerminal ? CLEAR_LINE : '';
  let printedAt = start;
  let quietMs = QUIET_MS;
  let done = 0;
  let shrinks = 0;
  let isShrinking = false;
  const print = (): void => {
    const status = isShrinking
      ? `shrinking, ${counted(shrinks, 'run')} so far`
      : `${done}${runs === Infinity ? '' : ` of ${runs}`} runs`;
    printedAt = now();
    io.err(`${clear}fuzz: ${status}, ${Math.round((printedAt - start) / 1_000)} s${isTerminal ? '' : '\n'}`);
    if (!isShrinking) quietMs = Math.min(2 * quietMs, QUIET_MAX_MS);
  };
  const startShrinking = ({ name, message }: FuzzFinding, file: string | undefined): void => {
    isShrinking = true;
    quietMs = QUIET_MS;
    if (shrinking === undefined) return;
    printedAt = now();
    io.err(clear + foundLine(done, name, message));
    const saved = file === undefined ? '' : `saved as ${printable(file)}; `;
    io.err(`fuzz: ${saved}shrinking its scenario${limitText(shrinking.limitMs)}\n`);
  };
  if (isTerminal) print();
  return {
    endRun(finding, file) {
      if (isShrinking) shrinks += 1;
      else done += 1;
      if (finding !== undefined && !isShrinking) startShrinking(finding, file);
      if (isTerminal || now() - printedAt >= quietMs) print();
    },
    end() {
      if (isTerminal) io.err(CLEAR_LINE);
    },
  };
}
