export { EDIT, proposalOf } from './edit.ts';
export { withDueRules } from './pending-rules.ts';
export { ACCEPT, REMEDY_RULES } from './rules.ts';
export type { Failure, Proposal, RemedyRule } from './types.ts';
