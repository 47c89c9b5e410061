/** Walks span trees from causes to effects and collects the events of each trace. */
import type { SpanEvent } from '../events/index.ts';
import { isConsumer } from './operations/messaging.ts';
import type { SpanNode } from './operations/span-tree.ts';
import type { Clocks } from './clocks.ts';
import { failureOf } from './code-sites.ts';
import { delivery, incomingCall, outgoingCall, publish, selfMessage, type Context } from './events.ts';
import { streamMessage, withExchangeFacts } from './exchanges.ts';

interface Visit {
  readonly node: SpanNode;
  readonly context: Context;
  /** The publish through which a consumer was reached. */
  readonly producer?: SpanNode;
}

interface TraceEvents {
  readonly events: SpanEvent[];
  readonly consumers: Set<SpanNode>;
}

/** A batch consumer's work is repeated in the trace of each message, up to this many messages times child spans. */
const BATCH_COPIES_MAX = 100_000;

const isDelivered = ({ role, senders }: SpanNode): boolean => isConsumer(role) && senders.length > 0;

/** Returns the events of each trace, causes first. A consumer's events join the trace of the message that it consumed. */
export function collectEvents(nodes: readonly SpanNode[], clocks: Clocks): SpanEvent[][] {
  const traces = new Map<string, TraceEvents>();
  const reached = new Set<SpanNode>();
  const walk = (root: SpanNode, gap: Context['gap']): void => {
    const { traceId } = root.span;
    const trace = traces.get(traceId) ?? { events: [], consumers: new Set<SpanNode>() };
    traces.set(traceId, trace);
    const pending: Visit[] = [{ node: root, context: { clocks, traceId, parent: undefined, gap, within: undefined } }];
    for (let visit = pending.pop(); visit !== undefined; visit = pending.pop()) {
      if (isDelivered(visit.node)) reached.add(visit.node);
      expand(visit, trace, pending);
    }
  };
  for (const node of nodes) if (node.parent === undefined && !isDelivered(node)) walk(node, undefined);
  // Only links that form a cycle leave a consumer unreached.
  for (const node of nodes) if (isDelivered(node) && !reached.has(node)) walk(node, 'missing-parent');
  return [...traces.values()].map(({ events }) => events);
}

function expand({ node, context: outer, producer }: Visit, trace: TraceEvents, pending: Visit[]): void {
  const gap = gapOf(node) ?? outer.gap;
  const context = gap === outer.gap ? outer : { ...outer, gap };
  const events = eventsOf(node, producer, context);
  trace.events.push(...events);
  addFailure(node, events[0] ?? context.parent ?? trace.events.at(-1));
  const caused =
    events.length === 0
      ? context
      : { clocks: context.clocks, traceId: context.traceId, parent: events[0], gap: undefined, within: undefined };
  if (isConsumer(node.role)) {
    if (trace.consumers.has(node) || node.senders.length * node.children.length > BATCH_COPIES_MAX) return;
    trace.consumers.add(node);
  }
  const local = node.componentNames === undefined ? context : { ...context, within: events[0]?.event.id };
  const inner = node.role === 'server' || isConsumer(node.role) ? caused : local;
  for (const child of node.children)
    if (child.parent === node && !isDelivered(child)) pending.push({ node: child, context: inner });
  if (node.role === 'publish')
    for (const consumer of node.receivers.toReversed())
      pending.push({ node: consumer, context: caused, producer: node });
}

/** An event keeps this many errors of its spans. */
const FAILURES_MAX = 10;

function addFailure({ span }: SpanNode, sourced: SpanEvent | undefined): void {
  const failure = failureOf(span);
  if (failure === undefined || sourced === undefined) return;
  const { failures = [] } = sourced.event.span;
  if (failures.length < FAILURES_MAX) sourced.event.span = { ...sourced.event.span, failures: [...failures, failure] };
}

function gapOf({ isOrphan, senders, children }: SpanNode): Context['gap'] {
  if (isOrphan) return 'missing-parent';
  return senders.length > 1 && children.length > 0 ? 'batch' : undefined;
}

function eventsOf(node: SpanNode, producer: SpanNode | undefined, context: Context): readonly SpanEvent[] {
  switch (node.role) {
    case 'client':
      return node.receivers.length === 0 ? outgoingCall(node, context) : [];
    case 'server':
      return withExchangeFacts(incomingCall(node, context), node);
    case 'stream':
      return streamMessage(node, context);
    case 'publish':
      return [publish(node, context)];
    case 'receive':
    case 'process':
      return [delivery(node, producer?.span, context)];
    case 'internal':
      return [selfMessage(node, context)];
    case 'framework':
    case 'ignored':
      return [];
  }
}
