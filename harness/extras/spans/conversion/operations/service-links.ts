/** Reads a parent link across services as a call, whatever the kinds of the spans. */
import { http, peerOf } from '../../conventions/index.ts';
import type { SpanKind } from '../../../../sources/span-files/span.ts';
import { isSameService, nodeOf, type SpanNode, type SpanTree } from './span-tree.ts';

/** Gives every call from another service a server span, by changing a span's kind or by inserting one. */
export function inferCalls(tree: SpanTree): void {
  const inserted = new Map<SpanNode, SpanNode[]>();
  for (const node of tree.nodes) {
    if (node.parent === undefined && node.role === 'internal' && node.convention === http) setKind(node, 'server');
    if (!node.children.some((child) => isUnannounced(child, node))) continue;
    const servers = groupsOf(node).flatMap((group) => receive(node, group) ?? []);
    if (servers.length > 0) inserted.set(node, servers);
  }
  if (inserted.size > 0) tree.nodes = tree.nodes.flatMap((node) => [node, ...(inserted.get(node) ?? [])]);
}

/** One process may report under two names if only one of its tracers has a service name. */
const isNamed = ({ span }: SpanNode): boolean => !span.resource.service.startsWith('unknown_service');

const isUnannounced = (child: SpanNode, parent: SpanNode): boolean =>
  !isSameService(child, parent) &&
  (child.role === 'internal' || child.role === 'client') &&
  isNamed(child) &&
  isNamed(parent);

/** The children that one call caused. A client span makes one call, while any other span may make several. */
function groupsOf(parent: SpanNode): SpanNode[][] {
  const children = parent.children.filter((child) => isUnannounced(child, parent));
  if (parent.role !== 'client') return children.map((child) => [child]);
  return parent.children.some(({ role }) => role === 'server') ? [] : [children];
}

/** Returns the server span that was inserted, if one was needed. */
function receive(parent: SpanNode, group: readonly SpanNode[]): SpanNode | undefined {
  const [latest] = group;
  if (latest === undefined) return undefined;
  if (group.length === 1 && (latest.role === 'internal' || isNamedAfterPeer(latest))) {
    setKind(latest, parent.role === 'publish' ? 'consumer' : 'server');
    return undefined;
  }
  // Without a client span, only a sidecar's outgoing request shows what the parent asked for.
  if (parent.role !== 'client' && latest.convention.peer !== 'service') return undefined;
  const { name, attributes } = parent.role === 'client' ? parent.span : latest.span;
  const server = nodeOf({
    ...latest.span,
    spanId: `${latest.span.spanId}-server`,
    name,
    kind: 'server',
    attributes,
    startMs: group.reduce((least, { span }) => Math.min(least, span.startMs), Infinity),
    endMs: group.reduce((most, { span }) => Math.max(most, span.endMs), -Infinity),
    status: group.length === 1 ? latest.span.status : 'unset',
  });
  server.parent = parent;
  server.children = [...group];
  for (const child of group) child.parent = server;
  parent.children = parent.children.flatMap((child) =>
    child === latest ? [server] : child.parent === parent ? [child] : [],
  );
  return server;
}

/** Some tracers record a client span under the name of the store that it calls. */
function isNamedAfterPeer({ span, convention, children }: SpanNode): boolean {
  if (children.length > 0 || convention === http) return false;
  const { name, aliases } = peerOf(convention, span.attributes, span.name);
  return name === '(unknown)' || [name, ...aliases].includes(span.resource.service);
}

function setKind(node: SpanNode, kind: Extract<SpanKind, 'server' | 'consumer'>): void {
  node.span = { ...node.span, kind };
  node.role = kind === 'server' ? 'server' : 'process';
  node.componentNames = undefined;
}
