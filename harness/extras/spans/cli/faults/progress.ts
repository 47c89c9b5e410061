import type { FaultFinding, SearchProgress } from '../../faults/index.ts';
import { printable } from '../../../../core/base/diagnostics/index.ts';
import { foundLine } from '../../../../cli/fuzz/failure-store.ts';
import { CLEAR_LINE, type Io } from '../../../../cli/io.ts';

export interface FaultProgress {
  /** Announces the start of a run and its purpose. */
  readonly show: (purpose: string) => void;
  readonly update: (progress: SearchProgress) => void;
  /** Prints a finding of the last run, and the file that it was saved in. */
  readonly announce: (finding: FaultFinding, file: string) => void;
  /** Clears the line, so that something else can be printed. */
  readonly end: () => void;
}

const PURPOSES: Readonly<Record<SearchProgress['phase'], string>> = {
  saved: 'a saved finding',
  single: 'single faults',
  combined: 'combined faults',
  shrinking: 'confirming a finding',
};

/** Prints a line for each run to standard error. On a terminal, each replaces the last and counts the seconds. */
export function createFaultProgress(io: Pick<Io, 'err' | 'isErrorTerminal'>): FaultProgress {
  const startMs = performance.now();
  let runs = 0;
  let timer: NodeJS.Timeout | undefined;
  const end = (): void => {
    if (timer !== undefined) io.err(CLEAR_LINE);
    clearInterval(timer);
    timer = undefined;
  };
  const show = (purpose: string): void => {
    runs += 1;
    const line = (): string => `fuzz: run ${runs}, ${purpose}, ${Math.round((performance.now() - startMs) / 1000)} s`;
    const print = (): void => {
      io.err(io.isErrorTerminal === true ? CLEAR_LINE + line() : `${line()}\n`);
    };
    end();
    print();
    if (io.isErrorTerminal === true) timer = setInterval(print, 1000).unref();
  };
  const update = ({ phase, done, total, violations }: SearchProgress): void => {
    const tried = phase === 'single' ? ` (${done} of ${total} done)` : '';
    show(`${PURPOSES[phase]}${tried}${violations === 0 ? '' : `, ${violations} found`}`);
  };
  const announce = ({ spec, message }: FaultFinding, file: string): void => {
    end();
    io.err(`${foundLine(runs, spec, message)}fuzz: saved as ${printable(file)}\n`);
  };
  return { show, update, announce, end };
}
