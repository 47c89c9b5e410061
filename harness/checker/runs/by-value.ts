/** Groups the requests that carry the same value, such as a session ID, unless several runs share that value. */
import { getOrCompute } from '../base/get-or-compute.ts';
import { groupBy } from '../base/group-by.ts';
import type { RequestSummary, Step } from './types.ts';
import type { EchoedValue } from './values.ts';

/** Requests that values have joined. */
export interface Group {
  readonly requests: RequestSummary[];
  /** How often the group has each step. */
  readonly counts: Map<Step, number>;
  readonly links: Link[];
}

/** A value and the requests that have it, the earliest first. */
export interface Link {
  /** The first occurrence of the value in a request, as opposed to a response. */
  value: EchoedValue;
  readonly requests: RequestSummary[];
  /** The request whose response had the value before any request did. */
  readonly issuer: RequestSummary | undefined;
  readonly names: Set<string>;
  /** No response issued the value, and no other value is sent under its name, as with an API key. */
  isConstant: boolean;
}

/** The groups in the order of their first request, and the values that joined nothing because runs share them. */
export interface Grouping {
  readonly groups: readonly Group[];
  readonly shared: readonly Link[];
}

/**
 * Groups requests by their values. The most reliable values join first (see `rankOf`). A value that several runs share
 * is then recognized, because joining by it would merge runs that are already complete.
 */
export function groupByValue(requests: readonly RequestSummary[], names: ReadonlySet<string> | undefined): Grouping {
  const groupOf = new Map(requests.map((request) => [request, groupWith(request)]));
  const start = requests.reduce((first, { steps }) => Math.min(first, ...steps.map((step) => step.first)), Infinity);
  const tryJoin = (link: Link): boolean => {
    const groups = [...new Set(link.requests.flatMap((request) => groupOf.get(request) ?? []))];
    if (groups.length > 1 && isShared(link, groups, start)) return false;
    const largest = groups.reduce((best, group) => (group.requests.length > best.requests.length ? group : best));
    if (groups.length > 1 || !link.value.isAmbient) largest.links.push(link);
    for (const group of groups) {
      if (group === largest) continue;
      absorb(largest, group);
      for (const request of group.requests) groupOf.set(request, largest);
    }
    return true;
  };
  const links = linksOf(requests)
    .filter((link) => names === undefined || [...link.names].some((name) => names.has(name)))
    .sort((one, other) => rankOf(one) - rankOf(other) || one.requests.length - other.requests.length);
  // Rejected values get a second try. A value that only a request and its retry have looks shared at first, but is
  // accepted once one of the two has joined its run.
  const shared = links.filter((link) => !tryJoin(link)).filter((link) => !tryJoin(link));
  return { groups: [...new Set(groupOf.values())], shared };
}

/** Moves the contents of the second group into the first. */
export function absorb(group: Group, other: Group): void {
  for (const request of other.requests) group.requests.push(request);
  for (const link of other.links) group.links.push(link);
  for (const [step, count] of other.counts) group.counts.set(step, (group.counts.get(step) ?? 0) + count);
}

/** A group of one request. */
export function groupWith(request: RequestSummary): Group {
  const counts = new Map<Step, number>();
  for (const step of request.steps) counts.set(step, Math.min(step.max, (counts.get(step) ?? 0) + 1));
  return { requests: [request], counts, links: [] };
}

/**
 * Ranks how reliably a value identifies a run, with 0 as the best. A small number may be equal by coincidence. A value
 * that only undrawn requests have cannot be recognized as shared until those requests have joined their runs. A cookie
 * ranks last, because a stale one links the end of one run to the start of the next.
 */
function rankOf({ value, requests }: Link): number {
  if (value.isAmbient) return 3;
  if (requests.every(({ steps }) => steps.length === 0)) return 2;
  return value.isUnique ? 0 : 1;
}

/**
 * Finds the requests that have each value. A response that only repeats a known value, such as a search result, does
 * not link its request to that value.
 */
function linksOf(requests: readonly RequestSummary[]): Link[] {
  const links = new Map<string, Link>();
  for (const request of requests)
    for (const value of request.values.toSorted((one, other) => Number(other.isSent) - Number(one.isSent))) {
      const link = getOrCompute(links, value.text, () => ({
        value,
        requests: [request],
        issuer: value.isSent ? undefined : request,
        names: new Set<string>(),
        isConstant: false,
      }));
      if (value.isSent && link.requests.at(-1) !== request) link.requests.push(request);
      if (link.requests.at(-1) === request) link.names.add(value.name);
      if (value.isSent && (!link.value.isSent || (link.value.isAmbient && !value.isAmbient))) link.value = value;
    }
  const byName = groupBy([...links.values()], ({ value }) => value.name);
  for (const link of links.values())
    link.isConstant = link.issuer === undefined && byName.get(link.value.name)?.length === 1;
  return [...links.values()].filter(
    ({ requests: { length }, value, issuer }) => length > 1 && (value.isUnique || issuer !== undefined),
  );
}

/**
 * Whether several runs share the value, so that it must not join these groups. If joining would repeat just one step
 * too often, that is taken as a fault of one run. The groups are separate runs if it would repeat two steps too often,
 * or the only step that has a limit, or the first step with a value that may outlive a run.
 */
function isShared({ value, isConstant }: Link, groups: readonly Group[], start: number): boolean {
  const counts = new Map<Step, number>();
  const newlyExceeded = new Set<Step>();
  for (const group of groups)
    for (const [step, count] of group.counts) {
      const before = counts.get(step) ?? 0;
      counts.set(step, before + count);
      if (before > 0 && before + count > step.max) newlyExceeded.add(step);
    }
  if (newlyExceeded.size === 0) return false;
  const mayOutliveRun = value.isAmbient || !value.isUnique || isConstant;
  return (
    newlyExceeded.size >= Math.min(2, [...counts.keys()].filter(({ max }) => max < Infinity).length) ||
    (mayOutliveRun && [...newlyExceeded].some(({ first }) => first === start))
  );
}
