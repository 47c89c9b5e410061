export type * from './types.ts';
export { isCustomSystem } from './custom-target.ts';
export { fuzz, fuzzWith, runCount, type Executor } from './fuzz.ts';
export { checkAfresh, createTarget, runScenario } from './run.ts';
export { simplerScenarios, sizeOf } from './simplify.ts';
export { assertSystem } from './validate.ts';
export type { Target } from './target.ts';
export { FuzzError } from '../../base/diagnostics/index.ts';
