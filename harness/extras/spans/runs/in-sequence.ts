/** Divides requests in time order, on the assumption that runs do not overlap. */
import { runCountOf, type Link } from './by-value.ts';
import type { JoinOptions, RequestSummary, Step } from './types.ts';

/** Consecutive requests that would be one run. */
export interface Segment {
  readonly requests: readonly RequestSummary[];
  /** How many of the required steps it lacks. */
  readonly missing: number;
  /** The diagram allows it as a run. */
  readonly isRun: boolean;
}

/** The segment of each request. `requests` must be ordered by start time. */
export function segmentsOf(requests: readonly RequestSummary[], { isRun }: JoinOptions): Map<RequestSummary, Segment> {
  const steps = [...new Set(requests.flatMap((request) => request.steps))];
  const segments = cut(requests, steps).map(({ members, counts }): Segment => {
    const missing = missingIn(counts, steps);
    const hasTooMany = [...counts].some(([{ max }, count]) => count > max);
    return { requests: members, missing, isRun: missing === 0 && !hasTooMany && isRun?.(members) !== false };
  });
  return new Map(segments.flatMap((segment) => segment.requests.map((request) => [request, segment])));
}

/** How many of the steps occur less often than a run requires. */
export const missingIn = (counts: ReadonlyMap<Step, number>, steps: readonly Step[]): number =>
  steps.filter((step) => (counts.get(step) ?? 0) < step.min).length;

/** How many required requests a whole recording with these counts lacks. */
export const lackingIn = (counts: ReadonlyMap<Step, number>): number =>
  [...counts].reduce((sum, [{ min }, count]) => sum + Math.max(0, min * runCountOf(counts) - count), 0);

/**
 * Starts a new segment at a request that can begin a run and cannot continue the current one. A later step starts one
 * only if the current run has it already and has moved on, so that a late or doubled request stays in its run.
 */
function cut(
  requests: readonly RequestSummary[],
  steps: readonly Step[],
): { members: RequestSummary[]; counts: Map<Step, number> }[] {
  const firstRequired = Math.min(...steps.map(({ min, first }) => (min > 0 ? first : Infinity)));
  const segments = [{ members: new Array<RequestSummary>(), counts: new Map<Step, number>() }];
  let position = -1;
  for (const request of requests) {
    const [step] = request.steps;
    const places = request.places ?? step?.places ?? [];
    const next = places.find(({ last }) => last >= position);
    if (step !== undefined) {
      const [isFull, isPassed] = [(segments.at(-1)?.counts.get(step) ?? 0) >= step.max, next === undefined];
      const canBegin = places.some(({ first }) => first <= firstRequired);
      const isNewRun = canBegin ? isFull || isPassed : isFull && isPassed;
      if (isNewRun) segments.push({ members: [], counts: new Map() });
      position = isNewRun ? (places[0]?.first ?? -1) : Math.max(position, next?.first ?? -1);
    }
    const current = segments.at(-1);
    current?.members.push(request);
    for (const one of new Set(request.steps)) current?.counts.set(one, (current.counts.get(one) ?? 0) + 1);
  }
  return segments;
}

/** Whether the value occurs in several segments, each of which is a correct run. */
export function spansRuns({ requests }: Link, segments: ReadonlyMap<RequestSummary, Segment>): boolean {
  const own = new Set(requests.map((request) => segments.get(request)));
  return own.size > 1 && [...own].every((segment) => segment?.isRun);
}

/** Whether several runs handle the same item in a loop, as two uploads may have one file in common. */
export function isCommonItem({ requests }: Link, segments: ReadonlyMap<RequestSummary, Segment>): boolean {
  if (!requests.every(({ steps }) => steps.every(({ max }) => max === Infinity))) return false;
  const starts = requests.filter(({ steps }) => steps[0] === requests[0]?.steps[0]);
  const own = new Set(starts.map((request) => segments.get(request)));
  return own.size > 1 && [...own].some((segment) => segment?.isRun);
}
