import type { InstanceVerdict } from '../../verdict/index.ts';
import { Warnings } from '../summary/counted.ts';
import type { Findings } from '../summary/findings.ts';
import { ASSIGNMENT_DEPENDENT_KINDS, downgradeToInconclusive } from '../violations/downgrade.ts';

/** Turns the notes of the runs into warnings, and withdraws the violations that a guessed run may explain. */
export function settleValues(found: Findings): Pick<Findings, 'instances' | 'counted'> {
  const { contract, instances, counted = [] } = found;
  if (contract.values === undefined) return { instances };
  const { doubt } = contract.values;
  const warnings = new Warnings();
  const settle = ({ valueNotes = [], ...run }: InstanceVerdict): InstanceVerdict => {
    for (const note of valueNotes) warnings.merge({ ...note, count: 1, isUnchecked: true });
    return doubt === undefined
      ? run
      : downgradeToInconclusive(run, doubt, [...ASSIGNMENT_DEPENDENT_KINDS, 'wrong-value']);
  };
  return { instances: instances.map(settle), counted: [...counted, ...warnings.list] };
}
