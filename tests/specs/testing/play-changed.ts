/** Plays the simulated grid only for the diagrams that have no result from an earlier run of watch mode. */
import { judgeRun } from '../../../harness/core/verdict/index.ts';
import {
  playGrid,
  type Cell,
  type DiagramGrid,
  type GridOptions,
  type GridResult,
} from '../../../harness/control-plane/grid/index.ts';
import { play } from '../../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../../reference-impl/simulation/index.ts';
import { cacheEntry } from './result-cache.ts';

/** Its cells have no `recording`, because a function cannot be stored. */
interface Stored {
  readonly grid: DiagramGrid;
  readonly reached: GridResult['reached'];
}

/** A diagram's scenarios do not depend on the other diagrams, so the result is that of playing them all. */
export async function playChanged(
  options: Omit<GridOptions, 'system'>,
  cache: string | undefined,
): Promise<GridResult & { readonly reusedCount: number }> {
  const entries = options.contracts.map((contract) => ({
    contract,
    ...cacheEntry<Stored>(cache, { ...options, contracts: [contract], onProgress: undefined }),
  }));
  const changed = entries.filter(({ value }) => value === undefined);
  const result = await playGrid({ ...options, system, contracts: changed.map(({ contract }) => contract) });
  const diagrams = entries.map((entry) => {
    if (entry.value !== undefined) return withRecordings(entry.value.grid, replayerOf);
    const grid = result.diagrams[changed.indexOf(entry)];
    if (grid === undefined) throw new Error('a grid has a result for each contract');
    // A broken invariant belongs to no diagram, so the next run must find it again.
    if (result.broken === undefined)
      entry.save({ grid: withRecordings(grid, () => undefined), reached: result.reached });
    return grid;
  });
  return {
    ...result,
    diagrams,
    outcome: result.outcome === 'violates' ? 'violates' : judgeRun(diagrams.map(({ verdict }) => verdict)).outcome,
    reached: [...result.reached, ...entries.flatMap(({ value }) => value?.reached ?? [])],
    reusedCount: entries.length - changed.length,
  };
}

function withRecordings(grid: DiagramGrid, recordingOf: (cell: Cell) => Cell['recording'] | undefined): DiagramGrid {
  const convert = <One extends Cell>(cell: One): One => ({ ...cell, recording: recordingOf(cell) });
  return {
    ...grid,
    ...(grid.smallestFailure && { smallestFailure: convert(grid.smallestFailure) }),
    rows: grid.rows.map((row) => ({ ...row, cells: row.cells.map(convert) })),
  };
}

function replayerOf({ scenario }: Cell): Cell['recording'] {
  return async () => {
    const played = await play(system, scenario, { areStepsValid: true });
    if (played.kind === 'failed') throw new Error(`a scenario that was played before failed: ${played.message}`);
    return { scenario, played };
  };
}
