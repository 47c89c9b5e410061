/** Connects consumer spans to the publishes that they consumed, by span link or by parent. */
import { other } from '../../../../core/operations/index.ts';
import type { Span } from '../../../../sources/span-files/span.ts';
import { roleOf, type Role } from './roles.ts';
import { isSameService, mayRestartTrace, type SpanNode, type SpanTree } from './span-tree.ts';

/** Whether spans of this role take a message from a broker. */
export const isConsumer = (role: Role | undefined): boolean => role === 'receive' || role === 'process';

/** The other traces that must be converted together with this span's trace, because it handles their messages or requests. */
export function linkedTraceIds(span: Span): string[] {
  if (span.links.length === 0) return [];
  const role = roleOf(span, other);
  if (!isConsumer(role) && role !== 'publish' && !mayRestartTrace(span)) return [];
  return span.links.map(({ traceId }) => traceId).filter((traceId) => traceId !== span.traceId);
}

/** Fills in `senders` and `receivers`, so that each delivery is represented by exactly one consumer span. */
export function connectConsumers({ nodes, find }: SpanTree): void {
  if (!nodes.some(({ role }) => role === 'publish' || isConsumer(role))) return;
  const linkedPublishes = ({ span }: SpanNode): SpanNode[] =>
    [
      ...new Set(
        span.links
          .flatMap((link) => find(link) ?? [])
          .map((node) => (node.role === 'ignored' ? (node.owner ?? node) : node)),
      ),
    ].filter(({ role }) => role === 'publish');
  // A batch `send` span links to one `create` span per message. Those are the publishes.
  const isSent = new Map<SpanNode, boolean>();
  for (const node of nodes) {
    const messages = node.role === 'publish' ? linkedPublishes(node) : [];
    if (messages.length > 0) node.role = 'ignored';
    for (const message of messages) isSent.set(message, isSent.get(message) === true || node.span.status !== 'error');
  }
  for (const [message, wasSent] of isSent) if (!wasSent) message.span = { ...message.span, status: 'error' };
  const consumers = nodes.filter(({ role }) => isConsumer(role));
  for (const node of consumers) {
    node.senders = linkedPublishes(node);
    if (node.senders.length === 0 && node.owner?.role === 'publish') node.senders = [node.owner];
    node.isOrphan = node.senders.length === 0 && (node.isOrphan || node.span.links.length > 0);
  }
  for (const node of consumers.filter(({ role }) => role === 'process')) connectProcess(node);
  for (const node of consumers.filter(({ role }) => role === 'receive')) connectReceive(node);
}

function connectProcess(node: SpanNode): void {
  const { owner, senders } = node;
  const isNested = owner !== undefined && isConsumer(owner.role) && isSameService(node, owner);
  if (isNested && senders.length === 0 && (owner.role === 'process' || owner.senders.length > 0)) {
    node.role = 'ignored';
    // A listener's span records its exception, and the client library's span around it often does not.
    if (node.span.status === 'error') owner.span = { ...owner.span, status: 'error' };
    return;
  }
  // A span around per-message spans only fetched the batch.
  if (isNested && owner.role === 'process') {
    owner.role = 'receive';
    for (const { receivers } of owner.senders) receivers.splice(receivers.indexOf(owner), 1);
  }
  for (const sender of senders) sender.receivers.push(node);
}

/** A `receive` span is the delivery only of messages that have no `process` span. An empty poll delivers nothing. */
function connectReceive(node: SpanNode): void {
  // The request that carried an empty poll may have a span of its own.
  const isEmpty = Number(node.span.attributes['messaging.batch.message_count']) === 0;
  const isRoot = !isEmpty && node.senders.length === 0 && node.span.kind === 'consumer' && node.children.length > 0;
  node.senders = node.senders.filter(
    ({ receivers }) => !receivers.some((one) => one.role === 'process' && isSameService(node, one)),
  );
  for (const sender of node.senders) sender.receivers.push(node);
  if (node.senders.length === 0 && (!isRoot || node.children.some(({ role }) => role === 'process')))
    node.role = 'ignored';
}
