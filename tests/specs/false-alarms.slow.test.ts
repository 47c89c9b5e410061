// Scenarios in which the correct control plane once failed, or got no verdict.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { PLAIN_START, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { createTarget, runScenario } from '../../harness/control-plane/scenario-search/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';

const FOLDER = join(import.meta.dirname, 'testing/scenarios');
const { specs } = await loadSpecs(['specs', 'specs/lifecycle'], { vocabulary: true });
const contracts = specs.map(({ contract }) => contract);

/** The broken invariants, and the diagrams with a run that does not conform. */
async function alarmsOf(scenario: unknown, mutants: readonly string[] = []): Promise<readonly string[]> {
  const target = createTarget({ contracts, system, start: { mutants } });
  const { findings, verdicts } = await runScenario(target, contracts, scenario);
  const undecided = verdicts.filter(({ instances }) => instances.some(({ outcome }) => outcome === 'inconclusive'));
  return [...findings.map(({ name }) => name), ...undecided.map(({ spec }) => spec.name)];
}

test.each(readdirSync(FOLDER))('%s raises no alarm', async (file) => {
  expect(await alarmsOf(JSON.parse(readFileSync(join(FOLDER, file), 'utf8')))).toEqual([]);
});

describe('a Deployment that is deleted and created again under its name', () => {
  const WEB = { kind: 'deployment', name: 'web' } as const;
  const SETTLE: Step = { do: 'settle' };
  const scenarioWith = (beforeDeletion: Step, beforeCreation: Step, replicas: number) => ({
    name: 'a reused name',
    start: PLAIN_START,
    steps: [
      { do: 'create', ...WEB, replicas: 2 },
      beforeDeletion,
      { do: 'delete', ...WEB },
      beforeCreation,
      { do: 'create', ...WEB, replicas },
      SETTLE,
      { do: 'rollout', ...WEB },
      SETTLE,
      { do: 'scale', ...WEB, replicas: 0 },
      SETTLE,
      { do: 'delete', ...WEB },
      SETTLE,
    ],
  });
  const after = (ms: number): Step => ({ do: 'wait', ms });

  test.each<[string, Step, Step, number]>([
    ['after the first is gone', SETTLE, SETTLE, 2],
    ['with fewer replicas', SETTLE, SETTLE, 1],
    ['with no replica', SETTLE, SETTLE, 0],
    ['before the first ReplicaSet is collected', SETTLE, after(0), 1],
    ['while the first pods terminate', SETTLE, after(30), 3],
    ['before the first pods run', after(20), after(0), 2],
  ])('raises no alarm %s', async (_, beforeDeletion, beforeCreation, replicas) => {
    expect(await alarmsOf(scenarioWith(beforeDeletion, beforeCreation, replicas))).toEqual([]);
  });

  test('still fails if its old ReplicaSet is not scaled down', async () => {
    expect(await alarmsOf(scenarioWith(SETTLE, SETTLE, 2), ['old-revision-kept'])).toContain(
      'specs/lifecycle/rolling-update.mmd',
    );
  });
});
