export type * from './types.ts';
export { isCustomSystem } from './custom-target.ts';
export { fuzz, fuzzWith, runCount, type Executor } from './fuzz.ts';
export { checkAfresh, createTarget, runScenario } from './run.ts';
export { simplerScenarios, sizeOf } from './simplify.ts';
export { assertSystem } from './validate.ts';
export { FuzzError } from '../../core/base/diagnostics/index.ts';
export { exercisesCausing, exercisesFor, lackOf, reachedArrows, type Exercise } from './exercises.ts';
export { linkCause } from './recorded-links.ts';
/** @internal */
export { isExternal, isSimulated, phaseLimitMs, TimeLimit, withShrinkLimit } from './time-limit.ts';
