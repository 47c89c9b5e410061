import { expect, test } from '@jest/globals';
import { fuzz } from '../../harness/control-plane/scenario-search/index.ts';
import { isDeepRun } from '../../harness/testing/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { loadAllContracts } from './testing/simulation.ts';

const TIMEOUT_MS = 600_000;
const contracts = loadAllContracts();

test.each(isDeepRun ? [1, 2, 3, 4, 5] : [1])(
  'the unmutated control plane passes the search with seed %i',
  async (seed) => {
    const { outcome, failure, explored } = await fuzz({ contracts, system, seed, runs: isDeepRun ? undefined : 8 });
    expect(failure?.findings).toBeUndefined();
    expect(outcome).toBe('conforms');
    // The default number of runs reaches every condition of interest, and 8 runs cannot.
    expect(explored.conditions!.every(({ runs }) => runs > 0)).toBe(isDeepRun);
  },
  TIMEOUT_MS,
);
