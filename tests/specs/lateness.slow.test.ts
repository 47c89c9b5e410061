// Each late step is made by a pause or a delay that the simulation does not own up to. When it does, the run passes.
import { describe, expect, test } from '@jest/globals';
import {
  PLAIN_START,
  play,
  type RunningSystem,
  type Simulation,
  type StartOptions,
  type Step,
  type Timeline,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';

const SETTLE: Step = { do: 'settle' };
const [BARE, SHOP, FRONT] = [
  { kind: 'pod', name: 'bare' },
  { kind: 'replicaset', name: 'shop' },
  { kind: 'deployment', name: 'front' },
] as const;

const wait = (ms: number): Step => ({ do: 'wait', ms });
const settled = (...steps: Step[]): Step[] => [...steps, SETTLE];
const paused = (component: string, ms: number, ...steps: Step[]): Step[] => [
  { do: 'pause', component },
  ...steps,
  wait(ms),
  { do: 'resume', component },
];

async function playWith(steps: readonly Step[], changes: (own: Simulation) => object, start = {}) {
  const changed = async (options: StartOptions): Promise<RunningSystem> => {
    const running = await system.start(options);
    return { ...running, simulation: { ...running.simulation!, ...changes(running.simulation!) } };
  };
  const scenario = { name: 'late', start: { ...PLAIN_START, nodes: 1, ...start }, steps: settled(...steps) };
  const played = await play({ ...system, start: changed }, scenario);
  if (played.kind === 'failed') throw new Error(played.message);
  return played;
}

const HONEST = () => ({});
const SILENT = (own: Simulation) => ({ timeline: (): Timeline => ({ ...own.timeline!(), stalls: [] }) });

const problemsOf = async (...args: Parameters<typeof playWith>): Promise<string[]> =>
  (await playWith(...args)).broken.map(({ invariant, message }) => `${invariant}: ${message}`);

const CREATE_POD: Step = { do: 'create', ...BARE };
const CREATE_SHOP: Step = { do: 'create', ...SHOP };
const CREATE_FRONT: Step = { do: 'create', ...FRONT };
const exits = (ms: number, times: number): Step => ({ do: 'fault', fault: 'container-exit', ms, times, skip: 0 });
const delay = (channel: 'kubelet.request' | 'runtime', ms: number, skip: number): Step => ({
  do: 'fault',
  fault: 'delay',
  channel,
  ms,
  skip,
});

test.each<[string, Step[]]>([
  ['the scheduler to try it', paused('scheduler', 6_000, CREATE_POD)],
  [
    'its binding to a node that had room',
    [
      ...settled({ ...CREATE_POD, cpu: 40 }),
      ...settled({ ...CREATE_SHOP, cpu: 40 }),
      ...paused('scheduler', 16_000, { do: 'delete', ...BARE }),
    ],
  ],
  ['the start of its container', paused('kubelet', 6_000, CREATE_POD)],
  ['a restart or a final phase', [exits(100, 2), CREATE_POD, wait(1_000), ...paused('kubelet', 16_000)]],
  ["a report of its container's state", [delay('kubelet.request', 6_000, 2), CREATE_POD]],
  [
    'the kubelet to stop its container',
    [...settled(CREATE_POD), ...paused('kubelet', 6_000, { do: 'delete', ...BARE })],
  ],
  [
    'its container to be killed',
    [...settled({ ...CREATE_POD, graceSeconds: 2 }), delay('runtime', 8_000, 0), { do: 'delete', ...BARE }],
  ],
  ['its removal', [...settled(CREATE_POD), delay('kubelet.request', 6_000, 1), { do: 'delete', ...BARE }]],
  [
    'its adoption',
    [...settled(CREATE_SHOP), ...paused('controller-manager', 6_000, { ...CREATE_POD, app: SHOP.name })],
  ],
  [
    'its ReplicaSet to count it as available',
    [{ ...CREATE_FRONT, minReadySeconds: 20 }, wait(1_000), ...paused('controller-manager', 26_000)],
  ],
  ['the desired number of pods', paused('controller-manager', 6_000, CREATE_SHOP)],
  [
    'the next step of its controller',
    [...settled(CREATE_FRONT), ...paused('deployment-controller', 6_000, { do: 'rollout', ...FRONT })],
  ],
  [
    'a current status',
    [
      ...settled(CREATE_FRONT),
      ...paused('deployment-controller', 0, { do: 'pause-rollout', ...FRONT }, wait(6_000), { do: 'update', ...FRONT }),
    ],
  ],
  [
    'the garbage collector',
    [...settled(CREATE_SHOP), ...paused('controller-manager', 6_000, { do: 'delete', ...SHOP })],
  ],
])('waiting too long for %s fails, unless something was in the way', async (step, steps) => {
  expect(await problemsOf(steps, SILENT)).toEqual([expect.stringMatching(`^on-time: .* s for ${step}, `)]);
  expect(await problemsOf(steps, HONEST)).toEqual([]);
});

test('a step within its limit passes', async () => {
  const { held } = await playWith(paused('scheduler', 4_000, CREATE_POD), SILENT);
  expect(held).toContain('on-time');
});

test('a simulation without a timeline is not checked, and says so', async () => {
  const played = await playWith(paused('scheduler', 6_000, CREATE_POD), () => ({ timeline: undefined }));
  expect(played.held).not.toContain('on-time');
  expect(played.notChecked).toEqual([{ name: 'on-time', needs: ['timeline() in the simulation'] }]);
});

test('a delay of the start options is in the way', async () => {
  expect(await problemsOf([CREATE_POD], HONEST, { watchDelaysMs: [7_000] })).toEqual([]);
});

test('a container that takes its whole grace period is on time', async () => {
  const steps: Step[] = [...settled(CREATE_POD), { do: 'delete', ...BARE }];
  expect(await problemsOf(steps, HONEST, { latencyMs: { 'runtime.stop': 60_000 } })).toEqual([]);
});

describe('failed requests', () => {
  const failures = (times: number): Step => ({
    do: 'fault',
    fault: 'fail-request',
    component: 'scheduler',
    status: 500,
    times,
    skip: 0,
  });

  test('excuse a back-off that grows with their number', async () => {
    expect(await problemsOf([failures(15), CREATE_POD], SILENT)).toEqual([]);
  });

  test('excuse nothing after the system was idle', async () => {
    const steps = [...settled(failures(15), CREATE_POD), ...paused('scheduler', 6_000, CREATE_SHOP)];
    expect(await problemsOf(steps, SILENT)).toEqual([expect.stringMatching(/^on-time: pod shop/)]);
  });
});

test('each pod becomes available after its own minReadySeconds', async () => {
  const steps: Step[] = [{ ...CREATE_FRONT, minReadySeconds: 20 }, wait(3_000), { do: 'scale', ...FRONT, replicas: 2 }];
  expect(await problemsOf(steps, HONEST)).toEqual([]);
  expect(await problemsOf(steps, HONEST, { mutants: ['min-ready-timer-restarts'] })).toEqual([
    expect.stringMatching(/waited 3\d.* the limit is minReadySeconds of 20 s plus 5 s$/),
  ]);
});
