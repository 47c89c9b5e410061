import { printable } from '../../../core/base/diagnostics/index.ts';
import { CLEAR_LINE, type Io } from '../../../cli/io.ts';
import type { GridOptions } from '../../grid/index.ts';

/** The interval between two lines when standard error is not a terminal. */
const INTERVAL_MS = 5000;

/** Prints what the grid is playing to standard error. */
export function gridProgress(io: Io): {
  readonly update: NonNullable<GridOptions['onProgress']>;
  readonly end: () => void;
} {
  const start = performance.now();
  const isTerminal = io.isErrorTerminal === true;
  let printedAt = start;
  return {
    update(phase) {
      if (!isTerminal && performance.now() - printedAt < INTERVAL_MS) return;
      printedAt = performance.now();
      const line = `grid: ${printable(phase)}, ${Math.round((printedAt - start) / 1000)} s`;
      io.err(isTerminal ? CLEAR_LINE + line : `${line}\n`);
    },
    end() {
      if (isTerminal) io.err(CLEAR_LINE);
    },
  };
}
