/** Plays the scenarios of a simulated grid in other processes, while this one checks the earlier ones. */
import { availableParallelism } from 'node:os';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import type { Io } from '../../../cli/io.ts';
import { simulatorOf, type Simulator } from '../../grid/index.ts';
import { loadSystem, play } from '../../scenario-runner/index.ts';
import type { Played, PlayOptions, Scenario, SystemUnderTest } from '../../scenario-runner/index.ts';
import { JobPool } from '../jobs/pool.ts';
import { serveTasks } from '../jobs/serve.ts';

interface PlayTask {
  readonly module: string;
  readonly scenario: Scenario;
  readonly options: PlayOptions;
}

/** A smaller grid is over before another process has loaded the system. */
const OWN_PLAYS = 40;
/** Playing takes about as long as checking, so further processes would only wait for this one. */
const JOBS_MAX = 3;

/** A simulation is deterministic, so the results do not depend on the number of jobs. */
export class PooledSimulator implements Simulator {
  readonly #own: Simulator;
  readonly #module: string;
  readonly #jobs: number;
  #asked = 0;
  #pool: JobPool<PlayTask, Played> | undefined;

  constructor(system: SystemUnderTest, module: string, jobs = Math.min(availableParallelism() - 1, JOBS_MAX)) {
    [this.#own, this.#module, this.#jobs] = [simulatorOf(system), module, jobs];
  }

  playAll(scenarios: readonly Scenario[], { signal, ...options }: PlayOptions): Iterable<Promise<Played>> {
    this.#asked += scenarios.length;
    const isWorthSending = this.#jobs > 0 && this.#asked > OWN_PLAYS && scenarios.length > 1;
    if (!isWorthSending) return this.#own.playAll(scenarios, { ...options, ...(signal && { signal }) });
    this.#pool ??= new JobPool('grid-worker', this.#jobs, signal);
    return this.#pool.runAll(scenarios.map((scenario) => ({ module: this.#module, scenario, options })));
  }

  /** An error of a job has reached the scenario that it was playing. */
  async stop(): Promise<void> {
    await this.#pool?.stop().catch(() => undefined);
  }
}

export const gridWorkerCommand = (io: Io): Promise<number> =>
  serveTasks<PlayTask, Played>(io, async ({ module }, signal) => {
    const system = await loadSystem(module);
    if (typeof system === 'string') throw new FuzzError(system, 'check that the module runs with node or tsx');
    return { run: ({ scenario, options }) => play(system, scenario, { ...options, signal }) };
  });
