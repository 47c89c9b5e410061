export type * from './types.ts';
export { CAPTURE_SOURCE, describeOmission } from './omissions.ts';
export { createTraceReader, LINE_CHARS_MAX, readTraceText, withLimits } from './read-trace.ts';
export { readForContract } from './read-for-contract.ts';
export { mergeTraces } from './merge-traces.ts';
export { readTraceTexts, type TraceText } from './read-logs.ts';
export type { TraceReadOptions } from './read-trace.ts';
export {
  FIELD_KEYS,
  FIELDS_MAX,
  hasEventLine,
  hashOfAttributes,
  hasSeveralLogs,
  HEAD_CHARS,
  inferKinds,
  inferredId,
  isInferredId,
  isInFlight,
  namesEventFields,
  NumberSample,
  otherTexts,
  problemOfField,
  resemblesEvent,
  SAMPLE_CHARS,
  signsOfMorePages,
  TextValues,
  domainsOf,
  withLogDomains,
  type DrawnAs,
  type FieldMap,
  type TextField,
} from './plain/index.ts';
/** @internal */
export * from './log-lines/index.ts';
export { FIELDS_MARK, LOG_TEXT, RECORDED_TEXT, RPC_ERROR, RUN_PREFIX } from './added-attributes.ts';
export { TOLERANCES } from './tolerances.ts';
export { parseIsoTime, type TimeUnit } from './time-units.ts';
export { createRecorder, toNdjson } from './recorder.ts';
export { traceEventSchema } from './schema.ts';
export {
  firstShownEnd,
  hasOneDomain,
  isSentBeforeReceipt,
  proveOrder,
  receiptEnd,
  receivedDomainOf,
} from './proven-order.ts';
export type { ProvenOrder, Receipt } from './proven-order.ts';
export { collectTrace, firstEvents, isComplete, sourceOfTrace, traceInMemory } from './event-source.ts';
export type { EventSource, SourceSummary } from './event-source.ts';
export type { Block, ExitOutline, FileOutline, FunctionOutline, Outlines, SiteOutline } from './outline.ts';
export { eventPlace } from '../base/text/index.ts';
export { withMessagesInFlight } from './plain/undelivered.ts';
export { KIND_WORDS, quoteLargeIntegers } from './normalize-record.ts';
export { isAuditLog } from './audit-log.ts';
export { DEFAULT_SKEW_MS, elapsedBetween, type Elapsed, type Stamp } from './time-proof.ts';
export { FAULT_KINDS, faultRecordOf, isBetweenClients, isStrike, placeInFaultRecord, RECOVERY_MS } from './faults.ts';
export type { FaultClient, FaultEvent, FaultFacts, FaultKind } from './faults.ts';
export { isScenarioRecord } from './read-logs.ts';
export { placeInReadRecord, readRecordOf } from './reads.ts';
export type { ReadBack, ReadClient, ReadFacts } from './reads.ts';
export { isWireRecord, WIRE_CLIENT, WIRE_DISK, wireRecordOf } from './wire.ts';
export type { WireClient, WireFacts, WireHold, WireMessage, WireRecord, WireScenario } from './wire.ts';
