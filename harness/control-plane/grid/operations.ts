/** The operations that are played for the diagrams, at any replica count. To add one, add a row to `ACTIONS`. */
import type { Contract, FlowStep, ReplicaCounts } from '../../core/contract/index.ts';
import type { Kind, Step } from '../scenario-runner/index.ts';

/** The replicas that a workload is created with, and those that it is scaled to. */
export interface Size {
  readonly replicas: number;
  readonly up?: number | undefined;
  readonly down?: number | undefined;
}

/** Something that happens to an object once its pods run. */
export interface Action {
  /** Its name in the ID of a scenario. */
  readonly id: string;
  /** `*` stands for the object. */
  readonly name: string;
  /** Undefined if the action does not apply to this object. */
  readonly step: (kind: Kind, size: Size) => Step | undefined;
  /** It is played only for a diagram with an arrow that the other actions do not reach. */
  readonly isRare?: true;
}

/** Creates an object, and then performs the actions in turn. */
export interface Operation {
  readonly kind: Kind;
  readonly actions: readonly Action[];
}

export const KINDS: readonly Kind[] = ['pod', 'replicaset', 'deployment'];
const NOUNS: Readonly<Record<Kind, string>> = {
  pod: 'a bare pod',
  replicaset: 'a ReplicaSet',
  deployment: 'a Deployment',
};

/** The path at which Kubernetes serves the objects of a kind. */
export const collectionOf = (kind: Kind, namespace: string): string =>
  `/${kind === 'pod' ? 'api' : 'apis/apps'}/v1/namespaces/${namespace}/${kind}s`;

export const USUAL_SIZE: Size = { replicas: 2, up: 3, down: 1 };
export const SIZES: readonly Size[] = [
  { replicas: 0, up: 2 },
  { replicas: 1, up: 2, down: 0 },
  USUAL_SIZE,
  { replicas: 3, up: 5, down: 1 },
  { replicas: 4, up: 5, down: 0 },
  { replicas: 5, up: 6, down: 3 },
];

const name = 'web';
const SETTLE: Step = { do: 'settle' };
/** The container runs for long enough to be reported as running under any schedule. */
const CRASH: Step = { do: 'fault', fault: 'container-exit', ms: 5_000, code: 137, skip: 0 };

type Workload = Exclude<Kind, 'pod'>;

const scale = (kind: Kind, replicas: number | undefined): Step | undefined =>
  kind === 'pod' || replicas === undefined ? undefined : { do: 'scale', kind, name, replicas };

const onOwnedPod =
  (step: (kind: Workload) => Step | undefined): Action['step'] =>
  (kind, { replicas }) =>
    kind === 'pod' || replicas === 0 ? undefined : step(kind);

const evictByForce = onOwnedPod((kind) => ({ do: 'evict', kind, name, force: true }));

const creation = (kind: Kind, { replicas }: Size): Extract<Step, { do: 'create' }> => ({
  do: 'create',
  kind,
  name,
  ...(kind !== 'pod' && { replicas }),
});

const rollout = (kind: Kind, more: { readonly unschedulable?: true } = {}): Step | undefined =>
  kind === 'deployment' ? { do: 'rollout', kind, name, ...more } : undefined;

export const ACTIONS: readonly Action[] = [
  { id: 'evict', name: 'deleting a pod of *', step: onOwnedPod((kind) => ({ do: 'evict', kind, name })) },
  { id: 'up', name: 'scaling * up', step: (kind, { up }) => scale(kind, up) },
  { id: 'down', name: 'scaling * down', step: (kind, { down }) => scale(kind, down) },
  { id: 'delete', name: 'deleting *', step: (kind) => ({ do: 'delete', kind, name }) },
  { id: 'rollout', name: 'a rollout of *', step: (kind) => rollout(kind) },
  { id: 'crash', name: 'a crash in *', step: (_, { replicas }) => (replicas === 0 ? undefined : CRASH) },
  {
    id: 'pressure',
    name: 'node pressure on a pod of *',
    step: onOwnedPod((kind) => ({ do: 'disrupt', kind, name, by: 'node-pressure' })),
    isRare: true,
  },
  {
    id: 'relabel',
    name: 'relabelling a pod of *',
    step: onOwnedPod((kind) => (kind === 'replicaset' ? { do: 'relabel', kind, name } : undefined)),
    isRare: true,
  },
  {
    id: 'stuck-rollout',
    name: 'a rollout of * that fits on no node',
    step: (kind) => rollout(kind, { unschedulable: true }),
    isRare: true,
  },
  {
    id: 'oversized',
    name: 'creating * that fits on no node',
    step: (kind, size) => ({ ...creation(kind, size), name: 'large', cpu: 100 }),
    isRare: true,
  },
  {
    id: 'force',
    name: 'deleting * or its pod by force',
    step: (kind, size) => (kind === 'pod' ? { do: 'delete', kind, name, force: true } : evictByForce(kind, size)),
    isRare: true,
  },
  { id: 'cordon', name: 'cordoning a node under *', step: () => ({ do: 'cordon', node: 0 }), isRare: true },
];

/** The steps of the operation, or undefined if it cannot be performed at this size. */
export function stepsOf({ kind, actions }: Operation, size: Size): readonly Step[] | undefined {
  const steps: Step[] = [creation(kind, size), SETTLE];
  for (const action of actions) {
    const step = action.step(kind, size);
    if (step === undefined || steps.some((earlier) => earlier.do === 'delete')) return undefined;
    // A crash is planted in the next container that starts, so it goes before the previous step.
    if (step === CRASH) steps.splice(-2, 0, step);
    else steps.push(step, SETTLE);
  }
  return steps;
}

/** `scaling a Deployment up, then deleting a Deployment`. */
export const operationName = ({ kind, actions }: Operation): string =>
  (actions.map((action) => action.name).join(', then ') || 'creating *').replaceAll('*', NOUNS[kind]);

/** The replica counts that the steps ask for, in order. */
export const countsIn = (steps: readonly Step[]): readonly number[] =>
  steps.flatMap((step) => (step.do === 'create' || step.do === 'scale' ? (step.replicas ?? 1) : []));

/** The counts of the operation's own object: `2`, or `2 → 3`. */
export const replicasIn = (steps: readonly Step[]): string =>
  countsIn(steps.filter((step) => !('cpu' in step))).join(' → ');

/** The sizes that agree with the counts in the diagram's requests. Undefined if they name none. */
export function namedSizes({ flow }: Contract): readonly Size[] | undefined {
  if (flow === undefined) return undefined;
  const { start = 0 } = flow;
  const requests = [{ ...flow.steps[start], replicas: flow.replicas }, ...flow.steps.slice(start + 1)];
  const at = requests.findIndex(({ replicas }) => replicas !== undefined);
  const { action, replicas: named } = requests[at] ?? {};
  if (named === undefined) return undefined;
  const { desired, before } = named;
  const later = laterScaling(requests.slice(at + 1), desired);
  if (action !== 'scale') return [{ ...later, replicas: desired }];
  return (before === undefined ? [desired - 1, desired + 1] : [before])
    .filter((replicas) => replicas >= 0)
    .map((replicas) => ({ ...later, replicas, [replicas < desired ? 'up' : 'down']: desired }));
}

/** A workload with a named count is scaled only if the diagram draws that: to its count, or else by one. */
function laterScaling(steps: readonly Partial<FlowStep>[], count: number): Omit<Size, 'replicas'> {
  const targets = steps
    .filter(({ isInput, action }) => isInput === true && ['scale', 'update'].includes(String(action)))
    .map(({ replicas }): ReplicaCounts => replicas ?? { desired: count })
    .flatMap(({ desired, before = count }) =>
      (desired === before ? [before + 1, before - 1] : [desired]).map((to) => ({ before, to })),
    );
  return {
    up: targets.find(({ before, to }) => to > before)?.to,
    down: targets.find(({ before, to }) => to < before && to >= 0)?.to,
  };
}
