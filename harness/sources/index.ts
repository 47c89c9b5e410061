export { isOfSpans, planCheck, runsOfAdapted, sourceOf, planFitted } from './choose-source.ts';
export { compileContract } from './compile.ts';
export { verdictOfResult } from './result-verdict.ts';
export { contractForAuditLog, needsVocabulary } from './compile.ts';
export { TRACE_SOURCES, type CheckPlan, type Prepared } from './table.ts';
/** @internal */
export { inventoryOfLog } from './compile.ts';
/** @internal */
export type { SavedInventory } from './kubernetes/any-kind/index.ts';
