/** The public API. See docs/reference/library.md. */
export { readDocument, readDocumentWithTopology } from './notations/index.ts';
export {
  checkBindings,
  inlineReferences,
  readBinding,
  scenariosOf,
  type Binding,
  type CompileOptions,
  type Contract,
  type Order,
} from './core/contract/index.ts';
export { explainContract } from './checking/explain/index.ts';
export { compileContract } from './sources/index.ts';
export {
  createRecorder,
  readTraceText,
  readTraceTexts,
  toNdjson,
  collectTrace,
  sourceOfTrace,
  type Attribute,
  type SourcedEvent,
  type Trace,
  type TraceEvent,
  type EventSource,
  type SourceSummary,
  type FieldMap,
  type TimeUnit,
  type TraceReadOptions,
  type TraceText,
} from './core/trace/index.ts';
export { fetchTrace, type FetchTraceOptions } from './sources/endpoint/index.ts';
export {
  check,
  checkLogs,
  checkStream,
  concludeResult as verdictOfResult,
  type StreamedCheck,
  type StreamOptions,
} from './checking/driver/index.ts';
export {
  emptyResult,
  mergeResults,
  type CheckLogsOptions,
  type CheckOptions,
  type PartitionOptions,
  type PartitionResult,
  type Progress,
} from './core/checker/index.ts';
export {
  compareContracts,
  pairLifelines,
  type CompareOptions,
  type Comparison,
  type LifelinePairs,
} from './checking/equivalence/index.ts';
export { createBatchChecker, type BatchChecker } from './large-traces/index.ts';
export { firstBinding } from './authoring/bind/index.ts';
export { exitCodeOf, isUncovered, judgeRun, worstOf } from './core/verdict/index.ts';
export { reporters } from './report/index.ts';
export { renderDiagnostic } from './core/base/diagnostics/index.ts';
export { arrivals, checkOvertaking, checkTopology } from './core/diagram/index.ts';
export type { Diagram, OvertakingFinding, Topology, TopologyFinding } from './core/diagram/index.ts';
export type { BindingText, BindingTextOptions, SampleCheck } from './authoring/bind/index.ts';
export type {
  Coverage,
  InstanceVerdict,
  Outcome,
  RunVerdict,
  SpecVerdict,
  Violation,
  Waiver,
} from './core/verdict/index.ts';
export type { Diagnostic, Read } from './core/base/diagnostics/index.ts';
export type {
  Fault,
  PlayContext,
  RunningSystem,
  Scenario,
  Simulation,
  StartOptions,
  Step,
  SystemUnderTest,
} from './control-plane/scenario-runner/index.ts';
export {
  createResource,
  decodeOtlpJson,
  MalformedSpans,
  openSpanSource,
  readSpans,
  spanFormats,
  spansToEvents,
  traceOfSpans,
  type DecodedSpans,
  type Span,
} from './sources/span-files/index.ts';
export { startReceiver } from './extras/spans/receiver/index.ts';
export { auditLogFormat } from './sources/kubernetes/audit/index.ts';
export { recordDiagrams } from './authoring/record/index.ts';
export { fuzz, FuzzError } from './control-plane/scenario-search/index.ts';
export { playGrid, type GridNodes, type GridOptions, type GridResult } from './control-plane/grid/index.ts';
export type { ByteSource } from './large-traces/indexing/index.ts';
export type { ByteInput } from './sources/files/index.ts';
export type { Receiver, ReceiverOptions } from './extras/spans/receiver/index.ts';
export type { RecordedDiagram, Recording, RecordOptions } from './authoring/record/index.ts';
export type {
  CustomSystem,
  Exploration,
  FuzzFailure,
  FuzzFinding,
  FuzzOptions,
  FuzzResult,
  GroupSizes,
  FuzzRun,
} from './control-plane/scenario-search/index.ts';
export type { Reporter, ReportInput } from './report/index.ts';
export type { FindOptions, IncludeResolver } from './notations/index.ts';
