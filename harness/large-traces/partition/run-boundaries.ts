/** What a contract says about where one run can end and the next can begin. */
import type { Contract } from '../../core/contract/index.ts';
import { FAIL, LimitExceeded, type Term } from '../../core/checker/algebra/terms.ts';
import { withinLimits } from '../../core/checker/automaton/compile.ts';
import { cachedMachine } from '../../core/checker/automaton/machine-cache.ts';
import { stepTerm, type Machine } from '../../core/checker/automaton/step.ts';
import { hasEach } from '../../core/checker/slicing/expand-each.ts';
import type { EventClasses } from './event-classes.ts';

const EXPLORED_MAX = 1_000;

const after = (machine: Machine, term: Term, message: number): Term =>
  stepTerm(machine, term, message, { end: 'both', tag: 0 });

/** Returns a test for the events that may start a run, or match no arrow. */
export function runStarters(contract: Contract, classes: EventClasses): (event: number) => boolean {
  const firsts = withinLimits(() => {
    const machine = cachedMachine(contract, 'boundaries');
    return machine.bases.filter((_, message) => after(machine, machine.initial, message) !== FAIL);
  });
  const byClass = classes.all.map(
    ({ candidates }) =>
      firsts instanceof LimitExceeded ||
      candidates.length === 0 ||
      candidates.some(({ message }) => firsts.includes(message.index)),
  );
  return (event) => byClass[classes.of(event).number] === true;
}

/** Whether a complete run is known to be unable to continue, so that the next event with its key starts a new run. */
export function areRunsIndependent(contract: Contract): boolean {
  if (contract.runs === 'once' || hasEach(contract)) return false;
  const isProven = withinLimits(() => {
    const machine = cachedMachine(contract, 'boundaries');
    const { deriver, initial, bases } = machine;
    const reached = new Set([initial]);
    for (const term of reached) {
      if (reached.size > EXPLORED_MAX || (deriver.accepts(term) && deriver.alphabet(term).size > 0)) return false;
      for (const message of bases.keys()) reached.add(after(machine, term, message));
    }
    return true;
  });
  return isProven === true;
}
