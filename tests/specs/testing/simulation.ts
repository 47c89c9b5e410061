import { createTarget, runScenario } from '../../../harness/control-plane/scenario-search/index.ts';
import type { Contract, Trace } from '../../../harness/index.ts';
import { PLAIN_START, play, type Scenario, type Step } from '../../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../../reference-impl/simulation/index.ts';
import { loadContract, loadSeedContracts } from './load-specs.ts';

/** The four reference diagrams, then our own diagram of graceful deletion. */
export function loadAllContracts(): readonly Contract[] {
  return [...loadSeedContracts(), ...loadContract('pod-deletion/diagram.mmd', 'pod-deletion/diagram.bindings.yaml')];
}

/** The trace of these steps on the simulated control plane. */
export async function simulate(steps: readonly Step[], start = PLAIN_START): Promise<Trace> {
  const played = await play(system, { name: 'test', start, steps });
  if (played.kind === 'failed') throw new Error(played.message);
  if (played.stuck !== null) throw new Error(played.stuck);
  return played.trace;
}

/**
 * The names of the specs and invariants that a scenario breaks on the simulation with these mutants. `waitTimeoutMs`
 * is in virtual time, and stops a mutant that keeps the system busy for ever before the default of ten minutes.
 */
export async function failedProperties(
  contracts: readonly Contract[],
  scenario: Scenario,
  mutants: readonly string[],
  waitTimeoutMs?: number,
): Promise<readonly string[]> {
  const target = createTarget({ contracts, system, start: { mutants }, waitTimeoutMs });
  const { findings } = await runScenario(target, contracts, scenario);
  return findings.map(({ name }) => name);
}
