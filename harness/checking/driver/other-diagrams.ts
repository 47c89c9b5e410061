/** The diagrams of one operator describe it together. */
import type { Contract } from '../../core/contract/index.ts';

/** The contract in which its operator may also send the creations and updates that the other diagrams draw. */
export function withWritesOfOthers(contract: Contract, all: readonly Contract[]): Contract {
  const { flow } = contract;
  if (flow?.operator === undefined || all.length === 1) return contract;
  const { callers, allowed } = flow.operator;
  const drawn = all
    .flatMap((other) => (other === contract ? [] : (other.flow?.operator ?? [])))
    .filter((other) => other.callers.some((caller) => callers.includes(caller)))
    .flatMap((other) => other.drawn ?? []);
  return { ...contract, flow: { ...flow, operator: { ...flow.operator, allowed: [...allowed, ...drawn] } } };
}
