import type { LoadedSpec } from '../../../harness/cli/input/specs.ts';
import { play, type Played } from '../../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../../reference-impl/system.ts';
import { generalScenario } from './check-folder.ts';
import { cacheEntry } from './result-cache.ts';
import { namedSizes, problemsOf, quickCheck } from '../../../harness/control-plane/grid/index.ts';

/**
 * Plays the conformance scenario on real sockets and processes. Its timing differs from run to run, so a diagram that
 * it violates gets only a warning.
 */
export async function runOverHttp(
  diagrams: ReadonlyMap<string, LoadedSpec>,
  cache: string | undefined,
): Promise<{ readonly problems: readonly string[]; readonly warnings: readonly string[] }> {
  const scenario = generalScenario();
  const earlier = cacheEntry<Played>(cache, scenario);
  const played = earlier.value ?? (await play(system, scenario));
  if (played.kind === 'failed') return { problems: [played.message], warnings: [] };
  const problems = problemsOf(played);
  if (earlier.value === undefined && problems.length === 0) earlier.save(played);
  const warnings = [...diagrams]
    .filter(([, { contract }]) => namedSizes(contract) === undefined)
    .flatMap(([name, { contract }]) =>
      quickCheck(contract, played)
        .instances.flatMap(({ violations }) => violations)
        .slice(0, 1)
        .map(({ text }) => `warning: ${name} holds in the simulation, but not in this run over real HTTP: ${text}\n`),
    );
  return { problems, warnings };
}
