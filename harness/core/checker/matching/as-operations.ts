import type { Contract } from '../../contract/index.ts';
import { perContract } from './per-contract.ts';

/** The contract whose labels are read for operations, such as spans. */
export const asOperations = perContract((contract): Contract => ({
  ...contract,
  valueSettings: {
    same: [],
    free: [],
    loops: [],
    allowsDuplicates: false,
    ...contract.valueSettings,
    isOfOperations: true,
  },
}));
