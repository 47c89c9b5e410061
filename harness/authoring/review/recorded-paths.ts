/** The distinct requests and flows of a recording of spans, HTTP exchanges or native events, as trees. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { isUnsuccessful } from '../../core/checker/index.ts';
import { patternOf, type CallNode, type CallTree as Requests } from '../bind/index.ts';
import type { CallTree, RecordedOperation, RecordedPath } from './types.ts';

const PATHS_MAX = 5;
const CHILDREN_MAX = 40;
const DEPTH_MAX = 20;

type Children = ReadonlyMap<number | undefined, readonly number[]>;

/** What the review shows of a node. */
export const operationOf = (node: CallNode): RecordedOperation => ({
  value: patternOf(node, { kind: 'none' }),
  call: node.text,
  receiver: node.to,
});

/** The runs of a flow, or else the requests that have the `likely` nodes. */
export const pathsOf = (requests: Requests, likely: readonly CallNode[]): readonly RecordedPath[] =>
  (requests.flow === undefined ? requestPaths(requests, likely) : flowPaths(requests)).slice(0, PATHS_MAX);

/** Each entry point gets its most frequent tree before any gets a second. */
function requestPaths(requests: Requests, likely: readonly CallNode[]): RecordedPath[] {
  const children = Map.groupBy([...requests.nodeOf.keys()], (event) => requests.parents[event]);
  const entries = new Set(likely.map(({ events: [first = -1] }) => requests.nodeOf.get(requests.roots[first] ?? -1)));
  return [...entries]
    .flatMap((entry) => {
      const trees = entry?.events.flatMap((event) => treesOf(requests, children, [event], 0)) ?? [];
      return distinct(trees.map((tree) => ({ tree }))).map((path, rank) => ({ path, rank }));
    })
    .sort((one, other) => one.rank - other.rank)
    .map(({ path }) => path);
}

/** Each distinct run, with all its requests in order. */
function flowPaths(requests: Requests): RecordedPath[] {
  const { events, flow = [], nodeOf } = requests;
  const runs = [...Map.groupBy([...nodeOf.keys()], (event) => flow[event]?.run).values()];
  return distinct(
    runs.flatMap((run) => {
      const byId = new Map(run.map((event) => [events[event]?.id, event]));
      const children = Map.groupBy(run, (event) => byId.get(events[event]?.parent ?? ''));
      const [tree, ...later] = treesOf(requests, children, children.get(undefined) ?? [], 0);
      return tree === undefined ? [] : { tree, later };
    }),
  );
}

/** The most frequent first. */
const distinct = (paths: readonly Pick<RecordedPath, 'tree' | 'later'>[]): RecordedPath[] =>
  groupsOf(paths, (path) => JSON.stringify(path))
    .map((alike) => ({ ...alike[0], tests: [], count: alike.length }))
    .sort((one, other) => other.count - one.count);

function treesOf(
  requests: Requests,
  children: Children,
  events: readonly number[],
  depth: number,
): readonly CallTree[] {
  const trees: CallTree[] = [];
  for (const event of events) {
    const [node, reply] = [requests.nodeOf.get(event), requests.events[requests.replies.get(event) ?? -1]];
    if (node === undefined) continue;
    const inner = depth < DEPTH_MAX ? treesOf(requests, children, children.get(event) ?? [], depth + 1) : [];
    const tree: CallTree = {
      ...operationOf(node),
      times: 1,
      ...(reply !== undefined && isUnsuccessful(reply) && { hasFailed: true }),
      children: inner.slice(0, CHILDREN_MAX),
      ...(inner.length > CHILDREN_MAX && { omitted: inner.length - CHILDREN_MAX }),
    };
    const last = trees.at(-1);
    if (last === undefined || JSON.stringify({ ...last, times: 1 }) !== JSON.stringify(tree)) trees.push(tree);
    else trees[trees.length - 1] = { ...last, times: last.times + 1 };
  }
  return trees;
}
