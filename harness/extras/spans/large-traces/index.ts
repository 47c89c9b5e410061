export { findingsOfSpans } from './check-in-memory.ts';
export { checkSpans } from './check-spans.ts';
