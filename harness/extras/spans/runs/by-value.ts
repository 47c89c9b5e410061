/** Groups the requests that carry the same value, such as a session ID, unless several runs share that value. */
import type { RequestSummary, Step } from './types.ts';
import { PATH, type EchoedValue } from '../../../core/checker/correlation/echoed-values.ts';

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
  /** Other values occur under its name. An API key has no such rivals. */
  varies: boolean;
  /** Another request of the issuer's step returned the value too. */
  isReissued: boolean;
  /** It was issued in an array. */
  readonly isListed: boolean;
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
export function groupByValue(requests: readonly RequestSummary[], links: readonly Link[]): Grouping {
  const groupOf = new Map(requests.map((request) => [request, groupWith(request)]));
  const totals = merged([...groupOf.values()]).counts;
  const tryJoin = (link: Link): boolean => {
    const groups = [...new Set(link.requests.flatMap((request) => groupOf.get(request) ?? []))];
    if (groups.length > 1 && isShared(link, groups, totals)) return false;
    const largest = groups.reduce((best, group) => (group.requests.length > best.requests.length ? group : best));
    if (groups.length > 1 || !link.value.isAmbient) largest.links.push(link);
    for (const group of groups) {
      if (group === largest) continue;
      absorb(largest, group);
      for (const request of group.requests) groupOf.set(request, largest);
    }
    return true;
  };
  const ranked = links.toSorted((a, b) => rankOf(a) - rankOf(b) || a.requests.length - b.requests.length);
  // Rejected values get a second try. A value that only a request and its retry have looks shared at first, but is
  // accepted once one of the two has joined its run.
  const shared = ranked.filter((link) => !tryJoin(link)).filter((link) => !tryJoin(link));
  return { groups: [...new Set(groupOf.values())], shared };
}

/** Moves the contents of the second group into the first. */
export function absorb(group: Group, other: Group): void {
  for (const request of other.requests) group.requests.push(request);
  for (const link of other.links) group.links.push(link);
  for (const [step, count] of other.counts) group.counts.set(step, (group.counts.get(step) ?? 0) + count);
}

/** A new group with the contents of these groups. */
export function merged(groups: readonly Group[]): Group {
  const all: Group = { requests: [], counts: new Map(), links: [] };
  for (const group of groups) absorb(all, group);
  return all;
}

/** Whether a value joined the group. */
export const isJoined = ({ links }: Group): boolean => links.length > 0;

/** A group of one request. */
export function groupWith(request: RequestSummary): Group {
  const counts = new Map<Step, number>();
  for (const step of request.steps) counts.set(step, Math.min(step.max, (counts.get(step) ?? 0) + 1));
  return { requests: [request], counts, links: [] };
}

/**
 * Ranks how reliably a value identifies a run, with 0 as the best: a placeholder of the diagram. A small number may be
 * equal by coincidence, and a list may hold the objects of other runs. A value that only undrawn requests have cannot be
 * recognized as shared until those requests have joined their runs. A cookie ranks last, because a stale one links the
 * end of one run to the start of the next.
 */
function rankOf({ value, requests, isListed }: Link): number {
  if (value.key !== undefined) return 0;
  if (value.isAmbient) return 4;
  if (requests.every(({ steps }) => steps.length === 0)) return 3;
  return value.isUnique && !isListed ? 1 : 2;
}

/** Values with the same identity are the same value. */
const identityOf = ({ key, text }: EchoedValue): string => (key === undefined ? text : `${key} ${text}`);

/**
 * Finds the requests that have each value. A response that only repeats a known value, such as a search result, does
 * not link its request to that value. With `names`, only values under one of these names count.
 */
export function linksOf(requests: readonly RequestSummary[], names?: ReadonlySet<string>): Link[] {
  const links = new Map<string, Link>();
  for (const request of requests)
    for (const value of request.values.toSorted((one, other) => Number(other.isSent) - Number(one.isSent))) {
      const isListed = value.isListed === true;
      if (isListed && request.steps.length === 0) continue;
      const link = links.getOrInsertComputed(identityOf(value), () => ({
        value,
        requests: [request],
        issuer: value.isSent ? undefined : request,
        names: new Set<string>(),
        varies: false,
        isReissued: false,
        isListed,
      }));
      const isNew = link.requests.at(-1) !== request;
      const isReissue = isNew && !value.isSent && request.steps.some((step) => link.issuer?.steps.includes(step));
      link.isReissued ||= isReissue;
      // Each request that returns the same list counts, so that a catalog is recognized as shared.
      if (isNew && (value.isSent || (isReissue && link.isListed))) link.requests.push(request);
      if (link.requests.at(-1) === request) link.names.add(value.name);
      if (value.isSent && (!link.value.isSent || (link.value.isAmbient && !value.isAmbient))) link.value = value;
    }
  const byName = Map.groupBy([...links.values()], ({ value }) => value.name);
  for (const link of links.values()) link.varies = (byName.get(link.value.name)?.length ?? 0) > 1;
  const isNamed = (link: Link): boolean =>
    names === undefined ||
    [...link.names].some((name) => names.has(name)) ||
    (link.value.key !== undefined && names.has(PATH));
  return [...links.values()]
    .filter(({ requests: { length }, value }) => length > 1 && value.isSent)
    .filter((link) => (link.value.isUnique || link.issuer !== undefined) && isNamed(link));
}

/**
 * Whether several runs share the value, so that it must not join these groups. If joining would repeat just one step
 * too often, that is taken as a fault of one run. The groups are separate runs if it would repeat two steps too often,
 * or any step with a value from a catalog, or the first step with a value that may outlive a run. They are also separate
 * if it would repeat the only step that has a limit, unless the recording has too many requests of that step anyway.
 */
function isShared(link: Link, groups: readonly Group[], totals: ReadonlyMap<Step, number>): boolean {
  const { value, issuer, varies, isListed, isReissued } = link;
  const counts = new Map<Step, number>();
  const newlyExceeded = new Set<Step>();
  for (const group of groups)
    for (const [step, count] of group.counts) {
      const before = counts.get(step) ?? 0;
      counts.set(step, before + count);
      if (before > 0 && before + count > step.max) newlyExceeded.add(step);
    }
  const [step] = newlyExceeded;
  if (step === undefined) return false;
  if (newlyExceeded.size > 1 || (isListed && isReissued)) return true;
  const mayOutliveRun = value.isAmbient || !value.isUnique || (issuer === undefined && !varies);
  if (mayOutliveRun && [...totals.keys()].every(({ first }) => first >= step.first)) return true;
  if ([...counts.keys()].some((other) => other !== step && other.max < Infinity)) return false;
  const runCount = runCountOf(new Map([...totals].filter(([other]) => other !== step)));
  return runCount === 0 || (counts.get(step) ?? 0) - step.max > (totals.get(step) ?? 0) - step.max * runCount;
}

/** How many runs these counts imply, by the steps that each run has equally often. Zero if there is no such step. */
export const runCountOf = (counts: ReadonlyMap<Step, number>): number =>
  Math.max(0, ...[...counts].map(([{ min, max }, count]) => (min === max ? Math.ceil(count / min) : 0)));
