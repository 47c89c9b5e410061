/** Keeps a verdict from relying on more than the preparation of its trace could show. */
import { checkTrace } from '../../core/check.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { withReads } from '../../core/checker/reads/read-back.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import {
  specWithMissingEvidence,
  type SpecVerdict,
  asNotes,
  withNotes,
  withUnreadWords,
} from '../../core/verdict/index.ts';
import { sourceOf } from '../../sources/index.ts';
import {
  doubtOfPass,
  doubtOfPrefix,
  doubtOfViolation,
  uncountedNotes,
  unrecordedNotes,
} from '../../sources/kubernetes/own-words/index.ts';
import { reviewLines } from './log-lines/review.ts';
import { reviewMembers } from './logged-members.ts';
import { reviewMerge } from './merged-logs.ts';
import type { PreparedTrace } from './prepare-trace.ts';
import { reviewSingleBranches } from './single-branch.ts';

type Review = (verdict: SpecVerdict, contract: Contract, prepared: PreparedTrace, options: CheckOptions) => SpecVerdict;

/** One for each step that prepares a trace, in the order in which they see a verdict. Each skips a trace that lacks its step. */
const REVIEWS: readonly Review[] = [
  (verdict, contract, { translated }, options) => reviewMerge(verdict, contract, translated, options),
  (verdict, contract, { recorded }) => reviewLines(verdict, contract, linesOf(recorded)),
  (verdict, contract, { recorded }) => reviewMembers(verdict, contract, recorded),
  reviewTranslation,
  withUnreadWords,
  reviewSingleBranches,
  (verdict, contract, { recorded }) => withReads(verdict, contract, recorded),
];

/** Adds what the preparation assumed, and makes a verdict inconclusive that it cannot support. */
export const reviewVerdict: Review = (checked, contract, prepared, options) =>
  REVIEWS.reduce((verdict, review) => review(verdict, contract, prepared, options), checked);

/** Under a fault, errors may be logged. */
const linesOf = ({ lines, faults }: Trace): Trace['lines'] => (lines && faults ? { ...lines, failures: [] } : lines);

function reviewTranslation(
  verdict: SpecVerdict,
  contract: Contract,
  { recorded, translated }: PreparedTrace,
  { complete = recorded.ended }: CheckOptions,
): SpecVerdict {
  if (contract.isOfControlPlane !== true || verdict.outcome === 'vacuous') return verdict;
  // The trace needs no translation, or was translated when its scenario was played. The player then counts the pods.
  if (translated === recorded) return unlessUnread(verdict, contract, translated);
  if (verdict.outcome === 'violates') {
    const doubt = complete ? undefined : doubtOfPrefix(verdict, contract, translated);
    return doubt === undefined ? unlessUnread(verdict, contract, translated) : withdrawn(contract, translated, doubt);
  }
  const noted = withNotes(
    verdict,
    asNotes('unrecorded', [...unrecordedNotes(contract, translated), ...uncountedNotes(verdict, recorded)]),
  );
  const wrongCount = complete ? doubtOfPass(verdict, recorded) : undefined;
  return wrongCount === undefined ? noted : specWithMissingEvidence(noted, wrongCount);
}

/** Drops the violations of a translated trace if they would blame the system for a message that was not understood. */
function unlessUnread(verdict: SpecVerdict, contract: Contract, translated: Trace): SpecVerdict {
  const doubt = verdict.outcome === 'violates' ? doubtOfViolation(verdict, contract, translated) : undefined;
  return doubt === undefined ? verdict : withdrawn(contract, translated, doubt);
}

/** An inconclusive verdict without runs. */
function withdrawn(contract: Contract, translated: Trace, doubt: string): SpecVerdict {
  const empty = { ...translated, events: [] };
  return specWithMissingEvidence(checkTrace(contract, empty, sourceOf(contract, empty), {}), doubt);
}
