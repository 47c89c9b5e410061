import { worstOf, type Outcome } from '../verdict/index.ts';
import { ExplorationCounter } from './exploration.ts';
import { createTarget, explainRun, runScenario } from './run.ts';
import { FuzzError, type Candidate, type Target } from './target.ts';
import type { Exploration, FuzzFailure, FuzzOptions, FuzzResult, FuzzRun } from './types.ts';

/** Runs scenarios, in this process or in others. */
export interface Executor {
  /** How many scenarios may be submitted before the first one's result is needed. */
  readonly lookahead: number;
  run(scenario: unknown): Promise<FuzzRun>;
  /** Drops the submitted scenarios that have not started. */
  clear?(): void;
}

export const DEFAULT_RUNS = 20;
const SHRINK_RUNS = { deterministic: 2000, real: 60 };

/**
 * Searches for a scenario that violates a contract or an invariant, and shrinks it. The same seed generates the same scenarios.
 * Rejects with `FuzzError` if the system cannot be run. The system is always stopped.
 */
export function fuzz(options: FuzzOptions): Promise<FuzzResult> {
  return fuzzWith(options);
}

/** Like `fuzz`, on a pool of workers. Results are read in the order of the scenarios, so the pool's size does not affect them. */
export async function fuzzWith(options: FuzzOptions, pool?: Executor): Promise<FuzzResult> {
  const { contracts, system, seed = 1 } = options;
  const target = createTarget(options);
  const executor = pool ?? { lookahead: 1, run: (scenario) => runScenario(target, contracts, scenario) };
  const counter = new ExplorationCounter(contracts);
  let failure: FuzzFailure | undefined;
  try {
    for await (const { candidate, run } of runInOrder(candidates(target, options), executor)) {
      counter.add(run);
      await options.onRun?.(run, 'search');
      if (run.findings.length === 0) continue;
      executor.clear?.();
      failure = await shrink({ candidate, run }, target, executor, options);
      break;
    }
  } catch (error) {
    if (options.signal?.aborted !== true) {
      // After a failed start(), stop() often fails too. The first error is the useful one.
      await target.stop().catch(() => undefined);
      throw error;
    }
  }
  await target.stop().catch((error: unknown) => {
    if (failure === undefined) throw error;
  });
  const explored = counter.summarize();
  const outcome = failure
    ? worstOf(failure.findings.map((finding) => finding.outcome))
    : outcomeWithoutFailure(explored, options);
  return {
    v: 1,
    outcome,
    system: system.name,
    seed,
    invariants: target.invariants,
    explored,
    ...(failure && { failure }),
  };
}

function outcomeWithoutFailure(
  { instances, inconclusive, specs }: Exploration,
  { inconclusivePercentMax = 0, signal }: FuzzOptions,
): Outcome {
  if (signal?.aborted === true) return 'incomplete';
  if (inconclusive * 100 > instances * inconclusivePercentMax) return 'inconclusive';
  return specs.length === 0 || specs.some((spec) => spec.instances === 0) ? 'vacuous' : 'conforms';
}

function* candidates(
  target: Target,
  { examples = [], seed = 1, timeMs, runs, signal }: FuzzOptions,
): Generator<Candidate> {
  const deadline = performance.now() + (timeMs ?? Infinity);
  const count = runs ?? (timeMs === undefined ? DEFAULT_RUNS : Infinity);
  for (const scenario of examples) yield { scenario };
  for (let index = 0; index < count && performance.now() < deadline && signal?.aborted !== true; index++) {
    const own = scramble(scramble(seed) + index);
    yield { scenario: target.generate(own), seed: own };
  }
}

/** The finalizer of MurmurHash3, so that neighboring seeds generate unrelated scenarios. */
function scramble(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

interface Tried {
  readonly candidate: Candidate;
  readonly run: FuzzRun;
}

async function* runInOrder(all: Iterable<Candidate>, executor: Executor): AsyncGenerator<Tried> {
  const pending: Promise<Tried>[] = [];
  for (const candidate of all) {
    const tried = executor.run(candidate.scenario).then((run) => ({ candidate, run }));
    // A rejection is reported when its turn comes, or not at all if the search ends first.
    tried.catch(() => undefined);
    pending.push(tried);
    const oldest = pending.length >= executor.lookahead ? pending.shift() : undefined;
    if (oldest !== undefined) yield await oldest;
  }
  for (const tried of pending) yield await tried;
}

async function shrink(
  { candidate, run }: Tried,
  target: Target,
  executor: Executor,
  options: FuzzOptions,
): Promise<FuzzFailure> {
  const { contracts, shrinkRunsMax = SHRINK_RUNS[target.isDeterministic ? 'deterministic' : 'real'] } = options;
  const state = { smallest: run, shrinkRuns: 0, isMinimal: true };
  // An interruption or a breakdown of the system must not lose the failure that was already found.
  const attempt = (scenario: unknown): Promise<FuzzRun | undefined> =>
    executor.run(scenario).catch((error: unknown) => {
      if (error instanceof FuzzError) return undefined;
      throw error;
    });
  await target.shrink(candidate, async (scenario) => {
    const tried = state.isMinimal && state.shrinkRuns < shrinkRunsMax ? await attempt(scenario) : undefined;
    if (tried === undefined) {
      state.isMinimal = false;
      return false;
    }
    state.shrinkRuns++;
    await options.onRun?.(tried, 'shrink');
    if (tried.findings.length > 0) state.smallest = tried;
    return tried.findings.length > 0;
  });
  const { smallest, shrinkRuns, isMinimal } = state;
  const repeated = target.isDeterministic ? smallest : await attempt(smallest.scenario);
  return {
    ...explainRun(smallest, contracts),
    shrinkRuns,
    isMinimal,
    isReproduced: (repeated?.findings.length ?? 0) > 0,
  };
}
