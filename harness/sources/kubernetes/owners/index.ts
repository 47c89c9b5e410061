export { findOwnerRuns } from './find-runs.ts';
export { OBJECT_ATTRIBUTES } from './objects.ts';
export { requestsFor } from './requests.ts';
