/** Lays out the runs of a flow as a call tree, so that the search maps a flow as it maps a single request. */
import { isFromBrowser, isPageRequest } from '../../../extras/spans/adaptation/index.ts';
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { CallNode, CallTree, Item } from '../align/call-tree.ts';

/** The search reads this many kinds of run, runs of each kind, and requests of each run. */
const [VARIANTS_MAX, RUNS_MAX, ITEMS_MAX] = [3, 20, 300];

/** The tree of the most frequent variants, each a list of runs. Its events are listed run after run. */
export function runTreeOf(variants: readonly (readonly (readonly Item[])[])[]): CallTree {
  const runs = variants.slice(0, VARIANTS_MAX).flatMap((variant) => variant.slice(0, RUNS_MAX));
  const laidOut = runs.flatMap((items, run) =>
    items
      .slice(0, ITEMS_MAX)
      .flatMap((item) =>
        [item.event, ...(item.reply === undefined ? [] : [item.reply])].map((event) => ({ event, item, run })),
      )
      .sort((one, other) => timeOf(one.event, one.item) - timeOf(other.event, other.item)),
  );
  const [copies, nodeOf] = [new Map<CallNode | null, CallNode>(), new Map<number, CallNode>()];
  const [calls, replies] = [new Map<Item, number>(), new Map<number, number>()];
  for (const [index, { event, item }] of laidOut.entries()) {
    if (event === item.reply) {
      replies.set(calls.get(item) ?? -1, index);
      continue;
    }
    const parent = copies.get(item.node.parent) ?? null;
    const node = copies.getOrInsertComputed(item.node, (): CallNode => ({ ...item.node, parent, events: [] }));
    node.events.push(index);
    nodeOf.set(index, node);
    calls.set(item, index);
  }
  return {
    events: laidOut.map(({ event }) => event),
    shapes: laidOut.map(({ item }) => item.node.shape),
    nodes: [...copies.values()],
    nodeOf,
    parents: [],
    roots: laidOut.map(({ item }, index) => calls.get(item) ?? index),
    replies,
    flow: laidOut,
  };
}

const timeOf = ({ time = 0 }: TraceEvent, item: Item): number => Math.max(time, item.event.time ?? 0);

/**
 * The other ways to draw the requests of a flow: as a redirect from one server to another, as the page that a server
 * shows, or with a server in place of a client that the recording does not name.
 */
export function otherReadings({ nodes, flow }: CallTree): readonly CallNode[] {
  if (flow === undefined) return [];
  const servers = new Set(nodes.flatMap(({ kind, to }) => (kind === 'call' && to !== EXTERNAL_CALLER ? [to] : [])));
  return nodes.flatMap((request): CallNode[] => {
    const { from, to } = request;
    const items = request.events.flatMap((event) => flow[event]?.item ?? []);
    const redirectors = new Set(items.flatMap(({ redirectedBy = to }) => (redirectedBy === to ? [] : [redirectedBy])));
    const mayBeServer = items.some(({ event }) => event.span?.isExchange === true && !isFromBrowser(event));
    const clients = mayBeServer ? [...servers].filter((server) => server !== from && server !== to) : [];
    const reading = (as: 'redirect' | 'page' | 'server', ends: Partial<CallNode>): CallNode => ({
      ...request,
      ...ends,
      reading: { as, request },
    });
    return [
      ...[...redirectors].map((server) => reading('redirect', { from: server, kind: 'async' })),
      ...(items.some(isPage) ? [reading('page', { from: to, to: from, kind: 'async' })] : []),
      ...(from === EXTERNAL_CALLER ? clients.map((server) => reading('server', { from: server })) : []),
      ...(to === EXTERNAL_CALLER ? clients.map((server) => reading('server', { to: server })) : []),
    ];
  });
}

/** Whether a browser asked for a page, and got it. */
export const isPage = ({ event, reply }: Item): boolean => isPageRequest(event) && reply?.status === 200;
