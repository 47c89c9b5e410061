/** A trace with trace IDs but no parents still shows which request a node was handling when it sent a message. */
import { inferredId, type Trace, type TraceEvent } from '../../core/trace/index.ts';

/**
 * Nests each message in the latest call that its sender got in the same trace, an open one if there is one. Otherwise a
 * fan-out would be drawn beside its request, and not inside it.
 */
export function withInferredParents(trace: Trace): Trace {
  if (!trace.events.every(({ event }) => lacksOnlyParent(event))) return trace;
  const calls = new Map<string, { readonly open: TraceEvent[]; latest?: TraceEvent }>();
  const callsTo = (node: string, { traceId }: TraceEvent): { readonly open: TraceEvent[]; latest?: TraceEvent } =>
    calls.getOrInsertComputed(`${traceId}\n${node}`, () => ({ open: [] }));
  const events = trace.events.map((sourced) => {
    const event = { id: inferredId(sourced.event.seq), ...sourced.event };
    const { open, latest } = callsTo(event.from, event);
    if (event.kind === 'reply') {
      close(open, event);
      return sourced;
    }
    const parent = (open.at(-1) ?? latest)?.id;
    if (event.kind === 'call') callsTo(event.to, event).open.push((callsTo(event.to, event).latest = event));
    return { ...sourced, event: parent === undefined ? event : { ...event, parent } };
  });
  return { ...trace, events };
}

const lacksOnlyParent = ({ traceId, parent, span, domain }: TraceEvent): boolean =>
  traceId !== undefined && (parent ?? span ?? domain) === undefined;

function close(open: TraceEvent[], { to }: TraceEvent): void {
  const at = open.findLastIndex(({ from }) => from === to);
  if (at >= 0) open.splice(at, 1);
}
