export { withEdit, withProposals, type LogBinding } from './edits.ts';
export { logArrows, logReview } from './model.ts';
export { diagnosisOf, proposalIn } from './proposals.ts';
export { searchLines } from './search.ts';
export { outlookOf } from './outlook.ts';
