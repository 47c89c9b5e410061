import { expect, test } from '@jest/globals';
import { createTarget } from '../../harness/control-plane/scenario-search/index.ts';
import {
  PLAIN_START,
  play,
  type RunningSystem,
  type Scenario,
  type Step,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';

const STEPS: Step[] = [
  { do: 'fault', fault: 'container-exit', ms: 100, skip: 0 },
  { do: 'create', kind: 'deployment', name: 'front' },
  { do: 'create', kind: 'pod', name: 'large', memoryGi: 300 },
  { do: 'settle' },
];

/** Plays the steps on a reference whose replies to the user are rewritten. */
async function playEdited([from, to]: readonly [RegExp, string], { follows = true, probesApi = false } = {}) {
  const start = async (): Promise<RunningSystem> => {
    const { followsKubernetes, ...running } = await system.start(PLAIN_START);
    const fetch = async (url: string, init: RequestInit) => {
      const response = await running.fetch!(url, init);
      return new Response((await response.text()).replace(from, to), { status: response.status });
    };
    return { ...running, fetch, ...(follows && { followsKubernetes: followsKubernetes! }) };
  };
  const scenario = { name: 'test', start: PLAIN_START, steps: STEPS, ...(probesApi && { probesApi }) };
  const played = await play({ ...system, start }, scenario);
  if (played.kind === 'failed') throw new Error(played.message);
  return played;
}

const UNCHANGED = [/^/, ''] as const;

test('the reference follows the model and the API rules', async () => {
  const { broken, notChecked, held } = await playEdited(UNCHANGED, { probesApi: true });
  expect({ broken, notChecked }).toEqual({ broken: [], notChecked: [] });
  expect(held).toEqual(expect.arrayContaining(['matches-model', 'api-rules']));
});

test.each<[string, RegExp, string]>([
  ['containerStatuses.main.containerID', /container-2/g, 'container-1'],
  ['metadata.ownerReferences.0.blockOwnerDeletion', /"blockOwnerDeletion":true/g, '"blockOwnerDeletion":false'],
  ['conditions.Progressing.reason', /NewReplicaSetAvailable/g, 'ReplicaSetUpdated'],
  ['conditions.PodScheduled.reason', /"Unschedulable"/g, '"Waiting"'],
  ['lastState.terminated.reason', /"Error"/g, '"Completed"'],
])('a wrong %s is a violation on any system', async (path, from, to) => {
  const { broken, stuck } = await playEdited([from, to], { follows: false });
  expect({ broken, stuck }).toEqual({
    broken: [{ invariant: 'matches-model', message: expect.stringContaining(`${path} is `) }],
    stuck: null,
  });
});

test('a missing field is not checked, unless the system claims to follow Kubernetes', async () => {
  const edit = [/"hostIP"/g, '"other"'] as const;
  expect(await playEdited(edit, { follows: false, probesApi: true })).toMatchObject({
    broken: [],
    notChecked: [
      { needs: ['the fields status.hostIP'] },
      { name: 'api-rules' },
      { name: 'the nodes in matches-model' },
    ],
  });
  expect((await playEdited(edit)).broken).toMatchObject([{ message: expect.stringContaining('hostIP is missing') }]);
});

test('a pod that stays unbound after an uncordon is blamed on the scheduler', async () => {
  const steps: Step[] = [
    { do: 'cordon', node: 0 },
    { do: 'create', kind: 'pod', name: 'bare', nodeSelector: 'node-1' },
    { do: 'settle' },
    { do: 'pause', component: 'scheduler' },
    { do: 'uncordon', node: 0 },
    { do: 'settle' },
  ];
  expect(await play(system, { name: 'test', start: PLAIN_START, steps })).toMatchObject({
    stuck: expect.stringContaining('the scheduler has not bound pod bare, although node-1 was uncordoned and has room'),
  });
});

test('a wrong reply breaks the API rules', async () => {
  const { broken } = await playEdited([/"AlreadyExists"/, '"Conflict"'], { probesApi: true });
  expect(broken).toEqual([
    {
      invariant: 'api-rules',
      message: expect.stringMatching(/^the API must refuse a name that is taken: .*"Conflict"/),
    },
  ]);
});

test.each<[RegExp, string, string]>([
  [
    /"field":"metadata.name"/,
    '"field":"spec"',
    'details.causes is a list of 1 (spec), but should be a list that names metadata.name',
  ],
  [/"type":"MODIFIED"/, '"type":"ADDED"', '1.type is "ADDED", but should be "MODIFIED"'],
  [/"items":\[\]/, '"items":[{"metadata":{"name":"x"}}]', 'items is a list of 1 (x), but should be an empty list'],
  [/is invalid/, 'is bad', 'but should be a text like "is invalid: …metadata.name"'],
])('a broken API rule states the expected and the observed in words: %s', async (from, to, words) => {
  const { broken } = await playEdited([from, to], { probesApi: true });
  expect(broken).toEqual([{ invariant: 'api-rules', message: expect.stringContaining(words) }]);
});

test.each([
  [99, []],
  [100, [{ invariant: 'settles', message: expect.stringMatching(/^Scheduler sent GET .* 100 times while nothing/) }]],
])('a component that repeats a read %i times', async (times, expected) => {
  const start = async (): Promise<RunningSystem> => {
    const running = await system.start(PLAIN_START);
    for (let read = 0; read < times; read++)
      await running.fetch!(`${running.apiUrl}/api/v1/namespaces`, { headers: { 'user-agent': 'scheduler' } });
    return running;
  };
  const played = await play({ ...system, start }, { name: 'idle', start: PLAIN_START, steps: [] });
  expect(played).toMatchObject({ broken: expected });
});

test('each generated uncordon or resumption takes back an earlier step, and none is left open', () => {
  const target = createTarget({ contracts: [], system });
  let pairs = 0;
  for (const theme of ['closed nodes', 'full nodes', 'paused rollouts'])
    for (let seed = 1; seed <= 30; seed++) {
      const open = new Set<string | number>();
      for (const step of (target.generate(seed, theme) as Scenario).steps) {
        const subject = 'node' in step ? step.node : 'name' in step ? step.name : '';
        if (step.do === 'cordon' || step.do === 'pause-rollout') open.add(subject);
        if (step.do !== 'uncordon' && step.do !== 'resume-rollout') continue;
        expect(open.delete(subject)).toBe(true);
        pairs++;
      }
      expect([...open]).toEqual([]);
    }
  expect(pairs).toBeGreaterThan(30);
});
