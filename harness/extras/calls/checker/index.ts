export {
  callsIn,
  callTreesOf,
  endOf,
  hasBody,
  hasFailed,
  isCallEvent,
  startOf,
  withoutCalls,
  type CallNode,
} from './call-tree.ts';
export { turnsOf } from './diagram/fragments.ts';
export { drawnInside, drawnParents } from './diagram/layers.ts';
export type { FittingCall } from './fits.ts';
export type { CallArrow } from './resolve/arrows.ts';
export { foldIdentifier, wordsOfName } from './resolve/names.ts';
export { withoutNamesakes } from './resolve/callees.ts';
export { Resolution } from './resolve/resolution.ts';
export { namesFunction, wantedCalls } from './resolve/wanted.ts';
export { type TimedCall, type TimedRun } from './timings.ts';
export { verdictOfCalls } from './verdict/verdict.ts';
export { renamedTests } from './lock/locked-tests.ts';
export { RecordingChecker, fittingCallsIn, timedRunsOf } from './recording-checker.ts';
export { isStaleRouteOf } from './resolve/stale-routes.ts';
