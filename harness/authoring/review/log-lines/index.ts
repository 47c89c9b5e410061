export { withEdit, withProposals, type LogBinding } from './edits.ts';
export { logArrows, loggedLine, logReview, outlookOf } from './model.ts';
export { diagnosisOf, proposalIn } from './proposals.ts';
