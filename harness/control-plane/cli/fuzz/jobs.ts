/** Plays and checks the scenarios of a search in several processes. */
import { availableParallelism } from 'node:os';
import { createTarget, isCustomSystem, runCount, runScenario } from '../../scenario-search/index.ts';
import type { Executor, FuzzOptions, FuzzRun } from '../../scenario-search/index.ts';
import type { Io } from '../../../cli/io.ts';
import { JobPool } from '../jobs/pool.ts';
import { serveTasks } from '../jobs/serve.ts';
import { loadWorkerSpecs, toFuzzOptions, type Invocation, type WorkerInvocation } from './setup.ts';

interface FuzzTask {
  readonly invocation: WorkerInvocation;
  readonly scenario: unknown;
}

/** Starting a process costs about as much as this many simulated scenarios. */
const RUNS_PER_JOB_MIN = 100;

/** Undefined if the search runs in this process. */
export function fuzzPool(given: Invocation, search: FuzzOptions, signal: AbortSignal): Executor | undefined {
  const { jobs = defaultJobs(search), includesFile } = given.options;
  if (jobs < 2) return undefined;
  const invocation = { ...given, hasFilters: includesFile !== undefined };
  const pool = new JobPool<FuzzTask, FuzzRun>('fuzz-worker', jobs, signal);
  return {
    lookahead: pool.lookahead,
    run: (scenario) => pool.run({ invocation, scenario }),
    clear: () => pool.clear(),
    stop: () => pool.stop(),
  };
}

/** Only a simulation is known to share no port or file with its copies. */
function defaultJobs(search: FuzzOptions): number {
  if (isCustomSystem(search.system) || search.system.simulated !== true) return 1;
  return Math.min(availableParallelism(), Math.floor(runCount(search) / RUNS_PER_JOB_MIN));
}

export const fuzzWorkerCommand = (io: Io): Promise<number> =>
  serveTasks<FuzzTask, FuzzRun>(io, async ({ invocation }, signal) => {
    const options = await toFuzzOptions(io, await loadWorkerSpecs(io, invocation), invocation.options);
    const target = createTarget({ ...options, signal });
    return {
      run: async ({ scenario }) => sentPartOf(await runScenario(target, options.contracts, scenario), invocation),
      stop: () => target.stop(),
    };
  });

function sentPartOf(run: FuzzRun, { options }: Invocation): FuzzRun {
  const needsTrace = run.findings.length > 0 || options.keepTraces === true;
  // How a log was read is no JSON data. Its events are.
  const trace = { ...run.trace };
  delete trace.lines;
  return { ...run, trace: needsTrace ? trace : { ...trace, events: [] } };
}
