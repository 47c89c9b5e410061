import { failsAgain } from '../../core/verdict/index.ts';
import { explainRun } from './run.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Candidate, Target } from './target.ts';
import type { FuzzFailure, FuzzOptions, FuzzRun, ShrinkStop } from './types.ts';

const SHRINK_RUNS = { deterministic: 2000, real: 60 };
/** How many of the smallest failing runs are kept as alternatives. */
const KEPT_RUNS = 4;

/** The `shrinkError` after the signal has aborted. */
export const INTERRUPTED = 'interrupted';

/** A candidate and the result of running it. */
export interface CandidateRun {
  readonly candidate: Candidate;
  readonly run: FuzzRun;
}

/** Finds the smallest scenario that still fails. */
export async function shrink(
  { candidate, run: original }: CandidateRun,
  target: Target,
  execute: (scenario: unknown) => Promise<FuzzRun>,
  options: FuzzOptions,
): Promise<FuzzFailure> {
  const { contracts, shrinkRunsMax = SHRINK_RUNS[target.isDeterministic ? 'deterministic' : 'real'] } = options;
  const runs = new ShrinkRuns(execute, options.signal);
  // A violation must not shrink to a run that is merely incomplete.
  const fails = (run: FuzzRun): boolean => (violates(original) ? violates(run) : run.findings.length > 0);
  let smallestFirst: readonly FuzzRun[] = [];
  let shrinkRuns = 0;
  const stops = new Set<ShrinkStop>();
  await target.shrink(candidate, async (scenario) => {
    const run = shrinkRuns < shrinkRunsMax ? await runs.attempt(scenario) : undefined;
    if (run === undefined) {
      stops.add(runs.error === undefined ? 'run-limit' : 'error');
      return false;
    }
    shrinkRuns++;
    await options.onRun?.(run, 'shrink');
    if (fails(run)) smallestFirst = [run, ...smallestFirst].slice(0, KEPT_RUNS);
    return fails(run);
  });
  const smallest = smallestFirst[0] ?? original;
  const reproduced = target.isDeterministic
    ? smallest
    : await findReproducible([...smallestFirst, original], ({ scenario }) =>
        runs.attempt(scenario).then((run) => run && fails(run)),
      );
  const reported = reproduced ?? (runs.error === undefined ? original : smallest);
  const [shrinkStop] = reported === smallest ? stops : ['not-repeated' as const];
  return {
    ...explainRun(reported, contracts),
    shrinkRuns,
    isMinimal: shrinkStop === undefined,
    ...(shrinkStop && { shrinkStop }),
    ...(runs.error !== undefined && { shrinkError: runs.error }),
    isReproduced: reproduced !== undefined,
  };
}

/** Runs scenarios until an interruption or a crash of the system, which must not lose the failure that was found. */
class ShrinkRuns {
  error: string | undefined;
  readonly #execute: (scenario: unknown) => Promise<FuzzRun>;
  readonly #signal: AbortSignal | undefined;

  constructor(execute: (scenario: unknown) => Promise<FuzzRun>, signal: AbortSignal | undefined) {
    this.#execute = execute;
    this.#signal = signal;
  }

  async attempt(scenario: unknown): Promise<FuzzRun | undefined> {
    // Worker processes do not have this signal.
    if (this.#isAborted()) this.error ??= INTERRUPTED;
    try {
      return this.error === undefined ? await this.#execute(scenario) : undefined;
    } catch (error) {
      if (!(error instanceof FuzzError)) throw error;
      this.error = this.#isAborted() ? INTERRUPTED : error.message;
      return undefined;
    }
  }

  #isAborted(): boolean {
    return this.#signal?.aborted === true;
  }
}

const violates = ({ findings }: FuzzRun): boolean => findings.some(({ outcome }) => outcome === 'violates');

/**
 * Looks for a shrunk scenario that fails reliably. A timing bug shrinks to the threshold at which it only sometimes
 * occurs, and then a larger scenario makes a better replay.
 */
async function findReproducible(
  smallestFirst: readonly FuzzRun[],
  replay: (run: FuzzRun) => Promise<boolean | undefined>,
): Promise<FuzzRun | undefined> {
  for (const run of smallestFirst) if ((await failsAgain(() => replay(run))) === true) return run;
  return undefined;
}
