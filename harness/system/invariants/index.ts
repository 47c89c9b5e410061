export { checkState, uncheckedInState } from './settled-state.ts';
export type { Snapshot } from './snapshot.ts';
export { checkHistory } from './whole-run.ts';
