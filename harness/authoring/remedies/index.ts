export { EDIT, proposalOf } from './edit.ts';
export { refuseNearMatch } from './near-matches.ts';
export { withDueRules } from './pending-rules.ts';
export { ACCEPT, REMEDY_RULES } from './rules.ts';
export type { Failure, Proposal, RemedyRule } from './types.ts';
