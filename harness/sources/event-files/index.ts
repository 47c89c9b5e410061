export { startsWithEvent, START_BYTES } from './starts-with-event.ts';
export { findHeader } from './table-header.ts';
export { withTableAsEvents } from './table-input.ts';
export { UnreadableTrace } from './unreadable-trace.ts';
