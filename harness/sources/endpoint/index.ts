export { fetchTrace, followTrace, pollRecords, pollTrace, type TraceFollower } from './fetch-trace.ts';
export type { Clock, FetchTraceOptions, PolledRecords, PollTraceOptions, RecordKeeper } from './types.ts';
