/** Without a diagram, only their direction says which messages of a plain log are replies. */
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import type { Grouped } from './groups.ts';
import { mapEvents } from './log-runs.ts';

/**
 * A reply is certain only if it directly follows its request, and each text keeps its kind. Between nodes that pipeline
 * their requests, or answer several times, every message is drawn as one-way.
 * The members of a group each answer once.
 */
export function withCertainReplies({ trace, names: groups }: Grouped): Trace {
  const pairOf = ({ from, to }: TraceEvent): string => [from, to].sort().join('\n');
  const latest = new Map<string, TraceEvent>();
  const kinds = new Map<string, TraceEvent['kind']>();
  const unpaired = new Set<string>();
  for (const { event } of trace.events.filter(
    (one) => ![one.event.from, one.event.to].some((end) => groups.includes(end)),
  )) {
    const conversation = `${event.traceId}\n${pairOf(event)}`;
    if (event.kind === 'reply' && latest.get(conversation)?.kind === 'reply') unpaired.add(pairOf(event));
    if (kinds.getOrInsertComputed(`${event.from}\n${event.to}\n${event.label}`, () => event.kind) !== event.kind)
      unpaired.add(pairOf(event));
    latest.set(conversation, event);
  }
  return mapEvents(trace, (event) =>
    event.isKindInferred && unpaired.has(pairOf(event)) ? { ...event, kind: 'async' } : event,
  );
}
