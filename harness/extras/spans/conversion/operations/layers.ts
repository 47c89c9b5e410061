/** Merges the spans that several instrumentation layers record for one operation. */
import { http } from '../../conventions/index.ts';
import { other } from '../../../../core/operations/index.ts';
import { STATEMENT_EVENT } from '../../../../sources/span-files/span.ts';
import { pausedAround } from './pauses.ts';
import { isConnectionSetUp } from './roles.ts';
import { isMessageEnd, isWithin, type SpanNode, type SpanTree } from './span-tree.ts';

/**
 * Finds each span's `owner`, merges the spans that recorded the same operation as their owner, and pairs client spans
 * with server spans.
 */
export function mergeNestedLayers({ nodes }: SpanTree): void {
  for (const node of nodes) {
    const { parent, span } = node;
    const isDirect = parent !== undefined && isMessageEnd(parent);
    const owner = isDirect ? parent : parent?.owner;
    node.owner = owner;
    node.isOrphan = parent === undefined ? span.parentSpanId !== undefined : !isDirect && parent.isOrphan;
    if (owner !== undefined && isPartOf(node, owner)) {
      if (owner.role === 'server' && node.role !== 'client') owner.merged.push(span);
      if (owner.role === 'client' && node.role === 'client') owner.layers.push(...node.layers, node);
      node.role = 'ignored';
    } else if (node.role === 'client') unwrap(node);
    else if (node.role === 'server' && owner?.role === 'client') {
      owner.receivers.push(node);
      node.senders.push(owner);
    } else if (node.role === 'internal' && node.convention.internalSpan === 'request' && owner?.role === 'server')
      owner.merged.push(span);
  }
}

/** Whether a second instrumentation layer recorded the owner's operation, such as the HTTP request under a gRPC call. */
function isPartOf(node: SpanNode, owner: SpanNode): boolean {
  const { role, span, convention } = node;
  if (role === 'framework') return true;
  if (node.parent !== undefined && isInitialization(node, node.parent)) return true;
  // Some libraries give their internal spans the kind server.
  if (
    role === 'server' &&
    convention === other &&
    owner.convention !== other &&
    node.parent?.span.resource.process === span.resource.process
  )
    return true;
  if (!isWithin(span, owner.span)) return false;
  if (owner.role === 'server') return role === 'server';
  if (owner.role === 'publish')
    return role === 'client' ? convention.peer !== 'store' : role === 'publish' && span.scope !== owner.span.scope;
  if (owner.role !== 'client' || role !== 'client') return false;
  return (convention === http && owner.convention.absorbsHttp === true) || isSameOperation(node, owner);
}

/** A driver's queries while it opens a connection, which may include a transaction. */
const isInitialization = ({ span, convention }: SpanNode, parent: SpanNode): boolean =>
  isConnectionSetUp(parent.span) &&
  isWithin(span, parent.span) &&
  convention.isHousekeeping?.(span.attributes, span.name) === true;

/**
 * Whether an inner span recorded the same operation as `outer`. For a store, the two must come from different
 * libraries, because one library may really run a statement twice, as a batch does.
 */
const isSameOperation = ({ span }: SpanNode, outer: SpanNode): boolean =>
  (span.scope !== outer.span.scope || outer.convention.peer !== 'store') &&
  outer.convention.isSameOperation?.(outer.span.attributes, span.attributes) === true;

/** Ignores a client span that only wraps the real calls, as an ORM or a retrying HTTP client does. */
function unwrap(node: SpanNode): void {
  const { span, convention, children } = node;
  if (children.length === 0 || children.some(({ role }) => role === 'server')) return;
  const calls = children.filter((child) => child.role === 'client' && isWithin(child.span, span));
  const isWrapped = (call: SpanNode): boolean =>
    convention === other ||
    (convention === call.convention && call.span.scope !== span.scope && convention.isStreamed !== true);
  if (!calls.some(isWrapped)) return;
  node.role = 'ignored';
  // The wrapper describes its only call, or the last of several attempts.
  const [last] = calls;
  if (last === undefined || (calls.length > 1 && calls.some((call) => call.convention !== http))) return;
  last.layers.push(...node.layers, node);
  if (span.status === 'error') last.span = { ...last.span, status: 'error' };
  if (calls.length > 1) for (const call of calls) call.attemptOf = span.spanId;
}

/** Merges a client span into an enclosing sibling from another library, as with SQLAlchemy and its driver. */
export function mergeSiblingLayers({ nodes }: SpanTree): void {
  const calls = nodes.filter(({ role }) => role === 'client');
  if (new Set(calls.map(({ span }) => span.scope)).size < 2) return;
  let open: SpanNode[] = [];
  for (const [index, node] of calls.sort(byProcessAndStart).entries()) {
    const { span } = node;
    open = open.filter((one) => one.span.resource.process === span.resource.process && one.span.endMs > span.startMs);
    const isTwin = (one: SpanNode): boolean =>
      one.owner === node.owner &&
      [one, ...one.layers].every((layer) => layer.span.scope !== span.scope) &&
      isSameOperation(node, one);
    const outer =
      open.findLast((one) => isWithin(span, one.span) && isTwin(one)) ?? pausedAround(span, calls[index - 1], isTwin);
    if (outer === undefined) {
      if (node.convention.isSameOperation !== undefined) open.push(node);
      continue;
    }
    node.role = 'ignored';
    // An ORM's span also covers the `BEGIN` that precedes the query.
    outer.span = { ...outer.span, startMs: span.startMs };
    outer.layers.push(...node.layers, node);
    outer.receivers.push(...node.receivers);
    for (const receiver of node.receivers) receiver.senders = [outer];
  }
}

/** Ignores a statement from a span event if a span of that process records the same one. */
export function mergeStatementEvents({ nodes }: SpanTree): void {
  if (!nodes.some(({ span }) => span.scope === STATEMENT_EVENT)) return;
  const keyOf = ({ span, convention }: SpanNode): string =>
    `${span.resource.process} ${convention.labels(span.attributes, span.name)[0] ?? ''}`;
  const recorded = new Set(
    nodes.filter(({ role, span }) => role === 'client' && span.scope !== STATEMENT_EVENT).map(keyOf),
  );
  for (const node of nodes) if (node.span.scope === STATEMENT_EVENT && recorded.has(keyOf(node))) node.role = 'ignored';
}

function byProcessAndStart({ span: one }: SpanNode, { span: another }: SpanNode): number {
  if (one.resource.process !== another.resource.process)
    return one.resource.process < another.resource.process ? -1 : 1;
  return one.startMs - another.startMs || another.endMs - one.endMs;
}

/** A tool that is called on an MCP server, or that two libraries record, is one operation: the inner span. */
export function mergeComponents({ nodes }: SpanTree): void {
  const components = nodes.filter(({ componentNames }) => componentNames !== undefined);
  if (components.length === 0) return;
  const byName = new Map<string | undefined, SpanNode[]>();
  for (const node of components) {
    const name = node.componentNames?.[0];
    byName.set(name, [...(byName.get(name) ?? []), node]);
  }
  for (const inner of nodes) {
    const { span, convention, role, parent, owner } = inner;
    if (convention.componentNames === undefined || (role !== 'client' && role !== 'internal')) continue;
    // Some libraries do not make their spans the parent of the calls inside them.
    const outer = convention
      .labels(span.attributes, span.name)
      .flatMap((label) => byName.get(label) ?? [])
      .find(
        (one) =>
          one.role === 'internal' &&
          (one === parent || (role === 'client' && one.owner === owner)) &&
          one.span.startMs <= span.startMs &&
          isWithin(span, one.span),
      );
    if (outer === undefined) continue;
    outer.componentNames = undefined;
    outer.role = 'ignored';
  }
}
