export { fetchTrace, followTrace, pollRecords, pollTrace, type TraceFollower } from './fetch-trace.ts';
export { sendRequest } from './request.ts';
export { retryOn } from './retry.ts';
export type { Clock, FetchTraceOptions, PolledRecords, PollTraceOptions, RecordKeeper } from './types.ts';
