/** Turns situations into the steps of a scenario. */
import type { Kind, Move, Situation, Size, Target } from './types.ts';

/** Creates an object, and then produces the situations in turn. */
export interface Operation {
  readonly kind: Kind;
  readonly actions: readonly Situation[];
}

export const KINDS: readonly Kind[] = ['pod', 'replicaset', 'deployment'];

export const USUAL_SIZE: Size = { replicas: 2, up: 3, down: 1 };

export const SETTLE: Move = { do: 'settle' };

const NOUNS: Readonly<Record<Kind, string>> = {
  pod: 'a bare pod',
  replicaset: 'a ReplicaSet',
  deployment: 'a Deployment',
};

/** The step that creates the object. */
export const creationOf = ({ kind, name, replicas }: Target): Extract<Move, { do: 'create' }> => ({
  do: 'create',
  kind,
  name,
  ...(kind !== 'pod' && { replicas }),
});

/** The steps of the operation, or undefined if it cannot be performed at this size. */
export function stepsOf({ kind, actions }: Operation, size: Size, name = 'web'): readonly Move[] | undefined {
  const target = { ...size, kind, name };
  const creation = actions.reduce((step, { production }) => ({ ...step, ...production?.settings }), creationOf(target));
  const steps: Move[] = [creation, SETTLE];
  let lastRequest = 0;
  for (const { production } of actions) {
    const own = production?.steps(target);
    const isDeleted = steps.some((earlier) => earlier.do === 'delete');
    if (own === undefined || isDeleted || !own.every((step) => canFollow(step, steps))) return undefined;
    if (production?.planted !== undefined) steps.splice(lastRequest, 0, production.planted);
    if (own.length === 0) continue;
    lastRequest = steps.length;
    steps.push(...own, SETTLE);
  }
  return steps;
}

/** A second creation would fail, and scaling to the same count do nothing. */
function canFollow(step: Move, earlier: readonly Move[]): boolean {
  if (step.do === 'create') return earlier.every((one) => one.do !== 'create' || one.name !== step.name);
  const counts = earlier.flatMap((one) =>
    'replicas' in one && 'name' in step && one.name === step.name ? [one.replicas] : [],
  );
  return step.do !== 'scale' || step.replicas !== counts.at(-1);
}

/** The name of a situation without a certain kind of object. */
export const generalName = ({ name }: Situation): string => name.replace('*', 'a workload');

/** `scaling a Deployment up, then deleting a Deployment`. */
export const operationName = ({ kind, actions }: Operation): string =>
  (actions.map((action) => action.name).join(', then ') || 'creating *').replaceAll('*', NOUNS[kind]);
