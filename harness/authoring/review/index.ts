export type * from './types.ts';
export { bindingKeyOf, bindingLine, reviewArrows, type Reviewed } from './arrows.ts';
export { recordedCalls, suggestForCalls } from './calls.ts';
export { withAnswers } from './edit-binding.ts';
export { participantsOfAnswer, recordedSpans, searchOperations } from './search.ts';
export { suggestForSpans } from './spans.ts';
/** @internal */
export * from './log-lines/index.ts';
