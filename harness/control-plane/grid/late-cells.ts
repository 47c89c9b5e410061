/** A server goes on working after a scenario has ended, so a diagram's passes are checked again before its verdict. */
import type { Contract } from '../../core/contract/index.ts';
import type { Player } from './player.ts';
import type { Cell, Filled, Recording, Row } from './types.ts';
import { failsWhateverFollows, hasFailed, isFailure, quickCheck } from './verdicts.ts';

/** The diagram's scenarios, with the events that have arrived since each has ended. */
export async function withLateCells(filled: Filled, player: Player): Promise<Filled> {
  const { stage, course } = player;
  const { contract } = filled;
  const extend = await course.unlessStopped(async () => stage.readLateEvents?.());
  if (extend === undefined) return filled;
  const revisedCell = async (cell: Cell): Promise<Cell> => {
    const longer = hasFailed(cell) ? undefined : extend(await cell.recording());
    if (longer === undefined || isInProgress(contract, longer)) return cell;
    const revised = course.check(contract, cell, longer);
    player.keep(revised);
    return revised;
  };
  const revisedRows = (rows: readonly Row[]): Promise<readonly Row[]> =>
    Promise.all(rows.map(async (row) => ({ ...row, cells: await Promise.all(row.cells.map(revisedCell)) })));
  return { ...filled, rows: await revisedRows(filled.rows), generated: await revisedRows(filled.generated) };
}

/** Nothing was waited for, so a message that is missing may be on its way. */
function isInProgress(contract: Contract, { played, objection }: Recording): boolean {
  if (objection !== undefined || played.broken.length > 0) return false;
  return isFailure(quickCheck(contract, played)) && !failsWhateverFollows(contract, played.trace);
}
