/** The words that mean the same in every source: failures, negations, levels, heartbeats, and the parts of a name. */
export { describesError, describesRefusal, mentionsError, mentionsSilence, suggestsError } from './drawn-errors.ts';
export { anyWordOf, DRAWN, EXCEPTION_NAME, FAILED_STATUS_WORDS, REPORTED } from './failure-words.ts';
export { alarmTest, ERROR, MAY_BE_FAILURE, REFUSAL } from './failures.ts';
export { HEARTBEAT_WORDS, isHeartbeat, isHeartbeatAnswer, isHeartbeatRequest } from './heartbeats.ts';
export { isId, isIdOfRun, otherThingOf, UUID } from './ids.ts';
export { TIME_AGO, UNIT_OF_TIME } from './times.ts';
export { CALM_LEVELS, errorLevelIn, LEVEL_DIGITS, LEVELS } from './levels.ts';
export { partsOfName, withSpacedWords } from './names.ts';
export { hasNegation, NOT_WORDS } from './negations.ts';
export { FOREIGN_FAILURE } from './other-languages.ts';
export { isFailingOutcome, OUTCOME_DIGITS, outcomeKindOf, type OutcomeKind } from './outcomes.ts';
export { failureWordIn, statesFailure } from './stated-failures.ts';
export { LINKING_WORDS, MESSAGE_WORDS, RECEIVING_WORDS, SENDING_WORDS, SUCCESS_WORDS } from './steps.ts';
export { formsOf } from './verb-forms.ts';
