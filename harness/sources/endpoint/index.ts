export { fetchTrace, pollTrace } from './fetch-trace.ts';
export { followTrace, followUrl, type TraceFollower } from './follow-trace.ts';
export { pollRecords } from './poll-records.ts';
export { type HttpResponse, proxyNote, type RequestSettings, sendRequest } from './request.ts';
export { retryOn } from './retry.ts';
export { portIsClosed, waitWhile } from './wait.ts';
export type { Clock, FetchTraceOptions, PollTraceOptions } from './types.ts';
