/** Finds flows: requests with traces of their own that belong together, because they share values. */
import { isFromBrowser } from '../../extras/spans/adaptation/index.ts';
import { isUnsuccessful, valuesOf } from '../../core/checker/index.ts';
import { runsInSample } from '../../extras/spans/runs/index.ts';
import type { CallTree } from '../bind/index.ts';
import { EXTERNAL_CALLER } from '../../extras/spans/events/index.ts';
import type { Request } from './discover.ts';
import type { EntryPoint } from './entry-points.ts';
import { clustersOf, entriesIn, RUNS_MIN, type Group, type Visit } from './shared-values.ts';

/**
 * Entry points whose requests together form runs. Each run is stored as one request with several roots. The flow is
 * named after its first and last request.
 */
export interface Flow extends EntryPoint {
  readonly entries: readonly EntryPoint[];
  /** The sample's tree, with the requests that a server made nested in the request that it was handling. */
  readonly tree: CallTree;
}

/** A longer run is a whole session, such as a test suite with one login. */
const RUN_REQUESTS_MAX = 30;
/** The minimum share of a flow's runs that start alike, and the minimum share that have more than one request. */
const [ALIKE_SHARE_MIN, JOINED_SHARE_MIN] = [0.8, 0.25];

/** The flows among the `drawn` entry points. Each entry point is in at most one. */
export function flowsOf(tree: CallTree, entries: readonly EntryPoint[], drawn: ReadonlySet<EntryPoint>): Flow[] {
  const visits = entries
    .flatMap((entry) => entry.requests.flatMap((one) => visitOf(tree, one, drawn.has(entry) ? entry : undefined)))
    .sort((a, b) => a.startMs - b.startMs);
  const clusters = clustersOf(visits);
  const taken = new Set(clusters.flatMap((groups) => entriesIn(groups.flat())));
  return clusters.flatMap((groups) => {
    const joined = entriesIn(groups.flat());
    const others = [...drawn].filter((entry) => !taken.has(entry) && accompanies(tree, entry, groups));
    for (const entry of others) taken.add(entry);
    const runs = runsOf(visits, groups, [...joined, ...others]);
    return areAlike(runs) ? flowOf(tree, runs) : [];
  });
}

/**
 * Whether the runs resemble each other enough to be a flow. Requests may also share a value by chance, as those for one
 * product do. Such groups start at any entry point, and repeat requests at random.
 */
function areAlike(runs: readonly Group[]): boolean {
  const joined = runs.filter(({ length }) => length > 1);
  const isOneEntry = joined.filter((run) => entriesIn(run).length === 1).length * 2 > joined.length;
  const kinds = Map.groupBy(runs, (run) => (isOneEntry ? run.length : run[0]?.entry));
  if (joined.length < runs.length * JOINED_SHARE_MIN || runs.some(({ length }) => length > RUN_REQUESTS_MAX))
    return false;
  const isRepeated = !isOneEntry || (runs.length >= RUNS_MIN && runs.flat().length > runs.length * 1.5);
  return isRepeated && [...kinds.values()].some(({ length }) => length >= runs.length * ALIKE_SHARE_MIN);
}

function flowOf(tree: CallTree, runs: readonly Group[]): Flow[] {
  const nested = withServerCalls(tree, runs);
  const channels = new Set(entriesIn(runs.flatMap((run) => run.filter((one) => opensChannel(tree, one, run)))));
  const requests = runs.map((run) => requestOf(nested, run, channels)).filter(({ roots }) => roots.length > 0);
  const longest = runs.reduce((best, run) => (run.length > best.length ? run : best));
  const steps = longest.flatMap(({ entry, request }) =>
    entry && !channels.has(entry) && nested.parents[request.entry] === undefined ? [entry] : [],
  );
  const [first, last] = [steps[0], steps.at(-1)];
  if (first === undefined || last === undefined) return [];
  const label = first === last ? `${first.label} flow` : `${first.label} to ${last.label}`;
  return [{ label, receiver: first.receiver, requests, entries: entriesIn(runs.flat()), tree: nested }];
}

function visitOf({ events, replies }: CallTree, request: Request, entry: EntryPoint | undefined): Visit[] {
  const [call, reply] = [events[request.entry], events[replies.get(request.entry) ?? -1]];
  // `check` joins only spans and HTTP exchanges.
  if (call?.span === undefined || call.traceId === undefined || call.time === undefined) return [];
  const sent = request.events.flatMap((index) => events[index] ?? []).filter(({ kind }) => kind !== 'reply');
  const values = sent.flatMap((event) => valuesOf(event, undefined));
  const [startMs, endMs] = [call.time, reply?.time ?? call.time];
  const isFailed = reply !== undefined && isUnsuccessful(reply);
  return [{ traceId: call.traceId, startMs, endMs, kind: entry, values, isFailed, request, entry }];
}

/**
 * Whether an entry point whose requests share no value, such as a discovery request, is still a step of the flow. It is
 * if the flow's client calls it once per run.
 */
function accompanies({ events }: CallTree, { requests }: EntryPoint, groups: readonly Group[]): boolean {
  const call = events[requests[0]?.entry ?? -1];
  return (
    requests.length === groups.length &&
    (groups.length >= RUNS_MIN || call?.span?.isExchange === true) &&
    groups[0]?.some(({ request }) => events[request.entry]?.from === call?.from) === true
  );
}

/** Joins the requests as `check` will. A request that joins nothing, such as a refused one, is a run of its own. */
function runsOf(visits: Group, groups: readonly Group[], entries: readonly EntryPoint[]): Group[] {
  const wanted = new Set(entries);
  const own = visits.filter(({ entry }) => entry === undefined || wanted.has(entry));
  const mostOf = (kind: unknown): number =>
    groups.reduce((most, group) => Math.max(most, group.filter(({ entry }) => entry === kind).length), 1);
  return runsInSample(own, mostOf).flatMap(({ requests, isUnjoined }) => {
    const run = requests.filter(({ entry }) => entry !== undefined);
    return isUnjoined === true ? run.map((visit) => [visit]) : [run];
  });
}

/**
 * Whether the request is the `GET` of a stream that stays open during later requests. Its order relative to them
 * varies, so it gets no arrow.
 */
function opensChannel({ events }: CallTree, { request, startMs }: Visit, run: Group): boolean {
  const { span, attributes } = events[request.entry] ?? {};
  if (span?.stream !== 'opening' || attributes?.['http.request.method'] !== 'GET') return false;
  const lastMs = request.events.reduce((latest, index) => Math.max(latest, events[index]?.time ?? 0), 0);
  return run.some((other) => startMs < other.startMs && other.startMs < lastMs);
}

/**
 * Infers the senders that a HAR file does not name. If a request from something other than the browser occurs while a
 * server is handling the browser's request, that server is taken to have sent it.
 */
function withServerCalls(tree: CallTree, runs: readonly Group[]): CallTree {
  const [events, parents] = [[...tree.events], [...tree.parents]];
  for (const run of runs)
    for (const inner of run) {
      const { entry } = inner.request;
      const [call, replyAt] = [tree.events[entry], tree.replies.get(entry) ?? -1];
      if (call?.span?.isExchange !== true || call.from !== EXTERNAL_CALLER || isFromBrowser(call)) continue;
      const outer = run.findLast(({ request, startMs, endMs }) => {
        const open = tree.events[request.entry];
        const isAround = startMs <= inner.startMs && inner.startMs < endMs;
        return isAround && open !== undefined && isFromBrowser(open) && open.to !== call.to;
      })?.request.entry;
      const [server, reply] = [tree.events[outer ?? -1]?.to, tree.events[replyAt]];
      if (server === undefined) continue;
      [events[entry], parents[entry]] = [{ ...call, from: server }, outer];
      if (reply !== undefined) [events[replyAt], parents[replyAt]] = [{ ...reply, to: server }, outer];
    }
  return { ...tree, events, parents };
}

function requestOf({ parents }: CallTree, run: Group, channels: ReadonlySet<EntryPoint>): Request {
  const roots = run
    .flatMap(({ request, entry }) => (entry && channels.has(entry) ? request.roots.slice(1) : request.roots))
    .filter((root) => parents[root] === undefined);
  const requests = run.map(({ request }) => request);
  const [events, orphans] = [requests.flatMap((one) => one.events), requests.flatMap((one) => one.orphans)];
  return { roots, events, orphans, entry: roots[0] ?? -1 };
}
