/** The sizes at which the operations of a diagram are played. */
import type { Contract, FlowStep, ReplicaCounts } from '../../core/contract/index.ts';
import { USUAL_SIZE, type Size } from '../../sources/kubernetes/situations/index.ts';
import type { Kind, Step } from '../scenario-runner/index.ts';
import type { AnyScenario } from './types.ts';

/** The path at which Kubernetes serves the objects of a kind. */
export const collectionOf = (kind: Kind, namespace: string): string =>
  `/${kind === 'pod' ? 'api' : 'apis/apps'}/v1/namespaces/${namespace}/${kind}s`;

export const SIZES: readonly Size[] = [
  { replicas: 0, up: 2 },
  { replicas: 1, up: 2, down: 0 },
  USUAL_SIZE,
  { replicas: 3, up: 5, down: 1 },
  { replicas: 4, up: 5, down: 0 },
  { replicas: 5, up: 6, down: 3 },
];

/** The replica counts that the steps ask for, in order. */
export const countsIn = (steps: readonly Step[]): readonly number[] =>
  steps.flatMap((step) => (step.do === 'create' || step.do === 'scale' ? (step.replicas ?? 1) : []));

/** The replica counts of a scenario of any kind. */
export const countsOf = (scenario: AnyScenario): readonly number[] =>
  'counts' in scenario ? scenario.counts : countsIn(scenario.steps);

/** The counts of the operation's own object: `2`, or `2 → 3`. */
export function replicasIn(steps: readonly Step[]): string {
  // A fault may be planted before the object is created.
  const own = steps.find((step) => step.do === 'create');
  return countsIn(steps.filter((step) => step === own || step.do !== 'create')).join(' → ');
}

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
