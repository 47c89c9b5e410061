/** The scenarios of a simulation that are listed, and not drawn: windows, stale caches, bounds and reversals. */
import type { Trace } from '../../core/trace/index.ts';
import { fieldAt, type Scenario } from '../scenario-runner/index.ts';
import { boundScenarios } from './bounds.ts';
import { OPENINGS } from './openings.ts';
import { reversalScenarios } from './reversals.ts';
import { staleCacheScenarios } from './stale-caches.ts';
import type { Enumerated } from './target.ts';
import type { FuzzOptions } from './types.ts';
import { undisturbed, windowScenarios, windowsOf, type Window } from './windows.ts';

type Listed = readonly Enumerated<Scenario>[];

/** The openings come first as runs of their own, so that a failure without any hold is reported as such. */
export async function* enumerate(
  play: (scenario: Scenario) => Promise<Trace>,
  options: FuzzOptions,
): AsyncGenerator<Listed> {
  const allowed = (listed: Listed): Listed => listed.filter(({ scenario }) => isAllowed(scenario, options));
  const listed = (scenarios: readonly Scenario[]): Listed => scenarios.map((scenario) => ({ scenario, rank: 0 }));
  yield allowed(listed(OPENINGS.map(undisturbed)));
  const windows: Window[] = [];
  for (const opening of OPENINGS) windows.push(...(await windowsOf(opening, play)));
  yield allowed([
    ...listed([...boundScenarios(), ...reversalScenarios()]),
    ...windowScenarios(windows),
    ...staleCacheScenarios(windows),
  ]);
}

/** Only a limit that the user has set applies. The defaults keep random scenarios small, and a bound lies beyond them. */
function isAllowed({ start, steps }: Scenario, { replicasMax = Infinity, nodesMax = Infinity }: FuzzOptions): boolean {
  return start.nodes <= nodesMax && steps.every((step) => Number(fieldAt(step, 'replicas') ?? 0) <= replicasMax);
}
