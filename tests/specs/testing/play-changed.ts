/** Plays the simulated grid only for the diagrams that have no result from an earlier run of watch mode. */
import { judge } from '../../../harness/checking/gate/index.ts';
import {
  playUntilStopped,
  type AnyCell,
  type DiagramGrid,
  type GridOptions,
  type GridResult,
  type Simulator,
} from '../../../harness/control-plane/grid/index.ts';
import { cacheEntry } from './result-cache.ts';

/** Its cells have no `recording`, because a function cannot be stored. */
interface Stored {
  readonly grid: DiagramGrid;
  readonly reached: GridResult['reached'];
}

/** A diagram's scenarios do not depend on the other diagrams, so the result is that of playing them all. */
export async function playChanged(
  options: Omit<GridOptions, 'system'>,
  simulator: Simulator,
  cache: string | undefined,
): Promise<GridResult & { readonly reusedCount: number }> {
  const entries = options.contracts.map((contract) => ({
    contract,
    ...cacheEntry<Stored>(cache, { ...options, contracts: [contract], onProgress: undefined }),
  }));
  const changed = entries.filter(({ value }) => value === undefined);
  const contracts = changed.map(({ contract }) => contract);
  const result = await playUntilStopped({ ...options, system: simulator, contracts });
  if (result.stoppedBy !== undefined) throw result.stoppedBy;
  const diagrams = entries.map((entry) => {
    if (entry.value !== undefined) return withRecordings(entry.value.grid, (cell) => replayerOf(cell, simulator));
    const grid = result.diagrams[changed.indexOf(entry)];
    if (grid === undefined) throw new Error('a grid has a result for each contract');
    // A broken invariant belongs to no diagram, so the next run must find it again.
    if (result.broken === undefined)
      entry.save({ grid: withRecordings(grid, () => undefined), reached: result.reached });
    return grid;
  });
  const { run } = judge(
    { contracts: options.contracts },
    diagrams.map(({ verdict }) => verdict),
  );
  return {
    ...result,
    diagrams,
    outcome: result.outcome === 'violates' ? 'violates' : run.outcome,
    reached: [...result.reached, ...entries.flatMap(({ value }) => value?.reached ?? [])],
    reusedCount: entries.length - changed.length,
  };
}

function withRecordings(
  grid: DiagramGrid,
  recordingOf: (cell: AnyCell) => AnyCell['recording'] | undefined,
): DiagramGrid {
  const convert = <One extends AnyCell>(cell: One): One => ({ ...cell, recording: recordingOf(cell) });
  return {
    ...grid,
    ...(grid.smallestFailure && { smallestFailure: convert(grid.smallestFailure) }),
    rows: grid.rows.map((row) => ({ ...row, cells: row.cells.map(convert) })),
  };
}

function replayerOf({ scenario }: AnyCell, simulator: Simulator): AnyCell['recording'] {
  if (!('start' in scenario)) throw new Error('only a control plane is played here');
  return async () => {
    const [playing] = simulator.playAll([scenario], { areStepsValid: true });
    const played = await playing;
    if (played?.kind !== 'played') throw new Error(`a scenario that was played before failed: ${played?.message}`);
    return { scenario, played };
  };
}
