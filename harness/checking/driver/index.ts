export { type StreamOptions, type StreamedCheck, indexOptionsFor } from './check-stream.ts';
export { checkLogs } from './check-logs.ts';
export { checkTogether } from './check-together.ts';
export { check, checkStream } from './own-words.ts';
export { checkCalls, checkWithUnmatched, checkWithoutHints } from './check.ts';
export { withCheckedArrows } from './checked-arrows.ts';
export { arrowsOfEvents, arrowsSeen, matchEvents } from './event-arrows.ts';
export { eventsFor } from './audit-log.ts';
