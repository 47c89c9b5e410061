/** Corrects spans that end later than the operation that they record. */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import { isExchange } from '../../../../sources/span-files/span.ts';
import type { SpanNode, SpanTree } from './span-tree.ts';

/** Moves end times so that replies come when their callers received them. */
export function correctLateEnds({ nodes }: SpanTree): void {
  for (const node of nodes) {
    if (node.role === 'client' && node.owner?.role === 'server') coverLateChild(node.owner, node);
    if (node.role === 'client' && node.convention.isStreamed === true) endAtFirstTool(node);
  }
}

/**
 * Extends a server span over a child call that ended just after it. A call that was not awaited is different: it starts
 * just before the reply, so most of its time is after the server span's end.
 */
function coverLateChild(server: SpanNode, { span }: SpanNode): void {
  const { endMs, resource } = server.span;
  // A capture records the moment at which a response arrives, and not a later callback.
  if (isExchange(span) && isExchange(server.span)) return;
  const lateMs = span.endMs - endMs;
  if (lateMs <= 0 || lateMs > TOLERANCES.lateEndMs || resource.process !== span.resource.process) return;
  if (3 * lateMs <= endMs - span.startMs) server.span = { ...server.span, endMs: span.endMs };
}

/**
 * Ends a model call when its first tool starts. A framework may run the tool that a model asked for while the span of
 * the model's reply is still open.
 */
function endAtFirstTool(call: SpanNode): void {
  for (const { span, componentNames } of [...call.children, ...(call.parent?.children ?? [])])
    if (componentNames !== undefined && span.startMs > call.span.startMs && span.startMs < call.span.endMs)
      call.span = { ...call.span, endMs: span.startMs };
}
