export { withEdit, withProposals, type LogBinding } from './edits.ts';
export { logArrows, logReview, outlookOf } from './model.ts';
export { diagnosisOf, proposalIn } from './proposals.ts';
export { searchLines } from './search.ts';
