import { expect, test } from '@jest/globals';
import { clusterScenario } from '../../harness/control-plane/scenario-search/cluster-scenarios.ts';
import { THEMES } from '../../harness/control-plane/scenario-search/themes.ts';
import { failedProperties } from './testing/simulation.ts';

test('generated late deletions catch a kubelet that deletes a pod by name alone', async () => {
  const space = { replicasMax: 1, nodesMax: 1, hasDelays: false, hasFaults: true, isSimulated: true };
  const theme = { ...THEMES['missed changes'], verbs: ['late-delete'] } as const;
  let caught = 0;
  for (let seed = 1; seed <= 12; seed++) {
    const scenario = clusterScenario(space, theme, [seed]);
    expect(await failedProperties([], scenario, [])).toEqual([]);
    if ((await failedProperties([], scenario, ['final-delete-without-uid'])).length > 0) caught++;
  }
  expect(caught).toBeGreaterThanOrEqual(3);
});
