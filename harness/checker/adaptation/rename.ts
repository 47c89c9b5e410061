/** Rewrites the span events of one trace in terms of the diagram's participants. */
import type { SourcedEvent, SpanFacts, TraceEvent } from '../../trace/index.ts';
import type { ArrowIndex } from './arrow-index.ts';
import type { Draft } from './batch.ts';
import { resolveParticipants, type Presence } from './participants.ts';

/** Copies the events, renames their participants and looks up their messages. */
export function draftsOf(index: ArrowIndex, presence: Presence, events: readonly SourcedEvent[]): Draft[] {
  const byId = new Map<string | undefined, Draft>();
  const drafts: Draft[] = [];
  for (const original of events) {
    const {
      source,
      line,
      event: { span, id, replyTo, parent },
    } = original;
    if (span === undefined) continue;
    const cause = byId.get(replyTo ?? parent);
    const draft: Draft = {
      event: copyOf(original.event, span),
      source,
      line,
      original,
      cause,
      messages: [],
      assumed: undefined,
      returnedMs: undefined,
      entry: undefined,
    };
    const { event } = draft;
    if (event.kind !== 'reply') renameRequest(index, presence, draft);
    else if (cause !== undefined) {
      event.from = cause.event.to;
      event.to = cause.event.from;
      cause.returnedMs = span.receiver.tickMs;
      draft.messages = index.replying(event, cause.messages);
    }
    if (id !== undefined) byId.set(id, draft);
    drafts.push(draft);
  }
  return drafts;
}

/** Copies field by field, so that all copies have one object shape. A spread makes every later step slower. */
function copyOf(event: TraceEvent, span: SpanFacts): Draft['event'] {
  const { seq, receivedSeq, from, to, kind, label, id, replyTo, parent, traceId, point, time, status, attributes } =
    event;
  const copy = {
    seq,
    receivedSeq,
    from,
    to,
    kind,
    label,
    id,
    replyTo,
    parent,
    traceId,
    point,
    time,
    status,
    attributes,
    span,
    isOutOfScope: undefined,
  };
  // The checker treats an undefined field like an absent one.
  return copy as Pick<typeof copy, 'seq' | 'from' | 'to' | 'kind' | 'label' | 'span'>;
}

function renameRequest(index: ArrowIndex, presence: Presence, draft: Draft): void {
  const { event, cause } = draft;
  const { from, to, assumed } = resolveParticipants(index, presence, event, event.span);
  event.from = from;
  event.to = to;
  draft.assumed = assumed;
  draft.messages = index.matching(event);
  if (event.point !== 'receive' || cause === undefined || draft.messages.length > 0) return;
  const direct = index.matching(event, cause.event.from);
  if (direct.length === 0 && index.lifelinesNamed(from).length > 0) return;
  // The diagram leaves the broker out, so the message goes from the producer to the consumer.
  draft.messages = direct;
  event.from = cause.event.from;
  event.point = 'both';
  event.span = { ...event.span, sender: cause.event.span.sender };
  event.time = cause.event.span.sender.tickMs;
  if (cause.event.parent === undefined) delete event.parent;
  else event.parent = cause.event.parent;
}
