export { joinRuns } from './join.ts';
export { keyValues } from './keys.ts';
export { runNames } from './names.ts';
export { groupsInSample, runsInSample, type SampleRequest, type SharedValue } from './sample.ts';
export { messagesOf, placesOf, runTestOf, stepOf } from './steps.ts';
export type { RequestSummary, RunAssignment, Membership, Step } from './types.ts';
