/** Decides which faults of a split are real, and which another assignment by time could remove. */
import { merged, type Group } from './by-value.ts';
import type { Place, RequestSummary, Step } from './types.ts';

/** The runs of a recording, and the groups that fit none. */
interface Division {
  readonly runs: readonly Group[];
  readonly left: readonly Group[];
}

/**
 * The uncertain steps among those of the `guessed` requests. Assigning a single step that each run has once is exact, and
 * so is filling the only vacancy. Other assignments are a heuristic, so only a count proves a fault.
 */
export function uncertainSteps(division: Division, guessed: readonly RequestSummary[]): Step[] {
  const timed = [...new Set(guessed.flatMap(({ steps }) => steps))];
  const all = [...merged(division.runs).counts.keys()];
  // The requests of a step that is drawn both above and below another may not show on which side they are.
  const isSurrounded = (step: Step): boolean => all.some(({ first, last }) => first < step.first && step.last < last);
  const isExact = (step: Step): boolean =>
    step.min === step.max && (guessed.length === 1 || (step.max === 1 && !isSurrounded(step)));
  if (timed.length === 1 && timed.every(isExact)) return [];
  const miscounted = miscountedSteps(division);
  return timed.filter((step) => !miscounted.includes(step));
}

/** The steps that occur too rarely or too often for this number of runs, however they are assigned. */
function miscountedSteps({ runs, left }: Division): Step[] {
  const { counts, requests } = merged([...runs, ...left]);
  const isScarce = (step: Step, place: Place): boolean =>
    requests.filter(
      ({ steps, places }) => steps.includes(step) && (steps[0] !== step || places?.includes(place) !== false),
    ).length < runs.length;
  return [...counts].flatMap(([step, count]) => {
    const { min, max, places } = step;
    const lacksPlace = min === max && min === places.length && places.some((place) => isScarce(step, place));
    return count < min * runs.length || count > max * runs.length || lacksPlace ? [step] : [];
  });
}
