export {
  bindingFor,
  callsBindingFor,
  firstBinding,
  guessFor,
  knownBindingFor,
  type BindingText,
  type BindingTextOptions,
} from './first-binding.ts';
export { isSure } from './calls/draft.ts';
export { memoized } from './calls/memoized.ts';
export type { Operation, Operations } from './calls/operations.ts';
export { operationsIn, proposalFor, type Proposal, type Recording } from './calls/proposal.ts';
export {
  contradicts,
  isAdapterOf,
  labelLikeness,
  placeLikeness,
  SURE_LIKENESS,
  testLikeness,
} from './calls/resemblance.ts';
export { entryValue, uniqueName } from './entry-lines.ts';
export { isTechnical } from './contradictions.ts';
export { labelShapes, printShape, type LabelShape } from './label-shapes.ts';
export { alikeNodes, withPools } from './pools.ts';
export { isNearMatch, listedNearMatches, type NearMatch } from './near-matches.ts';
export { distinctEnds, matchedEnds, type End } from './matched-ends.ts';
export { mergeBindings } from './merge-bindings.ts';
export { sampleOf, withFewRepeats, type Sample } from './sample.ts';
export type { CallNode, CallTree } from './align/call-tree.ts';
export { patternOf } from './align/entries.ts';
export { isLasting } from './align/binding-lines.ts';
export { callsInOtherTraces, OWN_TRACE } from './other-traces.ts';
export { improve } from './search/improve.ts';
export { retryRulesFor } from './rules/retries.ts';
export { joiningNamesOf } from './flows/sample-runs.ts';
export { participantsOfNode, rankCandidates, type Ranked } from './align/ranking.ts';
export { isHealthCheck } from './align/scoring.ts';
export { hasPendingRules, RULES_PENDING, withPendingRules } from './rules/pending-rules.ts';
export { bindAdvice, describeUnmatched, unmatchedLines, withShownEntries, type Unmatched } from './unmatched-text.ts';
export { describeSample, sampleCheckOf, verify, type SampleCheck } from './verify.ts';
export { isSolvedByBind } from './trial.ts';
export { scalar } from './yaml-text.ts';
/** @internal */
export { completeBinding, judgeTogether, type Completed, type Judged } from './checked-arrows.ts';
export { bindScenarios, emptyBinding, type Bound } from './scenarios.ts';
export { keyAttributesOf } from './key-attribute.ts';
export { isNamingKey } from './attributes.ts';
/** @internal */
export * from './lines/index.ts';
