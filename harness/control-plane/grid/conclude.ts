/** Makes one result of the scenarios of a diagram. */
import { checkRuns } from '../../checking/driver/index.ts';
import { withFinding, withNotes, type SpecVerdict, type Note } from '../../core/verdict/index.ts';
import type { RunResult } from '../../report/index.ts';
import { failingVerdict, mergeVerdicts } from './merge-verdicts.ts';
import { resultOf, whereItHolds } from './sometimes.ts';
import type { AnyCell, AnyScenario, Filled, Row, Workload } from './types.ts';

export const OTHERS_NOT_PLAYED = 'the other scenarios were not played';
/** The scenarios that hold may only have been watched for a shorter time. */
const FAILS_LATE = 'fails on a message that came after its scenario had ended';

/** What the grid found for one diagram. */
export interface DiagramGrid {
  /** That of the smallest failure, or else the sum of all scenarios. */
  readonly verdict: SpecVerdict;
  /** Where the diagram holds, such as `holds for 2 replicas, fails for 1`. */
  readonly summary: string;
  readonly smallestFailure?: AnyCell;
  /** Whether that scenario failed again when it was played alone. Unknown if the grid ended early. */
  readonly failsAgain?: boolean;
  /** The operations that the system cannot perform, each with the reason. */
  readonly notPlayed: readonly string[];
  /** The number of squares that were left out, because they could not change the failure. */
  readonly skipped?: number;
  readonly rows: readonly (Omit<Row, 'cells'> & {
    readonly cells: readonly (AnyCell & { readonly result: RunResult })[];
  })[];
}

/** Explains the smallest failure, or sums up the scenarios if none fails. */
export async function sumUp<Of extends AnyScenario>(filled: Filled<Of>, workload: Workload<Of>): Promise<DiagramGrid> {
  const { skipped = 0 } = filled;
  const rows = [...filled.rows, ...filled.generated];
  const cells = rows.flatMap((row) => row.cells);
  const { smallest, ...repetition } = await workload.chooseFailure(filled.contract, cells);
  const notPlayed = workload.notPlayed(filled.contract);
  const verdict = await (smallest === undefined
    ? passingVerdict(filled, cells, notPlayed)
    : failingVerdict(filled.contract, smallest, cells));
  const [violation] = verdict.instances.flatMap(({ violations }) => violations);
  const result = {
    verdict,
    notPlayed,
    skipped,
    rows: rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => ({ ...cell, result: resultOf(cell) })),
    })),
  };
  if (smallest === undefined) return { ...result, summary: 'no scenario contradicts the diagram' };
  const where = smallest.lateMs === undefined ? whereItHolds(rows, violation, repetition.failsAgain) : FAILS_LATE;
  const summary = [where, ...(skipped > 0 ? [OTHERS_NOT_PLAYED] : [])].join('; ');
  return { ...result, smallestFailure: smallest, ...repetition, summary };
}

async function passingVerdict(
  { contract }: Filled<AnyScenario>,
  cells: readonly AnyCell[],
  notPlayed: readonly string[],
): Promise<SpecVerdict> {
  const texts = notPlayed.map((line) => `not played: ${line}`);
  if (cells.length > 0) {
    const merged = await mergeVerdicts(contract, cells);
    // An arrow that no scenario has reached may draw the operation itself.
    const kind = merged.arrows.some(({ status }) => status === 'unseen') ? 'refused-operation' : 'untried';
    // The reason in parentheses has the server's address.
    const notes = texts.map((text): Note => ({ kind, text, skipped: text.replace(/ \(.*/s, '') }));
    return withNotes(merged, notes);
  }
  const empty = checkRuns(contract, { events: [], begun: true, ended: true });
  return withFinding(empty, { kind: 'nothing-matched', text: texts.join('; ') });
}
