/** Rewrites the span events of one trace in terms of the diagram's participants. */
import type { SpanFacts, TraceEvent } from '../../../../core/trace/index.ts';
import type { ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import type { Draft } from '../batch.ts';
import type { FittedEvent } from './drawing.ts';
import type { Presence } from './participants.ts';
import { resolveEnds } from './stream-ends.ts';

/** Copies the events, renames their participants and looks up their messages. */
export function draftsOf(index: ArrowIndex, presence: Presence, events: readonly FittedEvent[]): Draft[] {
  const byId = new Map<string | undefined, Draft>();
  const drafts: Draft[] = [];
  for (const fitted of events) {
    const { span, id, replyTo, parent } = fitted.event;
    if (span === undefined) continue;
    const cause = byId.get(replyTo ?? parent);
    const draft = draftOf(fitted, span, cause);
    const { event } = draft;
    if (event.kind !== 'reply') renameRequest(index, presence, draft);
    else if (cause !== undefined) {
      event.from = cause.event.to;
      event.to = cause.event.from;
      draft.messages = index.replying(event, cause.messages);
    }
    if (id !== undefined) byId.set(id, draft);
    drafts.push(draft);
  }
  return drafts;
}

/** Copies an event into a draft. For a reply, it also sets `returnedMs` on the draft of the call. */
export function draftOf(fitted: FittedEvent, span: SpanFacts, cause: Draft | undefined): Draft {
  const { source, line, original = fitted } = fitted;
  if (fitted.event.kind === 'reply' && cause !== undefined) cause.returnedMs = span.receiver.tickMs;
  return {
    event: copyOf(fitted.event, span),
    source,
    line,
    original,
    cause,
    messages: [],
    assumed: undefined,
    returnedMs: undefined,
    entry: undefined,
  };
}

/**
 * Copies field by field, so that all copies have one object shape. A spread makes every later step slower. The copy also
 * has the fields that later steps set.
 */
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
    write: undefined,
    recorded: undefined,
    domain: undefined,
    receivedDomain: undefined,
    receivedTime: undefined,
  };
  // The checker treats an undefined field like an absent one.
  return copy as Pick<typeof copy, 'seq' | 'from' | 'to' | 'kind' | 'label' | 'span'>;
}

function renameRequest(index: ArrowIndex, presence: Presence, draft: Draft): void {
  const { event } = draft;
  const { from, to, assumed } = resolveEnds(index, presence, event, event.span);
  const { from: sender, to: receiver } = draft.original.event;
  // `recorded` keeps the original names for rules such as `forbid`. It is not set inside a tool or an agent, so that a
  // rule about the process does not apply to what the tool sends.
  const isOwn = event.span.within === undefined && sender !== receiver;
  if (isOwn && (sender !== from || receiver !== to)) event.recorded = { from: sender, to: receiver };
  event.from = from;
  event.to = to;
  draft.assumed = assumed;
  draft.messages = index.matching(event);
}
