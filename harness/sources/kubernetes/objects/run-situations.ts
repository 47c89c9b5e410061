/** Says whether a run is in the situations that an arrow is drawn for. */
import type { FlowStep } from '../../../core/contract/index.ts';
import { situationOf } from '../situations/index.ts';
import type { Fact } from './history.ts';
import { originOf, type RunObjects } from './run-objects.ts';

/**
 * - `checked`: the arrow counts.
 * - `outside`: the run is in another situation, and may go on without it.
 * - `barred`: the run must take another branch.
 */
export type Standing = 'checked' | 'outside' | 'barred';

/** The events of a request or a crash were already chosen by their own situation. */
export function standingOf(run: RunObjects, step: FlowStep): Standing {
  const { situations = [], rivals = [], hasAlternative = false } = step;
  const origin = originOf(run, step)?.fact;
  const holds = (id: string): boolean => origin !== undefined && isIn(id, origin, run);
  if (rivals.some(holds)) return 'barred';
  if (step.isInput === true || situations.every(holds)) return 'checked';
  return hasAlternative ? 'barred' : 'outside';
}

function isIn(id: string, { episode }: Fact, { objects }: RunObjects): boolean {
  const pods = episode.situations.get(id);
  const side = situationOf(id).evidence?.pod;
  const pod = side && objects[side].pod;
  return pods !== undefined && (pod === undefined || pods.has(pod));
}

/** Whether an event can start a run, or be a further request or crash, in the situations of its arrow. */
export const fitsSituations = ({ situations = [] }: FlowStep, { episode }: Fact): boolean =>
  situations.every((id) => episode.situations.has(id));

/** Whether the request was refused as its arrow says. */
export const isDrawnRefusal = ({ refusal }: FlowStep, { status }: Fact): boolean =>
  refusal !== undefined && situationOf(refusal).evidence?.statuses?.some((one) => one === status) === true;
