export type * from './types.ts';
export type { EditedDiagram, Remedy } from './remedy.ts';
export {
  decide,
  effectOf,
  EMPTY_RUN,
  withFinding,
  withoutViolations,
  withViolations,
  type Decision,
} from './decide.ts';
export {
  describeException,
  exceptionsOf,
  excusedBy,
  limitExceeded,
  type Finding,
  type Limit,
  type LimitOption,
  type Note,
  type NoteKind,
  type PlainKind,
} from './findings.ts';
export {
  byPosition,
  nameOfKind,
  listUnchecked,
  readNotes,
  withDrawnNotes,
  withUnreadWords,
  type DrawnText,
} from './drawn-texts.ts';
export { withJsonFields } from './json-fields.ts';
export {
  asNotes,
  blockingNotes,
  hasNote,
  remarksOf,
  subjectOf,
  uncheckedCount,
  withNotes,
  withoutNotes,
} from './notes.ts';
export { isOfRead, readCountsText } from './read-back.ts';
export { BLOCKING } from './blocking-kinds.ts';
export { conclude, onlyIfSure, untakenBranch, type Scope } from './conclude.ts';
/** @internal */
export { isSettled, settlementOf } from './settlements.ts';
export { bindingFileOf, bindingHeaderOf, bindingKeyOf, settlementHeading, settlementSentences } from './settlements.ts';
export { codeSiteText } from './code-site-text.ts';
export {
  exitCodeOf,
  gateOutcome,
  isLeftToOtherTests,
  isUncovered,
  judgeRun,
  percentOf,
  withFailedInvariants,
  worstOf,
} from './exit-code.ts';
export { isUndecided, IN_NO_RUN, neverSeen, unconsumedArrows, UNDECIDED } from './never-seen.ts';
export { hasSelfEvidentViolation, instanceWithMissingEvidence, specWithMissingEvidence } from './missing-evidence.ts';
export { BY_DIAGRAM_FIT, BY_LENIENCY, BY_RECHECK_PREFERENCE } from './outcome-orders.ts';
export {
  callCountOf,
  callsAmong,
  countCalls,
  hasUnreadLabel,
  isUncheckedCall,
  lostArrows,
  mayBeAccepted,
  NEVER_SEEN,
  unsettledArrows,
  withArrows,
  withStatus,
} from './checked-calls.ts';
export { ASSUMED_ROLES } from './assumed-roles.ts';
/** @internal */
export { failsAgain } from './fails-again.ts';
export { isOnRouteOf } from './routes.ts';
