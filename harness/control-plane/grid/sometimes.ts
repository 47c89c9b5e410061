/** Says under which replica counts, operations and schedules a failing diagram holds. */
import { groupBy } from '../../core/base/collections/index.ts';
import { type Violation, hasNote } from '../../core/verdict/index.ts';
import type { RunResult } from '../../report/index.ts';
import type { AnyCell, AnyScenario, Row } from './types.ts';
import { hasFailed, isViolation } from './verdicts.ts';

/** The result that a scenario's square shows, and that every total counts. */
export function resultOf(cell: AnyCell): RunResult {
  if (isViolation(cell)) return 'fails';
  if (hasFailed(cell)) return 'inconclusive';
  return cell.verdict.outcome === 'conforms' ? 'holds' : 'not reached';
}

/** A scenario that was excused before it got to the violated arrow, such as one without pods, does not speak for the diagram. */
export function resultAtArrow(cell: AnyCell, violation: Violation | undefined): RunResult {
  const { verdict } = cell;
  if (hasFailed(cell)) return 'fails';
  if (hasNote(verdict, 'uncounted-replicas')) return 'not reached';
  const atFault = [violation?.arrow, violation?.mustFollow].flatMap((index) => verdict.arrows[index ?? -1] ?? []);
  return verdict.outcome === 'conforms' && atFault.every(({ events }) => events > 0) ? 'holds' : 'not reached';
}

/** One sentence on where the diagram holds. A failure that did not repeat is no matter of counts or operations. */
export function whereItHolds(
  rows: readonly Row<AnyScenario>[],
  violation: Violation | undefined,
  failsAgain = true,
): string {
  const count = (own: readonly Row<AnyScenario>[], result: RunResult): number =>
    own.flatMap(({ cells }) => cells).filter((cell) => resultAtArrow(cell, violation) === result).length;
  const holding = rows.filter((row) => count([row], 'holds') > 0);
  const failing = rows.filter((row) => count([row], 'fails') > 0);
  if (holding.length === 0) return 'fails in every scenario that gets this far';
  const racing = (failsAgain ? holding.filter((row) => failing.includes(row)) : [...holding, ...failing]).map(
    ({ operation }) => operation,
  );
  if (racing.length === 0) return byReplicas(holding, failing) ?? byOperation(holding, failing);
  const raced = rows.filter(({ operation }) => racing.includes(operation));
  const share = `${count(raced, 'holds')} of ${count(raced, 'holds') + count(raced, 'fails')} schedules`;
  return violation?.kind === 'out-of-order'
    ? `both orders happen: ${share} have the drawn order`
    : `depends on the timing: holds in ${share}`;
}

function byReplicas(holding: readonly Row<AnyScenario>[], failing: readonly Row<AnyScenario>[]): string | undefined {
  const holdingByOperation = groupBy(holding, ({ operation }) => operation);
  const operation = failing.find((row) => holdingByOperation.has(row.operation))?.operation;
  if (operation === undefined) return undefined;
  const counts = (rows: readonly Row<AnyScenario>[]): string =>
    listOf(rows.filter((row) => row.operation === operation).map(({ replicas }) => replicas));
  const unit = counts(holding) === '1' ? 'replica' : 'replicas';
  return `holds for ${counts(holding)} ${unit}, fails for ${counts(failing)} (${operation})`;
}

function byOperation(holding: readonly Row<AnyScenario>[], failing: readonly Row<AnyScenario>[]): string {
  const names = (rows: readonly Row<AnyScenario>[]): string =>
    listOf([...new Set(rows.map(({ operation }) => operation))]);
  return `holds for ${names(holding)}; fails for ${names(failing)}`;
}

const listOf = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words);
