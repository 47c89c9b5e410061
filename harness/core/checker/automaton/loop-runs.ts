import { messageOf } from '../algebra/occurrence.ts';
import { baseOf, type Machine } from './step.ts';

/**
 * Whether every run has a message outside its loops. An arrow in a loop may then open a run that overlaps another.
 * Otherwise each iteration could be a run, and only the loop's label says whether they may overlap.
 */
export function requiresMoreThanLoops(machine: Machine): boolean {
  const required = [...machine.deriver.required(machine.initial)].map(messageOf);
  return required.some((message) => !machine.recurring.has(baseOf(machine, message)));
}
