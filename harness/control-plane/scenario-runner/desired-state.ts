import type { CreateStep, Kind, Step } from './scenario.ts';

/** The annotation that `update` steps increment. */
export const COUNTER = 'asdrawn-counter';
/** The template annotation that a `rollout` step with `restart` increments. */
export const RESTARTS = 'asdrawn-restarts';
/** The number of clients that race in an `update` step. */
export const UPDATERS = 2;

/** The state that the steps so far require of one pod, ReplicaSet or Deployment. */
export interface Workload {
  readonly kind: Kind;
  readonly name: string;
  readonly replicas: number;
  /** Index into the system's two images. */
  readonly image: 0 | 1;
  readonly counter: number;
  readonly created: CreateStep;
  /** The number of rollouts with `restart`, each of which creates a new template. */
  readonly restarts: number;
  /** The minimum `metadata.generation`: 1, plus one for each change of the spec. */
  readonly generation: number;
  /** The maximum number of pods that the workload may create in total, given its creation, scale-ups and evictions. */
  readonly creationsMax: number;
  /** Whether the pod template has a node selector that matches no node. Undefined if it never had one. */
  readonly isUnschedulable: boolean | undefined;
  /** The templates that it had before the current one, oldest first, with repetitions. */
  readonly earlier: readonly Template[];
  /** Whether the cluster has settled on the current template. Otherwise, the controller may never see it. */
  readonly isRolledOut: boolean;
  readonly isPaused: boolean;
  readonly isDeleted: boolean;
}

type Template = Pick<Workload, 'created' | 'image' | 'restarts' | 'isUnschedulable' | 'isRolledOut'>;

const NEW = {
  earlier: [],
  isRolledOut: false,
  image: 0,
  counter: 0,
  restarts: 0,
  generation: 1,
  isPaused: false,
  isDeleted: false,
} as const;

/** The model of the cluster: every workload that the steps create, in its last requested state. */
export function desiredState(steps: readonly Step[]): readonly Workload[] {
  const workloads = new Map<string, Workload>();
  for (const step of steps) {
    if (step.do === 'settle')
      for (const [key, one] of workloads) if (!one.isPaused) workloads.set(key, { ...one, isRolledOut: true });
    if (!('kind' in step)) continue;
    const { kind, name } = step;
    const key = `${kind}/${name}`;
    const before = workloads.get(key);
    if (step.do === 'create') {
      const replicas = kind === 'pod' ? 1 : (step.replicas ?? 1);
      workloads.set(key, {
        kind,
        name,
        replicas,
        created: step,
        isUnschedulable: step.unschedulable,
        creationsMax: replicas,
        ...NEW,
      });
    } else if (before !== undefined) workloads.set(key, { ...before, ...changeOf(before, step) });
  }
  return [...workloads.values()];
}

function changeOf(workload: Workload, step: Extract<Step, { kind: Kind }>): Partial<Workload> {
  const { replicas, image, counter, creationsMax, restarts, generation, isPaused, isUnschedulable } = workload;
  switch (step.do) {
    case 'scale':
      return {
        replicas: step.replicas,
        generation: generation + Number(step.replicas !== replicas),
        creationsMax: creationsMax + Math.max(0, step.replicas - replicas),
      };
    case 'rollout':
      return {
        earlier: [...workload.earlier, workload],
        isRolledOut: false,
        generation: generation + 1,
        isUnschedulable: step.unschedulable ?? (isUnschedulable === undefined ? undefined : false),
        ...(step.restart ? { restarts: restarts + 1 } : { image: image === 0 ? 1 : 0 }),
      };
    case 'pause-rollout':
      return { isPaused: true, generation: generation + Number(!isPaused) };
    case 'resume-rollout':
      return { isPaused: false, generation: generation + Number(isPaused) };
    case 'evict':
    case 'relabel':
      return { creationsMax: creationsMax + 1 };
    case 'disrupt':
      // A rejection deletes one pod, and ends its replacement.
      return { creationsMax: creationsMax + Number(step.by !== 'lost-contact') + Number(step.by === 'rejection') };
    case 'update':
      return { counter: counter + UPDATERS };
    case 'delete':
      return { isDeleted: true };
    case 'create':
    case 'await':
      return {};
  }
}
