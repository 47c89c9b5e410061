/** Joins requests into runs: by the values that they echo, and then by time for those that have none. */
import { getOrCompute } from '../base/get-or-compute.ts';
import { attachByTime, byStart, overlappingRuns } from './by-time.ts';
import { absorb, groupByValue, groupWith, type Group, type Link } from './by-value.ts';
import type { RequestSummary, Run, Step } from './types.ts';

/**
 * The runs that have a step, in the order of their start. The requests that joined none form a last run without `joinedBy`.
 * With `names`, only values under one of these names join.
 */
export function joinRuns(requests: readonly RequestSummary[], names?: ReadonlySet<string>): Run[] {
  const { groups, shared } = groupByValue(requests.toSorted(byStart), names);
  const drawn = groups.filter(({ counts }) => counts.size > 0);
  const anchor = commonestStep(drawn.filter(isJoined));
  if (anchor === undefined) return drawn.length === 0 ? [] : [unjoined(groups)];
  const isRun = (group: Group): boolean => isJoined(group) && group.counts.has(anchor);
  const runs = drawn.filter(isRun);
  const joined = new Set(runs.flatMap((run) => run.requests));
  const hasOtherValue = otherValueTest(runs);
  const lent = lendIssuers(runs, shared, drawn);
  const parts = drawn.filter((group) => !isRun(group) && !lent.has(group));
  const left = [
    ...parts.filter(hasOtherValue),
    ...attachByTime(
      runs,
      parts.filter((part) => !hasOtherValue(part)),
      anchor,
    ),
  ];
  for (const group of lent) for (const request of group.requests) joined.add(request);
  const overlapping = overlappingRuns(runs);
  const found = [...runs, ...left.filter(isJoined)]
    .map((group) => ({
      requests: group.requests.sort(byStart),
      joinedBy: group.links.sort((one, other) => other.requests.length - one.requests.length).map(({ value }) => value),
      guessed: overlapping.has(group) ? group.requests.filter((request) => !joined.has(request)) : [],
    }))
    .sort(({ requests: [one] }, { requests: [other] }) => (one?.startMs ?? 0) - (other?.startMs ?? 0));
  const rest = left.filter((group) => !isJoined(group));
  return rest.length === 0 ? found : [...found, unjoined(rest)];
}

const isJoined = ({ links }: Group): boolean => links.length > 0;

const unjoined = (groups: readonly Group[]): Run => ({
  requests: groups.flatMap(({ requests }) => requests).sort(byStart),
  joinedBy: [],
  guessed: [],
});

/**
 * The step that the most groups have, preferring a step that occurs only once per run. Each group with this step counts
 * as a run, and the other groups may be parts of those runs.
 */
function commonestStep(groups: readonly Group[]): Step | undefined {
  const counts = new Map<Step, number>();
  for (const group of groups) for (const step of group.counts.keys()) counts.set(step, (counts.get(step) ?? 0) + 1);
  return [...counts].sort(
    ([one, a], [other, b]) => Number(one.max > 1) - Number(other.max > 1) || b - a || one.first - other.first,
  )[0]?.[0];
}

/**
 * Returns a test for whether a part sends a different value in a field that joins runs. Assigning such a part by time
 * would hide a wrong ID.
 */
function otherValueTest(runs: readonly Group[]): (part: Group) => boolean {
  const joining = new Map<Step, Set<string>>();
  for (const { requests, issuer, value } of runs.flatMap(({ links }) => links))
    for (const { steps, values } of requests.filter((request) => request !== issuer))
      for (const step of steps)
        for (const { text, name, isSent } of values)
          if (isSent && text === value.text) getOrCompute(joining, step, () => new Set()).add(name);
  return ({ requests }) =>
    requests.some(({ steps, values }) =>
      values.some(({ name, isSent }) => isSent && steps.some((step) => joining.get(step)?.has(name))),
    );
}

/** A request that issued a shared value, such as a token that the client keeps, counts in each run that uses the value. */
function lendIssuers(runs: readonly Group[], shared: readonly Link[], groups: readonly Group[]): ReadonlySet<Group> {
  const groupOf = new Map(groups.flatMap((group) => group.requests.map((request) => [request, group] as const)));
  const isRun = new Set(runs);
  const lent = new Set<Group>();
  for (const { issuer, requests } of shared) {
    const home = issuer && groupOf.get(issuer);
    if (issuer === undefined || home === undefined || issuer.steps.length === 0) continue;
    const lender = isRun.has(home) ? groupWith(issuer) : { ...home, links: [] };
    for (const run of new Set(requests.flatMap((request) => groupOf.get(request) ?? []))) {
      if (!isRun.has(run) || [...lender.counts.keys()].some((step) => run.counts.has(step))) continue;
      absorb(run, lender);
      lent.add(home);
    }
  }
  return lent;
}
