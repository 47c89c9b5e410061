import type { Kind, Step } from './scenario.ts';

/** The annotation that `update` steps increment. */
export const COUNTER = 'asdrawn-counter';
/** The number of clients that race in an `update` step. */
export const UPDATERS = 2;

/** What the steps so far ask of one pod, ReplicaSet or Deployment. */
export interface Workload {
  readonly kind: Kind;
  readonly name: string;
  readonly replicas: number;
  /** Index into the system's two images. */
  readonly image: 0 | 1;
  readonly counter: number;
  /** The most pods that creation, scaling up and eviction can call for. */
  readonly creationsMax: number;
  readonly isDeleted: boolean;
}

/** The model of the cluster: every workload that the steps create, in its last requested state. */
export function desiredState(steps: readonly Step[]): readonly Workload[] {
  const workloads = new Map<string, Workload>();
  for (const step of steps) {
    if (!('kind' in step)) continue;
    const { kind, name } = step;
    const key = `${kind}/${name}`;
    const before = workloads.get(key);
    if (step.do === 'create') {
      const replicas = kind === 'pod' ? 1 : (step.replicas ?? 1);
      workloads.set(key, { kind, name, replicas, image: 0, counter: 0, creationsMax: replicas, isDeleted: false });
    } else if (before !== undefined) workloads.set(key, { ...before, ...changeOf(before, step) });
  }
  return [...workloads.values()];
}

function changeOf(
  { replicas, image, counter, creationsMax }: Workload,
  step: Extract<Step, { kind: Kind }>,
): Partial<Workload> {
  switch (step.do) {
    case 'scale':
      return { replicas: step.replicas, creationsMax: creationsMax + Math.max(0, step.replicas - replicas) };
    case 'rollout':
      return { image: image === 0 ? 1 : 0 };
    case 'evict':
      return { creationsMax: creationsMax + 1 };
    case 'update':
      return { counter: counter + UPDATERS };
    case 'delete':
      return { isDeleted: true };
    case 'create':
    case 'await':
      return {};
  }
}
