export type * from './types.ts';
export { bindingLine, reviewArrows, type Reviewed } from './arrows.ts';
export { suggestForCalls } from './calls.ts';
export { withAnswers } from './edit-binding.ts';
export { suggestForSpans } from './spans.ts';
