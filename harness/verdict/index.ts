export type * from './types.ts';
export { exitCodeOf, gateOutcome, isUncovered, judgeRun, onlyIfSure, percentOf, worstOf } from './exit-code.ts';
export { neverSeen } from './never-seen.ts';
