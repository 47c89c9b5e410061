export { EDIT, proposalOf } from './edit.ts';
export { ACCEPT, REMEDY_RULES } from './rules.ts';
export type { Failure, Proposal, RemedyRule } from './types.ts';
