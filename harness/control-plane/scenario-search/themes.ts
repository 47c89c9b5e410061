/**
 * The themes: kinds of scenario. Each uses only a few operations and faults, so that these hit the same object far more
 * often than in a uniform mix (swarm testing: Groce et al., ISSTA 2012).
 */
import * as fc from 'fast-check';
import {
  CHANNELS,
  COMPONENT_FAULTS,
  COMPONENTS,
  fieldAt,
  FIELDS,
  isKindInLevel,
  REQUEST_FAILURES,
  TOLERATION_NAMES,
  validChoices,
  valueOf,
  type ComponentName,
  type Fault,
  type FieldName,
  type Kind,
  type Level,
  type Settings,
} from '../scenario-runner/index.ts';
import { anyDuration, anyMs, between, weighted } from './arbitraries.ts';
import { failingComponent, slowComponent, slowPods, type Slowdown } from './slowdowns.ts';

/** What an operation does. `cluster-scenarios.ts` has the steps of each. */
export type Verb =
  | 'create'
  | 'scale'
  | 'rollout'
  | 'update'
  | 'evict'
  | 'delete'
  | 'cordon'
  | 'relabel'
  | 'restart' // rolls out a template that is new
  | 'bad-rollout' // rolls out a template that cannot run
  | 'new-revisions' // completes two rollouts
  | 'pause-rollout' // pauses a deployment, and changes it
  | 'pause-bad-rollout' // pauses a rollout that cannot finish
  | 'scale-in-each-state' // scales a deployment that is at rest, rolling out or paused
  | 'undo' // takes back an earlier cordon, pause or bad rollout
  | 'replace' // deletes an object, and creates another of the same name
  | 'replace-twice' // does that again before the first successor has its pods
  | 'late-delete' // replaces a pod before its kubelet has deleted it
  | 'unseen-delete' // deletes an object while a kubelet is down
  | 'stray' // creates a pod for a ReplicaSet to adopt
  | 'abandon' // deletes the ReplicaSet just before that
  | 'spike' // scales up, and down again before the new pods run
  | 'burst' // creates two pods in a row while the API server restarts
  | 'bad-start' // creates a pod whose container does not start
  | 'crash-at-start' // creates a pod whose node fails while it starts
  | 'exit' // creates a pod whose container exits
  | 'end' // ends a pod of a settled workload
  | 'end-and-roll'; // starts a rollout right after that

/** The operations and faults of one kind of scenario. `Steering` decides how often each is used. */
export interface Theme {
  readonly kinds: readonly Kind[];
  readonly verbs: readonly Verb[];
  readonly faults: fc.Arbitrary<Fault>;
  /** Settings are generated only for a simulation. Those that do not apply to an object's kind are dropped. */
  readonly settings?: fc.Arbitrary<Settings>;
  /** What each operation runs into. By default, a few operations run into any slowdown. Only for a simulation. */
  readonly slowdown?: fc.Arbitrary<Slowdown | undefined>;
  readonly replicas?: fc.Arbitrary<number>;
  readonly nodesMax?: number;
  readonly operationsMax?: number;
  readonly needsSimulation?: true;
}

export const anyChannel = fc.constantFrom(...CHANNELS);

const skip = weighted([3, fc.nat(1)], [2, fc.nat(5)], [1, fc.nat(20)]);

function faultsOf(...components: readonly ComponentName[]): fc.Arbitrary<Fault> {
  const component = fc.constantFrom(...components);
  const channel = fc.constantFrom(...CHANNELS.filter((name) => components.some((one) => name.startsWith(one))));
  const status = fc.constantFrom(...REQUEST_FAILURES);
  const times = weighted([4, fc.constant(1)], [2, between(2, 4)], [1, between(5, 20)]);
  return weighted<Fault>(
    [6, fc.record({ fault: fc.constantFrom(...COMPONENT_FAULTS), component, skip })],
    [1, fc.record({ fault: fc.constant('restart'), component, ms: anyDuration, skip })],
    [3, fc.record({ fault: fc.constant('fail-request'), component, status, times, skip })],
    [2, fc.record({ fault: fc.constant('delay'), channel, ms: anyDuration, skip })],
  );
}

const containerExit: fc.Arbitrary<Fault> = fc.record({
  fault: fc.constant('container-exit'),
  ms: weighted([1, anyMs], [2, anyDuration]),
  code: fc.constantFrom(0, 1),
  times: fc.constantFrom(1, 1, 2, 3),
  skip: weighted([3, fc.constant(0)], [1, skip]),
});

const nodeFault = weighted<Fault>(
  [3, containerExit],
  [2, fc.record({ fault: fc.constant('node-failure'), ms: anyDuration, skip })],
  [
    2,
    fc.record({ fault: fc.constant('restart'), component: fc.constant('kubelet'), ms: anyDuration, skip: fc.nat(14) }),
  ],
  [1, fc.record({ fault: fc.constant('runtime-error'), skip })],
);

const serverFault = weighted<Fault>(
  [2, fc.record({ fault: fc.constant('api-restart'), ms: anyDuration, skip })],
  [2, fc.record({ fault: fc.constant('write-conflict'), skip })],
  [
    1,
    fc.record({
      fault: fc.constant('delay'),
      channel: fc.constantFrom('store', 'store.watch', 'runtime'),
      ms: anyDuration,
      skip,
    }),
  ],
);

export const anyFault = weighted([8, faultsOf(...COMPONENTS)], [2, nodeFault], [2, serverFault]);
const mostly = (faults: fc.Arbitrary<Fault>): fc.Arbitrary<Fault> => weighted([4, faults], [1, anyFault]);

const sometimes = <T extends Settings>(settings: fc.Arbitrary<T>): fc.Arbitrary<Settings> =>
  fc.oneof(fc.constant({}), settings);
const all = (...parts: readonly fc.Arbitrary<Settings>[]): fc.Arbitrary<Settings> =>
  fc.tuple(...parts).map((list) => list.reduce((merged, part) => ({ ...merged, ...part })));

/** The valid values of a field of the API, as its schema declares them. */
const rangeOf = (name: FieldName): readonly unknown[] =>
  validChoices(FIELDS[name]).map((choice) => valueOf(FIELDS[name], choice));

/** Any value of a field that the schema and the settings spell in the same way, except 0, which only a request may set. */
const anyOf = (key: keyof Settings, name: FieldName): fc.Arbitrary<Settings> =>
  fc.constantFrom(...rangeOf(name).map((value) => (value === 0 ? {} : { [key]: value })));

const anyPolicy = anyOf('restartPolicy', 'restartPolicy');
const anyLimits = fc.constantFrom(
  ...rangeOf('strategy').flatMap((one): Settings | [] => fieldAt(one, 'rollingUpdate') ?? []),
);
const anyStrategy = weighted<Settings>(
  [3, fc.constant({})],
  [2, fc.constant({ strategy: 'Recreate' })],
  [3, anyLimits],
);

const endedPods = (strategy: Settings): Theme => ({
  kinds: ['deployment'],
  verbs: ['end-and-roll'],
  faults: anyFault,
  settings: all(fc.constant(strategy), sometimes(fc.constant({ revisionHistoryLimit: 0 }))),
  replicas: between(1, 2),
  operationsMax: 5,
  needsSimulation: true,
});

const scalingInEachState = (strategy: Settings): Theme => ({
  kinds: ['deployment'],
  verbs: ['scale-in-each-state'],
  faults: mostly(faultsOf('deployment-controller')),
  settings: fc.constant(strategy),
  replicas: fc.constant(2),
  nodesMax: 2,
  operationsMax: 2,
  needsSimulation: true,
});

/** Fills a node with one or two pods. */
const anyLargeRequest = fc.oneof(
  fc.record({ cpu: fc.constantFrom(24, 32, 64) }),
  fc.record({ memoryGi: fc.constantFrom(100, 128, 256) }),
);

/** Mostly a slowdown of these components, or pods that are slow. Some operations run freely, or a late one would not show. */
const slowdownOf = (...components: readonly ComponentName[]): fc.Arbitrary<Slowdown | undefined> =>
  weighted<Slowdown | undefined>(
    [3, slowComponent(...components)],
    [2, slowPods],
    [1, failingComponent(...components)],
    [3, fc.constant(undefined)],
  );

const anyGrace = anyOf('graceSeconds', 'graceSeconds');

/** The themes in which most operations are slowed, and the next one starts before they have ended. */
export const TIMING_THEMES = {
  'overlapping rollouts': {
    kinds: ['deployment'],
    verbs: ['restart', 'restart', 'rollout', 'bad-rollout', 'scale', 'evict'],
    faults: mostly(faultsOf('deployment-controller', 'controller-manager')),
    settings: all(
      anyStrategy,
      weighted<Settings>([1, fc.constant({})], [3, fc.record({ minReadySeconds: between(1, 30) })]),
    ),
    slowdown: slowdownOf('deployment-controller', 'controller-manager'),
    replicas: between(2, 6),
    nodesMax: 2,
    needsSimulation: true,
  },
  'slow scheduling': {
    kinds: ['pod', 'replicaset', 'replicaset'],
    verbs: ['create', 'create', 'scale', 'scale', 'evict', 'evict', 'delete', 'delete', 'cordon', 'undo'],
    faults: mostly(faultsOf('scheduler')),
    settings: anyLargeRequest,
    slowdown: weighted([2, slowComponent('scheduler')], [1, slowdownOf('scheduler', 'kubelet')]),
    replicas: between(1, 4),
    nodesMax: 1,
    operationsMax: 12,
    needsSimulation: true,
  },
  'slow pods': {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['scale', 'scale', 'evict', 'update', 'replace', 'delete'],
    faults: weighted([1, nodeFault], [1, faultsOf('kubelet', 'controller-manager')]),
    settings: all(anyPolicy, anyGrace),
    slowdown: slowdownOf('kubelet', 'controller-manager'),
    replicas: between(1, 4),
    nodesMax: 2,
    operationsMax: 10,
    needsSimulation: true,
  },
} as const satisfies Record<string, Theme>;

/** The themes, in the order in which a search first tries them. To add a theme, add a row. */
export const THEMES = {
  mixed: {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['create', 'scale', 'rollout', 'update', 'evict', 'delete'],
    faults: anyFault,
  },
  scaling: {
    kinds: ['replicaset'],
    verbs: ['scale', 'spike', 'evict', 'update', 'delete'],
    faults: mostly(faultsOf('controller-manager')),
    replicas: weighted([12, fc.nat(5)], [1, between(6, 20)]),
  },
  rollouts: {
    kinds: ['deployment'],
    verbs: ['rollout', 'restart', 'bad-rollout', 'scale', 'evict'],
    faults: mostly(faultsOf('deployment-controller', 'controller-manager')),
    settings: all(
      anyStrategy,
      sometimes(anyOf('minReadySeconds', 'minReadySeconds')),
      weighted<Settings>([5, fc.constant({})], [1, fc.constant({ unschedulable: true })]),
      sometimes(fc.record({ revisionHistoryLimit: fc.nat(1) })),
    ),
    replicas: between(1, 5),
    operationsMax: 4,
  },
  'ended pods in rolling updates': endedPods({}),
  'ended pods in Recreate rollouts': endedPods({ strategy: 'Recreate' }),
  'ended pods on full nodes': {
    kinds: ['deployment'],
    verbs: ['end', 'end-and-roll'],
    faults: mostly(faultsOf('scheduler', 'kubelet')),
    settings: all(anyStrategy, fc.constant({ cpu: 32 })),
    replicas: fc.constant(3),
    nodesMax: 1,
    needsSimulation: true,
  },
  revisions: {
    kinds: ['deployment'],
    verbs: ['new-revisions', 'rollout'],
    faults: mostly(faultsOf('deployment-controller')),
    settings: all(anyStrategy, fc.record({ revisionHistoryLimit: between(1, 2) })),
    replicas: fc.nat(1),
    operationsMax: 4,
    needsSimulation: true,
  },
  containers: {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['create', 'update', 'scale', 'evict', 'delete'],
    faults: weighted([3, nodeFault], [1, faultsOf('kubelet')]),
    settings: all(anyPolicy, anyGrace),
    replicas: between(1, 3),
    nodesMax: 2,
  },
  'failed starts': {
    kinds: ['pod'],
    verbs: ['create', 'bad-start', 'crash-at-start', 'exit', 'delete'],
    // Starting a pod takes about six messages to its kubelet, three of them from the runtime.
    faults: weighted<Fault>(
      [2, fc.record({ fault: fc.constant('runtime-error'), skip: fc.nat(3) })],
      [2, fc.record({ fault: fc.constant('restart'), component: fc.constant('kubelet'), skip: fc.nat(6) })],
      [1, fc.record({ fault: fc.constant('node-failure'), ms: anyDuration, skip: fc.nat(6) })],
      [
        2,
        fc.record({
          fault: fc.constant('fail-request'),
          component: fc.constantFrom('scheduler', 'scheduler', 'kubelet'),
          status: fc.constantFrom(...REQUEST_FAILURES),
          skip: fc.nat(2),
        }),
      ],
      [2, fc.record({ fault: fc.constant('api-restart'), ms: anyMs, skip: fc.nat(4) })],
      [3, containerExit],
    ),
    settings: anyPolicy,
    nodesMax: 1,
    needsSimulation: true,
  },
  'reused names': {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['replace', 'replace-twice', 'scale', 'delete'],
    faults: mostly(faultsOf('kubelet', 'controller-manager', ...COMPONENTS)),
    replicas: between(1, 3),
    nodesMax: 2,
    operationsMax: 5,
    needsSimulation: true,
  },
  'missed changes': {
    kinds: ['pod'],
    verbs: ['replace', 'late-delete', 'unseen-delete', 'burst'],
    faults: mostly(faultsOf('kubelet', 'scheduler')),
    nodesMax: 1,
    needsSimulation: true,
  },
  'full nodes': {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['create', 'scale', 'evict', 'delete', 'cordon', 'undo'],
    faults: weighted([4, faultsOf('scheduler')], [1, containerExit], [1, anyFault]),
    settings: all(
      anyLargeRequest,
      anyPolicy,
      weighted<Settings>([3, fc.constant({})], [1, fc.record({ nodeSelector: fc.constantFrom('node-1', 'node-2') })]),
    ),
    nodesMax: 2,
    needsSimulation: true,
  },
  'closed nodes': {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['cordon', 'create', 'evict', 'undo'],
    faults: mostly(faultsOf('scheduler')),
    settings: sometimes(fc.record({ toleration: fc.constantFrom(...TOLERATION_NAMES) })),
    replicas: between(1, 3),
    nodesMax: 2,
    needsSimulation: true,
  },
  'paused rollouts': {
    kinds: ['deployment'],
    verbs: ['pause-rollout', 'pause-bad-rollout', 'undo', 'rollout', 'scale'],
    faults: mostly(faultsOf('deployment-controller')),
    settings: anyStrategy,
    replicas: between(1, 3),
    operationsMax: 6,
    needsSimulation: true,
  },
  adoption: {
    kinds: ['replicaset'],
    verbs: ['stray', 'abandon', 'relabel', 'scale', 'evict', 'replace'],
    faults: weighted([3, faultsOf('controller-manager')], [1, containerExit], [1, anyFault]),
    settings: anyPolicy,
    replicas: fc.nat(3),
    needsSimulation: true,
  },
  outages: {
    kinds: ['pod', 'replicaset', 'deployment'],
    verbs: ['create', 'scale', 'rollout', 'update', 'evict', 'delete'],
    faults: weighted([1, serverFault], [1, faultsOf(...COMPONENTS)]),
    replicas: between(1, 3),
    needsSimulation: true,
  },
  'scaling with rolling updates': scalingInEachState({}),
  'scaling with Recreate rollouts': scalingInEachState({ strategy: 'Recreate' }),
  ...TIMING_THEMES,
} as const satisfies Record<string, Theme>;

/** The only theme below the level `kubernetes`: it varies replica counts and timings. */
export const themeOfLevel = (level: Level): Theme => ({
  kinds: THEMES.mixed.kinds.filter((kind) => isKindInLevel(kind, level)),
  verbs: ['create', 'scale', 'scale'],
  faults: anyFault,
});

/**
 * The theme with more than 50 replicas. Such a run costs as much as dozens of others, so it runs at fixed intervals
 * instead of being picked by `Steering`.
 */
export const LARGE: Theme = {
  kinds: ['replicaset', 'deployment'],
  verbs: ['create', 'scale'],
  faults: anyFault,
  replicas: weighted([3, between(51, 64)], [1, between(51, 100)]),
  operationsMax: 2,
};
