export { check, checkLogs, checkStream, concludeAll, concludeResult } from './entry-points.ts';
export { checkRunsOfStream } from './check-stream.ts';
export { type StreamOptions, type StreamedCheck, indexOptionsFor } from './stream-options.ts';
export { checkRunsOfLogs } from './check-logs.ts';
export { checkTogether } from './check-together.ts';
export { checkCalls, checkRuns, checkWithUnmatched, checkWithoutHints } from './check.ts';
export { withCheckedArrows } from './checked-arrows.ts';
export { arrowsOfEvents, arrowsSeen, matchEvents } from './event-arrows.ts';
export { contractOfCluster, prepareTrace } from './prepare-trace.ts';
/** @internal */
export { hasInnerLines } from './log-lines/wordings.ts';
