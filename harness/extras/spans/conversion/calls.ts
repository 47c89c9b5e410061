/** Converts recorded calls. Each span is already one operation, and all times of a trace come from one clock. */
import { call, CALL, labelsOf, normalizeAttributes, peerOf, readCall, recognize } from '../conventions/index.ts';
import { memoizeShared, sharedLike } from '../../../core/operations/index.ts';
import { EXTERNAL_CALLER, type SpanEvent } from '../events/index.ts';
import type { SourcedEvent, SpanFacts } from '../../../core/trace/index.ts';
import type { Span, SpanAttributes } from '../../../sources/span-files/span.ts';
import { statusOf } from './descriptions.ts';

/** Whether `--calls` recorded the span. */
export const isRecordedCall = ({ attributes }: Span): boolean => attributes[CALL] !== undefined;

const describe = memoizeShared((recorded: SpanAttributes, name: string, service: string) => {
  const attributes = sharedLike(recorded, normalizeAttributes(recorded));
  const convention = recognize(attributes, name);
  const { role, owners = [], file, module, library, receiver = [] } = readCall(attributes) ?? {};
  const [label = name, ...labels] = new Set([...labelsOf(convention, attributes, name), name]);
  const peer = convention === call || role === 'request' ? undefined : peerOf(convention, attributes, name);
  const callee = peer?.name ?? owners[0] ?? file ?? module ?? library ?? receiver.at(-1) ?? service;
  // Events are ordered by `seq` alone, so their ends need no times of their own.
  const sender = { clock: service, tickMs: 0 };
  const facts: SpanFacts = {
    protocol: convention.protocol,
    convention: convention.name === convention.protocol ? undefined : convention.name,
    labels,
    sender,
    receiver: peer === undefined ? sender : { ...sender, aliases: [peer.name, ...peer.aliases] },
    isHousekeeping: convention.isHousekeeping?.(attributes, name),
  };
  const [succeeded, failed] = [false, true].map((isFailed) => ({ ...facts, labels: [], failed: isFailed }));
  return { attributes, label, callee, facts, succeeded, failed };
});

/** The call and the reply of each span, in the order of their times. A call that never ended has no reply. */
export function convertCalls(spans: readonly Span[], firstSeq: number): SourcedEvent[] {
  const calls = new Map<string | undefined, SpanEvent['event']>();
  const events: SpanEvent[] = [];
  for (const span of spans.toSorted((one, other) => one.startMs - other.startMs)) {
    const { traceId, spanId, parentSpanId, source, line } = span;
    const facts = describe(span.attributes, span.name, span.resource.service);
    const { attributes, label, callee: to } = facts;
    const id = `${traceId}-${spanId}`;
    const outer = calls.get(parentSpanId);
    const from = outer?.to ?? EXTERNAL_CALLER;
    const event: SpanEvent['event'] = {
      seq: 0,
      from,
      to,
      kind: 'call',
      label,
      id,
      traceId,
      time: span.startMs,
      attributes,
      span: facts.facts,
    };
    if (parentSpanId !== undefined) event.parent = outer?.id ?? `${traceId}-${parentSpanId}`;
    calls.set(spanId, event);
    events.push({ event, source, line });
    if (readCall(attributes)?.isOpen === true) continue;
    const status = statusOf(attributes);
    const isFailed = span.status === 'error';
    const reply: SpanEvent['event'] = {
      seq: 0,
      from: to,
      to: from,
      kind: 'reply',
      replyTo: id,
      traceId,
      time: span.endMs,
      attributes,
      label: status?.label ?? (isFailed ? String(attributes['error.type'] ?? 'error') : 'OK'),
      span: (isFailed ? facts.failed : facts.succeeded) ?? facts.facts,
    };
    if (status !== undefined) reply.status = status.code;
    events.push({ event: reply, source, line });
  }
  events.sort((one, other) => (one.event.time ?? 0) - (other.event.time ?? 0));
  // The checker may place the end of a middleware between two events.
  for (const [at, { event }] of events.entries()) event.seq = firstSeq + 2 * at;
  return events;
}
