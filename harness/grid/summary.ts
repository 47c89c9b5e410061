/** Says under which replica counts, operations and schedules a failing diagram holds. */
import { counted } from '../core/base/text/index.ts';
import { type Violation, hasNote } from '../core/verdict/index.ts';
import type { RunResult } from '../report/index.ts';
import type { Cell, Row } from './types.ts';
import { hasFailed, isProven, isViolation } from './verdicts.ts';

/** The result that a scenario's square shows, and that every total counts. */
export function resultOf(cell: Cell): RunResult {
  if (isViolation(cell)) return 'fails';
  if (hasFailed(cell)) return 'inconclusive';
  return cell.verdict.outcome === 'conforms' ? 'holds' : 'not reached';
}

/** A scenario that was excused before it got to the violated arrow, such as one without pods, does not speak for the diagram. */
export function resultAtArrow(cell: Cell, violation: Violation | undefined): RunResult {
  const { verdict } = cell;
  if (hasFailed(cell)) return 'fails';
  if (hasNote(verdict, 'uncounted-replicas')) return 'not reached';
  const atFault = [violation?.arrow, violation?.mustFollow].flatMap((index) => verdict.arrows[index ?? -1] ?? []);
  return verdict.outcome === 'conforms' && atFault.every(({ events }) => events > 0) ? 'holds' : 'not reached';
}

/** One sentence on where a failing diagram holds. Only a failure that needs no luck is put down to a count. */
export function summaryOf(rows: readonly Row[], smallest: Cell, violation: Violation | undefined): string {
  if (!isProven(smallest.verdict)) return summaryOfPlays(rows, smallest, violation);
  const failing = rows.filter(({ cells }) => cells.some(isViolation)).map(({ replicas }) => replicas);
  const counts = listOf([...new Set(failing)].filter(Boolean));
  return counts === ''
    ? 'fails when an arrow is held'
    : `fails when an arrow is held, with ${counts} ${counts === '1' ? 'replica' : 'replicas'}`;
}

function summaryOfPlays(rows: readonly Row[], smallest: Cell, violation: Violation | undefined): string {
  const cells = rows.flatMap((row) => row.cells);
  // The scenarios that hold may only have been watched for a shorter time.
  if (smallest.lateMs !== undefined) return 'fails on a message that came after its scenario had ended';
  const verb = smallest.verdict.outcome === 'violates' ? 'fails' : 'is undecided';
  if (smallest.history !== undefined) return `${verb} only on used nodes, ${smallest.history}`;
  const unsteady = [smallest, ...cells].find(comesAndGoes);
  if (unsteady?.plays !== undefined) {
    const subject = unsteady === smallest ? 'one scenario' : `"${unsteady.scenario.name}"`;
    return `a race: ${subject} ${verb} in ${unsteady.plays.failed} of ${unsteady.plays.total} plays, so no count is safe`;
  }
  if (!isViolation(smallest) || cells.length === 1) return `${verb} in ${shareOf(cells, hasFailed)}`;
  if (smallest.faultCount !== undefined) return `${verb} under a fault, in ${shareOf(cells, isViolation)}`;
  if (smallest.hasOverlap === true)
    return `a race between clients: ${verb} for ${smallest.operation}, so no count is safe`;
  return whereItHolds(rows, violation);
}

const comesAndGoes = ({ plays }: Cell): boolean =>
  plays !== undefined && plays.failed > 0 && plays.failed < plays.total;

/** `3 of 34 scenarios`. Like every total, it counts the squares. */
const shareOf = (cells: readonly Cell[], isCounted: (cell: Cell) => boolean): string =>
  `${cells.filter(isCounted).length} of ${counted(cells.length, 'scenario')}`;

function whereItHolds(rows: readonly Row[], violation: Violation | undefined): string {
  const rowsWith = (result: RunResult): readonly Row[] =>
    rows.filter(({ cells }) => cells.some((cell) => resultAtArrow(cell, violation) === result));
  const [holding, failing] = [rowsWith('holds'), rowsWith('fails')];
  if (holding.length === 0) return 'fails in every scenario that gets this far';
  if (!holding.some((row) => failing.includes(row)))
    return byReplicas(holding, failing) ?? byOperation(holding, failing);
  const cause = violation?.kind === 'out-of-order' ? 'a race in which both orders happen' : 'depends on the timing';
  return `${cause}: fails in ${shareOf(
    rows.flatMap((row) => row.cells),
    isViolation,
  )}`;
}

function byReplicas(holding: readonly Row[], failing: readonly Row[]): string | undefined {
  const holdingByOperation = Map.groupBy(holding, ({ operation }) => operation);
  const operation = failing.find((row) => holdingByOperation.has(row.operation))?.operation;
  if (operation === undefined) return undefined;
  const counts = (rows: readonly Row[]): string =>
    listOf(rows.filter((row) => row.operation === operation).map(({ replicas }) => replicas));
  const unit = counts(holding) === '1' ? 'replica' : 'replicas';
  return `holds for ${counts(holding)} ${unit}, fails for ${counts(failing)} (${operation})`;
}

function byOperation(holding: readonly Row[], failing: readonly Row[]): string {
  const names = (rows: readonly Row[]): string => listOf([...new Set(rows.map(({ operation }) => operation))]);
  return `holds for ${names(holding)}; fails for ${names(failing)}`;
}

const listOf = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words);
