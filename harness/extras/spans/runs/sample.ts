/** Groups the requests of a sample, for which no diagram gives the steps. `bind` and `record` use this. */
import { groupByValue, isJoined, linksOf, type Link } from './by-value.ts';
import { joinRuns } from './join.ts';
import type { RequestSummary, Run, Step } from './types.ts';

/** A request of a sample. Requests of one `kind` are one step. Without a kind, a request only connects others. */
export interface SampleRequest extends Omit<RequestSummary, 'steps' | 'places'> {
  readonly kind: unknown;
}

/** A value that several requests have. */
export type SharedValue = Readonly<Link>;

/** The groups of two or more requests that the chosen values connect. `requests` must be ordered by start time. */
export function groupsInSample<Request extends SampleRequest>(
  requests: readonly Request[],
  isChosen: (value: SharedValue) => boolean,
): Request[][] {
  const originals = withSteps(requests, () => Infinity);
  const summaries = [...originals.keys()];
  return groupByValue(summaries, linksOf(summaries).filter(isChosen))
    .groups.filter(isJoined)
    .map((group) => group.requests.flatMap((one) => originals.get(one) ?? []).sort((a, b) => a.startMs - b.startMs));
}

/** Joins the requests as `check` does, if one run has at most `mostOf(kind)` requests of each kind. 0 leaves a kind undrawn. */
export function runsInSample<Request extends SampleRequest>(
  requests: readonly Request[],
  mostOf: (kind: Request['kind']) => number,
): (Omit<Run, 'requests'> & { readonly requests: readonly Request[] })[] {
  const originals = withSteps(requests, (kind) => (kind === undefined ? 0 : mostOf(kind)));
  return joinRuns([...originals.keys()]).map((run) => ({
    ...run,
    requests: run.requests.flatMap((one) => originals.get(one) ?? []),
  }));
}

/**
 * Maps a summary of each request to the request. The steps are taken to be drawn in the order of their first requests. A
 * repeated step may occur anywhere later.
 */
function withSteps<Request extends SampleRequest>(
  requests: readonly Request[],
  mostOf: (kind: Request['kind']) => number,
): Map<RequestSummary, Request> {
  const steps = new Map<unknown, Step[]>();
  for (const kind of new Set(requests.map((one) => one.kind))) {
    const [first, max] = [steps.size, mostOf(kind)];
    const place = { first, last: max > 1 ? Infinity : first };
    steps.set(kind, max === 0 ? [] : [{ ...place, places: [place], min: 1, max }]);
  }
  return new Map(requests.map((one) => [{ ...one, steps: steps.get(one.kind) ?? [] }, one]));
}
