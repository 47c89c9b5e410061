/** Builds the tree of a trace's spans. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import { memoizeShared, other, sharedLike, type Convention } from '../../../../core/operations/index.ts';
import { normalizeAttributes, recognize } from '../../conventions/index.ts';
import type { Span, SpanAttributes, SpanKind, SpanLink, SpanStatus } from '../../../../sources/span-files/span.ts';
import { isFramework, roleOf, type Role } from './roles.ts';

/** A span with its resolved references. The passes in `passes.ts` fill in and change the fields. */
export interface SpanNode {
  /** Its attributes include the current name of each older one. */
  span: Span;
  convention: Convention;
  role: Role;
  parent: SpanNode | undefined;
  /** The latest first. */
  children: SpanNode[];
  /** The nearest ancestor that is one end of a message. */
  owner: SpanNode | undefined;
  /** For a client, the server spans that handled it. For a publish, its consumers. */
  receivers: SpanNode[];
  /** For a server, its client span. For a consumer, the publishes that it consumed. */
  senders: SpanNode[];
  /** Spans that add only their attributes to this server span. */
  readonly merged: Span[];
  /** Other spans that recorded the operation of this client span. They add their labels. */
  readonly layers: SpanNode[];
  /** For an internal span, the names of the participant that it stands for, such as a tool. */
  componentNames: readonly string[] | undefined;
  /** The ID of the span that this operation was split from. */
  batch: string | undefined;
  /** The ID of a client span that covers this one and other attempts of its call. */
  attemptOf: string | undefined;
  isHousekeeping: boolean;
  /** Whether an ancestor below the owner, or a linked span, was not recorded. */
  isOrphan: boolean;
  isVisited: boolean;
}

/** The spans of linked traces. */
export interface SpanTree {
  /** Parents come before their children. */
  nodes: readonly SpanNode[];
  readonly find: SpanIndex;
}

/** Finds the node of a span ID. */
type SpanIndex = (link: SpanLink) => SpanNode | undefined;

/** Returns the distinct spans, parents first, in an order that does not depend on the input order. */
export function buildTree(spans: readonly Span[]): SpanTree {
  const traces = new Map<string, Map<string, SpanNode>>();
  for (const span of spans) {
    let byId = traces.get(span.traceId);
    if (byId === undefined) traces.set(span.traceId, (byId = new Map<string, SpanNode>()));
    const known = byId.get(span.spanId);
    if (known === undefined || compareSpans(span, known.span) > 0) byId.set(span.spanId, nodeOf(span));
  }
  const find: SpanIndex = ({ traceId, spanId }) => traces.get(traceId)?.get(spanId);
  const all: SpanNode[] = [];
  for (const byId of traces.values())
    for (const node of byId.values()) {
      node.parent = byId.get(node.span.parentSpanId ?? '') ?? restartedFrom(node, find);
      node.parent?.children.push(node);
      all.push(node);
    }
  for (const node of all) if (node.role === 'client' && node.children.length > 1) nestUnderServers(node);
  return { nodes: parentsFirst(all), find };
}

/**
 * Some libraries give the caller's span as the parent of all that they record. This moves a span under the server span
 * of its process: a second server span that ran during it, and the work that a span without a protocol started.
 */
function nestUnderServers(client: SpanNode): void {
  const servers = client.children
    .filter(({ role }) => role === 'server')
    .sort(
      ({ span: one }, { span: another }) =>
        one.startMs - another.startMs || another.endMs - one.endMs || compareSpans(one, another),
    );
  const isHost = (server: SpanNode, { role, span, convention }: SpanNode): boolean =>
    role === 'server'
      ? isWithin(span, server.span) && (convention === server.convention || convention === other)
      : server.convention === other &&
        span.resource.process === server.span.resource.process &&
        !isSameService(server, client) &&
        span.startMs >= server.span.startMs;
  client.children = client.children.filter((child) => {
    const earlier = child.role === 'server' ? servers.slice(0, servers.indexOf(child)) : servers;
    const host = earlier.findLast((server) => isHost(server, child));
    host?.children.push(child);
    child.parent = host ?? client;
    return host === undefined;
  });
}

/** Whether a server span starts a new trace, but links to the one that it came from. */
export const mayRestartTrace = ({ kind, parentSpanId, links }: Span): boolean =>
  kind === 'server' && parentSpanId === undefined && links.length === 1;

/** Middleware may move the rest of a request into a new trace. Its span is then a layer of the linked server span. */
function restartedFrom({ span }: SpanNode, find: SpanIndex): SpanNode | undefined {
  const linked = mayRestartTrace(span) && span.links[0] !== undefined ? find(span.links[0]) : undefined;
  return linked?.span.kind === 'server' && linked.span !== span && isWithin(span, linked.span) ? linked : undefined;
}

/** What a span is, apart from its place and time. */
const classify = memoizeShared((recorded: SpanAttributes, name: string, kind: SpanKind, status: SpanStatus) => {
  // Most spans of a web framework are middleware, whose attributes no convention reads.
  if (isFramework({ kind, attributes: recorded }))
    return { attributes: recorded, convention: other, role: 'framework' as const, componentNames: undefined };
  const attributes = sharedLike(recorded, normalizeAttributes(recorded));
  const convention = recognize(attributes, name);
  const role = roleOf({ kind, name, status, attributes }, convention);
  const componentNames = role === 'internal' ? convention.componentNames?.(attributes, name) : undefined;
  return { attributes, convention, role, componentNames };
});

/** A node without references. */
export function nodeOf(recorded: Span): SpanNode {
  const { attributes, convention, role, componentNames } = classify(
    recorded.attributes,
    recorded.name,
    recorded.kind,
    recorded.status,
  );
  const span = attributes === recorded.attributes ? recorded : { ...recorded, attributes };
  return {
    span,
    convention,
    role,
    parent: undefined,
    children: [],
    owner: undefined,
    receivers: [],
    senders: [],
    merged: [],
    layers: [],
    componentNames,
    batch: undefined,
    attemptOf: undefined,
    isHousekeeping: false,
    isOrphan: false,
    isVisited: false,
  };
}

const compareText = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

const compareSpans = (one: Span, other: Span): number =>
  Number(one.parentSpanId !== undefined) - Number(other.parentSpanId !== undefined) ||
  compareText(one.resource.process, other.resource.process) ||
  one.startMs - other.startMs ||
  one.endMs - other.endMs ||
  compareText(one.spanId, other.spanId);

const lastFirst = (one: SpanNode, other: SpanNode): number => compareSpans(other.span, one.span);

function parentsFirst(all: readonly SpanNode[]): SpanNode[] {
  const visited: SpanNode[] = [];
  const visit = (pending: SpanNode[]): void => {
    for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
      if (node.isVisited) continue;
      node.isVisited = true;
      visited.push(node);
      if (node.children.length > 1) node.children.sort(lastFirst);
      for (const child of node.children) pending.push(child);
    }
  };
  visit(all.filter(({ parent }) => parent === undefined).sort(lastFirst));
  // Spans whose parents form a cycle are treated as having a missing parent.
  if (visited.length < all.length)
    for (const node of all.toSorted(lastFirst).reverse()) {
      if (node.isVisited) continue;
      node.parent = undefined;
      visit([node]);
    }
  return visited;
}

/** Whether the span is one end of a message between two participants. */
export const isMessageEnd = ({ role }: SpanNode): boolean =>
  role !== 'internal' && role !== 'framework' && role !== 'ignored';

/** Whether the same service recorded both spans. */
export const isSameService = (one: SpanNode, other: SpanNode): boolean =>
  one.span.resource.service === other.span.resource.service;

/** Whether the first span ran during the second, in the same process. */
export const isWithin = (inner: Span, { resource, endMs, latestEndMs = endMs }: Span): boolean =>
  inner.resource.process === resource.process &&
  inner.startMs < latestEndMs &&
  inner.endMs <= latestEndMs + TOLERANCES.tickMs;
