export type { Batch, Draft } from './batch.ts';
export { matchingKeyOf, spanPlanningKeyOf } from './cache-keys.ts';
export { isFromBrowser, isPageRequest, isRedirect } from './fitting/http-clients.ts';
export type { Presence } from './fitting/participants.ts';
export { fitEvents } from './fitting/passes.ts';
export { type CheckPlan, planSpans } from './plan.ts';
export {
  prepareEvents,
  type Prepared,
  isAcrossTraces,
  newBatch,
  orderTrace,
  scopeTrace,
  type ScopedTrace,
  draftsByTrace,
} from './prepare.ts';
export { foundRunsOf } from './review/doubts.ts';
export { assignRuns, summarize } from './scope/runs.ts';
export { scopeLike, templateOf, type ScopeTemplate } from './scope/scope-template.ts';
export { spanSource } from './source.ts';
export { needsDomains, withClockDomains, withDomainsIfNeeded } from './time/clock-domains.ts';
