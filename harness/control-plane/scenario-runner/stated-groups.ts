/** Validates the groups that `play` has stated. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { lifelineNamed, type Contract } from '../../core/contract/index.ts';
import type { StatedGroups } from './types.ts';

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
