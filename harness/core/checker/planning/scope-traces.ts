/** Marks the requests that a diagram does not describe, even if they share an inner call with it. */
import { messagesIn } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { callsOfReplies } from '../matching/call-pairs.ts';
import { perContract } from '../matching/per-contract.ts';
import { statusFits } from '../matching/status.ts';
import { messageText } from '../summary/arrow-names.ts';
import type { Warnings } from '../summary/counted.ts';
import { arrowIndexOf } from './arrow-index.ts';
import type { Plan } from './plan.ts';

/** A plan, and where its warnings go. */
interface Scoping {
  readonly plan: Plan;
  readonly warnings: Warnings;
}

/** Native events with their trace IDs and marks. They must include every event of each of their trace IDs. */
export function scopedEvents(batch: Scoping, events: readonly SourcedEvent[]): readonly SourcedEvent[] {
  if (batch.plan.shape === 'flow') return events;
  const traced = inheritTraceIds(events);
  return batch.plan.shape === 'tree' ? scopeTraces(batch, traced) : traced;
}

/** An event without a trace ID belongs to the trace of its call or parent. */
function inheritTraceIds(events: readonly SourcedEvent[]): readonly SourcedEvent[] {
  if (events.every(({ event }) => event.traceId !== undefined)) return events;
  const traceIds = new Map<string | undefined, string | undefined>();
  return events.map((sourced) => {
    const { event } = sourced;
    const traceId = event.traceId ?? traceIds.get(event.replyTo ?? event.parent);
    if (event.id !== undefined) traceIds.set(event.id, traceId);
    return traceId === undefined || traceId === event.traceId ? sourced : { ...sourced, event: { ...event, traceId } };
  });
}

/**
 * The self-messages that are drawn above the first request. A trace that matches any of them is in scope, even if it
 * matches nothing else.
 */
export const openingSteps = perContract((contract): ReadonlySet<number> => {
  const drawn = messagesIn(contract.term).flatMap((message) => contract.messages[message] ?? []);
  const firstRequest = drawn.findIndex(({ from, to }) => from !== to);
  return new Set(drawn.slice(0, firstRequest < 0 ? undefined : firstRequest).map(({ index }) => index));
});

/** A whole trace is either in or out of scope. */
function scopeTraces(batch: Scoping, events: readonly SourcedEvent[]): readonly SourcedEvent[] {
  const traces = Map.groupBy(events, ({ event }) => event.traceId);
  const excluded = new Set(
    [...traces].flatMap(([id, trace]) => (id !== undefined && isOutOfScope(batch, trace) ? trace : [])),
  );
  const index = arrowIndexOf(batch.plan.contract);
  const isVisible = ({ event }: SourcedEvent): boolean =>
    !index.contract.closed && traces.get(event.traceId)?.[0]?.event === event && index.matching(event).length === 0;
  if (excluded.size === 0) return events;
  return events.map((sourced) =>
    excluded.has(sourced) && !isVisible(sourced)
      ? { ...sourced, event: { ...sourced.event, isOutOfScope: true } }
      : sourced,
  );
}

function isOutOfScope(batch: Scoping, trace: readonly SourcedEvent[]): boolean {
  const { contract, entries } = batch.plan;
  const index = arrowIndexOf(contract);
  const messagesOf = ({ event }: SourcedEvent): number[] =>
    event.kind === 'reply' ? [] : index.matching(event).map((one) => one.index);
  const entry = trace.findIndex((sourced) => messagesOf(sourced).some((message) => entries.has(message)));
  if (entry >= 0) {
    if (contract.entryStatus === undefined) return false;
    const reply = trace[[...callsOfReplies(trace)].find(([, call]) => call === entry)?.[0] ?? -1];
    return reply !== undefined && isExcludedByStatus(batch, reply);
  }
  if (trace.some((sourced) => messagesOf(sourced).some((message) => openingSteps(contract).has(message)))) return false;
  const [root] = trace;
  // With `closed`, traffic that no arrow allows must stay a violation.
  if (
    contract.closed ||
    root === undefined ||
    root.event.kind === 'reply' ||
    root.event.parent !== undefined ||
    messagesOf(root).length > 0
  )
    return false;
  const shared = trace.find((sourced) => messagesOf(sourced).length > 0);
  if (shared !== undefined) noteOtherEntry(batch, shared);
  return shared !== undefined;
}

/** Whether `entryStatus` leaves out the request that got this reply. */
export function isExcludedByStatus({ plan, warnings }: Scoping, reply: SourcedEvent): boolean {
  const status = plan.contract.entryStatus;
  if (
    status === undefined ||
    plan.shape !== 'tree' ||
    reply.event.kind !== 'reply' ||
    statusFits({ status, inside: { kind: 'free' } }, reply.event)
  )
    return false;
  warnings.add({ key: '`entryStatus` excluded a request that returned another status', kind: 'advice' }, reply);
  return true;
}

/** Notes a drawn call of a request that is out of scope. */
export function noteOtherEntry({ plan: { contract, entries }, warnings }: Scoping, at: SourcedEvent): void {
  const key = `a request makes a drawn call but was not checked, because it did not enter through ${messageText(contract, [...entries][0])}`;
  warnings.add({ key, kind: 'advice' }, at);
}
