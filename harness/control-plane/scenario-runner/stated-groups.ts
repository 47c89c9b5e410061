/** Applies the groups that `play` stated to the diagrams, as `groups` in a binding would. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { lifelineNamed, type Contract } from '../../core/contract/index.ts';
import type { StatedGroups } from './types.ts';

/** The contract for one run. What `play` stated replaces the binding's `members` and `size`. */
export function withStatedGroups(contract: Contract, groups: StatedGroups = {}): Contract {
  return Object.entries(groups).reduce((known, [name, stated]) => {
    const index = lifelineNamed(known.lifelines, name);
    const lifeline = known.lifelines[index];
    if (lifeline === undefined) return known;
    const rest = { ...lifeline.group };
    delete rest.listed;
    delete rest.size;
    const group = { ...rest, ...(typeof stated === 'number' ? { size: stated } : { listed: stated }) };
    return { ...known, lifelines: known.lifelines.with(index, { ...lifeline, group }) };
  }, contract);
}

/** Throws `FuzzError` for a name that no diagram has, since its members would not be checked. */
export function rejectUnknownGroups(contracts: readonly Contract[], groups: StatedGroups = {}): void {
  const unknown = Object.keys(groups).find((name) =>
    contracts.every(({ lifelines }) => lifelineNamed(lifelines, name) < 0),
  );
  if (unknown === undefined) return;
  const labels = new Set(contracts.flatMap(({ lifelines }) => lifelines.map(({ label }) => label)));
  throw new FuzzError(
    `play() returned the group "${unknown}", but no diagram has this participant`,
    `use one of ${[...labels].join(', ')}`,
  );
}
