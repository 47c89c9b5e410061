/** Scaling a workload begins by creating it, so one object on the server can serve both scenarios. */
import { isDeepStrictEqual } from 'node:util';
import type { Scenario } from '../../scenario-runner/index.ts';
import { canBePlayed } from './live-scenario.ts';

const beginsWith = (long: Scenario, { steps }: Scenario): boolean =>
  isDeepStrictEqual(long.steps.slice(0, steps.length), steps);

/** The scenario to play in place of this one: the longest that begins with all its steps, which may be itself. */
export function hostOf(scenario: Scenario, all: readonly Scenario[]): Scenario {
  const longer = all.filter(
    (other) => other.steps.length > scenario.steps.length && canBePlayed(other) && beginsWith(other, scenario),
  );
  const [longest = scenario] = longer.toSorted((one, other) => other.steps.length - one.steps.length);
  return longest;
}
