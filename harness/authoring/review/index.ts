export type * from './types.ts';
export { withAnswers } from './edit-binding.ts';
export { suggestForSpans } from './spans.ts';
