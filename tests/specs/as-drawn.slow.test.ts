// With one choice at start-up, the reference follows the ReplicaSet diagram to the letter.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { play, PLAIN_START, readScenario, type Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import { check } from '../../harness/index.ts';
import { system } from '../../reference-impl/as-drawn.ts';
import { startCluster } from '../../reference-impl/cluster.ts';
import { createMemStore } from '../../reference-impl/store/index.ts';
import { system as likeKubernetes } from '../../reference-impl/system.ts';

const options = { diagram: 'k8s-event-seq-complicate.md', errata: false };
const { contract } = (await loadSpecs(['tests/specs/copies/k8s-diagram-collection'], options)).specs[0]!;
const scenario = readScenario(readFileSync('specs/replicaset.scenario.json', 'utf8')) as Scenario;

test('as drawn, the reference sends all 33 arrows with no declared difference', async () => {
  const played = await play(system, scenario, { level: 'replicaset' });
  if (played.kind === 'failed') throw new Error(played.message);
  const { outcome, arrows } = check(contract, played.trace);
  expect(contract.notes).toEqual([]);
  expect({ outcome, broken: played.broken }).toEqual({ outcome: 'conforms', broken: [] });
  expect(arrows.filter(({ events }) => events > 0)).toHaveLength(33);
  // The binding would also accept a notification that the API server relays.
  expect(played.trace.events.filter(({ event }) => event.from === 'ApiServer' && event.kind === 'async')).toEqual([]);
}, 60_000);

test('by default, it needs the declared differences', async () => {
  const played = await play(likeKubernetes, scenario, { level: 'replicaset' });
  if (played.kind === 'failed') throw new Error(played.message);
  expect(check(contract, played.trace).outcome).toBe('violates');
}, 60_000);

test.each([
  [true, '/registry/replicasets/default/shop', 'without'],
  [false, '/registry/apps/replicasets/default/shop', 'with'],
])('a store with the workloads of the other mode is refused (as drawn: %s)', async (isAsDrawn, key, advice) => {
  const store = createMemStore();
  await store.txn({ compare: [], success: [{ kind: 'put', key, value: '{}' }], failure: [] });
  await expect(startCluster({ ...PLAIN_START, store, isAsDrawn })).rejects.toThrow(`start it ${advice} --as-drawn`);
});
