/** The small runs whose requests are the windows, and the events that can meet a request from outside. */
import {
  COMPONENTS,
  PLAIN_START,
  type CreateStep,
  type ImmediateFault,
  type Scenario,
  type Step,
} from '../scenario-runner/index.ts';

/** A settled cluster, and the steps that make its components send requests. */
export interface Opening {
  /** The same request is another window in another situation, as a list is at the start and after a broken watch. */
  readonly situation?: string;
  readonly setup: readonly Step[];
  readonly trigger: readonly Step[];
}

/** Waits for the cluster, and checks its state. */
export const SETTLE: Step = { do: 'settle' };

/** The step of a fault that occurs at once. */
export const now = (fault: ImmediateFault): Step => ({ do: 'fault', ...fault, skip: 0 });

/** A scenario on one node that ends with a check of the settled state. */
export const onOneNode = (steps: readonly Step[]): Scenario => ({
  name: 'fuzzed',
  start: { ...PLAIN_START, nodes: 1 },
  steps: [...steps, SETTLE],
});

const FRONT = { kind: 'deployment', name: 'front' } as const;
const SHOP = { kind: 'replicaset', name: 'shop' } as const;
/** Two of these do not fit on a node. */
const LARGE = { cpu: 40 } as const;
const TOLERANT = { ...LARGE, toleration: 'key', graceSeconds: 5, restartPolicy: 'OnFailure' } as const;
const CREATE_BARE: Step = { do: 'create', kind: 'pod', name: 'bare', ...LARGE };
const CREATE_FRONT: Step = { do: 'create', ...FRONT, replicas: 1, ...LARGE, maxUnavailable: 1 };
const CREATE_SHOP: Step = { do: 'create', ...SHOP, replicas: 1, ...LARGE };
const RIVAL: Step = { do: 'create', kind: 'pod', name: 'rival', ...TOLERANT };
const EXIT = now({ fault: 'container-exit-now' });

/** Every component has something to find again: a Deployment whose pod runs, and a pod that waits for room. */
const IN_USE: readonly Step[] = [CREATE_FRONT, SETTLE, RIVAL, SETTLE];

/**
 * The objects of each opening compete for one node, and differ in their settings, so that an operation can change
 * which of them wins. A request is held in the first opening that has it, so the smallest come first.
 */
export const OPENINGS: readonly Opening[] = [
  { setup: [], trigger: [CREATE_BARE, RIVAL] },
  { setup: [CREATE_BARE, RIVAL, SETTLE], trigger: [{ do: 'delete', kind: 'pod', name: 'bare' }] },
  { setup: [RIVAL, SETTLE], trigger: [CREATE_SHOP] },
  {
    setup: [CREATE_SHOP, SETTLE],
    trigger: [{ do: 'create', kind: 'pod', name: 'stray', app: SHOP.name, ...TOLERANT }],
  },
  { setup: [RIVAL, SETTLE], trigger: [CREATE_FRONT] },
  { setup: [CREATE_FRONT, SETTLE], trigger: [{ do: 'rollout', ...FRONT }] },
  { setup: [RIVAL, CREATE_FRONT, SETTLE], trigger: [{ do: 'delete', ...FRONT }] },
  { situation: 'after an exit', setup: [CREATE_BARE, SETTLE], trigger: [EXIT] },
  ...COMPONENTS.flatMap((component): Opening[] => [
    {
      situation: `at the start of the ${component}`,
      setup: IN_USE,
      trigger: [now({ fault: 'restart-now', component })],
    },
    {
      situation: `at a relist of the ${component}`,
      setup: IN_USE,
      // A watch that has missed nothing can be resumed.
      trigger: [now({ fault: 'expire-watch-now', component }), { do: 'update', kind: 'pod', name: 'rival' }],
    },
  ]),
];

/** Everything that can happen next to the node, to its containers, or to an object of the opening. */
export function outsideEvents({ setup, trigger }: Opening): readonly (readonly Step[])[] {
  const steps = [...setup, ...trigger];
  const created = steps.filter((step) => step.do === 'create');
  const isDeleted = ({ name }: CreateStep): boolean => steps.some((step) => step.do === 'delete' && step.name === name);
  return [
    [{ do: 'cordon', node: 0 }],
    [{ do: 'cordon', node: 0, taint: true }],
    [EXIT],
    [now({ fault: 'node-failure-now', ms: 100 })],
    // A pod with the labels of a ReplicaSet may have been deleted by it.
    ...created
      .filter(({ app }) => app === undefined)
      .flatMap((object) => (isDeleted(object) ? [creatingAgain(object)] : operationsOn(object))),
  ];
}

/** A pod that was deleted gracefully still has its name. */
const creatingAgain = (object: CreateStep): readonly Step[] => (object.kind === 'pod' ? replacing(object) : [object]);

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
