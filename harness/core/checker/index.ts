export { ALIGNMENT_BOUNDS } from './alignment/align.ts';
export {
  BATCH_EVENTS,
  PARTITION_EVENTS_MAX,
  type CheckOptions,
  type PartitionOptions,
  type Progress,
} from './in-memory/options.ts';
export { emptyResult, type PartitionResult } from './results/partition-result.ts';
export { mergeResults, ResultBuilder } from './results/result-builder.ts';
export { drawingOf, type Drawing } from './planning/drawing.ts';
export { nameArrow } from './violations/messages.ts';
export { checkLogs, problemOfLogs, type CheckLogsOptions } from './separate-logs/check-logs.ts';
export { isUnsuccessful, outcomeOf } from './matching/outcome.ts';
export { presumedSuccessReplies } from './matching/error-replies.ts';
export { EventMatcher } from './matching/pattern.ts';
export { parameterValues } from './matching/selectors.ts';
export { TRACE_KEY } from './slicing/slices.ts';
export { labelTestOf } from './planning/label-test.ts';
export { valuesOf } from './correlation/echoed-values.ts';
export { isUndrawnWrite, undrawnWriteOf } from './summary/undrawn-writes.ts';
export { compare, wordsInCommon, type Part } from './matching/compare.ts';
export { compareWrites, isIdempotent, markUndone, tookEffect, undoes } from './retries/effects.ts';
export {
  isFailedCall,
  isUnsuccessfulCall,
  RecordedCalls,
  subtreeOf,
  type RecordedCall,
} from './retries/recorded-calls.ts';
export { isSameCall, mayShareReceiver, requestKeyOf } from './retries/same-call.ts';
export { TERMS_MAX } from './algebra/terms.ts';
export { machineOf } from './automaton/compile.ts';
export { Automaton, DEAD } from './automaton/lazy-dfa.ts';
export type { Machine } from './automaton/step.ts';
export { rolesIn, withMembers } from './matching/members.ts';
export { entryLines, familyOf, isBlank, roleEntries, type RoleEntry } from './matching/roles/index.ts';
export type { SavedMark } from './summary/saved-mark.ts';
export { acceptsAnyText } from './matching/reply-texts.ts';
export { statusFits } from './matching/status.ts';
export { removeMessages } from './planning/remove-messages.ts';
