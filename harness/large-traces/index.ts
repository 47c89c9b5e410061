export { splitterOf, createBatchChecker, type BatchChecker } from './batch-checker.ts';
export { ContractChecker, eventsOfNewShapes } from './contract-checker.ts';
export { Dispatch } from './partition/dispatch.ts';
export { projectionOf } from './partition/projection.ts';
export { restoreQuotes } from './restore-quotes.ts';
export { resultOfFindings } from './findings-result.ts';
