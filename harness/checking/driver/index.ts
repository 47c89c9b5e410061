export { check, checkLogs, checkStream, concludeResult } from './entry-points.ts';
export { type StreamOptions, type StreamedCheck, indexOptionsFor } from './stream-options.ts';
export { checkRunsOfLogs } from './check-logs.ts';
export { checkCalls, checkRuns, checkWithUnmatched, checkWithoutHints } from './check.ts';
export { withCheckedArrows } from './checked-arrows.ts';
export { arrowsOfEvents, arrowsSeen, matchEvents } from './event-arrows.ts';
export { contractOfCluster, prepareTrace } from './prepare-trace.ts';
/** @internal */
export { hasInnerLines } from './log-lines/wordings.ts';
/** @internal */
export { withRunLines } from './log-lines/run-lines.ts';
