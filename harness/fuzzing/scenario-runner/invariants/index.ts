export { CONDITIONS, conditionsIn, type Condition } from './conditions.ts';
export { readHistory } from './history.ts';
export { busyLoops } from './retries.ts';
export { checkState, uncheckedInState } from './settled-state.ts';
export { hasEnded, isLive, nameOf, type Snapshot } from './snapshot.ts';
export { checkHistory, isHistoryInvariant, SCENARIO } from './whole-run.ts';
