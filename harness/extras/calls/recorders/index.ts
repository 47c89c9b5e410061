export type { CallsRequest } from './plan.ts';
export { startCalls, type CallsSession } from './session.ts';
export { fitsCalls } from './fits.ts';
export { statusesOfTests } from './locked-tests.ts';
export { sourceFiles } from './source.ts';
export { outlineOf, readOutlines } from './outline/index.ts';
export { nodeRecorder } from './node/index.ts';
export { expectResults, readResults, type RunResults } from './run-results.ts';
export type { CallsSummary } from './read-recording.ts';
export { startJavaRecorder } from './java/index.ts';
export {
  PLAN_VARIABLE,
  TEST_PATTERN,
  type CallsRecord,
  type CodeRecord,
  type RecordingPlan,
  type TestRecord,
} from './protocol.ts';
export type { CallRecord } from './protocol.ts';
