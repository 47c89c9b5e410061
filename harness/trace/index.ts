export type * from './types.ts';
export { createTraceReader, readTraceText } from './read-trace.ts';
export type { TraceLimits, TraceReader, TraceReadOptions } from './read-trace.ts';
export type { TimeUnit } from './time-units.ts';
export { fetchTrace, pollRecords, pollTrace } from './endpoint/index.ts';
export type { Clock, FetchTraceOptions, PolledRecords, PollTraceOptions, RecordKeeper } from './endpoint/index.ts';
export { createRecorder, toNdjson } from './recorder.ts';
export type { MessageDraft, Recorder, ReplyDraft } from './recorder.ts';
export { traceEventSchema } from './schema.ts';
export { firstShownEnd, hasOneDomain, proveOrder, receiptEnd, receivedDomainOf } from './proven-order.ts';
export type { Proof, ProvenOrder } from './proven-order.ts';
export {
  EMPTY_TEXT,
  EVENT_KINDS,
  EVENT_POINTS,
  IS_CALL,
  IS_READ,
  NO_ID,
  NO_TEXT,
  NumberedReader,
  Numbering,
  Texts,
} from './numbered/index.ts';
export type {
  AttributeUse,
  Id,
  NumberedEvent,
  NumberedReaderOptions,
  NumberedSink,
  NumberedTrace,
  NumberingOptions,
  RecentIds,
  Shape,
  Text,
} from './numbered/index.ts';
export { collectTrace, sourceOfTrace } from './event-source.ts';
export type { EventSource, SourceSummary } from './event-source.ts';
export { createFindings } from './findings.ts';
export type { Findings } from './findings.ts';
export { linearise } from './linearise.ts';
export * from './span-events/index.ts';
