export { checkStream, type StreamOptions, type StreamedCheck, indexOptionsFor } from './check-stream.ts';
export { checkLogs } from './check-logs.ts';
export { checkTogether } from './check-together.ts';
export { check, checkCalls, checkWithUnmatched, checkWithoutHints } from './check.ts';
export { withCheckedArrows } from './checked-arrows.ts';
export { arrowsOfEvents, arrowsSeen, matchEvents } from './event-arrows.ts';
export { prepareTrace } from './prepare-trace.ts';
export { hasInnerLines } from './log-lines/wordings.ts';
