// Bugs that need a long delay or overlapping operations, and the correct runs next to them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { readScenario, type Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import { failedProperties } from './testing/simulation.ts';

const scenarioOf = (mutant: string) =>
  readScenario(readFileSync(join(import.meta.dirname, `testing/timing-bugs/${mutant}.json`), 'utf8')) as Scenario;

test.each([
  ['rollover-budget', 'rollout-available'],
  ['assumed-pod-expires', 'node-fits'],
])('%s breaks %s in a scenario that passes without it', async (mutant, invariant) => {
  expect(await failedProperties([], scenarioOf(mutant), [mutant])).toContain(invariant);
  expect(await failedProperties([], scenarioOf(mutant), [])).toEqual([]);
});
