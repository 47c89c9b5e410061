/**
 * Scenarios for the short windows that random timings rarely hit. An undisturbed run shows which kinds of write the
 * components make. Each kind is then failed or held up, and one operation is played before the component can go on.
 */
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import {
  PLAIN_START,
  type ComponentName,
  type CreateStep,
  type Scenario,
  type Step,
} from '../scenario-runner/index.ts';

/** A cluster, and the steps that make its components write. Each step of `trigger` is one write of the user. */
export interface Opening {
  readonly setup: readonly Step[];
  readonly trigger: readonly Step[];
}

const SETTLE: Step = { do: 'settle' };
const FRONT = { kind: 'deployment', name: 'front' } as const;
const SHOP = { kind: 'replicaset', name: 'shop' } as const;
/** Two of these do not fit on a node. */
const LARGE = { cpu: 40 } as const;
const TOLERANT = { ...LARGE, toleration: 'key', graceSeconds: 5, restartPolicy: 'OnFailure' } as const;
const CREATE_FRONT: Step = { do: 'create', ...FRONT, replicas: 1, ...LARGE, maxUnavailable: 1 };
const CREATE_SHOP: Step = { do: 'create', ...SHOP, replicas: 1, ...LARGE };
const RIVAL: Step = { do: 'create', kind: 'pod', name: 'rival', ...TOLERANT };

/**
 * The objects of each opening compete for one node, and differ in their settings, so that an operation can change
 * which of them wins. A kind of write is disturbed in the first opening that has it, so the smallest come first.
 */
export const OPENINGS: readonly Opening[] = [
  { setup: [], trigger: [{ do: 'create', kind: 'pod', name: 'bare', ...LARGE }, RIVAL] },
  {
    setup: [{ do: 'create', kind: 'pod', name: 'bare', ...LARGE }, RIVAL],
    trigger: [{ do: 'delete', kind: 'pod', name: 'bare' }],
  },
  { setup: [RIVAL], trigger: [CREATE_SHOP] },
  { setup: [CREATE_SHOP], trigger: [{ do: 'create', kind: 'pod', name: 'stray', app: SHOP.name, ...TOLERANT }] },
  { setup: [RIVAL], trigger: [CREATE_FRONT] },
  { setup: [CREATE_FRONT], trigger: [{ do: 'rollout', ...FRONT }] },
  { setup: [RIVAL, CREATE_FRONT], trigger: [{ do: 'delete', ...FRONT }] },
];

const scenarioOf = (steps: readonly Step[]): Scenario => ({
  name: 'fuzzed',
  start: { ...PLAIN_START, nodes: 1 },
  steps: [...steps, SETTLE],
});
const settled = (setup: readonly Step[]): readonly Step[] => (setup.length === 0 ? [] : [...setup, SETTLE]);

/** The opening without any fault. */
export const undisturbed = ({ setup, trigger }: Opening): Scenario => scenarioOf([...settled(setup), ...trigger]);

/** A write that a component made after the trigger. */
export interface Write {
  readonly opening: Opening;
  /** The sender and the request, without the names of objects. */
  readonly kind: string;
  readonly component: ComponentName;
  /** The number of the component's writes between the trigger and this one, and of the replies to them before its own. */
  readonly skips: { readonly request: number; readonly reply: number };
  /** The time from the trigger's last step to the reply. */
  readonly afterMs: number;
}

const COMPONENT_OF: Readonly<Record<string, ComponentName>> = {
  Scheduler: 'scheduler',
  Kubelet: 'kubelet',
  DeploymentController: 'deployment-controller',
};

const componentOf = ({ from }: TraceEvent): ComponentName => COMPONENT_OF[from] ?? 'controller-manager';

/** The writes that the fault `delay-write` counts. */
const isWrite = ({ kind, label }: TraceEvent): boolean =>
  kind === 'call' && /^(?!GET )\w+ \/api.*\/namespaces\//.test(label);

/** The writes of the components in the trace of `undisturbed(opening)`. */
export function writesIn(opening: Opening, trace: Trace): readonly Write[] {
  const events = trace.events.map(({ event }) => event);
  const replies = new Map(events.map((event) => [event.replyTo, event]));
  const triggers = events.filter((event) => isWrite(event) && event.from === 'User').slice(-opening.trigger.length);
  const writes = events
    .slice(events.findIndex((event) => event === triggers[0]))
    .filter((event) => isWrite(event) && event.from !== 'User');
  const replyOf = (write: TraceEvent): TraceEvent => replies.get(write.id) ?? write;
  return writes.map((write) => {
    const own = writes.filter((other) => componentOf(other) === componentOf(write));
    const path = write.label.replace(/\/api.*\/namespaces\/[^/]+\/(\w+)(?:\/[^/]+)?/, '$1');
    // A write of a pod's status means something else in each phase.
    const phase = path.endsWith('/status') ? write.attributes?.['k8s.pod.phase'] : undefined;
    return {
      opening,
      kind: [write.from, path, phase].join(' ').trim(),
      component: componentOf(write),
      skips: {
        request: own.indexOf(write),
        reply: own.filter((other) => replyOf(other).seq < replyOf(write).seq).length,
      },
      afterMs: Math.max(0, (replyOf(write).time ?? 0) - (triggers.at(-1)?.time ?? 0)),
    };
  });
}

/** Long enough for every component to have reacted to a change. */
const REACTION_MS = 400;
const REACTION: Step = { do: 'wait', ms: REACTION_MS };
/** A write is held while the trigger takes effect, and then the operation. */
const HOLD_MS = 3 * REACTION_MS;

interface Disturbance {
  readonly held: keyof Write['skips'];
  /** The steps while it is held. */
  readonly around: (operation: readonly Step[], component: ComponentName) => readonly Step[];
}

const fail = (component: ComponentName): Step => ({
  do: 'fault',
  fault: 'fail-request',
  component,
  status: 500,
  skip: 0,
});

/** These two meet every operation: the write fails just after it, or has succeeded without its sender knowing. */
const DISTURBANCES: readonly Disturbance[] = [
  { held: 'request', around: (operation, component) => [...operation, REACTION, fail(component)] },
  { held: 'reply', around: (operation) => operation },
];

/** These take the runs that are left after those. */
const VARIANTS: readonly Disturbance[] = [
  // The component has seen the failure, and a pause stretches its back-off.
  {
    held: 'request',
    around: (operation, component) => [
      fail(component),
      { do: 'pause', component },
      { do: 'wait', ms: HOLD_MS },
      ...operation,
      REACTION,
      { do: 'resume', component },
    ],
  },
  {
    held: 'reply',
    around: (operation, component) => [
      ...operation,
      REACTION,
      { do: 'fault', fault: 'lose-reply', component, skip: 0 },
    ],
  },
];

/** The scenarios that disturb the first write of each kind, once for each operation. */
export function windowScenarios(writes: readonly Write[], disturbances: 'main' | 'variants'): readonly Scenario[] {
  const firsts = writes.filter((write) => writes.find(({ kind }) => kind === write.kind) === write);
  return firsts.flatMap(({ opening, component, skips, afterMs }) =>
    (disturbances === 'main' ? DISTURBANCES : VARIANTS).flatMap(({ held, around }) =>
      operationsAfter(opening).map((operation) =>
        scenarioOf([
          ...settled(opening.setup),
          { do: 'fault', fault: 'delay-write', channel: `${component}.${held}`, ms: HOLD_MS, skip: skips[held] },
          ...opening.trigger,
          { do: 'wait', ms: Math.min(60_000, afterMs + REACTION_MS) },
          ...around(operation, component),
        ]),
      ),
    ),
  );
}

/** Everything that the user can do next to the node, or to an object of the opening. */
function operationsAfter({ setup, trigger }: Opening): readonly (readonly Step[])[] {
  const steps = [...setup, ...trigger];
  const created = steps.filter((step) => step.do === 'create');
  const isDeleted = ({ name }: CreateStep): boolean => steps.some((step) => step.do === 'delete' && step.name === name);
  return [
    [{ do: 'cordon', node: 0 }],
    [{ do: 'cordon', node: 0, taint: true }],
    // A pod with the labels of a ReplicaSet may have been deleted by it.
    ...created
      .filter(({ app }) => app === undefined)
      .flatMap((object) =>
        isDeleted(object) ? [replacing(object).slice(Number(object.kind !== 'pod'))] : operationsOn(object),
      ),
  ];
}

/** Deletes an object at once, and creates another of the same name. */
function replacing(object: CreateStep): readonly Step[] {
  const { kind, name } = object;
  return [{ do: 'delete', kind, name, ...(kind === 'pod' && { force: true }) }, object];
}

function operationsOn(object: CreateStep): readonly (readonly Step[])[] {
  const { kind, name, replicas = 1 } = object;
  const steps: Step[] = [
    { do: 'update', kind, name },
    { do: 'delete', kind, name },
  ];
  if (kind !== 'pod')
    steps.push(
      { do: 'scale', kind, name, replicas: replicas + 1 },
      { do: 'scale', kind, name, replicas: replicas - 1 },
      { do: 'evict', kind, name },
    );
  if (kind === 'deployment') steps.push({ do: 'rollout', kind, name }, { do: 'pause-rollout', kind, name });
  return [...steps.map((step) => [step]), replacing(object)];
}
