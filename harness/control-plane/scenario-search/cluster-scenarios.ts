import * as fc from 'fast-check';
import { sampleOne } from '../../core/base/sampling/index.ts';
import {
  desiredState,
  DISRUPTIONS,
  PLAIN_START,
  type CreateStep,
  type Fault,
  type Kind,
  type Scenario,
  type Settings,
  type StartOptions,
  type Step,
} from '../scenario-runner/index.ts';
import { anyDuration, anyMs, between, DURATION_MAX_MS, weighted } from './arbitraries.ts';
import { anyStall, occasionalSlowdown, type Slowdown } from './slowdowns.ts';
import { anyChannel, type Theme, type Verb } from './themes.ts';

/** What the generated scenarios may contain. */
export interface ScenarioSpace {
  readonly replicasMax: number;
  readonly nodesMax: number;
  /** Whether to generate reply and watch delays. */
  readonly hasDelays: boolean;
  /** Whether to generate faults, channel latencies and delivery choices. */
  readonly hasFaults: boolean;
  /**
   * Whether to generate settings, forced deletions and rollouts with `restart`, which only the simulation must support.
   */
  readonly isSimulated: boolean;
}

const OPERATIONS_MAX = 7;
/** After more failed requests in a row, a client's back-off would outlast the time that a run has to settle. */
const FAILURES_MAX = 20;

const ENDINGS = [...DISRUPTIONS, 'eviction', 'force', 'crash'] as const;

/** An operation whose target is an index, so that any list of them makes a valid scenario. */
interface Operation {
  readonly verb: Verb;
  readonly kind: Kind;
  readonly target: number;
  readonly replicas: number;
  readonly settings: Settings;
  readonly isForced: boolean;
  readonly faults: readonly Fault[];
  readonly slowdown: Slowdown | undefined;
  /** What follows the operation, unless something slow is in progress: then the next one waits for `overlap`. */
  readonly pause: readonly Step[];
  /** The time until the next operation, in percent of the slow thing's duration. Undefined: it follows `pause`. */
  readonly overlap: number | undefined;
}

/** One in this many parts of a scenario is drawn again in a variation. */
const VARIED = 5;

/**
 * A scenario for a control plane. It ends with a `settle` step, which checks the final state. The first seed draws it,
 * and each further seed draws some of its parts again.
 */
export function clusterScenario(space: ScenarioSpace, theme: Theme, seeds: readonly number[]): Scenario {
  const { operationsMax = OPERATIONS_MAX, nodesMax = Infinity } = theme;
  const listOf = <T>(item: fc.Arbitrary<T>, length: number): fc.Arbitrary<T[]> =>
    fc.array(item, { minLength: length, maxLength: length });
  const drafts = fc.record({
    start: anyStart({ ...space, nodesMax: Math.min(space.nodesMax, nodesMax) }),
    length: between(space.isSimulated ? 4 : 2, operationsMax),
    operations: listOf(anyOperation(space, theme), operationsMax),
    dice: listOf(fc.nat(VARIED - 1), 15 * operationsMax),
  });
  const { start, length, operations } = seeds
    .map((seed) => sampleOne(drafts, seed))
    .reduce((base, { dice, ...fresh }) => {
      const vary = <T extends object>(old: T, other = old): T => ({
        ...old,
        ...Object.fromEntries(Object.entries(other).filter(() => dice.pop() === 0)),
      });
      return {
        dice,
        start: vary(base.start, fresh.start),
        length: Math.max(base.length, Math.min(fresh.length, base.length + 1)),
        operations: base.operations.map((operation, index) => vary(operation, fresh.operations[index])),
      };
    });
  return { name: 'fuzzed', start, steps: toSteps(operations.slice(0, length), { ...space, nodesMax: start.nodes }) };
}

/**
 * A scenario that creates an object of each kind, scales up, and deletes the pod once it runs. It reaches every diagram and
 * follows it to its end, so it needs no exception.
 */
export function plainScenario(space: ScenarioSpace, seed: number): Scenario {
  const count = between(1, Math.min(3, space.replicasMax));
  const workload = (kind: 'replicaset' | 'deployment', name: string): fc.Arbitrary<readonly [Step, Step]> =>
    fc.tuple(count, fc.nat(2)).map(([replicas, more]) => [
      { do: 'create', kind, name, replicas },
      { do: 'scale', kind, name, replicas: Math.min(space.replicasMax, replicas + more) },
    ]);
  const pod = { kind: 'pod', name: 'bare-1' } as const;
  const parts = fc.tuple(anyStart(space), workload('replicaset', 'shop-2'), workload('deployment', 'front-3'));
  const [start, ...workloads] = sampleOne(parts, seed);
  return {
    name: 'fuzzed',
    start,
    probesApi: true,
    steps: [
      { do: 'create', ...pod },
      ...workloads.map(([create]) => create),
      { do: 'settle' },
      ...workloads.map(([, scale]) => scale),
      { do: 'delete', ...pod },
      { do: 'settle' },
    ],
  };
}

export function anyStart({ nodesMax, hasDelays, hasFaults }: ScenarioSpace): fc.Arbitrary<StartOptions> {
  const delays = fc.oneof(fc.constant([]), fc.array(fc.nat(20), { maxLength: hasDelays ? 5 : 0 }));
  return fc
    .record({
      nodes: weighted([3, between(1, Math.min(3, nodesMax))], [1, between(1, nodesMax)]),
      replyDelaysMs: delays,
      watchDelaysMs: delays,
      latencies: fc.array(fc.tuple(anyChannel, anyMs), { maxLength: 3 }),
      stopMs: fc.oneof(fc.constant(0), hasFaults ? anyDuration : between(100, 3_000)),
      choices: fc.array(fc.nat(7), { maxLength: 40, size: 'max' }),
    })
    .map(({ latencies, stopMs, choices, ...start }) => ({
      ...PLAIN_START,
      ...start,
      ...(hasFaults && {
        latencyMs: { ...Object.fromEntries(latencies), ...(stopMs > 0 && { 'runtime.stop': stopMs }) },
        choices,
      }),
    }));
}

const ANY_REPLICAS = weighted([9, fc.nat(4)], [1, fc.nat(12)]);
/** Within the first slow step, within one of the next few, or not on purpose. */
const ANY_OVERLAP = fc.oneof(between(0, 100), between(0, 100), between(100, 400), fc.constant(undefined));

function anyOperation({ replicasMax, hasFaults, isSimulated }: ScenarioSpace, theme: Theme): fc.Arbitrary<Operation> {
  const maySlow = isSimulated && hasFaults;
  return fc.record({
    verb: fc.constantFrom(...theme.verbs),
    kind: fc.constantFrom(...theme.kinds),
    target: fc.nat(OPERATIONS_MAX),
    replicas: (theme.replicas ?? ANY_REPLICAS).map((count) => Math.min(count, replicasMax)),
    settings: (isSimulated ? theme.settings : undefined) ?? fc.constant({}),
    isForced: fc.constantFrom(false, false, isSimulated),
    faults: fc.array(theme.faults, { maxLength: hasFaults ? 2 : 0 }),
    slowdown: maySlow ? (theme.slowdown ?? occasionalSlowdown) : fc.constant(undefined),
    overlap: isSimulated ? ANY_OVERLAP : fc.constant(undefined),
    // Without a pause, or with a short one, the next operation meets pods that are still being scheduled.
    pause: weighted<readonly Step[]>(
      [2, fc.constant([])],
      [3, anyMs.map((ms) => [{ do: 'wait', ms }])],
      [1, (isSimulated ? anyDuration : between(200, 1_000).map(() => 200)).map((ms) => [{ do: 'wait', ms }])],
      [3, fc.constant([{ do: 'settle' }])],
      [Number(maySlow), anyStall],
    ),
  });
}

const NAME_PREFIXES: Readonly<Record<Kind, string>> = { pod: 'bare', replicaset: 'shop', deployment: 'front' };

function toSteps(operations: readonly Operation[], space: ScenarioSpace): readonly Step[] {
  let live: readonly CreateStep[] = [];
  let failuresLeft = FAILURES_MAX;
  const faultStep = (fault: Fault): Step => {
    if (fault.fault !== 'fail-request') return { do: 'fault', ...fault };
    const times = Math.max(1, Math.min(fault.times ?? 1, failuresLeft));
    failuresLeft -= times;
    return { do: 'fault', ...fault, times };
  };
  const steps: Step[] = [];
  for (const [index, operation] of operations.entries()) {
    const { kind, faults, slowdown } = operation;
    const target = live[operation.target % Math.max(1, live.length)];
    const created = createStep(operation, kind, `${NAME_PREFIXES[kind]}-${index + 1}`);
    // The endings take turns, so that a few scenarios have them all.
    const ending = ENDINGS[((operations[0]?.target ?? 0) + index) % ENDINGS.length] ?? 'eviction';
    const changes = target && changeSteps(operation, target, { index, space, ending, open: openChanges(steps) });
    if (changes === undefined) live = [...live, created];
    else if (['delete', 'unseen-delete', 'abandon'].includes(operation.verb))
      live = live.filter((one) => one !== target);
    const after: readonly Step[] =
      index === operations.length - 1 || endsOverlap(operation, operations[index - 1])
        ? [{ do: 'settle' }]
        : pauseAfter(operation, (changes && target) ?? created);
    steps.push(...[...faults, ...(slowdown?.faults ?? [])].map(faultStep), ...(changes ?? [created]), ...after);
  }
  // The cluster has settled with these changes in place. It must also recover when they are taken back.
  const undoing = openChanges(steps);
  return undoing.length === 0 ? steps : [...steps, ...undoing, { do: 'settle' }];
}

/** Half of the operations that meet a slow one are followed by `settle`, since a further one might repair the damage. */
const endsOverlap = ({ target }: Operation, previous: Operation | undefined): boolean =>
  previous?.slowdown !== undefined && previous.overlap !== undefined && target % 2 === 0;

/** Lets the next operation begin while this one is slowed, or while the object's new pods wait to become available. */
function pauseAfter({ slowdown, overlap, pause }: Operation, { minReadySeconds = 0 }: CreateStep): readonly Step[] {
  const slowMs = Math.max(slowdown?.ms ?? 0, minReadySeconds * 1000);
  if (slowMs === 0 || overlap === undefined) return pause;
  return [{ do: 'wait', ms: Math.min(DURATION_MAX_MS, Math.round((slowMs * overlap) / 100)) }];
}

/** For each change that is still in effect, such as a cordon, the step that takes it back. */
function openChanges(steps: readonly Step[]): readonly Step[] {
  const nodes = new Set(steps.flatMap((step) => (step.do === 'cordon' ? [step.node] : [])));
  const isCordoned = (node: number): boolean =>
    steps.findLast((step) => 'node' in step && step.node === node)?.do === 'cordon';
  return [
    ...[...nodes].filter(isCordoned).map((node): Step => ({ do: 'uncordon', node })),
    ...desiredState(steps)
      .filter(({ isDeleted }) => !isDeleted)
      .flatMap(({ name, isPaused, isUnschedulable }): Step[] => [
        ...(isPaused ? [{ do: 'resume-rollout', kind: 'deployment', name } as const] : []),
        ...(isUnschedulable === true ? [{ do: 'rollout', kind: 'deployment', name } as const] : []),
      ]),
  ];
}

function createStep({ replicas, settings }: Operation, kind: Kind, name: string): CreateStep {
  const { cpu, memoryGi, toleration, graceSeconds, nodeSelector, restartPolicy, ...ofDeployment } = settings;
  return {
    do: 'create',
    kind,
    name,
    ...(kind === 'pod' ? restartPolicy && { restartPolicy } : { replicas }),
    ...(cpu !== undefined && { cpu }),
    ...(memoryGi !== undefined && { memoryGi }),
    ...(toleration !== undefined && { toleration }),
    ...(graceSeconds !== undefined && { graceSeconds }),
    ...(nodeSelector !== undefined && { nodeSelector }),
    ...(kind === 'deployment' && ofDeployment),
  };
}

/** Scales a deployment up, to zero and back: at rest, in a rollout that cannot finish, and paused in either or before one. */
function scalingInEachState(name: string, replicas: number, { replicasMax }: ScenarioSpace): readonly Step[] {
  const deployment = { kind: 'deployment', name } as const;
  const pause: Step = { do: 'pause-rollout', ...deployment };
  const resume: Step = { do: 'resume-rollout', ...deployment };
  const rollout: Step = { do: 'rollout', ...deployment };
  const block: Step = { ...rollout, unschedulable: true };
  // A change of one or two replicas may be within the surge of a rollout.
  const counts = [Math.min(replicasMax, replicas + 3), 0, replicas];
  const scaling = counts.map((count): Step => ({ do: 'scale', ...deployment, replicas: count }));
  return [[pause], [rollout], [resume], [block], [rollout, block, pause]]
    .flatMap((entering) => [...entering, ...scaling])
    .flatMap((step): Step[] => [{ do: 'settle' }, step]);
}

/** Where in its scenario an operation is. */
interface Position {
  readonly index: number;
  readonly space: ScenarioSpace;
  readonly ending: (typeof ENDINGS)[number];
  /** See `openChanges`. */
  readonly open: readonly Step[];
}

/** The steps that change an existing object, or undefined if the operation should create a new one instead. */
function changeSteps(
  operation: Operation,
  { kind, name }: CreateStep,
  { index, space, ending, open }: Position,
): readonly Step[] | undefined {
  const { verb, replicas, isForced, target, settings } = operation;
  const force = { force: true } as const;
  const faulty = (fault: Fault): Step[] => (space.hasFaults ? [{ do: 'fault', ...fault }] : []);
  switch (verb) {
    case 'create':
      return undefined;
    case 'update':
      // The API server's cache then lags behind the first of the updates.
      return [
        ...(target % 2 === 0 ? [] : faulty({ fault: 'delay', channel: 'store.watch', ms: 100, skip: 0 })),
        { do: verb, kind, name },
      ];
    case 'delete':
      return [{ do: verb, kind, name, ...(isForced && kind === 'pod' && force) }];
    case 'late-delete':
      // Delays the kubelet's final status of the old pod, or its deletion, until the name belongs to the new one.
      if (kind !== 'pod') return undefined;
      return [
        { do: 'settle' },
        ...faulty({ fault: 'delay', channel: 'kubelet.request', ms: 4_000, skip: target % 2 }),
        { do: 'delete', kind, name },
        { do: 'wait', ms: 500 * target },
        { do: 'delete', kind, name, force: true },
        createStep(operation, kind, name),
      ];
    case 'replace':
      return [...removalSteps(operation, { kind, name }, space), createStep(operation, kind, name)];
    case 'replace-twice':
      if (kind === 'pod') return undefined;
      return [0, 1].flatMap((): Step[] => [
        { do: 'delete', kind, name },
        createStep(operation, kind, name),
        { do: 'wait', ms: 3 * target },
      ]);
    case 'abandon':
      return [
        ...faulty({ fault: 'delay', channel: 'controller-manager.request', ms: 50, skip: 0 }),
        ...(kind === 'pod'
          ? []
          : [{ do: 'scale', kind, name, replicas: replicas + 1 } as const, { do: 'wait', ms: 4 * target } as const]),
        { do: 'delete', kind, name },
        { ...createStep(operation, 'pod', `stray-${index + 1}`), app: name },
      ];
    case 'bad-rollout':
      if (kind !== 'deployment') return undefined;
      return [{ do: 'rollout', kind, name, ...(space.isSimulated && { unschedulable: true }) }];
    case 'spike':
      if (kind === 'pod') return undefined;
      return [
        { do: 'settle' },
        ...faulty({ fault: 'restart', component: target % 2 === 0 ? 'scheduler' : 'kubelet', ms: 2_000, skip: 0 }),
        { do: 'scale', kind, name, replicas: Math.min(space.replicasMax, replicas + 4) },
        { do: 'wait', ms: 30 + 20 * target },
        { do: 'scale', kind, name, replicas },
      ];
    case 'burst':
      // The server restarts at the first reaction to one pod, so the watchers miss the other.
      return [
        { do: 'settle' },
        ...faulty({ fault: 'api-restart', ms: 30 + 20 * target, skip: 0 }),
        ...['first', 'second'].map((prefix) => createStep(operation, 'pod', `${prefix}-${index + 1}`)),
      ];
    case 'stray':
      return [{ ...createStep(operation, 'pod', `stray-${index + 1}`), app: name }];
    case 'cordon':
      return [{ do: verb, node: target % space.nodesMax, ...((isForced || settings.toleration) && { taint: true }) }];
    case 'pause-rollout':
      if (kind !== 'deployment') return undefined;
      if (target % 2 === 1)
        return [
          { do: verb, kind, name },
          { do: 'rollout', kind, name },
        ];
      // A change of one or two replicas may be within the surge that a paused rollout is allowed.
      return [
        { do: 'settle' },
        { do: verb, kind, name },
        { do: 'scale', kind, name, replicas: Math.min(space.replicasMax, replicas + 3) },
        { do: 'settle' },
      ];
    case 'scale-in-each-state':
      return scalingInEachState(name, replicas, space);
    case 'pause-bad-rollout':
      return [
        { do: 'settle' },
        { do: 'rollout', kind: 'deployment', name, unschedulable: true },
        { do: 'settle' },
        { do: 'pause-rollout', kind: 'deployment', name },
        { do: 'settle' },
      ];
    case 'relabel':
      return kind === 'replicaset' ? [{ do: verb, kind, name }, { do: 'settle' }] : undefined;
    case 'bad-start':
    case 'crash-at-start':
      // The third call for a new pod starts its container, and the reply is about the seventh message to its kubelet.
      return [
        { do: 'settle' },
        ...faulty(
          verb === 'bad-start'
            ? { fault: 'runtime-error', skip: 2 }
            : { fault: 'node-failure', ms: 200, skip: 5 + (target % 3) },
        ),
        { ...createStep(operation, 'pod', `bare-${index + 1}`), restartPolicy: 'Never' },
      ];
    case 'exit':
      return [
        ...faulty({ fault: 'container-exit', ms: 100, code: target % 2, times: 2, skip: 0 }),
        createStep(operation, 'pod', `bare-${index + 1}`),
        { do: 'settle' },
        ...faulty({ fault: 'restart', component: 'kubelet', skip: 0 }),
      ];
    case 'unseen-delete':
      return [
        { do: 'settle' },
        ...faulty({ fault: 'restart', component: 'kubelet', skip: 0 }),
        { do: 'delete', kind, name, ...(kind === 'pod' && force) },
      ];
    case 'undo':
      return open.slice(target % Math.max(1, open.length)).slice(0, 1);
    case 'evict':
      return kind === 'pod' ? undefined : [{ do: verb, kind, name, ...(isForced && force) }];
    case 'end':
      if (kind === 'pod') return undefined;
      return [{ do: 'settle' }, ...endingSteps(ending, { kind, name }, space)];
    case 'end-and-roll':
      if (kind !== 'deployment') return undefined;
      return [{ do: 'settle' }, ...endingSteps(ending, { kind, name }, space), { do: 'rollout', kind, name }];
    case 'new-revisions':
      if (kind !== 'deployment') return undefined;
      return [undefined, true as const].flatMap((restart): Step[] => [
        { do: 'settle' },
        { do: 'rollout', kind, name, ...(restart && { restart }) },
      ]);
    case 'rollout':
    case 'restart':
    case 'scale':
      if (kind === 'pod') return undefined;
      if (verb === 'scale' || kind === 'replicaset') return [{ do: 'scale', kind, name, replicas }];
      return [{ do: 'rollout', kind, name, ...(verb === 'restart' && space.isSimulated && { restart: true }) }];
  }
}

/** The steps that end one pod of a settled workload. A container can only crash after its start, so its pod is replaced first. */
function endingSteps(
  ending: Position['ending'],
  workload: { readonly kind: 'replicaset' | 'deployment'; readonly name: string },
  { hasFaults }: ScenarioSpace,
): readonly Step[] {
  const evict = { do: 'evict', ...workload } as const;
  if (ending === 'force') return [{ ...evict, force: true }];
  if (ending === 'crash' && hasFaults)
    return [{ do: 'fault', fault: 'container-exit', ms: 100, code: 137, skip: 0 }, evict, { do: 'settle' }];
  return ending === 'eviction' || ending === 'crash' ? [evict] : [{ do: 'disrupt', ...workload, by: ending }];
}

/** The steps that free an object's name. A gracefully deleted pod keeps its name until it stops or is force-deleted. */
function removalSteps(
  { target }: Operation,
  object: Pick<CreateStep, 'kind' | 'name'>,
  { hasFaults }: ScenarioSpace,
): readonly Step[] {
  const [graceful, forced] = [
    { do: 'delete', ...object },
    { do: 'delete', ...object, force: true },
  ] as const;
  // Expire the watch, so that the watcher lists the objects again and sees only the new object, without the deletion of
  // the old one.
  const component = object.kind === 'pod' ? 'kubelet' : 'controller-manager';
  const unseen: readonly Step[] = hasFaults
    ? [{ do: 'settle' }, { do: 'fault', fault: 'expire-watch', component, skip: 0 }]
    : [];
  if (target % 3 === 1) return [...unseen, object.kind === 'pod' ? forced : graceful];
  if (object.kind !== 'pod') return [graceful];
  return target % 2 === 0 ? [graceful, { do: 'settle' }] : [graceful, { do: 'wait', ms: 10 * target }, forced];
}
