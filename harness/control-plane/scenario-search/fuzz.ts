import { asError, isDiagramInLevel, specName, type NotChecked } from '../scenario-runner/index.ts';
import { worstOf, type Outcome } from '../../core/verdict/index.ts';
import { isCustomSystem } from './custom-target.ts';
import { ExplorationCounter, goalsAmong } from './exploration.ts';
import { GroupSizeCounter } from './group-sizes.ts';
import { createTarget, runScenario } from './run.ts';
import { shrink, type CandidateRun } from './shrink.ts';
import { Steering, STEERING_PERIOD } from './steering.ts';
import type { Candidate, Target } from './target.ts';
import { withShrinkLimit } from './time-limit.ts';
import type { Exploration, FuzzFailure, FuzzOptions, FuzzResult, FuzzRun } from './types.ts';
import { validateOptions } from './validate.ts';
import { WindowCounter } from './window-counter.ts';

/** Runs scenarios, in this process or in others. */
export interface Executor {
  /** How many scenarios may be submitted before the first one's result is needed. */
  readonly lookahead: number;
  run(scenario: unknown): Promise<FuzzRun>;
  /** Drops the submitted scenarios that have not started, and returns their number. */
  clear?(): number;
  /** Stops the systems that the executor started. */
  stop?(): Promise<void>;
}

export const DEFAULT_RUNS = 20;
/** A simulated run is fast. This many reach every condition of interest, and play each sweep of the API and each window. */
const SIMULATED_RUNS = 2_400;
/** The enumerated scenarios are small, so this many follow each random one. */
const ENUMERATED_PER_TURN = 3;

/** Scenarios of requests are compared with the model, so they need no instance of a diagram to pass. */
const ONLY_REQUESTS: NotChecked = { name: 'the order of messages', needs: ['a scenario without request steps'] };

/** How many scenarios a search generates, unless it ends early. */
export function runCount({ runs, timeMs, system, level = 'kubernetes' }: FuzzOptions): number {
  if (runs !== undefined || timeMs !== undefined) return runs ?? Infinity;
  return !isCustomSystem(system) && system.simulated === true && level === 'kubernetes' ? SIMULATED_RUNS : DEFAULT_RUNS;
}

/**
 * Searches for a scenario that violates a contract or an invariant, and shrinks it. The same seed generates the same scenarios.
 * Rejects with `FuzzError` if the system cannot be run. The system is always stopped.
 */
export async function fuzz<Scenario = unknown>(options: FuzzOptions<Scenario>): Promise<FuzzResult<Scenario>> {
  // The search treats scenarios as opaque JSON, and returns only those that the arbitrary or `examples` supplied.
  const untyped = options as FuzzOptions;
  validateOptions(untyped);
  const contracts = untyped.contracts.filter(({ spec }) => isDiagramInLevel(spec, untyped.level ?? 'kubernetes'));
  return (await withShrinkLimit(untyped.timeMs, { ...untyped, contracts }, fuzzWith)) as FuzzResult<Scenario>;
}

/** Like `fuzz`, on a pool of workers. Results are read in the order of the scenarios, so the pool's size does not affect them. */
export async function fuzzWith(options: FuzzOptions, pool?: Executor): Promise<FuzzResult> {
  const { contracts, system, seed = 1 } = options;
  const target = createTarget(options);
  const executor = pool ?? { lookahead: 1, run: (scenario) => runScenario(target, contracts, scenario) };
  const counter = new ExplorationCounter(contracts, target.conditions, target.apiGoals);
  const steering = new Steering(target.themes ?? [], goalsAmong(target.conditions));
  const deadline = performance.now() + (options.timeMs ?? Infinity);
  const isTimeUp = (): boolean => performance.now() >= deadline;
  const stop = (): Promise<void> => target.stop().then(() => executor.stop?.());
  const notChecked = new Map<string, NotChecked>();
  const groups = new GroupSizeCounter();
  const windows = new WindowCounter();
  const runAgain = async (scenario: unknown): Promise<FuzzRun> => {
    const run = await executor.run(scenario);
    groups.add(run);
    return run;
  };
  let requestRuns = 0;
  let stopError: string | undefined;
  let failure: FuzzFailure | undefined;
  try {
    for await (const { candidate, run } of runInOrder(
      candidates(target, steering, { ...options, windows, last: exercises(target, counter, notChecked) }, isTimeUp),
      executor,
      isTimeUp,
    )) {
      const reached = counter.add(run);
      groups.add(run);
      windows.add(candidate.window, run);
      if (isSteered(candidate, run)) steering.add(candidate, candidate.seed, { goals: reached, pairs: run.pairs });
      if (run.covered !== undefined) requestRuns++;
      for (const check of run.notChecked ?? []) notChecked.set(check.name, check);
      await options.onRun?.(run, 'search');
      if (run.findings.length === 0) continue;
      executor.clear?.();
      failure = await shrink({ candidate, run }, target, runAgain, options);
      break;
    }
  } catch (error) {
    if (options.signal?.aborted !== true) {
      // After a failed start(), stop() often fails too. The first error is the useful one.
      await stop().catch(() => undefined);
      throw error;
    }
  }
  await stop().catch((error: unknown) => {
    if (failure === undefined && options.signal?.aborted !== true) throw error;
    stopError = asError(error).message;
  });
  const invariants = target.invariants.filter((name) => !notChecked.has(name));
  const explored = { ...counter.summarize(invariants), ...windows.summarize() };
  if (requestRuns > 0 && requestRuns === explored.runs) notChecked.set(ONLY_REQUESTS.name, ONLY_REQUESTS);
  const outcome = failure
    ? worstOf(failure.findings.map((finding) => finding.outcome))
    : outcomeWithoutFailure(explored, notChecked, options);
  return {
    v: 1,
    outcome,
    system: system.name,
    seed,
    invariants,
    ...(notChecked.size > 0 && { notChecked: [...notChecked.values()] }),
    explored,
    ...groups.summarize(),
    ...(failure && { failure }),
    ...(stopError !== undefined && { stopError }),
  };
}

/** A goal stays rare for the random scenarios, however often the others reach it. */
const isSteered = (candidate: Candidate, { covered }: FuzzRun): candidate is Candidate & { readonly seed: number } =>
  candidate.seed !== undefined && candidate.isEnumerated !== true && covered === undefined;

function outcomeWithoutFailure(
  { instances, inconclusive, specs }: Exploration,
  notChecked: ReadonlyMap<string, NotChecked>,
  { inconclusivePercentMax = 0, signal }: FuzzOptions,
): Outcome {
  if (signal?.aborted === true) return 'incomplete';
  if (inconclusive * 100 > instances * inconclusivePercentMax) return 'inconclusive';
  if (notChecked.has(ONLY_REQUESTS.name)) return 'conforms';
  const isUnused = specs.some((spec) => spec.instances === 0 && !notChecked.has(spec.name));
  return instances === 0 || isUnused ? 'vacuous' : 'conforms';
}

/** A marker that waits for the results of all earlier candidates before the next one is generated. */
const DRAIN = Symbol('drain');

async function* candidates(
  target: Target,
  steering: Steering,
  options: FuzzOptions & { readonly windows: WindowCounter; readonly last: Iterable<Candidate> },
  isTimeUp: () => boolean,
): AsyncGenerator<Candidate | typeof DRAIN> {
  const { examples = [], seed = 1, signal } = options;
  const count = runCount(options);
  for (const scenario of examples) yield { scenario };
  const listed = enumerated(target, seed, options.windows);
  const others = [swept(target, seed), ...Array.from({ length: ENUMERATED_PER_TURN }, () => listed)];
  const all = inTurn(steered(target, steering, seed), others);
  for (let generated = 0; generated < count && !isTimeUp() && signal?.aborted !== true;) {
    const { value } = await all.next();
    if (value !== DRAIN) generated++;
    yield value;
  }
  yield DRAIN;
  // A replay generates nothing.
  if (count > 0) yield* options.last;
}

/** Scenarios for the diagrams that the search has not exercised. An operation that the system lacks goes to `notChecked`. */
function* exercises(
  target: Target,
  counter: ExplorationCounter,
  notChecked: Map<string, NotChecked>,
): Generator<Candidate> {
  if (target.exercise === undefined) return;
  for (const [contract, reached] of [...counter.arrows].filter(([{ spec }]) => !notChecked.has(specName(spec)))) {
    const { scenarios, lacks } = target.exercise(contract, reached);
    const name = `the flow of ${specName(contract.spec)}`;
    if (lacks.length > 0) notChecked.set(name, { name, needs: lacks });
    yield* scenarios.map((scenario) => ({ scenario }));
  }
}

type Candidates = Generator<Candidate | typeof DRAIN, never>;

type Others = Iterator<Candidate, undefined> | AsyncIterator<Candidate, undefined>;

/** Follows each steered candidate with one from each of the other sources that has any. */
async function* inTurn(first: Candidates, others: readonly Others[]): AsyncGenerator<Candidate | typeof DRAIN, never> {
  for (;;) {
    const { value } = first.next();
    yield value;
    for (const source of value === DRAIN ? [] : others) {
      const { value: other } = await source.next();
      if (other !== undefined) yield other;
    }
  }
}

/** Gives each item a seed, and sorts by it, so that a short search has a fair sample. */
const shuffled = <T>(items: readonly T[], first: number): readonly { readonly item: T; readonly seed: number }[] =>
  items.map((item, index) => ({ item, seed: scramble(first + index) })).sort((a, b) => a.seed - b.seed);

/** Takes all sweeps in a random order, and then again. */
function* swept(target: Target, seed: number): Generator<Candidate, undefined> {
  const { sweeps = [] } = target;
  for (let first = 0; sweeps.length > 0; first += sweeps.length)
    for (const { item: theme, seed: own } of shuffled(sweeps, scramble(~seed) + first))
      yield { theme, seed: own, scenario: target.generate(own, theme) };
}

/** Takes each list of enumerated scenarios once: by rank, and in a random order within a rank. */
async function* enumerated(target: Target, seed: number, windows: WindowCounter): AsyncGenerator<Candidate, undefined> {
  for await (const scenarios of target.enumerate?.() ?? []) {
    windows.list(scenarios);
    for (const { item, seed: own } of shuffled(scenarios, scramble(seed)).toSorted((a, b) => a.item.rank - b.item.rank))
      yield { scenario: item.scenario, window: item.window, seed: own, isEnumerated: true };
  }
}

function* steered(target: Target, steering: Steering, seed: number): Candidates {
  for (let index = 0; ; index++) {
    const own = scramble(scramble(seed) + index);
    if (target.themes !== undefined && index > 0 && index % STEERING_PERIOD === 0) {
      yield DRAIN;
      steering.update();
    }
    const fixed = target.fixedTheme?.(index);
    const { theme, ancestors } =
      fixed === undefined ? steering.pick(index, (scramble(own) >>> 0) / 2 ** 32) : { theme: fixed };
    yield { scenario: target.generate(own, theme, ancestors), seed: own, theme, ancestors };
  }
}

/** The finalizer of MurmurHash3, so that neighboring seeds generate unrelated scenarios. */
function scramble(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

async function* runInOrder(
  all: AsyncIterable<Candidate | typeof DRAIN>,
  executor: Executor,
  isTimeUp: () => boolean,
): AsyncGenerator<CandidateRun> {
  const pending: Promise<CandidateRun>[] = [];
  let generated = 0;
  async function* drain(): AsyncGenerator<CandidateRun> {
    for (let oldest = pending.shift(); oldest !== undefined; oldest = pending.shift()) {
      yield await oldest;
      // Queued scenarios would overrun the time limit. Examples come first and always run.
      if (isTimeUp() && pending.length <= generated) pending.length -= executor.clear?.() ?? 0;
    }
  }
  for await (const candidate of all) {
    if (candidate === DRAIN) {
      yield* drain();
      continue;
    }
    if (candidate.seed !== undefined) generated++;
    const tried = executor.run(candidate.scenario).then((run) => ({ candidate, run }));
    // A rejection is reported when its turn comes, or not at all if the search ends first.
    tried.catch(() => undefined);
    pending.push(tried);
    const oldest = pending.length >= executor.lookahead ? pending.shift() : undefined;
    if (oldest !== undefined) yield await oldest;
  }
  yield* drain();
}
