/** Builds the tree of a trace's spans and decides which spans describe the same message. */
import { http, other, recognize, type Convention } from '../../conventions/index.ts';
import type { Span, SpanLink } from '../span.ts';
import { roleOf, type Role } from './roles.ts';

/** A span with its resolved references. */
export interface SpanNode {
  readonly span: Span;
  role: Role;
  parent: SpanNode | undefined;
  readonly children: SpanNode[];
  /** The nearest ancestor that is one end of a message. */
  owner: SpanNode | undefined;
  /** For a client, the server spans that handled it. For a publish, its consumers. */
  readonly receivers: SpanNode[];
  /** For a server, its client span. For a consumer, the publishes that it consumed. */
  senders: SpanNode[];
  /** Spans that add only their attributes to this one. */
  readonly merged: Span[];
  /** Whether an ancestor below the owner, or a linked span, was not recorded. */
  isOrphan: boolean;
  isVisited: boolean;
}

/** Finds the node of a span ID. */
export type SpanIndex = (link: SpanLink) => SpanNode | undefined;

/** Returns the distinct spans, parents first, in an order that does not depend on the input order. */
export function buildTree(spans: readonly Span[]): { readonly nodes: readonly SpanNode[]; readonly find: SpanIndex } {
  const traces = new Map<string, Map<string, SpanNode>>();
  for (const span of spans) {
    let byId = traces.get(span.traceId);
    if (byId === undefined) traces.set(span.traceId, (byId = new Map<string, SpanNode>()));
    const known = byId.get(span.spanId);
    if (known === undefined || compareSpans(span, known.span) > 0) byId.set(span.spanId, nodeOf(span));
  }
  const all: SpanNode[] = [];
  for (const byId of traces.values())
    for (const node of byId.values()) {
      node.parent = byId.get(node.span.parentSpanId ?? '');
      node.parent?.children.push(node);
      all.push(node);
    }
  const nodes = parentsFirst(all);
  for (const node of nodes) attach(node);
  return { nodes, find: ({ traceId, spanId }) => traces.get(traceId)?.get(spanId) };
}

const nodeOf = (span: Span): SpanNode => ({
  span,
  role: roleOf(span),
  parent: undefined,
  children: [],
  owner: undefined,
  receivers: [],
  senders: [],
  merged: [],
  isOrphan: false,
  isVisited: false,
});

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

function attach(node: SpanNode): void {
  const { parent, span } = node;
  const isDirect = parent !== undefined && isMessageEnd(parent);
  const owner = isDirect ? parent : parent?.owner;
  node.owner = owner;
  node.isOrphan = parent === undefined ? span.parentSpanId !== undefined : !isDirect && parent.isOrphan;
  if (owner !== undefined && isPartOf(node, owner)) {
    if (owner.role === 'server') owner.merged.push(span);
    node.role = 'ignored';
  } else if (isWrapper(node)) node.role = 'ignored';
  else if (node.role === 'server' && owner?.role === 'client') {
    owner.receivers.push(node);
    node.senders.push(owner);
  }
}

const isWithin = (inner: Span, outer: Span): boolean =>
  inner.resource.process === outer.resource.process && inner.startMs < outer.endMs && inner.endMs <= outer.endMs + 1;

/** Whether a second instrumentation layer recorded the owner's operation, such as the HTTP request under a gRPC call. */
function isPartOf({ role, span }: SpanNode, owner: SpanNode): boolean {
  if (role === 'framework') return true;
  if (!isWithin(span, owner.span)) return false;
  if (owner.role === 'server') return role === 'server';
  if (owner.role === 'publish')
    return role === 'client'
      ? conventionOf(span).peer !== 'store'
      : role === 'publish' && span.scope !== owner.span.scope;
  return owner.role === 'client' && role === 'client' && isTransport(span, owner.span);
}

const isTransport = (inner: Span, outer: Span): boolean =>
  conventionOf(inner) === http && conventionOf(outer).absorbsHttp === true;

const conventionOf = ({ attributes, name }: Span): Convention => recognize(attributes, name);

/** Whether a client span only wraps the real calls, as an ORM or a retrying HTTP client does. */
function isWrapper({ role, span, children }: SpanNode): boolean {
  if (role !== 'client' || children.length === 0 || children.some((child) => child.role === 'server')) return false;
  const convention = conventionOf(span);
  return children.some(
    (child) =>
      child.role === 'client' &&
      isWithin(child.span, span) &&
      (convention === other || (convention === conventionOf(child.span) && child.span.scope !== span.scope)),
  );
}
