import type { LoadedSpec } from '../../../harness/cli/specs.ts';
import { play } from '../../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../../reference-impl/system.ts';
import { generalScenario } from './check-folder.ts';
import { namedSizes, problemsOf, quickCheck } from '../../../harness/control-plane/grid/index.ts';

/**
 * Plays the conformance scenario on real sockets and processes. Its timing differs from run to run, so a diagram that
 * it violates gets only a warning.
 */
export async function runOverHttp(
  diagrams: ReadonlyMap<string, LoadedSpec>,
): Promise<{ readonly problems: readonly string[]; readonly warnings: readonly string[] }> {
  const scenario = generalScenario();
  const played = await play(system, scenario);
  if (played.kind === 'failed') return { problems: [played.message], warnings: [] };
  const warnings = [...diagrams]
    .filter(([, { contract }]) => namedSizes(contract) === undefined)
    .flatMap(([name, { contract }]) =>
      quickCheck(contract, played)
        .instances.flatMap(({ violations }) => violations)
        .slice(0, 1)
        .map(({ text }) => `warning: ${name} holds in the simulation, but not in this run over real HTTP: ${text}\n`),
    );
  return { problems: problemsOf(played), warnings };
}
