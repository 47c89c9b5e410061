import { printable, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import { someAndMore } from '../../core/base/text/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import {
  specWithMissingEvidence,
  type SpecVerdict,
  asNotes,
  bindingFileOf,
  hasNote,
  withNotes,
} from '../../core/verdict/index.ts';
import type { Io } from '../io.ts';
import { noteSurvivors } from '../trace-sources/survivors.ts';
import type { LoadedSpecs } from './specs.ts';

/** A problem marker, a lost connection, a failed page, unread pages, and paging that may have skipped events. */
const LOSS_CODES: ReadonlySet<string> = new Set(['TRC116', 'TRC201', 'TRC203', 'TRC209', 'TRC305']);
const LISTED_FILES_MAX = 3;

/** Whether these trace diagnostics say that events are missing. Such a trace must not be checked as complete. */
export const hasLostEvents = (diagnostics: readonly Diagnostic[]): boolean =>
  diagnostics.some(({ code }) => LOSS_CODES.has(code));

/**
 * Adjusts verdicts, given in the order of `loaded.specs`, for facts about the input that the checker does not have:
 * lost events and running processes prevent a pass, and an optional diagram may match no event.
 */
export function settleVerdicts(
  io: Io,
  loaded: LoadedSpecs,
  verdicts: readonly SpecVerdict[],
  traceDiagnostics: readonly Diagnostic[],
): readonly SpecVerdict[] {
  if (loaded.passedOver.length > 0)
    io.err(`skipped numbered lists without a binding: ${someAndMore(loaded.passedOver, LISTED_FILES_MAX)}\n`);
  for (const [copy, binding] of loaded.borrowed ?? [])
    io.err(`${printable(copy)} is a copy of a diagram in the package, so it is checked with ${binding}\n`);
  for (const [{ name, file }, binding] of loaded.unfitted ?? []) {
    const text = `${name} differs from the package's diagram, so ${binding} is not used; to use it, copy it to ${bindingFileOf(file)} and edit it`;
    io.err(`${printable(text)}\n`);
  }
  return adjustedVerdicts(loaded, verdicts, traceDiagnostics);
}

/** Like `settleVerdicts`, but prints nothing. */
export function adjustedVerdicts(
  loaded: LoadedSpecs,
  verdicts: readonly SpecVerdict[],
  traceDiagnostics: readonly Diagnostic[],
): readonly SpecVerdict[] {
  const loss = traceDiagnostics.find(({ code }) => LOSS_CODES.has(code));
  const untestedBeside = (diagram: Diagram | undefined): string[] => {
    const whole = diagram?.scenario?.whole;
    const { length } = loaded.specs.filter(
      (one, at) => whole !== undefined && one.diagram.scenario?.whole === whole && verdicts[at]?.outcome === 'vacuous',
    );
    return length === 0 ? [] : [`no run took ${length} of this diagram's other scenarios`];
  };
  const noted = noteSurvivors(verdicts, traceDiagnostics);
  return (noted.length > 1 ? noted.map(unlessWithoutLines) : noted).map((verdict, index) => {
    if (loss !== undefined) return withLoss(verdict, loss);
    const { isOptional = false, diagram } = loaded.specs[index] ?? {};
    if (verdict.outcome === 'conforms') return withNotes(verdict, asNotes('untried', untestedBeside(diagram)));
    if (verdict.outcome !== 'vacuous' || !isOptional || verdict.waiver !== undefined) return verdict;
    const why =
      verdict.binding === null || diagram?.scenario === undefined
        ? 'it has no binding'
        : 'its binding lists no checked arrow,';
    return { ...verdict, waiver: { kind: 'unexercised', reason: `${why} and matches no event` } };
  });
}

/** One log seldom has the flows of all diagrams. */
const unlessWithoutLines = (verdict: SpecVerdict): SpecVerdict =>
  hasNote(verdict, 'no-lines') ? { ...verdict, outcome: 'vacuous' } : verdict;

function withLoss(verdict: SpecVerdict, { message }: Diagnostic): SpecVerdict {
  const reason = `events may be missing: ${message}`;
  return verdict.outcome === 'violates'
    ? withNotes(verdict, asNotes('unrecorded', [reason]))
    : specWithMissingEvidence(verdict, reason);
}
