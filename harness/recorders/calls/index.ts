export type { CallsRequest } from './plan.ts';
export { startCalls, type CallsSession, type CallsSummary } from './session.ts';
export { fitsCalls } from './fits.ts';
export { statusesOfTests } from './locked-tests.ts';
export { sourceFiles } from './source.ts';
export { outlineOf, readOutlines } from './outline/index.ts';
export { nodeRecorder } from './node/index.ts';
export * from './protocol.ts';
export { expectResults, readResults, type RunResults } from './run-results.ts';
