/** Helpers for events made from spans, shared by the conversion and the checker. */
export { sequenceEvents, type EventEnd, type SpanEvent } from './sequence.ts';

/** The sender of a request whose caller recorded no span. */
export const EXTERNAL_CALLER = '(external)';
