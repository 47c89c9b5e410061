export { busyLoops } from './retries.ts';
export { checkState, uncheckedInState } from './settled-state.ts';
export type { Snapshot } from './snapshot.ts';
export { checkHistory, isHistoryInvariant } from './whole-run.ts';
