import type { Contract } from '../../contract/index.ts';
import { lifetimesOf, type Originals, type MonitoredLifetime } from '../algebra/lifetimes.ts';
import { pairConstraintsOf } from '../algebra/ordered-pairs.ts';

/** The constraints that the term cannot express, which are monitored separately. */
export interface ConstraintPlan {
  /** The `ordered` pairs that are enforced by counting: the nth `earlier` precedes the nth `later`. */
  readonly ordered: readonly { readonly earlier: number; readonly later: number }[];
  readonly lifetimes: readonly MonitoredLifetime[];
}

/** The contract's separately monitored constraints, or null if it has none. */
export function constraintPlanOf(contract: Contract, originals: Originals = new Map()): ConstraintPlan | null {
  const plan: ConstraintPlan = {
    ordered: pairConstraintsOf(contract).counted.map(([earlier, later]) => ({ earlier, later })),
    lifetimes: lifetimesOf(contract, originals),
  };
  return Object.values(plan).every((part: readonly unknown[]) => part.length === 0) ? null : plan;
}
