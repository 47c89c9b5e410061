/** Divides a sample into runs without a diagram, and lists what happened in each. */
import { groupsInSample, runsInSample, type SampleRequest } from '../../../extras/spans/runs/index.ts';
import { isFromBrowser, isRedirect } from '../../../extras/spans/adaptation/index.ts';
import { isUnsuccessful, valuesOf } from '../../../core/checker/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { CallNode, CallTree, Item } from '../align/call-tree.ts';
import { isHealthCheck } from '../align/scoring.ts';

/** Runs that have the same sequence of requests. */
type Variant = readonly (readonly Item[])[];

/** One way to divide the sample. The most frequent variant comes first. */
export interface Division {
  readonly variants: readonly Variant[];
  /** The names of the shared values, such as an ID or a cookie, that link the requests of a run. */
  readonly joinedBy: readonly string[];
}

type Trace = SampleRequest & { readonly kind: CallNode; readonly events: readonly number[] };

/**
 * The plausible ways to divide the sample into runs. A repeated request may start a second run or continue the first.
 */
export function divisionsOf(tree: CallTree): Division[] {
  const traces = tracesOf(tree);
  const counts = [...countBy(traces.map(({ kind }) => kind)).values()];
  const common = [...countBy(counts)].sort((a, b) => b[1] - a[1] || b[0] - a[0]).map(([count]) => count);
  const joined = groupsInSample(traces, ({ value, varies }) => value.isUnique && varies);
  const runCounts = new Set([joined.length, ...common.slice(0, 3), 1].filter((count) => count > 0));
  return [...runCounts].map((runCount) => divide(tree, traces, runCount));
}

/** The names of the values that join requests, however the sample is divided. */
export const joiningNamesOf = (tree: CallTree): string[] => [
  ...new Set(divisionsOf(tree).flatMap(({ joinedBy }) => joinedBy)),
];

const countBy = <Key>(keys: readonly Key[]): Map<Key, number> =>
  new Map([...Map.groupBy(keys, (key) => key)].map(([key, { length }]) => [key, length]));

function tracesOf({ events, nodeOf, replies }: CallTree): Trace[] {
  const byTrace = Map.groupBy([...nodeOf.keys()], (event) => events[event]?.traceId);
  return [...byTrace.values()]
    .flatMap((own): Trace[] => {
      const [root = -1] = own;
      const [node, reply] = [nodeOf.get(root), events[replies.get(root) ?? -1]];
      if (node === undefined || isHealthCheck(node.text)) return [];
      const startMs = events[root]?.time ?? 0;
      const values = own.flatMap((index) => events[index] ?? []).flatMap((event) => valuesOf(event, undefined));
      const isFailed = reply !== undefined && isUnsuccessful(reply);
      const endMs = reply?.time ?? startMs;
      return [{ traceId: String(root), startMs, endMs, values, isFailed, kind: node, events: own }];
    })
    .sort((one, other) => one.startMs - other.startMs);
}

function divide(tree: CallTree, traces: readonly Trace[], runCount: number): Division {
  const counts = countBy(traces.map(({ kind }) => kind));
  // A request that most runs lack, such as discovery at start-up, is not a step of the flow.
  const runs = runsInSample(traces, (kind) => {
    const count = counts.get(kind) ?? 0;
    return count * 2 < runCount ? 0 : Math.ceil(count / runCount);
  });
  const joined = runs.filter(({ joinedBy }) => joinedBy.length > 0);
  const certain = joined.filter(({ guessed }) => guessed.length < 2);
  const variants = new Map<string, Item[][]>();
  for (const { requests } of [certain, joined].find(({ length }) => length > 0) ?? runs) {
    const items = itemsOf(tree, requests);
    variants.getOrInsertComputed(items.map(({ node }) => `${node.to} ${node.text}`).join('\n'), () => []).push(items);
  }
  const sizeOf = (variant: Variant): number => variant.length * (variant[0]?.length ?? 0);
  return {
    variants: [...variants.values()].sort((one, other) => sizeOf(other) - sizeOf(one)),
    joinedBy: [...new Set(joined.flatMap(({ joinedBy }) => joinedBy.map(({ name }) => name)))],
  };
}

function itemsOf({ events, nodeOf, replies }: CallTree, traces: readonly Trace[]): Item[] {
  const items = traces
    .flatMap((trace) => trace.events)
    .flatMap((index) => {
      const [event, node] = [events[index], nodeOf.get(index)];
      return event && node ? [{ event, node, reply: events[replies.get(index) ?? -1] }] : [];
    })
    .sort((one, other) => (one.event.time ?? 0) - (other.event.time ?? 0));
  const requests = items.filter(({ event }) => event.parent === undefined && event.span?.stream !== 'message');
  return items.map((item) => {
    const { event } = item;
    const earlier = requests.slice(0, Math.max(0, requests.indexOf(item)));
    const previous = earlier.findLast((one) => clientOf(one.event) === clientOf(event));
    const isUnknown = event.from === EXTERNAL_CALLER && !isFromBrowser(event);
    const open = earlier.findLast((one) => one.event.to !== event.to && (one.reply?.time ?? 0) > (event.time ?? 0));
    return {
      ...item,
      redirectedBy: isRedirect(previous?.reply) ? previous?.event.to : undefined,
      during: isUnknown ? open?.event.to : undefined,
    };
  });
}

/** Identifies a client by its name and user agent. */
export const clientOf = ({ from, attributes }: TraceEvent): string =>
  `${from} ${String(attributes?.['user_agent.original'] ?? '')}`;
