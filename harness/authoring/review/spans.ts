/** The candidates and recorded paths of a diagram that is checked against spans, HTTP exchanges or native events. */
import type { Contract } from '../../diagrams/contract/index.ts';
import type { Diagram } from '../../diagrams/diagram/index.ts';
import { groupBy } from '../../base/collections/index.ts';
import { isUnsuccessful } from '../../checking/checker/index.ts';
import {
  guessFor,
  patternOf,
  rankCandidates,
  type CallNode,
  type CallTree as Requests,
  type Ranked,
  type Sample,
} from '../bind/index.ts';
import type { CallTree, RecordedOperation, RecordedPath, Suggested, Suggestions } from './types.ts';

const CANDIDATES_MAX = 5;
const PATHS_MAX = 5;
const CHILDREN_MAX = 40;
const DEPTH_MAX = 20;

/** The candidates of each call by its index, and the distinct request trees of the likely entry points. */
export function suggestForSpans(diagram: Diagram, contract: Contract, sample: Sample): Suggestions {
  const { tree, arrows } = rankCandidates({ diagram, sample }, guessFor(diagram, sample), contract);
  const likely = [...arrows.values()].flatMap(([first]) => first?.node ?? []);
  return {
    arrows: new Map([...arrows].map(([index, ranked]) => [index, suggestionsOf(tree, ranked)])),
    paths: pathsOf(tree, likely),
  };
}

const operationOf = (node: CallNode): RecordedOperation => ({
  value: patternOf(node, { kind: 'none' }),
  call: node.text,
  receiver: node.to,
});

/** The same operation in several requests is one candidate. */
function suggestionsOf({ roots }: Requests, ranked: readonly Ranked[]): Suggested {
  const keyOf = ({ node, participants }: Ranked): string => JSON.stringify([node.text, participants]);
  const best = new Map<string, Ranked>();
  for (const one of ranked) if (best.size < CANDIDATES_MAX && !best.has(keyOf(one))) best.set(keyOf(one), one);
  const candidates = [...best.values()].map(({ node, participants }) => ({
    ...operationOf(node),
    ...(participants.length > 0 && { participants: Object.fromEntries(participants) }),
    tests: [],
    testCount: new Set(node.events.map((event) => roots[event])).size,
  }));
  return { candidates, isGoodGuess: ranked[0]?.isSingledOut === true };
}

/** The trees of the requests that have these nodes. Each entry point gets its most frequent tree before any gets a second. */
function pathsOf(requests: Requests, likely: readonly CallNode[]): readonly RecordedPath[] {
  const children = groupBy([...requests.nodeOf.keys()], (event) => requests.parents[event]);
  const entries = new Set(likely.map(({ events: [first = -1] }) => requests.nodeOf.get(requests.roots[first] ?? -1)));
  return [...entries]
    .flatMap((entry) => {
      const paths = new Map<string, RecordedPath>();
      for (const tree of entry?.events.flatMap((event) => treesOf(requests, children, [event], 0)) ?? []) {
        const key = JSON.stringify(tree);
        paths.set(key, { tree, tests: [], count: (paths.get(key)?.count ?? 0) + 1 });
      }
      return [...paths.values()].sort((one, other) => other.count - one.count).map((path, rank) => ({ path, rank }));
    })
    .sort((one, other) => one.rank - other.rank)
    .slice(0, PATHS_MAX)
    .map(({ path }) => path);
}

function treesOf(
  requests: Requests,
  children: ReadonlyMap<number | undefined, readonly number[]>,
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
