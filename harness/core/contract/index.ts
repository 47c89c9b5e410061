export type * from './types.ts';
export type { CompiledExpression } from './expressions/expression.ts';
export type { ExpressionScope } from './expressions/expression-scope.ts';
export type { RequestLine } from './patterns/request-line.ts';
export type { Binding, BindingContent } from './binding/binding.ts';
export { readBinding } from './binding/binding-reader.ts';
export { BINDING_SCHEMA } from './binding/binding-schema.ts';
export { checkBindings, chooseBinding } from './binding/choose-binding.ts';
export { withEntries } from './compile/entries.ts';
export { compileDiagram } from './compile/compile.ts';
export type { Vocabulary } from './compile/sources.ts';
export { inlineReferences } from './arrows/inline-references.ts';
export type { CompileOptions } from './compile/compile.ts';
export { untiedText } from './explain-branches.ts';
export { compileExpression } from './expressions/expression.ts';
/** @internal The shipped declarations are CommonJS, and cannot import the types of the CEL library. */
export { compilePart } from './expressions/expression.ts';
/** @internal */
export { childrenOf as operandsOf, parseExpression, stringLiteralOf } from './expressions/syntax-tree.ts';
export { namesDemanded, namesRead } from './expressions/expression-names.ts';
export { conditionExpressionsIn, expressionsIn } from './expressions/contract-expressions.ts';
export { isDoubtful, withDoubtMark, withoutDoubtMark } from './expressions/doubtful-numbers.ts';
export { textUsesOf } from './expressions/text-uses.ts';
export { lateMessages, overtakenPairs } from './ordering/overtaking.ts';
export { errorBranches, repliesAfterLoops, retriedCalls } from './compile/error-branches.ts';
export { isRetryLabel, readBranchStatus } from './patterns/branch-labels.ts';
export {
  callsOfReply,
  isSharedReply,
  childrenOf,
  flatItems,
  holdsConcurrent,
  mapChildren,
  messagesIn,
  nodesOf,
  placeName,
  scopedMessages,
} from './walk-term.ts';
export { printWords, readWords, wordsMatcher } from './patterns/label-words.ts';
export { argumentsIn, splitLabel, type LabelPart } from './patterns/label-parts.ts';
export { foldLabel, foldName, isSlipOf, isOneEditApart, mistypedFrom, onOneLine } from './patterns/names.ts';
export {
  decoded,
  hasRedactedValue,
  matchQuery,
  matchTemplate,
  printTemplate,
  segmentsOf,
} from './patterns/template.ts';
export { namesStatus, printStatusRule, readStatusRule } from './patterns/status-rule.ts';
export { readLoopLabel } from './patterns/loop-label.ts';
export { readPattern } from './patterns/pattern.ts';
export { readFunction, stringsIn, type WrittenCall } from './patterns/written-call.ts';
export { findRequest, readRequestLine } from './patterns/request-line.ts';
export { isGenericName } from './patterns/generic-names.ts';
export { capturesOf, matchDrawnText, Parameters } from './patterns/placeholders.ts';
export { findCommand, statedCommand, statedRequest } from './patterns/stated-operation.ts';
export { printSegment } from './patterns/segments.ts';
export { plainLabel } from './patterns/spellings.ts';
export { GATEWAY_STATUSES, GRPC_ERRORS, REASON_PHRASES, statusOfPhrase } from './patterns/status-names.ts';
export { ExpressionErrors, failureOf, type ExpressionProblem } from './expressions/expression-errors.ts';
export { AMBIGUOUS_REPLY } from './compile/arrow-plans.ts';
export { addressesOf, addressOf, type Addresses } from './arrows/addresses.ts';
export { readClauses, type Clause, type LabelWord } from './patterns/label.ts';
export { cutScenarios, ownStartsOf, scenariosOf, storiesOf, type Story } from './arrows/scenarios.ts';
export { ITS_CALL_IS, NEEDS_REVIEW, NOT_A_CALL } from './arrows/unsettled.ts';
export type * from './lock-types.ts';
export type * from './flow-types.ts';
export type * from './text-readings.ts';
export { enclosingOperands, type PlacedOperand } from './drawn-operands.ts';
export type * from './replicas/types.ts';
export {
  isFannedOut,
  isNamePattern,
  isPlural,
  memberParameter,
  nameBeforeNumber,
  namePatternTest,
  nounOf,
  patternOf,
  singular,
  stemOf,
  stemsOf,
  wordsOf,
} from './replicas/member-names.ts';
export type { StatedGroups } from './replicas/stated-groups.ts';
/** @internal */
export { withStatedGroups } from './replicas/stated-groups.ts';
export { outerMessages } from './replicas/outer-messages.ts';
export { neededAnswers } from './replicas/thresholds.ts';
export { waitingClause } from './replicas/labels.ts';
export { answersText, operandPlace, unreadAdvice } from './replicas/describe.ts';
export { exampleCandidates, examplesEntry } from './replicas/examples.ts';
export { forbiddenRule } from './patterns/event-pattern.ts';
export { forParts, partsOf, type Part } from './parts.ts';
export type * from './values/types.ts';
export { claimsOf } from './values/claims.ts';
export { drawnValuesOf } from './values/drawn-values.ts';
export {
  CONSTANT,
  isFieldOrConstant,
  EXPRESSION_CHARS_MAX,
  foldedTypeOf,
  foldValueName,
  isConditionTooLong,
  splitCall,
  withoutRemark,
  unquoted,
} from './values/grammar.ts';
export {
  COMPARISON_WORDS,
  IN_TEXT,
  HAS_TYPE,
  allConstraints,
  asVariable,
  isWord,
  valueReadings,
  WORD_ADVICE,
} from './values/readings.ts';
export { valueRulesOf } from './values/rules.ts';
export { recordedField, unrecordedFieldNotes } from './replicas/counted-fields.ts';
export { type BlockingKind } from './binding/blocking-kinds.ts';
export { isForEach } from './patterns/loop-label.ts';
export { hasDuration, statesLimit } from './rules/possible-rules.ts';
export { comparesRuns, describeRule, measuresTime, namesOfRule, spellingsOf } from './rules/describe.ts';
export type { Rule, RuleText, Stretch, UnreadRule } from './rules/types.ts';
export { namesUsedBy, shownBy, shownLabel } from './used-names.ts';
/** @internal */
export { lifelineNamed } from './arrows/addresses.ts';
export { namesAmongArguments } from './values/grammar.ts';
export { sharedTextOf } from './compile/shared-lines.ts';
export { waitsOf, type Waits } from './waits.ts';
