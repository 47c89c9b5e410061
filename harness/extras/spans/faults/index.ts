export type * from './types.ts';
export { readBaseline, type Baseline } from './baseline.ts';
export { coverageOf } from './reach.ts';
export { searchDelays } from './delay-search.ts';
export { readSavedPlans, savedFormOf } from './saved.ts';
export { searchFaults, type SearchOptions, type SearchProgress } from './search.ts';
