export { addressAmong } from './addresses.ts';
export { firstTextOf, summaryOf } from './binding.ts';
export { diagnose, type Diagnosis, type Offer } from './diagnosis.ts';
export {
  alarmedLines,
  answerText,
  linesOfEntry,
  openText,
  OWN_COMMENT,
  printEntry,
  type EntryText,
} from './entries.ts';
export { idCount } from './keys.ts';
export {
  answeredEntryOf,
  entryOf,
  isOpen,
  keyEdit,
  NOT_LOGGED,
  propose,
  proposedEntry,
  shareOf,
  UNTESTED,
} from './proposal.ts';
export type { Plan, LogProposal } from './proposal.ts';
export type { Statement } from './statements.ts';
export { studyOf, type Study } from './study.ts';
export type { Line } from './templates.ts';
export { sampleTraceOf, type Edit, type Entry, type Setting } from './trials.ts';
export { exampleOf as exampleOfRunId, NO_RUN_ID, RUN_ID_ANSWER, runIdChangeFor, runIdsOf } from './run-ids.ts';
