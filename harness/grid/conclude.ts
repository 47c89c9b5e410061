/** Makes one result of the scenarios of a diagram. */
import { counted } from '../core/base/text/index.ts';
import type { Contract } from '../core/contract/index.ts';
import { withNotes, type SpecVerdict } from '../core/verdict/index.ts';
import type { RunResult } from '../report/index.ts';
import type { DiagramResults } from './diagram-results.ts';
import { failingVerdict, mergeVerdicts, withReadCounts } from './merge-verdicts.ts';
import { withSmallestFirst } from './smallest.ts';
import { resultOf, summaryOf } from './summary.ts';
import type { Cell, Recording, Row } from './types.ts';
import { notPlayedNote } from './unvaried.ts';
import { failsEveryTime, judgeSquare, undecidedVerdict } from './verdicts.ts';

/** What the grid found for one diagram. */
export interface DiagramGrid<Of extends Recording = Recording> {
  /** That of the smallest failure, or else the sum of all scenarios. */
  readonly verdict: SpecVerdict;
  /** Where the diagram holds, such as `holds for 2 replicas, fails for 1`. */
  readonly summary: string;
  readonly smallestFailure?: Cell<Of>;
  /** The smallest that failed in each of several plays, if one did. */
  readonly repeatingFailure?: Cell<Of> | undefined;
  /** The operations that the system cannot perform, each with the reason. */
  readonly notPlayed: readonly string[];
  /** The number of squares that were left out, because they could not change the failure. */
  readonly skipped?: number;
  /** The names of the stages that were left out, or that were not finished. */
  readonly skippedStages?: readonly string[];
  readonly rows: readonly (Omit<Row, 'cells'> & {
    readonly cells: readonly (Cell<Of> & { readonly result: RunResult })[];
  })[];
}

/** Explains the smallest failure, or sums up the scenarios if none fails. */
export async function sumUp<Square, Of extends Recording>(
  results: DiagramResults<Square, Of>,
  notPlayed: readonly string[],
  contracts: readonly Contract[],
): Promise<DiagramGrid<Of>> {
  const { contract, rows, skipped, skippedStages } = results;
  const cells = rows.flatMap((row) => row.cells);
  const failures = results.failures.map(({ cell }) => cell);
  const [smallest] = failures;
  if (smallest === undefined) {
    const verdict = withReadCounts(await passingVerdict(contract, cells, notPlayed, contracts), cells);
    return {
      verdict,
      notPlayed,
      skipped,
      skippedStages,
      rows: withResults(rows, contract, contracts),
      summary: 'no scenario contradicts the diagram',
    };
  }
  const verdict = withReadCounts(await failingVerdict(contract, smallest, cells), cells);
  const [violation] = verdict.instances.flatMap(({ violations }) => violations);
  return {
    verdict,
    notPlayed,
    skipped,
    skippedStages,
    rows: withResults(withSmallestFirst(rows, smallest), contract, contracts),
    smallestFailure: smallest,
    repeatingFailure: failures.find(failsEveryTime),
    summary: [
      summaryOf(rows, smallest, violation),
      ...(skipped > 0 ? [`${counted(skipped, 'further scenario was', 'further scenarios were')} left out`] : []),
    ].join('; '),
  };
}

/** A scenario with a fault has notes of its own, so its square shows whether they block. */
function withResults<Of extends Recording>(
  rows: readonly Row<Of>[],
  contract: Contract,
  contracts: readonly Contract[],
): DiagramGrid<Of>['rows'] {
  const withResult = (cell: Cell<Of>): Cell<Of> & { readonly result: RunResult } => {
    if (cell.faultCount === undefined) return { ...cell, result: resultOf(cell) };
    const own = { ...cell, verdict: judgeSquare(cell.verdict, contract, contracts) };
    return { ...own, result: resultOf(own) };
  };
  return rows.map((row) => ({ ...row, cells: row.cells.map(withResult) }));
}

async function passingVerdict(
  contract: Contract,
  cells: readonly Cell[],
  notPlayed: readonly string[],
  contracts: readonly Contract[],
): Promise<SpecVerdict> {
  if (cells.length > 0) {
    const merged = await mergeVerdicts(contract, cells, contracts);
    // An arrow that no scenario has reached may draw the operation itself.
    const kind = merged.arrows.some(({ status }) => status === 'unseen') ? 'refused-operation' : 'untried';
    return withNotes(
      merged,
      notPlayed.map((line) => notPlayedNote(line, kind)),
    );
  }
  const texts = notPlayed.map((line) => `not played: ${line}`);
  return undecidedVerdict(contract, { kind: 'nothing-matched', text: texts.join('; ') });
}
