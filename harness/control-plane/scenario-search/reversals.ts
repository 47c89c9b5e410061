/** Scenarios that take an operation back before a timer of its object has expired. */
import { PLAIN_START, type CreateStep, type Scenario, type StartOptions, type Step } from '../scenario-runner/index.ts';

const FRONT = { kind: 'deployment', name: 'front' } as const;
const SETTLE: Step = { do: 'settle' };
const TIMER_SECONDS = 20;
const REPLICAS = 2;

/** A timer, and what makes the pods of an operation wait for it. */
interface Timer {
  readonly ms: number;
  readonly settings?: Partial<CreateStep>;
  readonly start?: Partial<StartOptions>;
  readonly faults?: readonly Step[];
}

const TIMERS: readonly Timer[] = [
  { ms: TIMER_SECONDS * 1_000, settings: { minReadySeconds: TIMER_SECONDS } },
  {
    ms: TIMER_SECONDS * 1_000,
    settings: { graceSeconds: TIMER_SECONDS },
    start: { latencyMs: { 'runtime.stop': 60_000 } },
  },
  // The first back-off of a crash loop.
  { ms: 10_000, faults: [{ do: 'fault', fault: 'container-exit', ms: 100, times: 2, skip: 0 }] },
];

/** The operation is taken back early in the timer, or just before it expires. */
const SHARES = [0.15, 0.9];

const scale = (replicas: number): Step => ({ do: 'scale', ...FRONT, replicas });
const ROLLOUT: Step = { do: 'rollout', ...FRONT };
const DELETE: Step = { do: 'delete', ...FRONT };

/** Each operation on a settled deployment, and the steps that take it back. */
const reversalsOf = (create: CreateStep): readonly (readonly [readonly Step[], Step])[] => [
  [[scale(2 * REPLICAS)], scale(REPLICAS)],
  [[scale(REPLICAS - 1)], scale(REPLICAS)],
  [[scale(0)], scale(REPLICAS)],
  [[ROLLOUT], ROLLOUT],
  [[{ ...ROLLOUT, unschedulable: true }], ROLLOUT],
  [[ROLLOUT, { do: 'pause-rollout', ...FRONT }], { do: 'resume-rollout', ...FRONT }],
  [
    [
      { do: 'cordon', node: 0 },
      { do: 'evict', ...FRONT },
    ],
    { do: 'uncordon', node: 0 },
  ],
  [[DELETE], create],
  [[{ ...create, name: 'back' }], { ...DELETE, name: 'back' }],
];

/** Every operation, within every timer. */
export const reversalScenarios = (): readonly Scenario[] =>
  TIMERS.flatMap(({ ms, settings, start, faults = [] }) => {
    const create: CreateStep = { ...settings, do: 'create', ...FRONT, replicas: REPLICAS };
    return reversalsOf(create).flatMap(([operation, reversal]) =>
      SHARES.map((share): Scenario => ({
        name: 'fuzzed',
        start: { ...PLAIN_START, nodes: 1, ...start },
        steps: [create, SETTLE, ...faults, ...operation, { do: 'wait', ms: ms * share }, reversal, SETTLE],
      })),
    );
  });
