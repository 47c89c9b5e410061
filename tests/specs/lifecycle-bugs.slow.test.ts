// Each diagram in specs/lifecycle catches a planted bug at its arrow, in the steps that the diagram itself adds.
import { expect, test } from '@jest/globals';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { PLAIN_START } from '../../harness/control-plane/scenario-runner/index.ts';
import { createTarget, exercisesFor, runScenario } from '../../harness/control-plane/scenario-search/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';

async function verdictOf(diagram: string, mutants: readonly string[]) {
  const { specs } = await loadSpecs([`specs/lifecycle/${diagram}.mmd`], { vocabulary: true });
  const contracts = specs.map(({ contract }) => contract);
  const steps = contracts.flatMap((contract) => exercisesFor(contract)).flatMap((exercise) => exercise.steps);
  const target = createTarget({ contracts, system, start: { mutants } });
  return (await runScenario(target, contracts, { name: diagram, start: PLAIN_START, steps })).verdicts[0]!;
}

test.each([
  ['scale-down', 'deployment-never-shrinks', 'scale the ReplicaSet down'],
  ['rolling-update', 'old-revision-kept', 'scale the old ReplicaSet down'],
  ['restart', 'ignore-container-exit', 'create a container'],
  ['eviction', 'evicted-pod-not-replaced', 'create a replacement Pod'],
  ['eviction', 'delete-before-stop', 'delete the Pod'],
  ['cascading-deletion', 'collection-skips-pods', 'delete each Pod'],
])('%s catches %s at "%s", and passes without it', async (diagram, mutant, arrow) => {
  const { outcome, arrows, instances } = await verdictOf(diagram, [mutant]);
  const [first] = instances.flatMap(({ violations }) => violations);
  expect([outcome, arrows.find(({ index }) => index === first?.arrow)?.text]).toEqual(['violates', arrow]);
  expect((await verdictOf(diagram, [])).outcome).toBe('conforms');
});
