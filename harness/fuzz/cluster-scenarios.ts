import fc from 'fast-check';
import {
  CHANNELS,
  COMPONENT_FAULTS,
  COMPONENTS,
  PLAIN_START,
  type Fault,
  type Kind,
  type Scenario,
  type StartOptions,
  type Step,
} from '../system/index.ts';

/** What the generated scenarios may contain. */
export interface ScenarioSpace {
  readonly replicasMax: number;
  readonly nodesMax: number;
  /** Reply and watch delays. */
  readonly hasDelays: boolean;
  /** Faults, channel latencies and delivery choices. */
  readonly hasFaults: boolean;
}

const OPERATIONS_MAX = 7;

/** An operation whose target is an index, so that any list of them makes a valid scenario. */
interface Operation {
  readonly verb: 'create' | 'scale' | 'rollout' | 'update' | 'evict' | 'delete';
  readonly kind: Kind;
  readonly target: number;
  readonly replicas: number;
  readonly faults: readonly Fault[];
  readonly pause: readonly Step[];
}

/** Scenarios for a control plane. Each ends with a `settle` step, which checks the final state. */
export function clusterScenarios(space: ScenarioSpace): fc.Arbitrary<Scenario> {
  const operations = fc.array(anyOperation(space), { minLength: 1, maxLength: OPERATIONS_MAX });
  return fc
    .tuple(anyStart(space), operations)
    .map(([start, list]) => ({ name: 'fuzzed', start, steps: toSteps(list) }));
}

const weighted = <T>(...options: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> =>
  fc.oneof(...options.map(([weight, arbitrary]) => ({ weight, arbitrary })));

const between = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min: Math.min(min, max), max });

const anyMs = weighted([3, between(1, 30)], [1, between(30, 200)]);
const anyChannel = fc.constantFrom(...CHANNELS);
const anySkip = weighted([3, fc.nat(1)], [2, fc.nat(5)], [1, fc.nat(20)]);

const anyFault = weighted<Fault>(
  [
    8,
    fc.record({
      fault: fc.constantFrom(...COMPONENT_FAULTS),
      component: fc.constantFrom(...COMPONENTS),
      skip: anySkip,
    }),
  ],
  [1, fc.record({ fault: fc.constant('write-conflict'), skip: anySkip })],
  [1, fc.record({ fault: fc.constant('container-exit'), ms: anyMs, skip: anySkip })],
  [2, fc.record({ fault: fc.constant('delay'), channel: anyChannel, ms: between(1, 200), skip: anySkip })],
);

function anyStart({ nodesMax, hasDelays, hasFaults }: ScenarioSpace): fc.Arbitrary<StartOptions> {
  const delays = fc.oneof(fc.constant([]), fc.array(fc.nat(20), { maxLength: hasDelays ? 5 : 0 }));
  return fc
    .record({
      nodes: weighted([3, between(1, Math.min(3, nodesMax))], [1, between(1, nodesMax)]),
      replyDelaysMs: delays,
      watchDelaysMs: delays,
      latencies: fc.array(fc.tuple(anyChannel, anyMs), { maxLength: 3 }),
      choices: fc.array(fc.nat(7), { maxLength: 40, size: 'max' }),
    })
    .map(({ latencies, choices, ...start }) => ({
      ...PLAIN_START,
      ...start,
      ...(hasFaults && { latencyMs: Object.fromEntries(latencies), choices }),
    }));
}

function anyOperation({ replicasMax, hasFaults }: ScenarioSpace): fc.Arbitrary<Operation> {
  const upTo = (max: number): fc.Arbitrary<number> => fc.nat(Math.min(max, replicasMax));
  return fc.record({
    verb: fc.constantFrom(
      'create',
      'scale',
      'scale',
      'scale',
      'rollout',
      'rollout',
      'update',
      'evict',
      'delete',
      'delete',
    ),
    kind: fc.constantFrom('pod', 'replicaset', 'replicaset', 'deployment', 'deployment'),
    target: fc.nat(OPERATIONS_MAX),
    replicas: weighted([450, upTo(4)], [45, upTo(12)], [4, upTo(replicasMax)], [1, fc.constant(replicasMax)]),
    faults: fc.array(anyFault, { maxLength: hasFaults ? 2 : 0 }),
    // Without a pause, or with a short one, the next operation meets pods that are still being scheduled.
    pause: weighted<readonly Step[]>(
      [1, fc.constant([])],
      [2, anyMs.map((ms) => [{ do: 'wait', ms }])],
      [1, fc.constant([{ do: 'settle' }])],
    ),
  });
}

interface Target {
  readonly kind: Kind;
  readonly name: string;
}

const NAME_PREFIXES: Readonly<Record<Kind, string>> = { pod: 'bare', replicaset: 'shop', deployment: 'front' };

function toSteps(operations: readonly Operation[]): readonly Step[] {
  let live: readonly Target[] = [];
  return operations.flatMap((operation, index): Step[] => {
    const { kind, replicas, faults, pause } = operation;
    const target = live[operation.target % Math.max(1, live.length)];
    const created = { kind, name: `${NAME_PREFIXES[kind]}-${index + 1}` };
    const step: Step = (target && changeStep(operation, target)) ?? {
      do: 'create',
      ...created,
      ...(kind !== 'pod' && { replicas }),
    };
    if (step.do === 'create') live = [...live, created];
    if (step.do === 'delete') live = live.filter((one) => one !== target);
    const after: readonly Step[] = index === operations.length - 1 ? [{ do: 'settle' }] : pause;
    return [...faults.map((fault): Step => ({ do: 'fault', ...fault })), step, ...after];
  });
}

/** Undefined if the operation should create a new object instead. */
function changeStep({ verb, replicas }: Operation, { kind, name }: Target): Step | undefined {
  if (verb === 'delete' || verb === 'update') return { do: verb, kind, name };
  if (verb === 'create' || kind === 'pod') return undefined;
  if (verb === 'evict') return { do: verb, kind, name };
  return verb === 'rollout' && kind === 'deployment' ? { do: verb, kind, name } : { do: 'scale', kind, name, replicas };
}
