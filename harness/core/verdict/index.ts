export type * from './types.ts';
export type { EditedDiagram, Remedy } from './remedy.ts';
export { decide, EMPTY_RUN, withFinding, withoutViolations, withViolations, type Decision } from './decide.ts';
export {
  describeException,
  exceptionsOf,
  excusedBy,
  limitExceeded,
  type Finding,
  type Limit,
  type LimitOption,
} from './findings.ts';
export { byPosition, nameOfKind, listUnchecked, readNotes, withDrawnNotes, type DrawnText } from './drawn-texts.ts';
export { omitTypedFields } from './json-fields.ts';
export { asNotes, withNotes, withoutNotes, withUncheckedNotes } from './notes.ts';
export { codeSiteText } from './code-site-text.ts';
export {
  exitCodeOf,
  gateOutcome,
  isLeftToOtherTests,
  isUncovered,
  judgeRun,
  onlyIfSure,
  untakenBranch,
  bindingKeyOf,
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
