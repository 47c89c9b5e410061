import { describe, expect, test } from '@jest/globals';
import { PLAIN_START, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { clusterScenario } from '../../harness/control-plane/scenario-search/cluster-scenarios.ts';
import { THEMES } from '../../harness/control-plane/scenario-search/themes.ts';
import { check, type TraceEvent } from '../../harness/index.ts';
import { loadContract } from './testing/load-specs.ts';
import { failedProperties, simulate } from './testing/simulation.ts';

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

describe("a 404 to the kubelet's deletion", () => {
  const contracts = loadContract('pod-deletion/diagram.mmd', 'pod-deletion/diagram.bindings.yaml');
  const shop = { kind: 'replicaset', name: 'shop-1' } as const;
  const create: Step = { do: 'create', ...shop, replicas: 1 };
  const isReply = ({ to, attributes }: TraceEvent): boolean =>
    to === 'Kubelet' && attributes?.['http.request.method'] === 'DELETE';

  test('is right if the garbage collector, with an old view of the pod, removed it first', async () => {
    const trace = await simulate(
      [
        create,
        { do: 'wait', ms: 77 },
        { do: 'fault', fault: 'fail-request', component: 'controller-manager', status: 500, skip: 1 },
        { do: 'delete', ...shop },
        create,
        { do: 'settle' },
      ],
      { ...PLAIN_START, nodes: 1, replyDelaysMs: [13, 8], watchDelaysMs: [10], choices: [4] },
    );
    expect(trace.events.find(({ event }) => isReply(event))?.event.status).toBe(404);
    expect(check(contracts[0]!, trace).outcome).toBe('conforms');
  });

  test('is wrong if its own request removed the pod', async () => {
    const trace = await simulate([create, { do: 'settle' }, { do: 'delete', ...shop }, { do: 'settle' }]);
    const events = trace.events.map((one) =>
      isReply(one.event) ? { ...one, event: { ...one.event, status: 404, label: '404 Not Found' } } : one,
    );
    expect(check(contracts[0]!, { ...trace, events }).outcome).toBe('violates');
  });
});
