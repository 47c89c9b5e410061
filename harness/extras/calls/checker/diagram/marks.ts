/** Reads the binding's `needs review` and `not a call`, which leave an arrow in its place among the drawn calls. */
import type { Contract } from '../../../../core/contract/index.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';

/** The contract that recorded calls are checked against. It has a message for each marked arrow. */
export const contractForCalls = perContract((contract): Contract => {
  const { unmarked, spec, lock } = contract;
  if (unmarked === undefined) return contract;
  const forCalls = { ...unmarked, spec, ...(lock && { lock }) };
  marked.set(forCalls, contract);
  return forCalls;
});

const marked = new WeakMap<Contract, Contract>();

/** Whether the binding gives an arrow this mark. */
export const hasMark = (contract: Contract, arrow: number, mark: string): boolean =>
  marked.get(contract)?.notes.some(({ drawn, reason }) => drawn === arrow && reason === mark) === true;
