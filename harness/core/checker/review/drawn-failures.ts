/** Says where a diagram draws a failure, so that a field which reports one does not speak against it. */
import { statesFailure, suggestsError } from '../../base/words/index.ts';
import { errorBranches, type Contract, type ContractMessage } from '../../contract/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { canAgree } from '../matching/status.ts';

const branchesOf = perContract(errorBranches);

const namesFailure = (text: string): boolean => suggestsError(text) || statesFailure(text);

/** Whether the label or the status of an arrow is that of a failure. */
export const mayBeFailure = ({ drawn }: Contract, { drawn: arrow, match: { status } }: ContractMessage): boolean =>
  namesFailure(drawn[arrow]?.text ?? '') || (status !== undefined && !canAgree(status, { kind: 'success' }));

/** Whether an arrow is in a branch for a failure, or is in any branch and names one itself. */
export function showsFailure(contract: Contract, message: ContractMessage): boolean {
  const { around, branches } = branchesOf(contract);
  const labels = (around.get(message.drawn) ?? []).map(({ text }) => text);
  return (
    branches.has(message.drawn) || labels.some(namesFailure) || (labels.length > 0 && mayBeFailure(contract, message))
  );
}

/** Whether the event of an arrow may itself report a failure. */
export const drawsFailure = (contract: Contract, message: ContractMessage): boolean =>
  mayBeFailure(contract, message) || showsFailure(contract, message);

/** An attempt in a retry loop may fail, unless it is the last. */
export const isInRetryLoop = (contract: Contract, { drawn }: ContractMessage): boolean =>
  branchesOf(contract).retried.has(drawn);
