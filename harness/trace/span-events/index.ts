/** Helpers for events made from spans, shared by the conversion and the checker. */
export { GRPC_STATUS_KEYS, GRPC_STATUS_NAMES, grpcStatusOf } from './grpc-status.ts';
export { sequenceEvents, type EventEnd, type SpanEvent, type TieBreaker } from './sequence.ts';
export { summarizeSql } from './sql-summary.ts';

/** The sender of a request whose caller recorded no span. */
export const EXTERNAL_CALLER = '(external)';
