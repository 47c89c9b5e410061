/** Pairs the old and new pods of a rollout by their order, since nothing records which one replaces which. */
import type { Flow, FlowStep } from '../../../core/contract/index.ts';
import type { Fact } from './history.ts';

interface Event {
  readonly fact: Fact;
}

/** The names of pods, in the order in which they took the step of `handoverOf`. */
type Turns = readonly (string | undefined)[];

const isOfPod = ({ resource, isStanding }: FlowStep): boolean => resource === 'pods' && isStanding !== true;

/**
 * The message after which the diagram turns to another pod, as `Pod is ready` above `delete old Pod`. It is -1 if the
 * diagram has none, or has put its pods in order itself, with `create Pod 2`.
 */
export function handoverOf({ steps }: Flow): number {
  const side = steps.find(isOfPod)?.objects;
  const other = steps.findIndex((step) => isOfPod(step) && step.objects !== side);
  const above = steps.slice(0, Math.max(0, other));
  return above.some(({ isOfAnother }) => isOfAnother) ? -1 : above.findLastIndex(({ changesPod }) => changesPod);
}

/** Counts only the events of the change that starts the run. */
export const podsInTurn = (handovers: readonly Event[], first: Event): Turns => [
  ...new Set(handovers.filter(({ fact }) => fact.episode === first.fact.episode).map(({ fact }) => fact.names.pod)),
];

/**
 * The pod that a single run follows. Of two new pods, the second may be ready first, and an old one goes right then.
 * A first pod that never gets that far is not passed over.
 */
export const leaderAmong = <One extends Event>(pods: readonly One[], turns: Turns): readonly One[] =>
  turns.includes(pods[0]?.fact.names.pod) ? pods.filter(({ fact }) => fact.names.pod === turns[0]) : [];

/**
 * The first pod goes with the first other pod, and the second with the second. If any later pod would do, `delete old
 * Pod, create Pod` would pass a rollout that always creates first.
 */
export const partnerAmong = <One extends Event>(
  others: readonly One[],
  turns: Turns,
  pod: string | undefined,
): readonly One[] => others.slice(0, Math.max(0, turns.indexOf(pod)) + 1).slice(-1);
