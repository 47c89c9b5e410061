/** A server goes on working after a scenario has ended, so a diagram's passes are checked again before its verdict. */
import type { Contract } from '../../core/contract/index.ts';
import { failsWhateverFollows, hasFailed, isFailure, quickCheck } from '../../grid/index.ts';
import type { Plane, PlanePlayer, PlaneResults, Recording } from './types.ts';

/** Adds to the diagram's scenarios the events that have arrived since each has ended. */
export async function addLateEvents(results: PlaneResults, plane: Plane, player: PlanePlayer): Promise<void> {
  const { contract } = results;
  const extend = await player.unlessStopped(async () => plane.readLateEvents?.());
  if (extend === undefined) return;
  for (const trial of results.trials.filter(({ cell }) => !hasFailed(cell))) {
    const longer = extend(await trial.cell.recording());
    if (longer === undefined || isInProgress(contract, longer)) continue;
    const cell = player.check(contract, { square: trial.square, recordingFor: () => longer });
    player.keep(results.revise(trial, { cell }).cell);
  }
}

/** Nothing was waited for, so a message that is missing may be on its way. */
function isInProgress(contract: Contract, { played, objection }: Recording): boolean {
  if (objection !== undefined || played.broken.length > 0) return false;
  return isFailure(quickCheck(contract, played)) && !failsWhateverFollows(contract, played.trace);
}
