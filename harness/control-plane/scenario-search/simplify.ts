import {
  FIELDS,
  OPTIONS,
  SETTING_NAMES,
  type Scenario,
  type StartOptions,
  type Step,
} from '../scenario-runner/index.ts';

/**
 * Every scenario that is one change simpler, most promising first. This includes the removal of each single operation, fault,
 * latency and choice, so a scenario with no failing candidate is minimal in that sense.
 */
export function* simplerScenarios(scenario: Scenario): Generator<Scenario> {
  const { start, steps } = scenario;
  const { nodes, dispatch, mutants } = start;
  // The last step checks the final state.
  const [body, last] = [steps.slice(0, -1), steps.slice(-1)];
  yield { ...scenario, start: { nodes, dispatch, mutants, replyDelaysMs: [], watchDelaysMs: [] } };
  yield { ...scenario, steps: steps.filter((step) => step.do !== 'fault') };
  for (const shorter of shorterLists(body))
    if (isResumedInTime(shorter) || !isResumedInTime(body))
      yield { ...scenario, steps: [...withoutDangling(shorter), ...last] };
  for (const [index, step] of steps.entries())
    for (const simpler of simplerSteps(step))
      if (isResumedInTime(steps.with(index, simpler)) || !isResumedInTime(steps))
        yield { ...scenario, steps: steps.with(index, simpler) };
  for (const simpler of simplerStarts(start)) yield { ...scenario, start: { ...start, ...simpler } };
}

/**
 * The simpler scenarios, and then those with one shorter time. The time that remains is within about 5% of the shortest
 * that fails, and so names the timer that it outlasts. This needs a simulation, where time is exact.
 */
export function* simplerOrFaster(scenario: Scenario): Generator<Scenario> {
  yield* simplerScenarios(scenario);
  const { start, steps } = scenario;
  for (const [index, step] of steps.entries())
    for (const faster of fasterSteps(step)) yield { ...scenario, steps: steps.with(index, faster) };
  for (const [channel, latency] of Object.entries(start.latencyMs ?? {}))
    for (const ms of shorterTimes(latency))
      yield { ...scenario, start: { ...start, latencyMs: { ...start.latencyMs, [channel]: ms } } };
}

function* fasterSteps(step: Step): Generator<Step> {
  if ('forMs' in step) yield { do: 'fault', fault: 'delay', channel: step.channel, ms: step.ms, skip: step.skip };
  if ('ms' in step) for (const ms of shorterTimes(step.ms)) yield { ...step, ms };
  if ('forMs' in step) for (const forMs of shorterTimes(step.forMs)) yield { ...step, forMs };
}

const shorterTimes = (ms: number): readonly number[] =>
  [0.01, 0.1, 0.5, 0.8, 0.95].map((share) => Math.ceil(ms * share)).filter((shorter) => shorter < ms);

/** The number of API operations, and of faults, latencies, delays and delivery choices. */
export function sizeOf({ start, steps }: Scenario): { readonly operations: number; readonly disturbances: number } {
  const { replyDelaysMs, watchDelaysMs, latencyMs = {}, choices = [] } = start;
  const timings = [...replyDelaysMs, ...watchDelaysMs, ...Object.values(latencyMs), ...choices];
  return {
    operations: steps.filter((step) => ('kind' in step && step.do !== 'await') || 'node' in step || 'verb' in step)
      .length,
    disturbances: timings.length + steps.filter((step) => step.do === 'fault').length,
  };
}

/** Whether each paused component is resumed before the cluster must settle. */
const isResumedInTime = (steps: readonly Step[]): boolean =>
  steps.every(
    (step, index) =>
      step.do !== 'pause' ||
      steps.slice(index).find((one) => one.do === 'resume' || one.do === 'settle')?.do === 'resume',
  );

/** Removing a `create` step also removes the steps on that object. Removing a `delete` step removes the next `create`. */
function withoutDangling(steps: readonly Step[]): readonly Step[] {
  const live = new Set<string>();
  /** Pods that were deleted gracefully and may still exist. */
  const leaving = new Set<string>();
  return steps.filter((step) => {
    if (step.do === 'settle') leaving.clear();
    if (!('name' in step)) return true;
    const { name } = step;
    if (step.do === 'create') return !live.has(name) && !leaving.has(name) && live.add(name).has(name);
    if (step.do !== 'delete') return live.has(name) || step.do === 'await';
    if (step.kind === 'pod' && step.force !== true && live.has(name)) leaving.add(name);
    return live.delete(name) || (step.force === true && leaving.delete(name));
  });
}

/** Removes ever smaller chunks, as delta debugging does, down to single items. */
function* shorterLists<T>(list: readonly T[]): Generator<readonly T[]> {
  for (let size = list.length; size >= 1; size = Math.floor(size / 2))
    for (let end = list.length; end >= size; end -= size) yield list.toSpliced(end - size, size);
}

function smallerNumbers(value: number, min = 0): readonly number[] {
  const candidates = [min, min + 1, Math.floor(value / 2), Math.floor(value * 0.8)];
  return [...new Set(candidates)].filter((candidate) => candidate >= min && candidate < value);
}

/**
 * The fields that can be removed in favor of their default. No default is 0, so `maxSurge` and `maxUnavailable` stay
 * valid.
 */
const OPTIONAL_FIELDS = [...SETTING_NAMES.filter((name) => name !== 'app'), 'times', 'code'];
const REQUEST_FIELDS = Object.keys({ ...FIELDS, ...OPTIONS });

/** The cast is safe because the field is optional. */
const without = (step: Step, field: string): Step =>
  Object.fromEntries(Object.entries(step).filter(([key]) => key !== field)) as Step;

function* simplerSteps(step: Step): Generator<Step> {
  if (step.do === 'create' || step.do === 'scale')
    for (const replicas of smallerNumbers(step.replicas ?? 0)) yield { ...step, replicas };
  if ('skip' in step) for (const skip of smallerNumbers(step.skip)) yield { ...step, skip };
  for (const key of step.do === 'request' ? REQUEST_FIELDS : OPTIONAL_FIELDS) if (key in step) yield without(step, key);
  if ('times' in step) for (const times of smallerNumbers(step.times, 2)) yield { ...step, times };
  // A scenario that does not depend on exact timing is easier to read and to shrink further.
  if (step.do === 'wait') yield { do: 'settle' };
}

function* simplerStarts(start: StartOptions): Generator<Partial<StartOptions>> {
  for (const nodes of smallerNumbers(start.nodes, 1)) yield { nodes };
  for (const entries of shorterLists(Object.entries(start.latencyMs ?? {})))
    yield { latencyMs: Object.fromEntries(entries) };
  for (const key of ['choices', 'replyDelaysMs', 'watchDelaysMs'] as const)
    for (const shorter of shorterLists(start[key] ?? [])) yield { [key]: shorter };
  for (const [index, choice] of start.choices?.entries() ?? [])
    for (const smaller of smallerNumbers(choice)) yield { choices: start.choices?.with(index, smaller) ?? [] };
}
