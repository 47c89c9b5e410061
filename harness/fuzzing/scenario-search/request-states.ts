/** The steps that bring an object into each state, and those of each kind of waiting. */
import {
  COMPONENTS,
  IDLE_MS,
  type Fault,
  type State,
  type Step,
  type Values,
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

const create = ({ draws, root }: Scene, values: Values = {}): Step =>
  draws.request('create', root, { ...draws.valuesToCreate(root.resource), ...values });

/** Creates the object so that it gets running pods on empty nodes. */
function createRunnable(scene: Scene, values: Values = {}): Step {
  const { draws, root } = scene;
  const drawn = Object.entries(draws.valuesToCreate(root.resource)).filter(
    ([name, choice]) => !['nodeSelector', 'schedulerName', 'paused', 'owners'].includes(name) && choice !== 'too-large',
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

/** Each reason for which a pod can wait for a node, and the requests that end the wait. */
function obstaclesOf(scene: Scene): readonly (readonly [before: Step[], values: Values, release: Step[]])[] {
  const { draws, nodes } = scene;
  const fillers = FILLERS.slice(0, nodes.length);
  const fill = fillers.map((one) =>
    draws.request('create', one, { resources: 'whole', finalizers: draws.pick([null, 'first']) }),
  );
  const onFillers = (verb: 'delete' | 'report' | 'change', values: Values): Step[] =>
    fillers.map((one) => draws.request(verb, one, values));
  const large = { resources: draws.pick(['half', 'millis', 'binary', 'decimal', 'only-limits']) };
  const taints = onNodes(scene, { taints: draws.pick(['no-schedule', 'two', 'two-effects', 'no-execute']) });
  return [
    [[...fill, SETTLE], large, [...onFillers('delete', {}), SETTLE, ...onFillers('change', { finalizers: null })]],
    [[...fill, SETTLE], large, onFillers('report', { phase: 'Succeeded' })],
    [[], { resources: 'too-large' }, onNodes(scene, { cpu: '128' }, 'report')],
    [onNodes(scene, { podsMax: '0' }, 'report'), {}, onNodes(scene, { podsMax: '2' }, 'report')],
    [onNodes(scene, { ready: 'False' }, 'report'), {}, [wait(11_000)]],
    [onNodes(scene, { unschedulable: true }), {}, onNodes(scene, { unschedulable: draws.pick([false, null]) })],
    [taints, {}, onNodes(scene, { taints: draws.pick([null, 'preference', 'no-schedule']) })],
    [taints, {}, [draws.request('change', podOf(scene), { tolerations: draws.pick(['all', 'two', 'key', 'effect']) })]],
    [
      [],
      { nodeSelector: draws.pick(['east', 'east-and-first', 'empty']) },
      onNodes(scene, { zone: draws.pick(['east', '']) }),
    ],
    [[], { schedulerName: 'other' }, [draws.request('bind', podOf(scene), {})]],
  ];
}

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
  unscheduled: (scene) => {
    const [before, values, release] = scene.draws.pick(obstaclesOf(scene));
    return {
      enter: [...before, wait(500), createRunnable(scene, { nodeName: null, ...values }), wait(1_000)],
      release,
    };
  },
  starting: (scene) =>
    scene.draws.chance(50)
      ? paused('kubelet', [createRunnable(scene), wait(1_000)])
      : { enter: [faulty({ fault: 'runtime-error', skip: scene.draws.below(3) }), createRunnable(scene), wait(2_000)] },
  running: (scene) => running(scene),
  'in use': (scene) => running(scene),
  owned: (scene) => running(scene),
  crashing: (scene) => ({ enter: [exits(1, 3), createRunnable(scene), wait(3_000)] }),
  ended: (scene) => {
    const { draws, root } = scene;
    const restartPolicy = draws.pick(['Never', 'OnFailure']);
    const exit = exits(restartPolicy === 'Never' ? draws.below(2) : 0, draws.pick([1, 2]));
    return root.resource === 'pod' && draws.chance(70)
      ? { enter: [exit, createRunnable(scene, { restartPolicy }), SETTLE] }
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
    'an idle time': () => [SETTLE, ...Array.from({ length: IDLE_MS / MINUTE_MS }, () => wait(MINUTE_MS))],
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
