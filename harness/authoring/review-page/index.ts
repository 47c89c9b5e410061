export { REVIEW_SOURCES, reviewDocument } from './document.ts';
export { reviewParts } from './parts.ts';
export type * from './types.ts';
