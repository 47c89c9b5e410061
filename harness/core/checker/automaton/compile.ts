import type { Contract } from '../../contract/index.ts';
import { buildTerm } from '../algebra/build-term.ts';
import { Deriver } from '../algebra/derivative.ts';
import { pairConstraintsOf } from '../algebra/ordered-pairs.ts';
import { relationsOf } from '../algebra/ordering.ts';
import { mayRepeat, messagesUnder } from '../algebra/paths.ts';
import { LimitExceeded, TermTable } from '../algebra/terms.ts';
import { NestedCalls } from '../matching/nested-calls.ts';
import { Ambiguity } from './ambiguity.ts';
import { constraintPlanOf } from './constraint-plan.ts';
import type { Machine } from './step.ts';

/** Compiles a contract once for all its instances. Throws `LimitExceeded`. */
export function machineOf(
  contract: Contract,
  termsMax: number,
  originals: ReadonlyMap<number, number> = new Map(),
): Machine {
  const terms = new TermTable(termsMax);
  const constraints = pairConstraintsOf(contract, originals);
  const relations = relationsOf(contract, constraints);
  const deriver = new Deriver(terms, relations);
  const initial = buildTerm(contract, terms, constraints);
  const bases = contract.messages.map(({ index, entry }) => entry?.of ?? index);
  return {
    contract,
    terms,
    deriver,
    relations,
    initial,
    recurring: messagesUnder(contract.term, (node) => node.kind === 'concurrent' || mayRepeat(node)),
    inConcurrentLoop: messagesUnder(contract.term, ({ kind }) => kind === 'concurrent'),
    bases,
    constraints: constraintPlanOf(contract, originals),
    ambiguity: new Ambiguity(contract, bases),
    nestedCalls: new NestedCalls(contract, relations),
    originals,
  };
}

/** Returns the result of `compute`, or the limit that it exceeded. */
export function withinLimits<T>(compute: () => T): T | LimitExceeded {
  try {
    return compute();
  } catch (error) {
    if (!(error instanceof LimitExceeded)) throw error;
    return error;
  }
}
