export type { CallsRequest } from './plan.ts';
export { startCalls, type CallsSession, type CallsSummary } from './session.ts';
export { fitsCalls } from './fits.ts';
