/** Applies the groups that a system has stated to a diagram, as `groups` in a binding would. */
import { lifelineNamed } from '../arrows/addresses.ts';
import type { Contract } from '../types.ts';

/** For each participant that stands for several nodes: their traced names, or their number. */
export type StatedGroups = Readonly<Record<string, readonly string[] | number>>;

/** The contract for one run. What was stated replaces the binding's `members` and `size`. */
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
