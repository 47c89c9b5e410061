/**
 * Finds spans that may have ended later than recorded. Since version 1.9, the JavaScript SDK starts a span at `Date.now()`,
 * and measures its length from a `performance.now()` that it reads next. If the process is paused between the two readings,
 * the span's end is too early by the length of the pause. The start is never too late, and neither is the end.
 */
import { TOLERANCES } from '../../../../core/trace/index.ts';
import { hostOf, isExchange, isJavaScript, type Span } from '../../../../sources/span-files/span.ts';
import type { SpanNode, SpanTree } from './span-tree.ts';

/** Sets `latestEndMs` on each span that is outlasted by its work, if a pause can account for some of the difference. */
export function boundPauses({ nodes }: SpanTree): void {
  const outlasted = new Set<SpanNode>();
  for (const { span, parent } of nodes)
    for (let outer = parent; outer !== undefined && outlasts(span, outer.span); outer = outer.parent) {
      if (isJavaScript(outer.span.resource) && !isExchange(outer.span)) outlasted.add(outer);
      if (outer.span.kind !== 'internal') break;
    }
  for (const node of outlasted) {
    const pauseMs = longestPauseMs(node);
    if (pauseMs > 0) node.span = { ...node.span, latestEndMs: node.span.endMs + pauseMs };
  }
}

/**
 * A pause is over before the first child starts, and a caller waits through it. So a server span of 0-10 whose first child
 * starts at 6 may have ended at 16, but only at 12 if its client span took 12 ms.
 */
function longestPauseMs({ span, parent, children }: SpanNode): number {
  const starts = children.filter((child) => sharesClock(child.span, span)).map((child) => child.span.startMs);
  if (starts.length === 0) return 0;
  const idleMs = starts.reduce((first, startMs) => Math.min(first, startMs)) - span.startMs;
  const isAwaited = span.kind === 'server' && parent?.span.kind === 'client';
  return isAwaited ? Math.min(idleMs, durationOf(parent.span) - durationOf(span)) : idleMs;
}

/**
 * Returns `previous`, the call that started last before `span`, if it `isTwin` and would have covered `span` after a pause.
 * Its end then moves to that of `span`. For example, an ORM's span of 0-10 may belong to a driver's of 20-28.
 */
export function pausedAround(
  span: Span,
  previous: SpanNode | undefined,
  isTwin: (node: SpanNode) => boolean,
): SpanNode | undefined {
  if (previous?.role !== 'client' || previous.span.resource.process !== span.resource.process) return undefined;
  if (!isJavaScript(span.resource) || durationOf(span) > durationOf(previous.span) || !isTwin(previous))
    return undefined;
  previous.span = { ...previous.span, endMs: span.endMs };
  return previous;
}

const outlasts = (inner: Span, outer: Span): boolean => inner.endMs > outer.endMs + TOLERANCES.tickMs;

const durationOf = ({ startMs, endMs }: Span): number => endMs - startMs;

const sharesClock = ({ resource: one }: Span, { resource: other }: Span): boolean =>
  (hostOf(one) ?? one.process) === (hostOf(other) ?? other.process);
