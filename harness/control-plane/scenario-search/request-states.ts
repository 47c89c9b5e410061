/** The steps that bring an object into each state, and those of each kind of waiting. */
import {
  COMPONENTS,
  IDLE_MS,
  type Choice,
  type ComponentName,
  type Fault,
  type State,
  type Step,
  type Values,
  type Verb,
  type Wait,
} from '../scenario-runner/index.ts';
import type { Addressee, Draws } from './request-draws.ts';

export const SETTLE: Step = { do: 'settle' };
export const wait = (ms: number): Step => ({ do: 'wait', ms });
const faulty = (fault: Fault): Step => ({ do: 'fault', ...fault });

/** The object that a scenario is about. */
export interface Scene {
  readonly draws: Draws;
  /** The pod or workload that the scenario creates. */
  readonly root: Addressee;
  readonly nodes: readonly Addressee[];
}

export interface Preparation {
  readonly enter: readonly Step[];
  /** What lets paused components go on. It comes before any wait. */
  readonly resume?: readonly Step[];
  /** What the object waits for. It comes last. */
  readonly release?: readonly Step[];
}

export const ROOTS = {
  pod: { resource: 'pod', object: 'bare' },
  replicaset: { resource: 'replicaset', object: 'shop' },
  deployment: { resource: 'deployment', object: 'front' },
} as const;

const create = ({ draws, root }: Scene, values: Values = {}): Step =>
  draws.request('create', root, { ...draws.valuesToCreate(root.resource), ...values });

/** The values that keep a pod from running, or that have it collected. */
const FATAL_CHOICES = ['too-large', 'earlier', 'wrong-namespace', 'wrong-name', 'wrong-kind'];

/** Creates the object so that it gets running pods on empty nodes. */
function createRunnable(scene: Scene, values: Values = {}): Step {
  const { draws, root } = scene;
  const drawn = Object.entries(draws.valuesToCreate(root.resource)).filter(
    ([name, choice]) =>
      !['nodeSelector', 'schedulerName', 'paused'].includes(name) && !FATAL_CHOICES.includes(String(choice)),
  );
  const replicas = root.resource !== 'pod' && { replicas: draws.pick([1, 2, 3]) };
  return draws.request('create', root, { ...Object.fromEntries(drawn), ...replicas, ...values });
}

const change = ({ draws, root }: Scene, values: Values): Step => draws.request('change', root, values);
const podOf = ({ root }: Scene): Addressee =>
  root.resource === 'pod' ? root : { ...root, resource: 'pod', member: true };
const onNodes = ({ draws, nodes }: Scene, values: Values, verb: 'change' | 'report' = 'change'): Step[] =>
  nodes.map((node) => draws.request(verb, node, values));

const FILLERS = [0, 1].map((index): Addressee => ({ resource: 'pod', object: `filler-${index}` }));

/** The steps before a pod is created, its values that make it wait, and the requests that end the wait. */
type Obstacle = readonly [before: readonly Step[], values: Values, release: readonly Step[]];

function fullNodes({ draws, nodes }: Scene, release: (onFillers: OnEach) => readonly Step[]): Obstacle {
  const onFillers: OnEach = (verb, values) =>
    FILLERS.slice(0, nodes.length).map((one) => draws.request(verb, one, values));
  const fill = onFillers('create', { resources: 'whole', finalizers: draws.pick([null, 'first']) });
  const large = { resources: draws.pick(['half', 'millis', 'binary', 'decimal', 'only-limits']) };
  return [[...fill, SETTLE], draws.chance(75) ? large : { sidecar: 'large' }, release(onFillers)];
}

type OnEach = (verb: Verb, values: Values) => readonly Step[];

/** The first pods fill the node, and the others wait for a scale-down. */
const crowding = (scene: Scene, values: Values): Obstacle =>
  scene.root.resource === 'pod'
    ? [[scene.draws.request('create', { resource: 'pod', object: 'filler-0' }, values), SETTLE], values, []]
    : [[], { ...values, replicas: 5 }, [change(scene, { replicas: 2 })]];

/** Each reason for which a pod can wait for a node. */
export const OBSTACLES: Readonly<Record<string, (scene: Scene) => Obstacle>> = {
  'a deletion': (scene) =>
    fullNodes(scene, (onFillers) => [...onFillers('delete', {}), SETTLE, ...onFillers('change', { finalizers: null })]),
  'the end of a pod': (scene) =>
    fullNodes(scene, (onFillers) => onFillers('report', { phase: scene.draws.pick(['Succeeded', 'Failed']) })),
  processors: (scene) => crowding(scene, { resources: 'millis' }),
  memory: (scene) => crowding(scene, { resources: scene.draws.pick(['binary', 'decimal']) }),
  'room for a sidecar': (scene) => crowding(scene, { sidecar: 'large' }),
  'a larger node': (scene) => [[], { resources: 'too-large' }, onNodes(scene, { cpu: '128' }, 'report')],
  'a pod limit': (scene) => [
    onNodes(scene, { podsMax: '0' }, 'report'),
    {},
    onNodes(scene, { podsMax: '2' }, 'report'),
  ],
  'a ready node': (scene) => [onNodes(scene, { ready: 'False' }, 'report'), {}, [wait(11_000)]],
  'an uncordon': (scene) => [onNodes(scene, { unschedulable: true }), {}, onNodes(scene, { unschedulable: null })],
  'the removal of a taint': (scene) => [
    tainting(scene),
    { tolerations: scene.draws.pick([null, 'value', 'other-value', 'no-value', 'no-execute']) },
    onNodes(scene, { taints: scene.draws.pick([null, 'preference']) }),
  ],
  'a toleration': (scene) => [
    tainting(scene),
    { tolerations: null },
    [scene.draws.request('change', podOf(scene), { tolerations: scene.draws.pick(['all', 'two', 'effect']) })],
  ],
  'a label': (scene) => {
    const nodeSelector = scene.draws.pick(['east', 'east-and-first', 'empty']);
    return [[], { nodeSelector }, onNodes(scene, { zone: nodeSelector === 'empty' ? '' : 'east' })];
  },
  'another scheduler': (scene) => [[], { schedulerName: 'other' }, [scene.draws.request('bind', podOf(scene), {})]],
};

const tainting = (scene: Scene): readonly Step[] =>
  onNodes(scene, { taints: scene.draws.pick(['no-schedule', 'two', 'two-effects']) });

/** Creates the object, whose pods then wait. `faults` come just before the creation. */
export function waitingFor(
  scene: Scene,
  obstacle: (scene: Scene) => Obstacle,
  ...faults: readonly Step[]
): Preparation {
  const [before, values, release] = obstacle(scene);
  return {
    enter: [...before, wait(500), ...faults, createRunnable(scene, { nodeName: null, ...values }), wait(1_000)],
    release,
  };
}

/** Keeps one of the component's next writes in flight, before or after it takes effect, for longer than a short wait. */
const delayedWrite = ({ draws, root }: Scene, component: ComponentName): Step =>
  faulty({
    fault: 'delay-write',
    channel: `${component}.${draws.pick(['request', 'reply'] as const)}`,
    ms: 4_000,
    // A single pod may cause only one write.
    skip: root.resource === 'pod' ? 0 : draws.pick([0, 0, 1, 2]),
  });

/** Removes the obstacle during a write of the scheduler. Nothing follows that would make up for a missed change. */
export function releasedDuringWrite(scene: Scene, obstacle: (scene: Scene) => Obstacle): Preparation {
  const { enter, release = [] } = waitingFor(scene, obstacle, delayedWrite(scene, 'scheduler'));
  return { enter: [...enter, ...release, SETTLE] };
}

/** Gives a pod these owners, at its creation or later, while each workload that they can refer to exists and has pods. */
export function withOwners(scene: Scene, owners: Choice): Preparation {
  const workloads: readonly Addressee[] = [
    ROOTS.replicaset,
    ROOTS.deployment,
    { ...ROOTS.replicaset, elsewhere: true },
  ];
  const steps = scene.draws.chance(50)
    ? [createRunnable(scene, { owners })]
    : [createRunnable(scene, { owners: null }), SETTLE, change(scene, { owners })];
  return { enter: [...workloads.map((root) => createRunnable({ ...scene, root })), SETTLE, ...steps, SETTLE] };
}

/** A fault makes one container exit, so the others of its pod go on. */
const maybeSidecar = ({ draws }: Scene): Values => (draws.chance(50) ? { sidecar: 'plain' } : {});

const paused = (component: string, enter: readonly Step[]): Preparation => ({
  enter: [{ do: 'pause', component }, ...enter],
  resume: [{ do: 'resume', component }],
});
const running = (scene: Scene, ...more: readonly Step[]): Preparation => ({
  enter: [createRunnable(scene), SETTLE, ...more],
});
const exits = (code: number, times: number): Step => faulty({ fault: 'container-exit', ms: 100, code, times, skip: 0 });
const onNode =
  (values: Values, verb?: 'report') =>
  (scene: Scene): Preparation => ({
    enter: [...onNodes(scene, values, verb).slice(0, 1), create(scene), wait(300)],
  });

export const PREPARATIONS: Readonly<Record<State, (scene: Scene) => Preparation>> = {
  absent: (scene) =>
    scene.draws.chance(50) ? { enter: [] } : running(scene, scene.draws.request('delete', scene.root, {}), SETTLE),
  unscheduled: (scene) => waitingFor(scene, scene.draws.pick(Object.values(OBSTACLES))),
  starting: (scene) =>
    scene.draws.chance(50)
      ? paused('kubelet', [createRunnable(scene), wait(1_000)])
      : { enter: [faulty({ fault: 'runtime-error', skip: scene.draws.below(3) }), createRunnable(scene), wait(2_000)] },
  running: (scene) => running(scene),
  'in use': (scene) => running(scene),
  owned: (scene) => running(scene),
  crashing: (scene) => ({ enter: [exits(1, 3), createRunnable(scene, maybeSidecar(scene)), wait(3_000)] }),
  ended: (scene) => {
    const { draws, root } = scene;
    const restartPolicy = draws.pick(['Never', 'OnFailure']);
    const sidecar = maybeSidecar(scene);
    const codes = [
      restartPolicy === 'Never' ? draws.below(2) : 0,
      ...('sidecar' in sidecar && draws.chance(70) ? [draws.below(2)] : []),
    ];
    return root.resource === 'pod' && draws.chance(70)
      ? {
          enter: [...codes.map((code) => exits(code, 1)), createRunnable(scene, { ...sidecar, restartPolicy }), SETTLE],
        }
      : running(scene, draws.request('report', podOf(scene), { phase: draws.pick(['Failed', 'Succeeded']) }), SETTLE);
  },
  terminating: (scene) => {
    const { enter, ...rest } = paused('kubelet', [scene.draws.request('delete', podOf(scene), {})]);
    const slowly = [
      faulty({ fault: 'delay', channel: 'runtime.stop', ms: 3_000, skip: 0 }),
      ...enter.slice(1),
      wait(100),
    ];
    return scene.draws.chance(50) ? running(scene, ...slowly) : { ...running(scene, ...enter), ...rest };
  },
  finalizing: (scene) => ({
    enter: [
      createRunnable(scene, { finalizers: scene.draws.pick(['first', 'both']) }),
      SETTLE,
      scene.draws.request('delete', scene.root, {}),
      SETTLE,
    ],
    release: [
      scene.draws.request('delete', podOf(scene), {}),
      SETTLE,
      change(scene, { finalizers: 'second' }),
      SETTLE,
      change(scene, { finalizers: null }),
    ],
  }),
  unobserved: (scene) => {
    const component = scene.root.resource === 'deployment' ? 'deployment-controller' : 'controller-manager';
    const { enter, ...rest } = paused(component, [change(scene, { replicas: 5, templateLabel: 'two' })]);
    return { ...running(scene, ...enter), ...rest };
  },
  empty: (scene) =>
    scene.draws.chance(50)
      ? running(scene, change(scene, { replicas: 0 }))
      : { enter: [create(scene, { replicas: 0 })] },
  ripening: (scene) => ({ enter: [createRunnable(scene, { minReadySeconds: 20 }), wait(3_000)] }),
  paused: (scene) => ({
    ...running(scene, change(scene, { paused: true }), scene.draws.request('change', scene.root)),
    release: [change(scene, { paused: scene.draws.pick([false, null]) })],
  }),
  'rolling out': (scene) => {
    const strategy = scene.draws.pick([null, 'surge', 'unavailable', 'rounds-to-zero', 'halves']);
    const start = [createRunnable(scene, { replicas: 3, strategy, minReadySeconds: 20, nodeName: null }), SETTLE];
    return scene.draws.chance(50)
      ? { enter: [...start, change(scene, { templateLabel: 'one', image: 'second' }), wait(2_000)] }
      : {
          enter: [...start, change(scene, { nodeSelector: 'east' }), SETTLE],
          release: [change(scene, { nodeSelector: null })],
        };
  },
  cordoned: onNode({ unschedulable: true }),
  tainted: onNode({ taints: 'no-schedule' }),
  'not ready': onNode({ ready: 'False' }, 'report'),
};

const MINUTE_MS = 60_000;

/** The components that write when an object gets another image or another number of pods. */
const WRITERS: Readonly<Record<Addressee['resource'], readonly ComponentName[]>> = {
  pod: ['kubelet'],
  replicaset: ['controller-manager', 'scheduler', 'kubelet'],
  deployment: COMPONENTS,
  node: [],
};

/** Gives the components work, and ends while a write of one of them is in flight. */
function untilWrite(scene: Scene): readonly Step[] {
  const { draws, root } = scene;
  const work = root.resource === 'pod' ? { image: 'second' } : { replicas: draws.pick([2, 3, 5]) };
  return [delayedWrite(scene, draws.pick(WRITERS[root.resource])), change(scene, work), wait(draws.pick([300, 1_500]))];
}

/** A fault needs a message to strike at. It strikes at a harmless change, or at the request that follows. */
export function waitingSteps(kind: Wait, scene: Scene): readonly Step[] {
  const { draws } = scene;
  const component = draws.pick(COMPONENTS);
  const struck = (fault: Fault): Step[] => [
    faulty(fault),
    ...[scene.root, podOf(scene)].map((one) =>
      draws.request('change', one, { annotation: draws.pick(['one', 'two']) }),
    ),
    draws.pick([SETTLE, SETTLE, wait(30)]),
  ];
  const waits: Readonly<Record<Wait, () => readonly Step[]>> = {
    'no wait': () => [],
    'a short wait': () => [wait(draws.pick([5, 30, 200, 1_500, 12_000]))],
    settling: () => [SETTLE],
    'an idle time': () => [SETTLE, ...Array.from({ length: IDLE_MS / MINUTE_MS }, () => wait(MINUTE_MS)), SETTLE],
    'a write in flight': () => untilWrite(scene),
    restart: () => struck({ fault: 'restart', component, ms: draws.pick([50, 2_000]), skip: 0 }),
    'break-watch': () => struck({ fault: 'break-watch', component, skip: 0 }),
    'expire-watch': () => struck({ fault: 'expire-watch', component, skip: 0 }),
    'api-restart': () => [faulty({ fault: 'api-restart', ms: 500, skip: 0 }), wait(11_000)],
    'node-failure': () => [
      faulty({ fault: 'node-failure', ms: 2_000, skip: 0 }),
      wait(11_000),
      draws.pick([SETTLE, wait(0)]),
    ],
  };
  return waits[kind]();
}
