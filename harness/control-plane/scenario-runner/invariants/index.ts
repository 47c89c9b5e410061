export { CONDITIONS, conditionsIn, type Condition } from './conditions.ts';
export { findFamilies, namespaceOf, type Part } from './families.ts';
export {
  namesIfAllKnown,
  readHistory,
  registrationsIn,
  type ClusterObject,
  type History,
  type Surroundings,
} from './history.ts';
export { lateSteps } from './lateness.ts';
export { withRepetition } from './repetition.ts';
export { busyLoops } from './retries.ts';
export { checkState, uncheckedInState } from './settled-state.ts';
export { hasEnded, isLive, nameOf, type Snapshot } from './snapshot.ts';
export { checkHistory, HistoryCheck, isHistoryInvariant, needsOnlyTrace, SCENARIO } from './whole-run.ts';
